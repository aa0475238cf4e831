package browsertest

import (
	"fmt"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// setHiddenScript hides or shows the page. A hidden page pauses its channels immediately, instead of after its delay.
const setHiddenScript = `((hidden) => {
	Object.defineProperty(document, "hidden", { value: hidden, configurable: true });
	const original = setTimeout;
	globalThis.setTimeout = (run, ms, ...args) => ms === 30000 ? run() : original(run, ms, ...args);
	document.dispatchEvent(new Event("visibilitychange"));
	globalThis.setTimeout = original;
})(%v), true`

// TestPassiveChannel follows a channel that the page does not show. It turns unread again after the user has read it in
// another tab. A hidden page learns of mentions, and catches up with its channel when it is visible again.
func TestPassiveChannel(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Desktop, "oskar", bea.Invite())
	general, announcements := oskar.PathOf("general"), oskar.PathOf("announcements")
	oskar.Open(announcements)
	oskar.See("Be the first to say hello.")
	const link = `document.querySelector('a[title="general"]')`
	plain := webtest.Eval[string](oskar, link+".className")
	isRead := fmt.Sprintf("%s.className === %q", link, plain)

	bea.Say("Tide is at eleven.")
	oskar.Until("!(" + isRead + ")")
	tab := oskar.SecondTab(webtest.Desktop)
	tab.Open(general)
	tab.See("Tide is at eleven.")
	oskar.Until(isRead)
	tab.Open(announcements)
	bea.Say("Bring the rope.")
	oskar.Until("!(" + isRead + ")")

	oskar.Click("general")
	oskar.See("Bring the rope.")
	webtest.Eval[bool](oskar, fmt.Sprintf(setHiddenScript, true))
	bea.Say("And the oars.")
	mention(bea, "oskar", "where are you?")
	oskar.Until(`document.title.startsWith("(1) ") && ` + link + `.querySelector('[aria-label="1 mention"]') !== null`)
	webtest.Eval[bool](oskar, fmt.Sprintf(setHiddenScript, false))
	oskar.See("And the oars.")
	oskar.See("where are you?")
	oskar.Until(`document.title.startsWith("general")`)
}
