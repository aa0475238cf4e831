package servertest

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// startChromium returns the context of a browser that ends with the test.
func startChromium(t *testing.T, options ...chromedp.ExecAllocatorOption) context.Context {
	t.Helper()
	testenv.File(t, clientModules)
	options = append(options, chromedp.ExecPath(testenv.Chromium(t)), chromedp.NoSandbox, chromedp.WSURLReadTimeout(testTimeout))
	browser, stop := chromedp.NewExecAllocator(context.Background(), slices.Concat(chromedp.DefaultExecAllocatorOptions[:], options)...)
	t.Cleanup(stop)
	return browser
}

// page is a tab of a real browser that shows the chat of testdata/client/chat.html.
type page struct {
	t   *testing.T
	ctx context.Context
}

func (p *page) run(actions ...chromedp.Action[chromedp.Void]) {
	p.t.Helper()
	if err := chromedp.Do(p.ctx, actions...); err != nil {
		p.t.Fatal(err)
	}
}

// until waits until a JavaScript expression is true in the page.
func (p *page) until(expression string) {
	p.t.Helper()
	if _, err := chromedp.Run(p.ctx, chromedp.Poll[bool](expression, chromedp.WithPollingTimeout(testTimeout))); err != nil {
		state, _ := chromedp.Run(p.ctx, chromedp.Evaluate[string](`document.getElementById("state").textContent + JSON.stringify(progress)`))
		p.t.Fatalf("wait for %s: %v; the page has state and progress %.300s", expression, err, state)
	}
}

// awaitState waits until the page shows a connection state.
func (p *page) awaitState(state string) {
	p.t.Helper()
	p.until(fmt.Sprintf(`document.getElementById("state").textContent === %q`, state))
}

func (p *page) sendMessage(text string) {
	p.t.Helper()
	p.run(chromedp.SendKeys("#text", text), chromedp.Click("#send"))
}

// expectLines waits until the page shows as many messages as wanted, and compares them.
func (p *page) expectLines(want ...string) {
	p.t.Helper()
	p.until(fmt.Sprintf(`lines().length >= %d`, len(want)))
	got, err := chromedp.Run(p.ctx, chromedp.Evaluate[[]string](`lines()`))
	if err != nil {
		p.t.Fatal(err)
	}
	if !slices.Equal(got, want) {
		p.t.Errorf("the page shows %q, want %q", got, want)
	}
}

// TestBrowser has two users chat over the native protocol from pages in a real browser. One page
// loses its connection for a moment and must miss no message. Then one page uploads a file that the
// other downloads.
func TestBrowser(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	files := httptest.NewServer(http.FileServer(http.Dir("testdata/client")))
	defer files.Close()
	n := startNode(t, "--database-url", pgtest.URL(t), "--cors-origin", files.URL)
	setup, err := n.api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	_, guestToken, err := n.api().Register(within(t), "guest", setup.Invite)
	if err != nil {
		t.Fatal(err)
	}
	uploadProxy := startHeldProxy(t, n.addr)
	browser := startChromium(t)
	tab := func(token string) *page {
		t.Helper()
		ctx, cancel := chromedp.NewContext(browser)
		t.Cleanup(cancel)
		p := &page{t, ctx}
		hash := url.Values{"url": {"ws://" + n.addr + "/ws"}, "token": {token}, "channel": {setup.General}, "api": {"http://" + uploadProxy.addr}}
		p.run(chromedp.Navigate(files.URL + "/chat.html#" + hash.Encode()))
		p.awaitState("ready")
		return p
	}
	owner, guest := tab(setup.Token), tab(guestToken)
	owner.sendMessage("hello from the owner")
	guest.expectLines("hello from the owner")
	guest.sendMessage("hello from the guest")
	owner.expectLines("hello from the owner", "hello from the guest")
	guest.expectLines("hello from the owner", "hello from the guest")

	guest.until(`cut(), true`)
	owner.sendMessage("sent while the guest is offline")
	owner.expectLines("hello from the owner", "hello from the guest", "sent while the guest is offline")
	guest.awaitState("resumed")
	guest.sendMessage("yes")
	owner.expectLines("hello from the owner", "hello from the guest", "sent while the guest is offline", "yes")
	guest.expectLines("hello from the owner", "hello from the guest", "sent while the guest is offline", "yes")
	testBrowserUpload(t, owner, guest, uploadProxy)
	expectCleanLogs(t, n)
}

// testBrowserUpload has a page upload a file and another page download it. The proxy holds the
// upload until the first page has shown its progress.
func testBrowserUpload(t *testing.T, sender, receiver *page, proxy *heldProxy) {
	t.Helper()
	content := append([]byte("PK\x03\x04"), make([]byte, 24*mib)...)
	_, _ = rand.Read(content[4:])
	path := filepath.Join(t.TempDir(), "Übersicht.zip")
	if err := os.WriteFile(path, content, 0o600); err != nil {
		t.Fatal(err)
	}
	sender.run(chromedp.SendKeys("#file", path), chromedp.SendKeys("#text", "a file"), chromedp.Click("#attach"))
	sender.until(`progress.some((p) => p.known && p.loaded > 0 && p.loaded < p.total)`)
	receiver.until(`lines().includes("a file")`)
	if filesBefore, err := chromedp.Run(receiver.ctx, chromedp.Evaluate[int](`document.querySelector("#log li:last-child").files.length`)); err != nil || filesBefore != 0 {
		t.Errorf("the page shows %d files before the upload is complete, want none; %v", filesBefore, err)
	}
	close(proxy.release)
	receiver.until(`document.querySelector("#log li:last-child").files.length === 1`)
	got, err := chromedp.Run(receiver.ctx, chromedp.Evaluate[string](`download(lines().length - 1)`, chromedp.EvalAwaitPromise))
	if sum := sha256.Sum256(content); err != nil || got != fmt.Sprintf("Übersicht.zip %d %x", len(content), sum) {
		t.Errorf("the other page downloaded %q, %v, want the uploaded file", got, err)
	}
	progress, err := chromedp.Run(sender.ctx, chromedp.Evaluate[[]struct{ Loaded, Total int }](`progress`))
	if err != nil {
		t.Fatal(err)
	}
	loaded := 0
	for _, p := range progress {
		if p.Loaded < loaded || p.Total < len(content) {
			t.Errorf("upload progress decreases or has a wrong total: %v", progress)
		}
		loaded = p.Loaded
	}
	if loaded != progress[0].Total {
		t.Errorf("the last progress event says %d of %d bytes, want all", loaded, progress[0].Total)
	}
}

// heldProxy forwards connections to a node. It holds each upload after heldProxyLimit bytes until
// release is closed.
type heldProxy struct {
	addr    string
	release chan struct{}
}

const heldProxyLimit = mib

func startHeldProxy(t *testing.T, addr string) *heldProxy {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = l.Close() })
	d := &heldProxy{addr: l.Addr().String(), release: make(chan struct{})}
	go func() {
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}
			go d.forward(c, addr)
		}
	}()
	return d
}

func (p *heldProxy) forward(client net.Conn, addr string) {
	defer client.Close()
	server, err := net.Dial("tcp", addr)
	if err != nil {
		return
	}
	defer server.Close()
	go func() {
		defer server.Close()
		if _, err := io.CopyN(server, client, heldProxyLimit); err == nil {
			<-p.release
			_, _ = io.Copy(server, client) // until one side closes the connection
		}
	}()
	_, _ = io.Copy(client, server)
}
