package servertest

import (
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestAPIReferenceInBrowser follows a link to an entry of /api-docs on a phone, filters the entries, and opens all of them.
func TestAPIReferenceInBrowser(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	n := startNode(t, "--database-url", pgtest.URL(t))
	tab, closeTab := chromedp.NewContext(startChromium(t))
	defer closeTab()
	p := &page{t: t, ctx: tab}
	isTrue := func(expression string) bool {
		t.Helper()
		result, err := chromedp.Run(tab, chromedp.Evaluate[bool](expression))
		if err != nil {
			t.Fatalf("%s: %v", expression, err)
		}
		return result
	}
	p.run(chromedp.EmulateViewport(360, 740), chromedp.Navigate(n.url()+"/api-docs#on.newMessage"))
	await(t, "the linked event shows its fields", func() bool {
		return isTrue(`!!byId("on.newMessage")?.open && byId("on.newMessage").innerText.includes("sender?")`)
	})
	p.run(chromedp.SendKeys("#filter", "/api/messages CREATE_MESSAGE"))
	for _, expression := range []string{
		`!byId("message.send").hidden && byId("on.newMessage").hidden && byId("nothing").hidden`,
		`byId("kind").value = "event", filter(), !byId("nothing").hidden`,
		`byId("kind").value = "", byId("filter").value = "send message", filter(), !byId("message.send").hidden && byId("focus").hidden`,
		`byId("kind").value = byId("filter").value = "", filter(), !byId("hello").hidden && !byId("file.upload").hidden`,
		// The second round opens what the entries contain.
		`[1, 2].forEach(() => document.querySelectorAll("main details").forEach((e) => { e.fill(); e.open = true; })), true`,
		`!/\bundefined\b|\[object /.test(byId("entries").textContent)`,
		`document.documentElement.scrollWidth <= innerWidth`,
	} {
		if !isTrue(expression) {
			t.Errorf("got false for %s", expression)
		}
	}
}
