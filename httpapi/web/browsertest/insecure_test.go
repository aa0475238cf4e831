package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestPlainHTTP uses the client where browsers withhold the APIs of secure contexts: from the setup to messages with
// files. Calls, voice messages and push notifications must say that they need HTTPS.
func TestPlainHTTP(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.StartInsecure(t, "--secure-cookies") // as if it also had an HTTPS address
	bea := server.NewVisitor(t, webtest.Desktop)
	setUpWithLink(t, server, bea)

	recordCopies(bea)
	bea.Click("Invite people")
	bea.Until(`find("field", "Link")?.value`)
	bea.Click("Copy")
	bea.See("Copied")
	invite := webtest.Eval[string](bea, `new URL(copied).pathname`)
	bea.Press("Escape")

	oskar := server.NewVisitor(t, webtest.Phone)
	oskar.Open(invite)
	oskar.Fill("Username", "oskar")
	oskar.Fill("Password", webtest.Password)
	oskar.Click("Join")
	oskar.Click("More tools")
	oskar.Click("Voice message")
	oskar.See("Recording needs HTTPS")
	oskar.Screenshot("insecure-phone")
	oskar.Attach("Attach files", "plan.png", picture(t))
	oskar.Say("The plan")
	const seesImage = `document.querySelector("main li img[alt='plan.png']")?.naturalWidth === 30`
	bea.Until(seesImage)
	bea.Open("/") // the cookies keep the login
	bea.Until(seesImage)

	recordCopies(bea)
	webtest.Eval[any](bea, `document.querySelector("main li img[alt='plan.png']").closest("li[tabindex]").focus()`)
	bea.Press("ArrowDown") // enters the list
	bea.Press("c")
	bea.Until(`globalThis.copied === "The plan" && document.activeElement.matches("main li")`)

	bea.Click("lounge")
	bea.See("Calls need HTTPS")
	bea.Screenshot("insecure-call")

	// The mention makes the tabs agree on which of them plays a sound. The inbox does not reveal its spoiler.
	bea.Go("/inbox")
	mention(oskar, "bea", "it is ||a heron||")
	bea.See("@bea it is •••")
	bea.Until(`localStorage.getItem("notified")`)
	bea.Screenshot("insecure-inbox")

	oskar.Go("/settings/notifications")
	oskar.See("Needs HTTPS")
	oskar.Screenshot("insecure-push")
}

// setUpWithLink sets up a server that withholds the setup token, because its host name is public.
func setUpWithLink(t *testing.T, server *webtest.Server, bea *webtest.Person) {
	t.Helper()
	submit := func() {
		bea.Fill("Username", "bea")
		bea.Fill("Password", webtest.Password)
		bea.Fill("Community name", "Heron & Hull")
		bea.Click("Create Heron & Hull")
	}
	bea.Open("/")
	bea.Until(`!isSecureContext`)
	bea.See("The server prints this link")
	bea.Screenshot("setup-link")
	bea.Fill("Setup link", "a guess")
	submit()
	bea.See("This setup link isn't valid")

	bea.Open("/healthz") // otherwise the browser would only change the fragment
	bea.Open(server.SetupPath(t))
	bea.Until(`find("field", "Password") && !find("field", "Setup link") && location.hash === ""`)
	submit()
	bea.See("No messages yet")
	if invites := webtest.Ask[[]any](bea, "GET", "/api/invite", nil); len(invites) > 0 {
		t.Errorf("the setup left the invites %v, want none", invites)
	}
}

// recordCopies makes the page keep the text that was copied last in the variable "copied". The clipboard itself is
// shared with other tests.
func recordCopies(p *webtest.Person) {
	webtest.Eval[any](p, `addEventListener("copy", ({ target }) => {
		globalThis.copied = target.value.slice(target.selectionStart, target.selectionEnd);
	})`)
}
