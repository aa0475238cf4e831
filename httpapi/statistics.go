package httpapi

import (
	"net/http"
	"sync/atomic"
)

// Stats are the counters of a Server since its start.
type Stats struct {
	Responses   map[string]uint64 // by class of the status: 2xx, 3xx, 4xx, 5xx; upgrades to sockets are 1xx
	RateLimited uint64            // requests and upgrades that a rate limit refused
}

// Stats returns the current counters.
func (s *Server) Stats() Stats {
	stats := Stats{Responses: map[string]uint64{}, RateLimited: s.cfg.Service.Limiter().RefusalCount()}
	for i, class := range []string{"1xx", "2xx", "3xx", "4xx", "5xx"} {
		stats.Responses[class] = s.responses[i].Load()
	}
	return stats
}

// responseCounts counts responses by the class of their status: index 0 is 1xx, and index 4 is 5xx.
type responseCounts [5]atomic.Uint64

func (c *responseCounts) count(status int) {
	if status == 0 { // net/http sends 200 for a handler that writes nothing
		status = http.StatusOK
	}
	class := min(max(status/100, 1), len(c)) // clamped, because a handler can write a status outside 100 to 599
	c[class-1].Add(1)
}
