package launcher

import (
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"
)

func TestAwaitServer(t *testing.T) {
	const hangsUp = 0
	for first, waits := range map[int]bool{hangsUp: true, http.StatusBadGateway: true, http.StatusNotFound: false} {
		var isUp atomic.Bool
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			switch {
			case isUp.Swap(true):
				w.Header().Set("Content-Type", "application/json")
			case first == hangsUp:
				panic(http.ErrAbortHandler)
			default:
				w.WriteHeader(first)
			}
		}))
		t.Cleanup(server.Close)
		address, _ := ParseServer(server.URL)
		if _, err := awaitServer(t.Context(), Config{Server: address, Notices: log.New(io.Discard, "", 0)}); (err == nil) != waits {
			t.Errorf("after status %d: %v", first, err)
		}
	}
}
