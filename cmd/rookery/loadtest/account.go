package loadtest

import (
	"context"
	"errors"
	"net/http"
	"sync"
	"time"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/cmd/load/crowd"
)

const (
	// minRetryDelay is the shortest delay after a request that a rate limit refused. The server may demand a longer one.
	minRetryDelay = time.Second
	// requestTimeout limits one attempt of a request. The delays between attempts do not count.
	requestTimeout = crowd.Timeout
)

// account is a user of the server under test. It logs in again when its access token has expired.
type account struct {
	name      string
	id        string
	api       load.API // has the password but no token; call adds the current token
	onLimited func()   // called when a rate limit refuses a request

	mu    sync.Mutex
	token string
}

// login gets an access token.
func (a *account) login(ctx context.Context) error {
	return a.retryLimited(ctx, func(ctx context.Context) error {
		token, err := a.api.Login(ctx, a.name)
		if err == nil {
			a.mu.Lock()
			a.token = token
			a.mu.Unlock()
		}
		return err
	})
}

// call sends a request with the account's token. If the server answers 401, call logs in again and retries once.
func (a *account) call(ctx context.Context, method, path string, body, reply any) error {
	send := func() error {
		return a.retryLimited(ctx, func(ctx context.Context) error {
			return a.api.WithToken(a.accessToken()).Call(ctx, method, path, body, reply)
		})
	}
	err := send()
	if !hasStatus(err, http.StatusUnauthorized) {
		return err
	}
	if err := a.login(ctx); err != nil {
		return err
	}
	return send()
}

func (a *account) accessToken() string {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.token
}

// retryLimited calls request, and retries for as long as a rate limit refuses it. Before each retry it waits as long as
// the server demands. When ctx ends, no new attempt starts. An attempt in flight is not cancelled, because the test
// must learn what it created in order to delete it.
func (a *account) retryLimited(ctx context.Context, request func(context.Context) error) error {
	for {
		if err := ctx.Err(); err != nil {
			return err
		}
		attemptCtx, cancel := context.WithTimeout(context.WithoutCancel(ctx), requestTimeout)
		err := request(attemptCtx)
		cancel()
		if !hasStatus(err, http.StatusTooManyRequests) {
			return err
		}
		a.onLimited()
		wait := minRetryDelay
		if refused, ok := errors.AsType[*load.StatusError](err); ok {
			wait = max(wait, refused.RetryAfter)
		}
		if err := crowd.Sleep(ctx, wait); err != nil {
			return err
		}
	}
}

func hasStatus(err error, status int) bool {
	refused, ok := errors.AsType[*load.StatusError](err)
	return ok && refused.Status == status
}
