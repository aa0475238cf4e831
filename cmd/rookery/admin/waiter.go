package admin

import (
	"context"
	"encoding/json"
	"log/slog"
	"net/http"

	"github.com/rookery-chat/rookery/persistence"
)

// Waiting says why a server hasn't started yet. Commands get it as an error.
type Waiting struct {
	Reason string `json:"reason"`
	Remedy string `json:"remedy"`
}

func (w *Waiting) Error() string {
	return "this server is waiting, because " + w.Reason + "; " + w.Remedy
}

// ServeWaiting is Serve for a server that waits for another one. It does nothing if that one has its socket in the same directory.
func ServeWaiting(ctx context.Context, dir string, status func() *Waiting, log *slog.Logger) (stop func(), err error) {
	if conn, err := dial(ctx, dir); err == nil {
		_ = conn.Close()
		return func() {}, nil
	}
	return serveSocket(ctx, dir, log, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_ = json.NewEncoder(w).Encode(State{Waiting: status()}) // fails only if the command has disconnected
	}))
}

// WaiterAdvice says what the operator of the running server should do about a waiter.
const WaiterAdvice = "unless it's meant to replace this server, stop it and disable its service"

// checkWaiters only notes them, because a deployment or a standby is intended.
func (e *examination) checkWaiters(ctx context.Context, db *persistence.DB) {
	waiters, _ := db.Waiters(ctx) // servers can't register in an old schema
	for _, name := range waiters {
		e.note("waiter", WaiterAdvice, "another server is waiting to take over this database: %s", name)
	}
}
