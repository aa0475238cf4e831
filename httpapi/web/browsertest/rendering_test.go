package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestRenderingWork counts what a switch of channels and a keystroke make the browser do.
func TestRenderingWork(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	bea := webtest.Start(t).NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	general, announcements := bea.PathOf("general"), bea.PathOf("announcements")
	for range 8 {
		bea.Post(announcements, "Low tide is at noon.")
	}
	bea.Go(announcements)
	bea.See("Low tide is at noon.")
	bea.Go(general)
	expectLayouts := func(what string, limit int, act func()) {
		t.Helper()
		before := bea.Layouts()
		act()
		if count := bea.Layouts() - before; count > limit {
			t.Errorf("%s takes %d layouts, want at most %d", what, count, limit)
		}
	}
	expectLayouts("switching to a loaded channel", 7, func() { bea.Go(announcements) })
	bea.Fill("Message", "High")
	expectLayouts("typing ten characters", 25, func() { bea.Type(" tide at 6") })

	// With one such selector anywhere, Chromium restyles the whole message list when an element beside it is replaced.
	const universalSiblings = `[...document.styleSheets].flatMap((sheet) => [...sheet.cssRules])
		.flatMap((rule) => rule.cssText.match(/.*[+~] \*(,| \{)/g) ?? [])`
	if found := webtest.Eval[[]string](bea, universalSiblings); len(found) > 0 {
		t.Errorf("use :not(:first-child) or a class instead of %q", found)
	}
}
