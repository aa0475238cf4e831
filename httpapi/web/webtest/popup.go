package webtest

import (
	"strings"
	"time"

	"github.com/chromedp/chromedp"
)

// Popup waits until a window that the page has opened shows a URL with this prefix, and returns that window.
func (p *Person) Popup(urlPrefix string) *Person {
	p.t.Helper()
	for deadline := time.Now().Add(waitTimeout); time.Now().Before(deadline); time.Sleep(50 * time.Millisecond) {
		windows, err := chromedp.Targets(p.ctx)
		if err != nil {
			p.t.Fatal(err)
		}
		for _, w := range windows {
			if strings.HasPrefix(w.URL, urlPrefix) {
				return p.server.newTab(p.ctx, p.t, Desktop, chromedp.WithTargetID(w.TargetID))
			}
		}
	}
	p.t.Fatalf("no window shows %s", urlPrefix)
	return nil
}
