package rest

import (
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"net/http"
	"regexp"
	"time"

	"golang.org/x/time/rate"
)

// Together, these stay within Discord's global limit of 50 requests in any second.
const requestsPerSecond, burst = 40, 10

// limits avoids responses with status 429, of which too many get an address blocked.
type limits struct {
	global  *rate.Limiter
	buckets map[string]string    // by the pattern of a route; several may share one
	resets  map[string]time.Time // of the buckets that are used up, each for one channel or guild
}

func newLimits() limits {
	return limits{rate.NewLimiter(requestsPerSecond, burst), map[string]string{}, map[string]time.Time{}}
}

var (
	routeParameter = regexp.MustCompile(`/reactions/[^?]*|/\d+|\?.*`)
	majorParameter = regexp.MustCompile(`^/(channels|guilds)/\d+`)
)

func patternOf(route string) string { return routeParameter.ReplaceAllString(route, "/*") }

func (l *limits) keyOf(route string) string {
	return l.buckets[patternOf(route)] + majorParameter.FindString(route)
}

func (l *limits) wait(ctx context.Context, route string) error {
	maps.DeleteFunc(l.resets, func(_ string, at time.Time) bool { return time.Until(at) <= 0 })
	if at, isUsedUp := l.resets[l.keyOf(route)]; isUsedUp {
		if err := sleep(ctx, time.Until(at)); err != nil {
			return err
		}
	}
	return l.global.Wait(ctx)
}

func (l *limits) update(route string, header http.Header) {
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

func rateLimitOf(header http.Header, body []byte) rateLimit {
	var reply struct {
		RetryAfter json.Number `json:"retry_after"`
	}
	_ = json.Unmarshal(body, &reply) // a firewall sends only the header
	return rateLimit(parseSeconds(cmp.Or(reply.RetryAfter.String(), header.Get("Retry-After"), "1")))
}

func parseSeconds(text string) time.Duration {
	d, _ := time.ParseDuration(text + "s")
	return d
}
