package webtest

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"sync"

	"github.com/chromedp/chromedp"
)

// Each of these functions starts a browser at its first call, and all tests share that browser. headlessShell uses half
// the CPU time of the full Chromium, but tests of voice calls need fullBrowser.
var (
	headlessShell = sync.OnceValue(func() context.Context {
		if path, err := exec.LookPath("chromium-headless-shell"); err == nil {
			return startBrowser(chromedp.ExecPath(path))
		}
		return fullBrowser() // the headless shell is not installed
	})
	fullBrowser = sync.OnceValue(func() context.Context { return startBrowser() })
)

func startBrowser(additional ...chromedp.ExecAllocatorOption) context.Context {
	options := slices.Concat(chromedp.DefaultExecAllocatorOptions[:], []chromedp.ExecAllocatorOption{
		chromedp.WSURLReadTimeout(waitTimeout),
		chromedp.Flag("use-fake-ui-for-media-stream", true), chromedp.Flag("use-fake-device-for-media-stream", true),
		chromedp.Flag("lang", "en-GB"),
		chromedp.Flag("host-resolver-rules", "MAP "+insecureHost+" 127.0.0.1"), chromedp.Flag("no-proxy-server", true),
		// Animations use much CPU time, and no test checks them.
		chromedp.Flag("force-prefers-reduced-motion", true),
		// So do an emulated graphics card, and each further process.
		chromedp.DisableGPU, chromedp.Flag("disable-software-rasterizer", true), chromedp.Flag("disable-gpu-compositing", true),
		chromedp.Flag("in-process-gpu", true), chromedp.Flag("disable-site-isolation-trials", true),
		chromedp.Flag("enable-features", "NetworkServiceInProcess2"),
		chromedp.Flag("disable-features",
			"Translate,BackForwardCache,RenderDocument,SpareRendererForSitePerProcess,ProactivelySwapBrowsingInstance,PaintHolding"),
	}, additional)
	if os.Geteuid() == 0 { // as root, Chromium starts only without a sandbox
		options = append(options, chromedp.NoSandbox)
	}
	// Nothing cancels these contexts, because all tests share the browser.
	allocator, _ := chromedp.NewExecAllocator(context.Background(), options...)
	ctx, _ := chromedp.NewContext(allocator)
	if err := chromedp.Do(ctx); err != nil { // without steps, Do only starts the browser
		panic(fmt.Sprint("start Chromium, which make test-tools installs: ", err))
	}
	return ctx
}
