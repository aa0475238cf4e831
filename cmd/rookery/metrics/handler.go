package metrics

import (
	"crypto/sha256"
	"crypto/subtle"
	"net/http"
	"strings"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"
	"github.com/prometheus/client_golang/prometheus/promhttp"
)

// maxScrapes is how many requests a Handler serves at the same time. Further requests get status 503.
const maxScrapes = 4

// Handler serves the figures of this node, of the Go runtime and of the process to Prometheus.
func Handler(read func() Stats) http.Handler {
	return promhttp.HandlerFor(newRegistry(read), promhttp.HandlerOpts{MaxRequestsInFlight: maxScrapes})
}

func newRegistry(read func() Stats) *prometheus.Registry {
	r := prometheus.NewRegistry()
	r.MustRegister(collector{read}, collectors.NewGoCollector(),
		collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}))
	return r
}

// RequireToken passes a request to next if it has the header "Authorization: Bearer <token>", and otherwise answers 401.
// Prometheus sends that header if its scrape configuration has the setting "authorization".
// RequireToken also accepts the header without the prefix "Bearer ".
func RequireToken(token string, next http.Handler) http.HandlerFunc {
	want := sha256.Sum256([]byte(token))
	return func(w http.ResponseWriter, r *http.Request) {
		given := strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer ")
		hash := sha256.Sum256([]byte(given)) // hashes have a fixed length, so timing does not reveal the token's length
		if subtle.ConstantTimeCompare(hash[:], want[:]) != 1 {
			w.Header().Set("WWW-Authenticate", "Bearer")
			http.Error(w, "send the token of --metrics-token as \"Authorization: Bearer TOKEN\"", http.StatusUnauthorized)
			return
		}
		next.ServeHTTP(w, r)
	}
}
