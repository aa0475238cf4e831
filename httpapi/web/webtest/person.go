package webtest

import (
	"cmp"
	"context"
	_ "embed"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/css"
	"github.com/chromedp/cdproto/dom"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// These scripts run in each page. find.js finds elements by their role and name, like a screen reader. ask.js
// sends REST requests.
var (
	//go:embed find.js
	findScript string
	//go:embed ask.js
	askScript string
)

// Password is the password of all users.
const Password = "larch-tern-oakum"

// Person is a user with a separate browser window, cookies and storage.
type Person struct {
	t      testing.TB
	ctx    context.Context // identifies the tab to chromedp
	server *Server

	mu     sync.Mutex
	errors []string // that the browser reported
}

// Window is the size of a browser window. If Phone is set, the window emulates a mobile device with a touch screen.
type Window struct {
	Width, Height int64
	Phone         bool
}

// Windows that tests use.
var (
	Desktop = Window{Width: 1440, Height: 900}
	Phone   = Window{Width: 390, Height: 844, Phone: true}
)

// NewVisitor opens a window for a new user without cookies. The test fails if the browser reports an error.
func (s *Server) NewVisitor(t testing.TB, w Window) *Person {
	t.Helper()
	ownCookiesAndStorage := chromedp.WithNewBrowserContext()
	return s.newTab(s.browser(t), t, w, ownCookiesAndStorage)
}

// SecondTab opens another tab in the browser of the same person.
func (p *Person) SecondTab(w Window) *Person {
	p.t.Helper()
	return p.server.newTab(p.ctx, p.t, w)
}

// Leave replaces the client by an empty page.
func (p *Person) Leave() {
	p.t.Helper()
	p.do(chromedp.Navigate("about:blank"))
}

// newTab opens a tab. Without options it has the same cookies and storage as the tab of the parent context.
func (s *Server) newTab(parent context.Context, t testing.TB, w Window, options ...chromedp.ContextOption) *Person {
	t.Helper()
	ctx, cancel := chromedp.NewContext(parent, options...)
	p := &Person{t: t, ctx: ctx, server: s}
	t.Cleanup(func() {
		if t.Failed() {
			p.Screenshot(fmt.Sprintf("failed-%s-%d", strings.ReplaceAll(t.Name(), "/", "-"), screenshotCount.Add(1)))
		}
		cancel()
		for _, e := range p.errors {
			t.Errorf("the browser reported an error: %s", e)
		}
	})
	if err := chromedp.Do(ctx); err != nil { // without steps, Do only opens the tab
		t.Fatal(err)
	}
	if err := chromedp.Listen(ctx, p.recordError); err != nil {
		t.Fatal(err)
	}
	// chromedp turns on reports of every node, style sheet and request, which cost CPU time and which no test reads.
	// Asking for uncompressed files would need the reports of requests, which cost more than the server's compression.
	callDevTools(p, css.Disable, cdp.Empty{})
	callDevTools(p, dom.Disable, cdp.Empty{})
	callDevTools(p, network.Disable, cdp.Empty{})
	p.Resize(w)
	// This command of the DevTools protocol makes the browser run the scripts in every page that the tab loads.
	callDevTools(p, page.AddScriptToEvaluateOnNewDocument,
		page.AddScriptToEvaluateOnNewDocumentParams{Source: findScript + askScript + denyNotifications, RunImmediately: new(true)})
	return p
}

// denyNotifications makes the full Chromium answer as the headless shell does, so that the client doesn't offer notifications.
const denyNotifications = `
if (globalThis.Notification) Object.defineProperty(Notification, "permission", { value: "denied", configurable: true });`

// Resize changes the size and kind of the window.
func (p *Person) Resize(w Window) {
	p.t.Helper()
	var touch []chromedp.EmulateViewportOption
	if w.Phone {
		touch = append(touch, chromedp.EmulateMobile, chromedp.EmulateTouch)
	}
	p.do(chromedp.EmulateViewport(w.Width, w.Height, touch...))
}

// screenshotCount counts the screenshots of failed tests.
var screenshotCount atomic.Int64

// recordError records uncaught exceptions, calls of console.error, and violations of the content security policy.
func (p *Person) recordError(event any) {
	var text string
	switch e := event.(type) {
	case *runtime.EventExceptionThrown:
		text = e.ExceptionDetails.Text
		if e.ExceptionDetails.Exception != nil {
			text += " " + e.ExceptionDetails.Exception.Description
		}
	case *runtime.EventConsoleAPICalled:
		if e.Type != "error" {
			return
		}
		for _, arg := range e.Args {
			text += string(arg.Value) + arg.Description + " "
		}
	case *log.EventEntryAdded:
		if e.Entry.Source != "security" {
			return
		}
		text = e.Entry.Text
	default:
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.errors = append(p.errors, text)
}

// do runs steps in the browser. It fails the test if one of them fails, or after a timeout.
func (p *Person) do(steps ...chromedp.Action[chromedp.Void]) {
	p.t.Helper()
	ctx, cancel := context.WithTimeout(p.ctx, waitTimeout)
	defer cancel()
	if err := chromedp.Do(ctx, steps...); err != nil {
		p.t.Fatal(err)
	}
}

// Settle waits until the page has rendered and waits for no code, reply or effect. All methods that act on the page or
// read it do so first, except Until and See.
func (p *Person) Settle() {
	p.t.Helper()
	p.Until("settled()")
}

// Open loads a path of the server, and waits until the page has settled.
func (p *Person) Open(path string) {
	p.t.Helper()
	p.StartOpening(path)
	p.Settle()
}

// StartOpening is like Open, for a page that can't settle yet. It first waits until the current page can be left without a
// confirmation prompt. The page shows such a prompt, for example, while a file is still being stored.
func (p *Person) StartOpening(path string) {
	p.t.Helper()
	// A page that wants the prompt cancels the event beforeunload. Then dispatchEvent returns false.
	p.Until(whenSettled(`dispatchEvent(new Event("beforeunload", { cancelable: true }))`))
	p.do(chromedp.Navigate(p.server.URL + path))
}

// Go opens a path within the client without loading the page again, and waits until the page has settled.
func (p *Person) Go(path string) {
	p.t.Helper()
	// pushState only changes the URL. The event popstate makes the client show the page for it.
	Eval[bool](p, fmt.Sprintf(`history.pushState(null, "", %q), dispatchEvent(new PopStateEvent("popstate"))`, path))
	p.Settle()
}

// Eval evaluates an expression in the page, once that has settled. If the value is a promise, Eval waits for it.
func Eval[T any](p *Person, expression string) T {
	p.t.Helper()
	p.Settle()
	return evalNow[T](p, expression)
}

func evalNow[T any](p *Person, expression string) T {
	p.t.Helper()
	ctx, cancel := context.WithTimeout(p.ctx, waitTimeout)
	defer cancel()
	value, err := chromedp.Run(ctx, chromedp.Evaluate[T](expression, chromedp.EvalAwaitPromise))
	if err != nil {
		p.t.Fatalf("%.200s: %v", expression, err)
	}
	return value
}

// whenSettled returns an expression that has the value of another one in a settled page, and is false otherwise.
func whenSettled(expression string) string { return "await settled() && (" + expression + ")" }

// Until waits until an expression is true in the page. It fails the test after a timeout.
func (p *Person) Until(expression string) {
	p.t.Helper()
	waitFor[chromedp.Void](p, expression) // the value is not needed
}

// abortedByPageLoad matches the errors of a script whose page was replaced while it ran.
var abortedByPageLoad = regexp.MustCompile(`navigated|context was destroyed|Cannot find (default execution )?context`)

// waitFor waits until an expression has a value that JavaScript counts as true, and returns that value.
func waitFor[T any](p *Person, expression string) T {
	p.t.Helper()
	ctx, cancel := context.WithTimeout(p.ctx, waitTimeout)
	defer cancel()
	// The script polls by itself, because the content security policy forbids chromedp's way of polling.
	// The pauses grow from 10 to 250 ms, because each check uses CPU time that the page needs.
	wait := fmt.Sprintf(`(async () => {
		if (!document.body) await new Promise((r) => addEventListener("DOMContentLoaded", r)); // the page is still loading
		for (let value, pause = 10; ; pause = Math.min(pause * 1.3, 250)) {
			value = await (%s);
			if (value) return value;
			await new Promise((r) => setTimeout(r, pause));
		}
	})()`, expression)
	value, err := chromedp.Run(ctx, chromedp.Evaluate[T](wait, chromedp.EvalAwaitPromise))
	for err != nil && ctx.Err() == nil && abortedByPageLoad.MatchString(err.Error()) {
		value, err = chromedp.Run(ctx, chromedp.Evaluate[T](wait, chromedp.EvalAwaitPromise))
	}
	if err != nil {
		shown, _ := chromedp.Run(p.ctx, chromedp.Evaluate[string](`describePage()`))
		p.t.Fatalf("timeout: %s was never true (%v); %.5000s", expression, err, shown)
	}
	return value
}

// quoted returns a text as a JavaScript string.
func quoted(s string) string {
	b, _ := json.Marshal(s) // can't fail for a string
	return string(b)
}

// See waits until the page shows a text.
func (p *Person) See(text string) {
	p.t.Helper()
	p.Until("sees(" + quoted(text) + ")")
}

// SeeNot waits until the page has settled without a text.
func (p *Person) SeeNot(text string) {
	p.t.Helper()
	isAbsent := "lacks(" + quoted(text) + ")"
	p.Until(isAbsent + " && " + whenSettled(isAbsent)) // the first check saves the frames of waiting
}

// Sees reports whether the page shows a text once it has settled.
func (p *Person) Sees(text string) bool {
	p.t.Helper()
	return Eval[bool](p, "sees("+quoted(text)+")")
}

// element returns a JavaScript expression that finds the element with this name, or yields undefined. kind is
// "control", "field" or "file". Find and use an element in the same evaluation, because the page may replace it at any
// time.
func element(kind, name string) string {
	return fmt.Sprintf("find(%s, %s)", quoted(kind), quoted(name))
}

// selectField returns an expression that focuses a field and selects its text, so that typing replaces it.
func selectField(label string) string {
	return whenSettled("select(" + element("field", label) + ")")
}

// Fill replaces the content of the field with this label. It inserts the text at once, as an input method does. Use Type
// to test keys.
func (p *Person) Fill(label, value string) {
	p.t.Helper()
	p.Until(selectField(label))
	if value == "" {
		p.Press("Backspace")
		return
	}
	callDevTools(p, input.InsertText, input.InsertTextParams{Text: value})
}

// Attach creates a file with this name and content, and selects it as AttachFile does.
func (p *Person) Attach(label, name string, content []byte) {
	p.t.Helper()
	p.AttachFile(label, tempFile(p.t, name, content))
}

// tempFile creates a file that ends with the test, and returns its path.
func tempFile(t testing.TB, name string, content []byte) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, content, 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// AttachFile selects the file at path in the file input with this label. label can be empty if the page has only one
// file input.
func (p *Person) AttachFile(label, path string) {
	p.t.Helper()
	field := waitFor[*runtime.RemoteObject](p, whenSettled(element("file", label)))
	callDevTools(p, dom.SetFileInputFiles, dom.SetFileInputFilesParams{Files: []string{path}, ObjectID: field.ObjectID})
}

// keys are the keys that Press knows by name.
var keys = map[string]string{
	"Enter": kb.Enter, "Escape": kb.Escape, "Tab": kb.Tab, "Backspace": kb.Backspace, "F6": kb.F6,
	"Home": kb.Home, "ArrowUp": kb.ArrowUp, "ArrowDown": kb.ArrowDown, "ArrowLeft": kb.ArrowLeft, "ArrowRight": kb.ArrowRight,
}

var modifiers = map[string]chromedp.Modifier{
	"Ctrl": chromedp.ModifierCtrl, "Shift": chromedp.ModifierShift, "Alt": chromedp.ModifierAlt,
}

// Press presses a key or a key combination, such as "Enter" or "Ctrl+K".
func (p *Person) Press(key string) {
	p.t.Helper()
	parts := strings.Split(key, "+")
	last := parts[len(parts)-1]
	options := []chromedp.KeyOption{cancelable}
	for _, m := range parts[:len(parts)-1] {
		options = append(options, chromedp.KeyModifiers(modifiers[m]))
	}
	typed := cmp.Or(keys[last], strings.ToLower(last)) // a named key, or else a character such as the k of "Ctrl+K"
	p.Settle()
	p.do(chromedp.KeyEvent(typed, options...))
}

// Say writes a message in the open conversation and sends it.
func (p *Person) Say(text string) {
	p.t.Helper()
	p.Fill("Message", text)
	p.Press("Ctrl+Enter") // on phones, Enter starts a new line
}

// Screenshot writes a screenshot into the folder $ROOKERY_TEST_PICTURES, if that is set.
func (p *Person) Screenshot(name string) {
	dir := os.Getenv("ROOKERY_TEST_PICTURES")
	if dir == "" {
		return
	}
	image, err := chromedp.Run(p.ctx, chromedp.CaptureScreenshot())
	if err == nil {
		err = os.WriteFile(filepath.Join(dir, name+".png"), image, 0o600)
	}
	if err != nil {
		p.t.Logf("picture %s: %v", name, err)
	}
}
