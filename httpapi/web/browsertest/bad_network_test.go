package browsertest

import (
	"bytes"
	"io"
	"net/http"
	"path"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/iotest"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
	"github.com/rookery-chat/rookery/protocol"
)

// faultyUplink stalls two parts of an upload, and cuts four between them.
type faultyUplink struct {
	parts, starts atomic.Int32
	stalled       chan struct{}
}

func (u *faultyUplink) disturb(r *http.Request) {
	if !strings.HasSuffix(r.URL.Path, "/content") {
		return
	}
	if r.URL.Query().Get("offset") == "0" {
		u.starts.Add(1)
	}
	switch u.parts.Add(1) {
	case 2, 11:
		u.stalled <- struct{}{}
		<-r.Context().Done()
	case 4, 6, 8, 10:
		r.Body = io.NopCloser(io.MultiReader(io.LimitReader(r.Body, 1000), iotest.ErrReader(io.ErrUnexpectedEOF)))
	}
}

func (u *faultyUplink) awaitStall(t *testing.T) {
	t.Helper()
	select {
	case <-u.stalled:
	case <-time.After(2 * time.Minute):
		t.Fatalf("the upload has stopped after %d parts", u.parts.Load())
	}
}

// TestBadNetwork follows a phone through a tunnel. client/tests/bad-network.test.ts tries many more orders of events.
func TestBadNetwork(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	uplink := &faultyUplink{stalled: make(chan struct{}, 2)}
	proxy := server.NewProxy(t, uplink.disturb)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := proxy.Front.Join(t, webtest.Phone, "oskar", bea.Invite())
	general := bea.PathOf("general")
	second := oskar.SecondTab(webtest.Desktop)
	second.Open(general)
	oskar.Open(general)

	// The server gets a message and a refresh, and the phone doesn't learn of it.
	proxy.LoseAnswers()
	oskar.Say("Entering the tunnel")
	bea.See("Entering the tunnel")
	const lastRefresh = `ask("GET", "/api/users/username/oskar").then(({ id }) => ask("GET", "/api/users/admin/" + id + "/sessions"))
		.then(([{ id }]) => id)`
	before := webtest.Eval[string](bea, lastRefresh)
	oskar.Until(`Date.now = ((now) => () => now() + 3600_000)(Date.now), dispatchEvent(new Event("online"))`)
	bea.Until(`await ` + lastRefresh + ` !== "` + before + `"`)
	proxy.Stop()

	oskar.See("1 message will send")
	second.Say("Never mind")
	for _, key := range []string{"Shift+F6", "Tab", "Tab", "Enter"} { // Discard
		second.Press(key)
	}
	second.Until(`lacks("Never mind") && document.activeElement.matches("textarea")`)
	oskar.Say("From the first")
	oskar.ClickOn(`[...document.querySelectorAll("li button")].findLast((button) => button.textContent === "Edit")`)
	oskar.Until(`find("field", "Message").value === "From the first"`)
	oskar.Say("From the first tab")
	second.See("From the first tab")
	second.Say("From the second tab")
	oskar.See("From the second tab")
	oskar.Screenshot("waiting-messages")
	oskar.Leave()
	second.Leave()

	// Three days later.
	server.Kill()
	server.ExecSQL(t, `UPDATE message SET sent_at = sent_at - interval '3 days';
		UPDATE refresh_token SET consumed_at = consumed_at - interval '3 days'`)
	server.Launch(t)
	proxy.Start()
	oskar.Open(general)
	bea.See("From the second tab")

	oskar.Until(watchTimers)
	oskar.Attach("", "log.txt", bytes.Repeat([]byte("a line of a log\n"), 200_000))
	oskar.Say("The log")
	uplink.awaitStall(t)
	oskar.Until(`expire(20_000)`)
	uplink.awaitStall(t)
	oskar.RunOnLoad(`Date.now = ((now) => () => now)(Date.now())`) // so the old page's lease never expires
	oskar.Open(general)
	bea.See("log.txt")
	if starts, parts := uplink.starts.Load(), uplink.parts.Load(); starts != 1 || parts <= 10 {
		t.Errorf("the upload began %d times, with %d parts in all", starts, parts)
	}

	var texts []string
	for _, m := range webtest.Ask[protocol.MessagePage](bea, "GET", "/api/messages/channel/"+path.Base(general), nil).Messages {
		texts = append(texts, protocol.ValueOr(m.Spans[0].Text, ""))
	}
	want := []string{"The log", "From the second tab", "From the first tab", "Entering the tunnel"}
	if len(texts) < len(want) || !slices.Equal(texts[:len(want)], want) || slices.Contains(texts[len(want):], want[3]) {
		t.Errorf("the channel has %q, want %q", texts, want)
	}
}
