package httpapi

import (
	"bytes"
	"crypto/rand"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

func TestCalendarFeedIsLimitedAndNotLogged(t *testing.T) {
	var log bytes.Buffer
	now, secret := time.Now(), rand.Text()+rand.Text()
	server := New(Config{
		Operations: []*protocol.Operation{&protocol.CalendarFeedDownload.Operation},
		Service:    limitedService(func() time.Time { return now }),
		AccessLog:  LogAll, Log: slog.New(slog.NewTextHandler(&log, nil)),
	})
	isRefused := func(network int, path string) bool {
		w, r := httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, path, nil)
		r.RemoteAddr = fmt.Sprintf("192.0.2.%d:1", network)
		server.ServeHTTP(w, r)
		return w.Code == http.StatusTooManyRequests
	}
	for network := 1; network <= 11; network++ {
		if got := isRefused(network, "/api/calendar-feed/"+secret+"/events.ics"); got != (network > 10) {
			t.Errorf("request %d is refused: %v", network, got)
		}
	}
	for _, path := range []string{"/api/calendar-feed/other/events.ics", "/API/Calendar-feed/" + secret, "/" + secret + "/events.ics"} {
		if isRefused(1, path) {
			t.Errorf("%s shares the limit", path)
		}
	}
	if text := log.String(); strings.Contains(text, secret) || !strings.Contains(text, "/api/calendar-feed/TOKEN/events.ics") {
		t.Errorf("the log is %s", text)
	}
}
