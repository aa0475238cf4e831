package httpapi

import (
	"context"
	"net/http"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

// semaphoreAuthenticator also accepts the token "semaphore", as that of a current client of Semaphore Chat.
type semaphoreAuthenticator struct{ testAuthenticator }

func (a semaphoreAuthenticator) Authenticate(ctx context.Context, token string) (protocol.Caller, error) {
	if token != "semaphore" {
		return a.testAuthenticator.Authenticate(ctx, token)
	}
	caller := adaCaller
	caller.UsesFlags = true
	return caller, nil
}

func TestOnlySemaphoreGetsItsStatuses(t *testing.T) {
	addr := startServer(t, Config{Auth: semaphoreAuthenticator{}}, nil)
	for _, path := range []string{
		"/api/invite/code/accept",
		"/api/storage/users/" + someID + "/recalculate",
		"/api/livekit/channels/" + someID + "/mute-participant",
	} {
		for token, want := range map[string]int{"semaphore": http.StatusOK, "good": http.StatusCreated} {
			if got := call(t, addr, "POST", path, "{}", "Authorization: Bearer "+token); got.status != want {
				t.Errorf("%s with the token %s: got %d %s, want %d", path, token, got.status, got.body, want)
			}
		}
	}
}
