package discordapi

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strconv"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/httpapi/ratelimit"
	"github.com/rookery-chat/rookery/protocol/discord/translate"
)

func TestRateLimitHeaders(t *testing.T) {
	now := time.Now()
	api := New(Config{Limiter: ratelimit.NewInMemory(func() time.Time { return now })})
	call := func(bot string, channel int) *httptest.ResponseRecorder {
		w := httptest.NewRecorder()
		r := &request{View: &translate.View{Ctx: t.Context()}, api: api, row: &route{}, w: w, params: map[string]string{"channel": strconv.Itoa(channel)}}
		if err := r.limit(bot); err != nil {
			writeError(w, r.errorOf(err))
		}
		return w
	}
	expectRefusal := func(w *httptest.ResponseRecorder, seconds int, isGlobal bool) {
		t.Helper()
		var body struct {
			RetryAfter int `json:"retry_after"`
			Global     bool
		}
		h := w.Header()
		if json.Unmarshal(w.Body.Bytes(), &body) != nil || w.Code != http.StatusTooManyRequests || body.RetryAfter != seconds || body.Global != isGlobal ||
			h.Get("Via") == "" || h.Get("Retry-After") != strconv.Itoa(seconds) {
			t.Errorf("%d %v %s", w.Code, h, w.Body)
		}
	}
	for left := 24; left >= 0; left-- {
		if h := call("a", 1).Header(); h.Get("X-RateLimit-Remaining") != strconv.Itoa(left) || h.Get("X-RateLimit-Reset-After") != "5.000" {
			t.Fatalf("with %d requests left: %v", left, h)
		}
	}
	expectRefusal(call("a", 1), 5, false)
	for channel := range 24 {
		if w := call("a", 2+channel); w.Code != http.StatusOK {
			t.Fatalf("another channel: %s", w.Body)
		}
	}
	expectRefusal(call("a", 99), 1, true)
	if w := call("b", 1); w.Code != http.StatusOK {
		t.Errorf("another bot: %s", w.Body)
	}
}
