package webtest

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"sync"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// sharedBrowsers has a function for each program, which starts it at the first call. All tests share that browser.
var sharedBrowsers sync.Map

func sharedBrowser(program string) context.Context {
	browser, _ := sharedBrowsers.LoadOrStore(program, sync.OnceValue(func() context.Context { return startBrowser(program) }))
	return browser.(func() context.Context)()
}

// headlessShell uses half the CPU time of fullBrowser, but can't make calls.
func headlessShell(t testing.TB) context.Context {
	t.Helper()
	program := testenv.Chromium(t)
	if shell, err := exec.LookPath("chromium-headless-shell"); err == nil {
		program = shell
	}
	return sharedBrowser(program)
}

func fullBrowser(t testing.TB) context.Context {
	t.Helper()
	return sharedBrowser(testenv.Chromium(t))
}

func startBrowser(program string, additional ...chromedp.ExecAllocatorOption) context.Context {
	options := slices.Concat(chromedp.DefaultExecAllocatorOptions[:], []chromedp.ExecAllocatorOption{
		chromedp.ExecPath(program), chromedp.WSURLReadTimeout(waitTimeout),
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
		panic(fmt.Sprint("start Chromium: ", err))
	}
	return ctx
}
