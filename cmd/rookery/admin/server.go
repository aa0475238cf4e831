package admin

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// Paths that only the socket serves.
const (
	statePath   = "/admin/state"   // answers with a State
	reloadPath  = "/admin/reload"  // calls Config.Reload
	storagePath = "/admin/storage" // calls Config.Storage
	backupsPath = "/admin/backups" // calls Config.Backups

	formerBackupsPath = "/admin/backups/former" // calls Config.FormerBackups
)

// Config describes what Serve serves.
type Config struct {
	API    http.Handler // the same as for clients
	State  func(context.Context) (State, error)
	Reload func(context.Context) error // makes all nodes reload their in-memory state from the database
	Log    *slog.Logger
	// Storage is protocol.StorageCheck without a token, because a server with the wrong database often has no owner.
	Storage func(context.Context) (protocol.StorageHealth, error)
	// Backups is protocol.BackupGet after a probe of the destination.
	Backups       func(context.Context) (protocol.BackupStatus, error)
	FormerBackups func(context.Context, FormerBackups) error
}

// State is what a server reports to commands on its machine.
type State struct {
	// Token is an access token of an owner of the instance; empty: there is no owner yet.
	Token string `json:"token"`
	// URL is where browsers reach the server. Links begin with it.
	URL string `json:"url"`
	// SetupLink is where the operator creates the first owner.
	SetupLink string `json:"setupLink"`
	// Revision is that of the server's release, which may be older than the command's. It's 0 up to 1.2.0.
	Revision protocol.Revision `json:"revision"`
	// OpenFileLimit is how many files and connections the process may have open.
	OpenFileLimit uint64 `json:"openFiles"`
	// OutReason says why the node is out of its cluster. Such a node gives no Token.
	OutReason string `json:"outReason"`
	// Waiting is set instead of all other fields while the server waits for another one.
	Waiting *Waiting `json:"waiting,omitempty"`
	// Settings are those of the server, which may differ from those of the command. DatabaseURL is always set.
	Settings Settings `json:"settings"`
}

func answerWith[Reply any](read func(context.Context) (Reply, error)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		reply, err := read(r.Context())
		if err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
			return
		}
		_ = json.NewEncoder(w).Encode(reply)
	}
}

// Serve answers commands on a socket in a directory until stop is called. Only the user of this process can connect to
// it, so Serve gives an owner's token to every caller.
func Serve(ctx context.Context, dir string, cfg Config) (stop func(), err error) {
	paths := http.NewServeMux()
	paths.Handle("/", cfg.API)
	paths.HandleFunc("POST "+statePath, func(w http.ResponseWriter, r *http.Request) {
		state, err := cfg.State(r.Context())
		if err != nil {
			cfg.Log.Error("a command failed, because the server's owner could not be read", "error", err)
			http.Error(w, `{"message":"the server cannot read its database"}`, http.StatusServiceUnavailable)
			return
		}
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(state) // fails only if the command has disconnected
	})
	paths.HandleFunc("POST "+reloadPath, func(w http.ResponseWriter, r *http.Request) {
		if err := cfg.Reload(r.Context()); err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
		}
	})
	paths.HandleFunc("POST "+storagePath, answerWith(cfg.Storage))
	paths.HandleFunc("POST "+backupsPath, answerWith(cfg.Backups))
	paths.HandleFunc("POST "+formerBackupsPath, cfg.serveFormerBackups)
	return serveSocket(ctx, dir, cfg.Log, paths)
}

func serveSocket(ctx context.Context, dir string, log *slog.Logger, handler http.Handler) (stop func(), err error) {
	l, removeSocketFile, err := listen(ctx, dir)
	if err != nil {
		return nil, fmt.Errorf("listen for commands in %s: %w", dir, err)
	}
	server := &http.Server{Handler: handler, ReadHeaderTimeout: 10 * time.Second}
	go func() {
		if err := server.Serve(l); !errors.Is(err, http.ErrServerClosed) {
			log.Error("commands such as rookery user can no longer reach this server", "error", err)
		}
	}()
	return func() {
		removeSocketFile()
		_ = server.Close()
	}, nil
}

// Server is the other end of Serve: a command's client for a server that runs on this machine.
type Server struct{ client *client }

// FindServer returns the running server that uses a data directory, or nil if there is none.
func FindServer(ctx context.Context, dataDir string) (*Server, error) {
	c, err := connect(ctx, dataDir)
	if errors.Is(err, errNoServer) {
		return nil, nil //nolint:nilnil // no server is no error
	}
	return &Server{c}, err
}

// Settings returns the settings of the server. DatabaseURL is always set.
func (s *Server) Settings() Settings { return s.client.Settings }

// Reload makes all nodes of the server load what a command has changed in the database. It also makes the connected
// chat clients reconnect.
func (s *Server) Reload(ctx context.Context) error {
	if _, err := s.client.send(ctx, http.MethodPost, reloadPath, nil); err != nil {
		return fmt.Errorf("the server still shows some old data until you restart it: %w", err)
	}
	return nil
}
