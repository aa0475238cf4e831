package httpapi

import (
	"net/http"
	"testing"
)

func TestHandshakeLog(t *testing.T) {
	const path, key = "/ws?handshake=0198c1de-0000-4000-8000-000000000000", "Sec-WebSocket-Key: a"
	s := New(Config{NativeWS: func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusTooManyRequests) }})
	for _, step := range []struct {
		header []string
		status int
		want   string
	}{
		{nil, 200, ""}, // a question is no handshake
		{[]string{key}, 400, handshakeNoUpgrade},
		{[]string{key, "Upgrade: websocket"}, 400, handshakeNoUpgrade},
		{[]string{key, "Upgrade: websocket", "Connection: upgrade", "Origin: https://other.test"}, 403, handshakeWrongOrigin},
		{[]string{key, "Upgrade: websocket", "Connection: upgrade"}, 429, handshakeIntact},
	} {
		status := visit{header: step.header}.send(s, "GET", path, "").Code
		if got := (visit{}).send(s, "GET", path, "").Body.String(); got != step.want || status != step.status {
			t.Errorf("%+v: got %d and %q", step, status, got)
		}
	}
}
