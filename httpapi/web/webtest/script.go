package webtest

import "github.com/chromedp/cdproto/page"

// RunOnLoad runs a script in every page that the tab loads from now on, before the scripts of the page.
func (p *Person) RunOnLoad(script string) {
	p.t.Helper()
	callDevTools(p, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: script})
}
