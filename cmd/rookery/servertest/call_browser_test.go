package servertest

import (
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// startStockProxy serves the pages of testdata/client and forwards requests as the nginx
// configuration of the stock client does. It forwards /api/ without websocket upgrades and
// /socket.io/ with them, and removes the port from the host. Requests go to the node that the
// pointer currently holds.
func startStockProxy(t *testing.T, target *atomic.Pointer[node]) string {
	t.Helper()
	forward := func(upgrades bool) http.Handler {
		return &httputil.ReverseProxy{
			ErrorLog: log.New(io.Discard, "", 0), // the test stops the node, and requests fail until it is back
			Rewrite: func(p *httputil.ProxyRequest) {
				p.SetURL(&url.URL{Scheme: "http", Host: target.Load().addr})
				p.SetXForwarded()
				p.Out.Host, _, _ = net.SplitHostPort(p.In.Host)
				if !upgrades {
					p.Out.Header.Del("Upgrade")
					p.Out.Header.Del("Connection")
				}
			},
		}
	}
	mux := http.NewServeMux()
	mux.Handle("/api/", forward(false))
	mux.Handle("/socket.io/", forward(true))
	mux.Handle("/", http.FileServer(http.Dir("testdata/client")))
	s := httptest.NewServer(mux)
	t.Cleanup(s.Close)
	return s.URL
}

// openCallPage opens a new browser that joins a call and shares a test picture.
func (s *callScene) openCallPage(url, token, channel string, options ...chromedp.ExecAllocatorOption) *page {
	s.t.Helper()
	options = append(options, chromedp.Flag("use-fake-device-for-media-stream", true), chromedp.Flag("use-fake-ui-for-media-stream", true))
	ctx, cancel := chromedp.NewContext(startChromium(s.t, options...))
	s.t.Cleanup(cancel)
	p := &page{s.t, ctx}
	p.run(chromedp.Navigate(url + "/call.html#token=" + token + "&channel=" + channel))
	return p
}

// receivedVideo is the video track that a page receives from the other one.
type receivedVideo struct {
	ID, Codec string
	Frames    int
}

// awaitVideo waits until a page has decoded frames of a video track other than the previous one.
func (p *page) awaitVideo(previousID string) (got receivedVideo) {
	p.t.Helper()
	p.until(fmt.Sprintf(`progress.length > 0 || picture.id !== %q && picture.frames > 10`, previousID))
	got, err := chromedp.Run(p.ctx, chromedp.Evaluate[receivedVideo](`({ID: picture.id, Codec: picture.codec, Frames: picture.frames})`))
	if err != nil || got.Frames <= 10 {
		errors, _ := chromedp.Run(p.ctx, chromedp.Evaluate[string](`JSON.stringify(progress)`))
		p.t.Fatalf("the page received video %+v, %v, want more than 10 frames; its errors are %s", got, err, errors)
	}
	return got
}

// startRecording asks for a recording of the page's screen share.
func (p *page) startRecording() (status int, message string) {
	p.t.Helper()
	type answer struct {
		Status int
		Text   string
	}
	got, err := chromedp.Run(p.ctx, chromedp.Evaluate[answer](`record().then((r) => ({Status: r.status, Text: JSON.stringify(r.body)}))`, chromedp.EvalAwaitPromise))
	if err != nil {
		p.t.Fatal(err)
	}
	return got.Status, got.Text
}

// firefoxOnLinux is a browser that can't publish H.264.
const firefoxOnLinux = "Mozilla/5.0 (X11; Linux x86_64; rv:146.0) Gecko/20100101 Firefox/146.0"

// TestCallInBrowsers connects two real browsers in a call, behind the proxy of the stock client.
// They must receive each other's video, and again after the node that hosts the call is drained,
// and after all nodes are restarted. The test is not parallel, because browsers that encode video
// take all CPU time of a small machine.
func TestCallInBrowsers(t *testing.T) {
	testenv.Part(t, "media")
	database := pgtest.URL(t)
	nodes := startCluster(t, database, 2, "--livekit-url", "", "--voice", "on")
	s := newCallScene(t, nodes)
	channel := s.newVoiceChannel(s.owner.Community, "lounge")
	_, token, err := nodes[0].api().Register(within(t), "alice", s.owner.Invite)
	if err != nil {
		t.Fatal(err)
	}
	var target atomic.Pointer[node]
	target.Store(nodes[0])
	site := startStockProxy(t, &target)
	firefox := s.openCallPage(site, token, channel, chromedp.UserAgent(firefoxOnLinux))
	chrome := s.openCallPage(site, s.owner.Token, channel)
	fromFirefox, fromChrome := chrome.awaitVideo(""), firefox.awaitVideo("")
	if fromFirefox.Codec != "video/VP8" || fromChrome.Codec != "video/H264" {
		t.Errorf("Firefox sends %s and Chrome %s, want VP8 and H264", fromFirefox.Codec, fromChrome.Codec)
	}
	if status, text := firefox.startRecording(); status != http.StatusBadRequest || !strings.Contains(text, "Firefox") {
		t.Errorf("recording of VP8: got %d %s, want 400 that names Firefox", status, text)
	}
	if status, text := chrome.startRecording(); status != http.StatusCreated {
		t.Errorf("recording of H.264: got %d %s, want 201", status, text)
	}
	stop := func(n *node) {
		t.Helper()
		if err := n.stop(); err != nil {
			t.Fatal(err)
		}
	}
	awaitNewVideo := func(what string, since time.Time) {
		t.Helper()
		fromFirefox, fromChrome = chrome.awaitVideo(fromFirefox.ID), firefox.awaitVideo(fromChrome.ID)
		t.Logf("%s: both pages received video again after %v", what, time.Since(since))
	}
	db := connectDatabase(t, database)
	var host int
	await(t, "a node hosts the call", func() bool {
		var id string
		if err := db.QueryRow(within(t), "SELECT node FROM voice_room WHERE id = $1", channel).Scan(&id); err != nil {
			t.Fatal(err)
		}
		host = slices.IndexFunc(nodes, func(n *node) bool { f, err := n.stats(); return err == nil && f.Node == id })
		return host >= 0
	})
	target.Store(nodes[1-host])
	stop(nodes[host])
	awaitNewVideo("a node was drained", time.Now())
	stop(nodes[1-host])
	stopped := time.Now()
	target.Store(nodes[0])
	nodes[0].start()
	nodes[1].start()
	awaitNewVideo("all nodes were restarted", stopped)
}
