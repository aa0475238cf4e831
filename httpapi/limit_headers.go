package httpapi

import (
	"net/http"
	"strconv"

	"github.com/rookery-chat/rookery/httpapi/ratelimit"
)

// limitHeaders are the header names of one limit in canonical form.
type limitHeaders struct{ limit, remaining, reset, retryAfter string }

// headersByLimit has the header names by Limit.Name, so that no request has to build them.
var headersByLimit = func() map[string]limitHeaders {
	m := map[string]limitHeaders{}
	for _, name := range []string{"short", "medium", "long"} {
		m[name] = limitHeaders{
			http.CanonicalHeaderKey("X-RateLimit-Limit-" + name), http.CanonicalHeaderKey("X-RateLimit-Remaining-" + name),
			http.CanonicalHeaderKey("X-RateLimit-Reset-" + name), http.CanonicalHeaderKey("Retry-After-" + name),
		}
	}
	return m
}()

// setUsageHeaders sets the headers that show what the rate limits still allow.
func setUsageHeaders(h http.Header, usage *ratelimit.Usage) {
	for i, l := range usage.Limits {
		names := headersByLimit[l.Name]
		remaining, resetIn := usage.Remaining(i)
		h[names.limit] = []string{strconv.Itoa(l.Max)}
		h[names.remaining] = []string{strconv.Itoa(remaining)}
		h[names.reset] = []string{strconv.Itoa(int(resetIn.Seconds()))}
	}
}

// setRefusalHeaders sets Retry-After for the exceeded limit. It also removes the X-RateLimit headers. These are already
// set if the route's limits accepted the request and a later limit, such as the one for login attempts, refused it.
func setRefusalHeaders(h http.Header, e *ratelimit.Error) {
	for _, names := range headersByLimit {
		for _, name := range []string{names.limit, names.remaining, names.reset} {
			delete(h, name)
		}
	}
	h[headersByLimit[e.Limit].retryAfter] = []string{strconv.Itoa(int(e.Refusal.RetryAfter.Seconds()))}
}
