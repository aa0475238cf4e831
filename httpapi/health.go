package httpapi

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"sync"
	"time"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

const (
	// healthTimeout is how long a check may take.
	healthTimeout = 3 * time.Second
	// healthCacheTime is how long the results of checks are reused. This limits the work that requests can
	// cause, because the routes that show these results have no rate limit.
	healthCacheTime = time.Second
)

// partStatus is the status of one part that the server depends on, such as Postgres: "up" or "down".
type partStatus struct {
	Status string `json:"status"`
}

// report is the body of GET /api/health.
type report struct {
	Status       string                `json:"status"` // ok or error
	InstanceName string                `json:"instanceName,omitempty"`
	Info         map[string]partStatus `json:"info"`    // parts that are up
	Error        map[string]partStatus `json:"error"`   // parts that are down
	Details      map[string]partStatus `json:"details"` // all parts
}

// cached keeps the result of a function for healthCacheTime.
type cached[T any] struct {
	mu     sync.Mutex
	value  T
	readAt time.Time
}

// get returns the value. If the value is too old, get calls read and keeps the result.
func (c *cached[T]) get(ctx context.Context, now func() time.Time, read func(context.Context) T) T {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.readAt.IsZero() || now().Sub(c.readAt) >= healthCacheTime {
		// If this client disconnects, read must continue, because other requests will get the same value.
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), healthTimeout)
		defer cancel()
		c.value = read(ctx)
		c.readAt = now() // after read, so that the requests that have waited for a slow read share its result
	}
	return c.value
}

// checkHealth runs the checks of Config.Health at the same time.
func (s *Server) checkHealth(ctx context.Context) report {
	errs := make([]error, len(s.cfg.Health))
	var checks sync.WaitGroup
	for i, part := range s.cfg.Health {
		checks.Go(func() {
			errs[i] = protocol.ErrInternal // remains if the check panics
			defer panics.Log(s.log, "check health")
			errs[i] = part.Check(ctx)
		})
	}
	checks.Wait()
	type statuses = map[string]partStatus
	r := report{Status: "ok", Info: statuses{}, Error: statuses{}, Details: statuses{}}
	for i, part := range s.cfg.Health {
		if errs[i] == nil {
			r.Info[part.Name] = partStatus{"up"}
			r.Details[part.Name] = partStatus{"up"}
		} else {
			r.Error[part.Name] = partStatus{"down"}
			r.Details[part.Name] = partStatus{"down"}
			r.Status = "error"
		}
	}
	return r
}

// serveHealth answers 200 if all parts are up, else 503. The body has the status of each part.
func (s *Server) serveHealth(x *exchange) error {
	body := s.health.get(x.r.Context(), s.now, s.checkHealth)
	body.InstanceName = s.instance(x.r.Context()).Name
	x.w.Header()["Cache-Control"] = []string{"no-cache, no-store, must-revalidate"}
	status := http.StatusOK
	if body.Status != "ok" {
		status = http.StatusServiceUnavailable
	}
	return writeReply(x.w, x.r, status, body)
}

// instance returns the name of the instance and whether it needs setup. The result is at most healthCacheTime old.
func (s *Server) instance(ctx context.Context) InstanceInfo {
	if s.cfg.Instance == nil {
		return InstanceInfo{}
	}
	return s.cachedInfo.get(ctx, s.now, s.cfg.Instance)
}

// serveHello answers GET /api with the text that existing clients expect.
func (s *Server) serveHello(x *exchange) error {
	return writeText(x, htmlType, http.StatusOK, "Hello World!")
}

// serveAlive answers 200 as long as the process responds.
func (s *Server) serveAlive(x *exchange) error { return writeText(x, textType, http.StatusOK, "ok\n") }

// NotReadyError is an error of Config.Ready whose text /readyz shows to clients on private networks. Others are only logged.
type NotReadyError string

func (e NotReadyError) Error() string { return string(e) }

// serveReady answers 200 if load balancers should send requests to this node, else 503.
func (s *Server) serveReady(x *exchange) error {
	if s.draining.Load() { // the node is about to stop
		return writeText(x, textType, http.StatusServiceUnavailable, "draining\n")
	}
	ctx, cancel := context.WithTimeout(x.r.Context(), healthTimeout)
	defer cancel()
	if s.cfg.Ready != nil {
		if err := s.cfg.Ready(ctx); err != nil {
			x.log(slog.LevelInfo, "node is not ready; load balancers should send it no requests", err)
			isOutsider := x.address.IsGlobalUnicast() && !x.address.IsPrivate()
			if reason, isShown := errors.AsType[NotReadyError](err); isShown && !isOutsider {
				return writeText(x, textType, http.StatusServiceUnavailable, "not ready: "+string(reason)+"\n")
			}
			return writeText(x, textType, http.StatusServiceUnavailable, "not ready\n")
		}
	}
	return writeText(x, textType, http.StatusOK, "ok\n")
}

func writeText(x *exchange, contentType []string, status int, text string) error {
	x.w.Header()["Content-Type"] = contentType
	x.w.WriteHeader(status)
	_, err := io.WriteString(x.w, text)
	return err
}
