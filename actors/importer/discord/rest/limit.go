package rest

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"maps"
	"net/http"
	"regexp"
	"sync"
	"time"

	"golang.org/x/time/rate"
)

// Together, these stay within Discord's global limit of 50 requests in any second.
const requestsPerSecond, burst = 40, 10

// limits avoids responses with status 403 and 429, of which too many get an address blocked.
type limits struct {
	global *rate.Limiter

	mu        sync.Mutex
	buckets   map[string]string        // by the pattern of a route; several may share one
	resets    map[string]time.Time     // of the buckets that are used up, each for one channel or guild
	busy      map[string]chan struct{} // by channel or guild; closed when its request ends
	forbidden map[string]error         // by channel: why the bot can't read its single messages and their reactions
}

func newLimits() *limits {
	return &limits{
		global: rate.NewLimiter(requestsPerSecond, burst), buckets: map[string]string{}, resets: map[string]time.Time{},
		busy: map[string]chan struct{}{}, forbidden: map[string]error{},
	}
}

var (
	routeParameter = regexp.MustCompile(`/reactions/[^?]*|/\d+|\?.*`)
	majorParameter = regexp.MustCompile(`^/(channels|guilds)/\d+`)
	singleMessage  = regexp.MustCompile(`^/channels/\d+/messages/`)
)

func patternOf(route string) string { return routeParameter.ReplaceAllString(route, "/*") }

func (l *limits) keyOf(route string) string {
	return l.buckets[patternOf(route)] + majorParameter.FindString(route)
}

// acquire waits until a request may be sent. Call update with its response, and then release.
func (l *limits) acquire(ctx context.Context, route string, api *host) (release func(), err error) {
	major := majorParameter.FindString(route)
	for other := l.occupy(major); other != nil; other = l.occupy(major) {
		select {
		case <-other:
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	release = func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		close(l.busy[major])
		delete(l.busy, major)
	}
	reset, err := l.resetOf(route)
	if err == nil && !reset.IsZero() {
		err = api.sleep(ctx, min(time.Until(reset), maxRateLimit))
	}
	for err == nil {
		if err = cmp.Or(api.awaitResume(ctx), l.global.Wait(ctx)); err == nil && api.pauseLeft() <= 0 {
			return release, nil
		}
	}
	release()
	return nil, err
}

// occupy returns nil if no other request is in the way.
func (l *limits) occupy(major string) (other chan struct{}) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if other = l.busy[major]; other == nil {
		l.busy[major] = make(chan struct{})
	}
	return other
}

func (l *limits) resetOf(route string) (time.Time, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	maps.DeleteFunc(l.resets, func(_ string, at time.Time) bool { return time.Until(at) <= 0 })
	return l.resets[l.keyOf(route)], l.forbidden[singleMessage.FindString(route)]
}

func (l *limits) update(route string, header http.Header, err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if channel := singleMessage.FindString(route); channel != "" && IsForbidden(err) {
		l.forbidden[channel] = err
	}
	if bucket := header.Get("X-RateLimit-Bucket"); bucket != "" {
		l.buckets[patternOf(route)] = bucket
	}
	if header.Get("X-RateLimit-Remaining") == "0" {
		l.resets[l.keyOf(route)] = time.Now().Add(parseSeconds(header.Get("X-RateLimit-Reset-After")))
	}
}

// rateLimit is how long a response with status 429 says to wait.
type rateLimit time.Duration

func (r rateLimit) Error() string { return "rate limited for " + time.Duration(r).String() }

func isRateLimit(err error) bool { return errors.As(err, new(rateLimit)) }

func rateLimitOf(header http.Header, body []byte) rateLimit {
	var reply struct {
		RetryAfter json.Number `json:"retry_after"`
	}
	_ = json.Unmarshal(body, &reply) // a firewall sends only the header
	return rateLimit(parseSeconds(cmp.Or(reply.RetryAfter.String(), header.Get("Retry-After"), "1")))
}

// parseSeconds also accepts the date that Retry-After may have instead.
func parseSeconds(text string) time.Duration {
	if at, err := http.ParseTime(text); err == nil {
		return time.Until(at)
	}
	d, _ := time.ParseDuration(text + "s")
	return d
}
