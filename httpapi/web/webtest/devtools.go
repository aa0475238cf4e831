package webtest

import (
	"context"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/performance"
	"github.com/chromedp/chromedp"
)

// callDevTools sends a command of the DevTools protocol to the browser and returns the result.
func callDevTools[P, R any](p *Person, c cdp.Command[P, R], params P) (result R) {
	p.t.Helper()
	p.do(chromedp.Func(func(ctx context.Context, t *chromedp.Target) (err error) {
		result, err = cdp.Call(ctx, t, c, params)
		return err
	}))
	return result
}

// CPUSeconds returns the CPU time that all threads of the page's process have used.
func (p *Person) CPUSeconds() float64 {
	p.t.Helper()
	return p.metric("ProcessTime")
}

// Layouts returns a count of the page's layouts, once it has settled. Only the difference between two calls has a meaning.
func (p *Person) Layouts() int {
	p.t.Helper()
	p.Settle()
	return int(p.metric("LayoutCount"))
}

func (p *Person) metric(name string) float64 {
	p.t.Helper()
	callDevTools(p, performance.Enable, performance.EnableParams{})
	for _, metric := range callDevTools(p, performance.GetMetrics, cdp.Empty{}).Metrics {
		if metric.Name == name {
			return metric.Value
		}
	}
	p.t.Fatalf("the browser reports no %s", name)
	return 0
}

// SetTimeZone moves the tab to a time zone, such as Asia/Tokyo.
func (p *Person) SetTimeZone(name string) {
	p.t.Helper()
	callDevTools(p, emulation.SetTimezoneOverride, emulation.SetTimezoneOverrideParams{TimezoneID: name})
}

// Offline disconnects the user's browser from the network, or connects it again. WebSockets that were opened
// before the first call stay connected.
func (p *Person) Offline(off bool) {
	p.t.Helper()
	p.enableNetwork()
	conditions := &network.Conditions{Offline: off, DownloadThroughput: -1, UploadThroughput: -1} // -1: no limit
	// The first command makes requests fail. The second sets navigator.onLine, which scripts read.
	callDevTools(p, network.EmulateNetworkConditionsByRule,
		network.EmulateNetworkConditionsByRuleParams{MatchedNetworkConditions: []*network.Conditions{conditions}})
	callDevTools(p, network.OverrideNetworkState,
		network.OverrideNetworkStateParams{Offline: off, DownloadThroughput: -1, UploadThroughput: -1})
}

// Block makes the browser's requests fail if their URL matches a pattern. Call it without patterns to unblock all URLs.
func (p *Person) Block(patterns ...string) {
	p.t.Helper()
	p.enableNetwork()
	var list []*network.BlockPattern
	for _, pattern := range patterns {
		list = append(list, &network.BlockPattern{URLPattern: pattern, Block: true})
	}
	callDevTools(p, network.SetBlockedURLs, network.SetBlockedURLsParams{URLPatterns: list})
}

// enableNetwork lets DevTools change the tab's requests.
func (p *Person) enableNetwork() {
	p.t.Helper()
	callDevTools(p, network.Enable, network.EnableParams{})
}
