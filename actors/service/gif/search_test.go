package gif

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/service/gif/giftest"
	"github.com/rookery-chat/rookery/actors/service/outbound"
	"github.com/rookery-chat/rookery/protocol"
)

func newProvider(address, key string, log *slog.Logger) *Provider {
	loopback, _ := outbound.ParseNetworks("127.0.0.1")
	return New(Config{
		URL: address, Key: key, Guard: outbound.Guard{Allow: loopback, Deny: outbound.Everywhere},
		SigningKey: func() []byte { return []byte("k") }, Log: log,
	})
}

func TestSearch(t *testing.T) {
	t.Parallel()
	p := newProvider(giftest.Start(t), giftest.Key, nil)
	for req, want := range map[protocol.SearchGIFs]string{
		{Query: "a&b", Limit: 2}:                  "[a&b 0 a&b 1] 2",
		{Query: "cat", Limit: 99, Position: "29"}: "[cat 29] ",
		{Query: " ", Limit: -1}:                   "[featured 0] 1",
		{Query: "nothing", Limit: 2}:              "[] ",
	} {
		page, err := p.Search(t.Context(), req)
		titles := []string{}
		for _, g := range page.Results {
			titles = append(titles, g.Title)
		}
		if got := fmt.Sprint(titles, " ", page.Next); err != nil || got != want {
			t.Errorf("%+v: got %q, %v; want %q", req, got, err, want)
		}
	}
	if _, err := p.Search(t.Context(), protocol.SearchGIFs{Query: strings.Repeat("a", protocol.MaxGIFQuery+1)}); !errors.Is(err, errQuery) {
		t.Errorf("a long query: %v", err)
	}
}

func TestFailuresHideTheKey(t *testing.T) {
	t.Parallel()
	hangsUp := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }))
	t.Cleanup(hangsUp.Close)
	echoes := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { fmt.Fprint(w, r.URL) }))
	t.Cleanup(echoes.Close)
	for _, address := range []string{giftest.Start(t), hangsUp.URL, echoes.URL} {
		var logged bytes.Buffer
		_, err := newProvider(address, "wrong-key", slog.New(slog.NewTextHandler(&logged, nil))).Search(t.Context(), protocol.SearchGIFs{})
		if !errors.Is(err, errProvider) || logged.Len() == 0 || strings.Contains(logged.String(), "wrong-key") {
			t.Errorf("error %v, log %q", err, &logged)
		}
	}
}

func TestQuota(t *testing.T) {
	t.Parallel()
	api := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusTooManyRequests) }))
	p := newProvider(api.URL, "key", nil)
	for range 2 {
		if _, err := p.Search(t.Context(), protocol.SearchGIFs{}); !protocol.HasReason(err, protocol.ReasonGIFQuotaExceeded) {
			t.Errorf("got %v", err)
		}
		api.Close() // the second search must not ask
	}
}

func TestUnusableResultsAreLeftOut(t *testing.T) {
	t.Parallel()
	var found answer
	if err := json.Unmarshal([]byte(`{"next": "KEY", "results": [
		{"id": 1, "media_formats": {"gif": {"url": "https://a.test/big", "size": 99000000}, "tinygif": {"url": "https://a.test/tiny"}}},
		{"id": "2", "media_formats": {"tinygif": {"url": "https://a.test/?key=KEY"}}},
		{"id": "3", "media_formats": {"tinygif": {"url": "javascript:x"}}},
		{"id": "4"}]}`), &found); err != nil {
		t.Fatal(err)
	}
	page := newProvider("", "KEY", nil).pageOf(&found, 10)
	if len(page.Results) != 1 || page.Results[0].ID != "1" || page.Results[0].URL != "https://a.test/tiny" || page.Next != "" {
		t.Errorf("got %+v", page)
	}
}

func TestServeImage(t *testing.T) {
	t.Parallel()
	api := giftest.Start(t)
	p := newProvider(api, giftest.Key, nil)
	source := strings.TrimSuffix(api, "/v2") + "/media/1/8/a.gif"
	signed := p.signedURL(source, time.Now())
	for address, want := range map[string]int{
		signed: http.StatusOK,
		strings.Replace(signed, "%2F8%2F", "%2F9%2F", 1):          http.StatusForbidden,
		p.signedURL(source, time.Now().Add(-4*time.Hour)):         http.StatusForbidden,
		p.signedURL(api+"/featured?key="+giftest.Key, time.Now()): http.StatusBadGateway,
	} {
		w := httptest.NewRecorder()
		p.ServeImage(w, httptest.NewRequest(http.MethodGet, address, nil))
		if isImage := w.Header().Get("Content-Type") == "image/gif"; w.Code != want || isImage != (want == http.StatusOK) {
			t.Errorf("%s: status %d, want %d", address, w.Code, want)
		}
	}
}
