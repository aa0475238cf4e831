package httpapi_test

import (
	"bytes"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/httpapi"
)

// TestAccessLog checks which requests are logged. By default these are failures and slow requests.
func TestAccessLog(t *testing.T) {
	t.Parallel()
	tests := []struct {
		name   string
		cfg    httpapi.Config
		path   string
		took   time.Duration // by which the clock advances whenever the server reads it
		logged bool
	}{
		{"a success", httpapi.Config{}, "/api", 0, false},
		{"a slow success", httpapi.Config{}, "/api", 2 * time.Second, true},
		{"a failure", httpapi.Config{}, "/api/nothing", 0, true},
		{"all", httpapi.Config{AccessLog: httpapi.LogAll}, "/api", 0, true},
		{"none", httpapi.Config{AccessLog: httpapi.LogNone}, "/api/nothing", 0, false},
		{"no address", httpapi.Config{HideAddresses: true}, "/api/nothing", 0, true},
	}
	for _, test := range tests {
		var log bytes.Buffer
		now := time.Unix(1e9, 0)
		test.cfg.Log = slog.New(slog.NewTextHandler(&log, nil))
		test.cfg.Now = func() time.Time { now = now.Add(test.took); return now }
		httpapi.New(test.cfg).ServeHTTP(httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, test.path, nil))
		if logged := strings.Contains(log.String(), "msg=request"); logged != test.logged {
			t.Errorf("%s: logged %v, want %v", test.name, logged, test.logged)
		}
		if hasAddress := strings.Contains(log.String(), "192.0.2.1"); hasAddress != (test.logged && !test.cfg.HideAddresses) {
			t.Errorf("%s: the log is %s", test.name, log.String())
		}
	}
}

func TestAccessLogHidesDictionaryWords(t *testing.T) {
	t.Parallel()
	for _, path := range []string{"/api/dictionary/words/secret", "/API/Dictionary/words/a/b"} {
		var log bytes.Buffer
		server := httpapi.New(httpapi.Config{Log: slog.New(slog.NewTextHandler(&log, nil))})
		server.ServeHTTP(httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, path, nil))
		if !strings.Contains(log.String(), "path=/api/dictionary/words/WORD ") {
			t.Errorf("%s is logged as %s", path, log.String())
		}
	}
}
