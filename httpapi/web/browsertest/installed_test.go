package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestInstalledApp gives the server an icon, starts the app while the server is down, and returns to it after an upgrade.
func TestInstalledApp(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Phone)
	bea.SetUp("bea", "Heron & <Hull>")
	bea.Go("/instance/settings")
	bea.Attach("Choose app icon", "icon.png", picture(t))
	bea.Click("Use image")
	bea.Until(`fetch("/manifest.webmanifest").then((r) => r.json()).then(({ name, icons }) => name === "Heron & <Hull>" && icons[0].src.includes("?v="))`)
	bea.Until(`caches.match("/offline").then(Boolean)`)
	bea.Until(stores("general"))
	bea.Open("/help")
	bea.See("Member's guide")
	server.Kill()
	bea.Open("/")
	bea.See("Can't reach the server.")
	bea.See("general")
	server.Launch(t)
	bea.SeeNot("Can't reach the server.")
	bea.See("Welcome to Heron")

	const returnLater = `(async (from, to) => {
		const [realFetch, now, page] = [fetch, Date.now, await (await fetch("/")).text()];
		globalThis.later = (globalThis.later ?? now()) + 7_200_000;
		[globalThis.fetch, Date.now] = [async () => new Response(page.replace(from, to)), () => later];
		document.dispatchEvent(new Event("visibilitychange"));
		[globalThis.fetch, Date.now] = [realFetch, now];
		return true;
	})`
	webtest.Eval[bool](bea, returnLater+`('data-build="', 'data-build="NEW')`)
	bea.See("A new version is available.")
	bea.Until(`caches.match("/outdated").then(Boolean)`)
	webtest.Eval[bool](bea, returnLater+`("", "")`) // as after a rollback
	bea.SeeNot("A new version is available.")
}
