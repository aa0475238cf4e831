package browsertest

import (
	"fmt"
	"regexp"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestNextAccountSeesNothing has ann's session end twice with a DM open. She returns the first time, and ben the second.
func TestNextAccountSeesNothing(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	type object = map[string]any
	type withID struct{ ID string }
	server := webtest.Start(t)
	tab := server.NewVisitor(t, webtest.Desktop)
	tab.SetUp("ann", "Heron & Hull")
	tab.Register("ben", tab.Invite())
	tab.Register("cat", tab.Invite())
	cat := webtest.Ask[withID](tab, "GET", "/api/users/username/cat", nil).ID
	dm := webtest.Ask[withID](tab, "POST", "/api/direct-messages", object{"userIds": []string{cat}}).ID
	logIn := func(name string) {
		tab.See("You've been logged out")
		tab.Fill("Username", name)
		fillAndSubmit(tab, "Password", webtest.Password)
	}
	tab.Go("/dm/" + dm)
	tab.Attach("Attach", "secret.png", picture(t))
	tab.Say("A secret message")
	const photo = `document.querySelector("main img[src*='/api/file/']")`
	tab.Until(photo + `?.naturalWidth`)
	isCached := fmt.Sprintf(`fetch(%q, { cache: "only-if-cached", mode: "same-origin" }).then(({ ok }) => ok, () => false)`,
		webtest.Eval[string](tab, photo+`.currentSrc`))
	tab.Until(isCached)
	tab.Type("A secret draft")
	tab.Until(`JSON.stringify(localStorage).includes("A secret draft")`)

	tab.LogOut()
	tab.Until(`!await ` + isCached)
	logIn("ann")
	tab.Until(`document.querySelector("main textarea")?.value === "A secret draft"`)

	// The next session ends while the client is closed, and leaves a message unsent.
	tab.Open("/healthz")
	tab.LogOut()
	tab.Until(fmt.Sprintf(`localStorage["future-cache"] = "secret", localStorage["draft:outbox:n"] = JSON.stringify({ position: 1, item:
		{ nonce: "n", where: { kind: "group", id: %q }, spans: [{ type: "PLAINTEXT", text: "secret" }],
			at: new Date(), state: "refused" } })`, dm))
	tab.StartOpening("/dm/" + dm)
	tab.See("You've been logged out")
	// Whatever this page shows from now on, even for a moment, is reported to the next one.
	tab.Until(`new MutationObserver(() => window.name += document.body.innerText)
		.observe(document.body, { subtree: true, childList: true }), true`)
	logIn("ben")
	tab.See("Welcome to Heron & Hull")
	left := webtest.Eval[string](tab, `JSON.stringify([window.name, location.href, document.title, localStorage, sessionStorage])`)
	if regexp.MustCompile(`secret|wasn't sent|Friends|` + dm).MatchString(left) {
		t.Errorf("ben's tab has %s", left)
	}
	tab.Until(storesNo("secret"))

	// The offline copy goes even if the next page can't reach the server.
	tab.Until(stores(`"ben"`))
	tab.RunOnLoad(`globalThis.fetch = () => Promise.reject(new TypeError("offline"));`)
	tab.LogOut()
	tab.Until(storesNo(`"ben"`))
}
