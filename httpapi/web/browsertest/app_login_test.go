package browsertest

import (
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"testing"

	"golang.org/x/oauth2"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// testApp plays a native app that listens on a loopback address.
type testApp struct {
	*httptest.Server
	challenge string
}

func startApp(t *testing.T, server *webtest.Server) testApp {
	verifier := oauth2.GenerateVerifier()
	routes := http.NewServeMux()
	routes.HandleFunc("/callback", func(w http.ResponseWriter, r *http.Request) {
		if issuer := r.FormValue("iss"); issuer != server.URL {
			t.Errorf("the issuer is %q, want %q", issuer, server.URL)
		}
		if refusal := r.FormValue("error"); refusal != "" {
			fmt.Fprintf(w, "state %s, error %s", r.FormValue("state"), refusal)
			return
		}
		body := map[string]string{"code": r.FormValue("code"), "codeVerifier": verifier}
		err := load.API{Base: server.URL}.Call(r.Context(), "POST", "/api/auth/desktop/token", body, nil)
		fmt.Fprintf(w, "state %s, error %v", r.FormValue("state"), err)
	})
	app := testApp{httptest.NewServer(routes), oauth2.S256ChallengeFromVerifier(verifier)}
	t.Cleanup(app.Close)
	return app
}

func (app testApp) link(redirectURI string) string {
	return "/#/app-login?" + url.Values{
		"client_name": {"Perch"}, "redirect_uri": {redirectURI}, "state": {"kept"},
		"code_challenge": {app.challenge}, "code_challenge_method": {"S256"},
	}.Encode()
}

// logInToApp opens an app's link. approve does what the user does on that page.
func logInToApp(t *testing.T, server *webtest.Server, p *webtest.Person, approve func()) {
	t.Helper()
	app := startApp(t, server)
	p.Open(app.link(app.URL + "/callback"))
	approve()
	p.See("state kept, error <nil>")
}

// TestAppLogin has a visitor register on the way to an app, and answer each kind of link.
func TestAppLogin(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUpInstance("bea", "Heron & Hull")
	webtest.Ask[any](bea, "PATCH", "/api/instance/settings", map[string]string{"registrationMode": "OPEN"})
	app := startApp(t, server)

	oskar := server.NewVisitor(t, webtest.Phone)
	oskar.Open(app.link(app.URL + "/callback?iss=https://hostile.test"))
	oskar.Click("Create account")
	oskar.Fill("Username", "oskar")
	fillAndSubmit(oskar, "Password", webtest.Password)
	oskar.See("Log in to “Perch”?")
	oskar.See(app.Listener.Addr().String())
	oskar.SeeNot("Semaphore")
	oskar.Click("Cancel")
	oskar.See("state kept, error access_denied")

	oskar.Open(app.link("https://example.test/callback"))
	oskar.See("This link isn't valid")

	oskar.Open(app.link("com.example.perch:/callback"))
	oskar.See("com.example.perch")
	oskar.Screenshot("app-login")
	// The browser has no such app, so the test takes the address from it.
	const catchApp = `navigation.addEventListener("navigate", (event) => {
		if (event.destination.sameDocument) return;
		window.opened = event.destination.url;
		event.preventDefault();
	}), true`
	webtest.Eval[bool](oskar, catchApp)
	oskar.Click("Log in to app")
	fillAndSubmit(oskar, "Your password", webtest.Password)
	oskar.See("You can close this window.")
	oskar.Screenshot("app-login-done")
	oskar.Until(`/^com\.example\.perch:\/callback\?code=[\w-]{43}&state=kept&iss=[^&]+$/.test(window.opened)`)

	oskar.Open("/")
	oskar.Open("/#/desktop-login?return=android&state=kept&challenge=" + app.challenge)
	webtest.Eval[bool](oskar, catchApp)
	oskar.Click("Log in to app")
	oskar.See("You can close this window.")
	oskar.Until(`/^intent:\/\/sign-in\?code=[\w-]{43}&state=kept&.*;package=app\.semaphorechat\.android;end$/.test(window.opened)`)

	bea.Open(fmt.Sprintf("/#/desktop-login?port=%d&state=kept&challenge=%s", app.Listener.Addr().(*net.TCPAddr).Port, app.challenge))
	bea.See("Log in to “Semaphore Chat”?")
	bea.Screenshot("app-login-semaphore")
	bea.Click("Log in to app")
	fillAndSubmit(bea, "Your password", webtest.Password)
	bea.See("state kept, error <nil>")
}
