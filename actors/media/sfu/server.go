package sfu

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"sync"
	"sync/atomic"
	"time"
)

// Server is the LiveKit server in use: a child process or an external server. It is safe for concurrent use.
type Server struct {
	cfg Config
	log *slog.Logger

	mediaHost, publicHost *dnsName

	secret atomic.Pointer[string] // use it instead of cfg.Secret

	needed     chan struct{}      // closed when somebody first needs the server; then the child starts
	markNeeded func()             // closes needed
	cancel     context.CancelFunc // stops the child and the goroutine that supervises it
	stopped    chan struct{}      // closed when no child runs and none will be started

	mu           sync.Mutex
	api          string        // URL of the API; empty while the server is down
	childChanged chan struct{} // closed and replaced when api changes
	paths        Paths
	turnAddress  string
	stopChild    context.CancelFunc // nil before the first child
}

// Start uses the external server at cfg.URL, or else cfg.Command as a child. If neither is set, there is no server.
// The child starts only with the first AwaitReady, because many installations never have a call.
func Start(cfg Config) (*Server, error) {
	if err := cfg.Check(); err != nil {
		return nil, err
	}
	cfg.SignalAddress, cfg.MediaAddress = orLoopback(cfg.SignalAddress), orLoopback(cfg.MediaAddress)
	if cfg.MediaName != "" {
		cfg.MediaAddress = net.IPv4zero // packets can arrive at any of the machine's addresses
	}
	s := &Server{
		cfg: cfg, log: cmp.Or(cfg.Log, slog.New(slog.DiscardHandler)),
		mediaHost: newDNSName(cfg.mediaHost()), publicHost: newDNSName(cfg.PublicHost),
		needed: make(chan struct{}), stopped: make(chan struct{}), childChanged: make(chan struct{}),
	}
	s.secret.Store(&cfg.Secret)
	s.markNeeded = sync.OnceFunc(func() { close(s.needed) })
	ctx, cancel := context.WithCancel(context.Background())
	s.cancel = cancel
	if cfg.PublicHost == cfg.MediaName { // two lookups could disagree
		s.publicHost = s.mediaHost
	}
	if cfg.MediaName != "" {
		go s.followMediaName(ctx)
	}
	if cfg.URL != "" || len(cfg.Command) == 0 { // an external server, or no server at all
		s.markNeeded() // there is no child to start later, so IsIdle must return false
		s.api = withHTTPScheme(cmp.Or(cfg.InternalURL, cfg.URL))
		if cfg.InternalURL != "" {
			bypassProxy(s.api) // LiveKit's client library must not use an HTTP proxy for this URL
		}
		close(s.stopped)
		return s, nil
	}
	var err error
	if s.paths, err = cfg.freePaths(); err != nil { // so that the operator finds out before the first call
		cancel()
		return nil, err
	}
	go s.supervise(ctx)
	return s, nil
}

// IsIdle reports whether nobody has needed the child yet. An idle child is not running and has no calls.
func (s *Server) IsIdle() bool {
	select {
	case <-s.needed:
		return false
	default:
		return true
	}
}

// Configured reports whether there is a media server. The child may not have started yet.
func (s *Server) Configured() bool { return s.cfg.URL != "" || len(s.cfg.Command) > 0 }

// ExternalURL returns the URL at which browsers reach the external server. It is empty if there is no external server.
func (s *Server) ExternalURL() string { return s.cfg.URL }

// Credentials returns the key and secret that sign tokens and API requests.
func (s *Server) Credentials() (key, secret string) { return s.cfg.Key, *s.secret.Load() }

// ReplaceSecret replaces Config.Secret. It restarts a running child, which interrupts its calls.
func (s *Server) ReplaceSecret(secret string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.secret.Store(&secret)
	if s.stopChild != nil {
		s.stopChild()
		s.api = ""
	}
}

// APIURL returns the URL of the server's API as this process reaches it; empty while the server is down.
func (s *Server) APIURL() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.api
}

// AwaitReady starts the child if it is idle, waits until the server is ready, and returns the URL of its API.
func (s *Server) AwaitReady(ctx context.Context) (string, error) {
	s.markNeeded()
	for {
		s.mu.Lock()
		url, changed := s.api, s.childChanged
		s.mu.Unlock()
		if url != "" {
			return url, nil
		}
		select {
		case <-changed:
		case <-s.stopped:
			return "", errors.New("there is no LiveKit server")
		case <-ctx.Done():
			return "", fmt.Errorf("the LiveKit server does not start: %w", ctx.Err())
		}
	}
}

const reachableTimeout = 5 * time.Second

// Reachable reports whether a server answers at the URL api, with any status. It uses no HTTP proxy.
func Reachable(ctx context.Context, api string) bool {
	ctx, cancel := context.WithTimeout(ctx, reachableTimeout)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, api, nil)
	if err != nil {
		return false
	}
	res, err := internalTransport.RoundTrip(req)
	if err == nil {
		_ = res.Body.Close()
	}
	return err == nil
}

// Stop stops the child and waits until it has exited. It is safe to call more than once.
func (s *Server) Stop() {
	s.cancel()
	<-s.stopped
}

// setAPIURL sets the URL of the child's API, and wakes AwaitReady.
func (s *Server) setAPIURL(api string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.api = api
	close(s.childChanged)
	s.childChanged = make(chan struct{})
}
