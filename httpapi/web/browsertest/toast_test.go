package browsertest

import (
	"fmt"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// coveredControls yields the controls that a click would reach if a toast weren't in the way.
const coveredControls = `(() => {
	const toast = find("control", "Dismiss message").closest("div");
	const { left, right, top, bottom } = toast.getBoundingClientRect();
	const covered = new Set();
	for (let x = left + 1; x < right; x += 8) {
		for (let y = top + 1; y < bottom; y += 8) {
			const below = document.elementsFromPoint(x, y).find((e) => !toast.contains(e));
			const control = below?.closest("a, button, input, select, textarea, label");
			if (control) covered.add(control.outerHTML.slice(0, 100));
		}
	}
	return [...covered];
})()`

// TestToastsCoverNoControl keeps a toast open while the page changes around it.
func TestToastsCoverNoControl(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	bea.Say("The kettle is on")
	// The timers that close toasts never fire.
	webtest.Eval[bool](bea, `((startTimer) => {
		globalThis.setTimeout = (run, ms, ...rest) => ms === 6000 || startTimer(run, ms, ...rest);
		return true;
	})(setTimeout)`)
	menu(bea, "The kettle is on")
	bea.Click("More")
	bea.Click("Save for later")
	bea.See("Message saved")

	places := []screen{
		{name: "conversation", open: openGeneral},
		{name: "panel", open: clickBehind(panelsButton, "No pins yet", "Pinned messages")},
		{name: "sidebar", open: clickBehind(drawerButton, "Leave community", "Heron & Hull: menu")},
		{name: "settings", open: func(p *webtest.Person) { p.Press("Escape"); openPath("C/settings/channels", "announcements")(p) }},
		{name: "dialog", open: clickControls("Who can see this", "Settings for announcements", "Permissions")},
	}
	for _, window := range []webtest.Window{{Width: 1024, Height: 600}, webtest.Phone} {
		bea.Resize(window)
		walkScreens(bea, places, func(s screen) {
			bea.Screenshot(fmt.Sprintf("toast-%s-%d", s.name, window.Width))
			if covered := webtest.Eval[[]string](bea, coveredControls); len(covered) > 0 {
				t.Errorf("%s, %d pixels wide: the toast covers %q", s.name, window.Width, covered)
			}
		})
		closeDialogs(bea)
	}
	openGeneral(bea)
	const positions = `[...document.querySelectorAll("main header, [data-message]")].map((e) => e.getBoundingClientRect().top).join()`
	withToast := webtest.Eval[string](bea, positions)
	bea.Click("Dismiss message")
	bea.Until(`document.querySelector("#app nav").getBoundingClientRect().top === 0 && !find("control", "Dismiss message")`)
	if got := webtest.Eval[string](bea, positions); got != withToast {
		t.Errorf("on a phone, the conversation moved from %s to %s when the toast closed", withToast, got)
	}
}
