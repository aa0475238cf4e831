package browsertest

import (
	"context"
	"io"
	"net/http"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

const (
	// maxFirstVisit limits the bodies of all files that a browser fetches to show its first message in English, in bytes.
	maxFirstVisit = 294_000
	// startFiles is the number of scripts and styles, with the texts. Over HTTP/1.1, a seventh would wait for another round trip.
	startFiles = 6
)

var scriptOrStyle = regexp.MustCompile(`^/assets/.*\.(js|css)$`)

// fileRequests records what a browser asks a proxy for, apart from the API.
type fileRequests struct {
	t            *testing.T
	allRequested chan struct{}

	mu               sync.Mutex
	list             []*http.Request
	scriptsAndStyles int
}

// record holds back the scripts and styles until the browser has requested all of them.
func (f *fileRequests) record(r *http.Request) {
	if strings.HasPrefix(r.URL.Path, "/api/") || r.Header.Get("Upgrade") != "" {
		return
	}
	isHeld := scriptOrStyle.MatchString(r.URL.Path)
	f.mu.Lock()
	f.list = append(f.list, r.Clone(context.Background()))
	if isHeld {
		f.scriptsAndStyles++
		if f.scriptsAndStyles == startFiles {
			close(f.allRequested)
		} else if f.scriptsAndStyles > startFiles {
			f.t.Errorf("%s takes another round trip", r.URL)
		}
	}
	f.mu.Unlock()
	if isHeld {
		select {
		case <-f.allRequested:
		case <-time.After(20 * time.Second):
			f.t.Errorf("the browser waits for %s before it requests all %d files", r.URL, startFiles)
		}
	}
}

// takeSize repeats the requests since its last call, and returns the size of the responses' bodies.
func (f *fileRequests) takeSize(server *webtest.Server) (sum int64) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, r := range f.list {
		r.URL.Scheme, r.URL.Host, _ = strings.Cut(server.URL, "://")
		response, err := http.DefaultTransport.RoundTrip(r)
		if err != nil {
			f.t.Fatal(err)
		}
		size, _ := io.Copy(io.Discard, response.Body)
		response.Body.Close()
		f.t.Logf("%d %7d %s", response.StatusCode, size, r.URL.Path)
		sum += size
	}
	f.list = nil
	f.t.Logf("%d bytes in all", sum)
	return sum
}

func TestStartStaysWithinBudget(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	server.NewVisitor(t, webtest.Desktop).SetUp("bea", "Heron & Hull")
	for _, language := range []string{"en", "ja"} {
		requests := &fileRequests{t: t, allRequested: make(chan struct{})}
		bea := server.NewProxy(t, requests.record).Front.NewVisitor(t, webtest.Desktop)
		bea.Open("/api/health")
		webtest.Ask[any](bea, "POST", "/api/auth/login", map[string]string{"username": "bea", "password": webtest.Password})
		bea.RunOnLoad(`Object.assign(localStorage, { "was-in": "yes", language: "` + language + `" });`)
		channel := bea.PathOf("general")
		start := func() int64 {
			bea.Open(channel)
			bea.See("Welcome to Heron & Hull")
			bea.Until(`document.documentElement.lang === "` + language + `"`)
			bea.Until(`Promise.all([caches.match("/offline"), document.fonts.ready, navigator.serviceWorker.ready])
				.then(([page]) => !!page)`)
			// Only a browser with a window asks for these.
			bea.Until(`Promise.all(["/icon.svg", "/icon-192.png", "/manifest.webmanifest"].map(async (path) => (await fetch(path)).blob()))
				.then(() => true)`)
			return requests.takeSize(server)
		}
		// Only English has a budget, so that no translation bends to it.
		if size := start(); language == "en" && size > maxFirstVisit {
			t.Errorf("the first visit takes %d bytes, want at most %d", size, maxFirstVisit)
		}
		if size := start(); size > 0 {
			t.Errorf("the second visit takes %d bytes, want only revalidations", size)
		}
	}
}
