package httpapi

import (
	"net/http"
	"net/url"
	"strings"

	"github.com/rookery-chat/rookery/protocol/names"
)

// securityHeaders are part of every response. All responses use the same slices, so setting them allocates no memory.
// The names are in the canonical form of package http.
var securityHeaders = http.Header{
	"Cross-Origin-Opener-Policy":        {"same-origin"},
	"Cross-Origin-Resource-Policy":      {"same-origin"},
	"Origin-Agent-Cluster":              {"?1"}, // "?1" means true
	"Referrer-Policy":                   {"no-referrer"},
	"Strict-Transport-Security":         {"max-age=31536000; includeSubDomains"},
	"X-Content-Type-Options":            {"nosniff"},
	"X-Dns-Prefetch-Control":            {"off"},
	"X-Download-Options":                {"noopen"},
	"X-Frame-Options":                   {"SAMEORIGIN"},
	"X-Permitted-Cross-Domain-Policies": {"none"},
	"X-Xss-Protection":                  {"0"}, // turns off the XSS filter of old browsers, which is itself unsafe
	"Access-Control-Allow-Credentials":  {"true"},
	"Vary":                              {"Origin"},

	// A CDN may store a response without this header, and give it to other users. Handlers replace it to allow caching.
	"Cache-Control": {"private, no-cache"},
}

// Values of Content-Type, shared between responses.
var (
	jsonType = []string{"application/json; charset=utf-8"}
	textType = []string{"text/plain; charset=utf-8"}
	htmlType = []string{"text/html; charset=utf-8"}
)

// ParseOrigins reads a comma-separated list for Config.CORSOrigins.
func ParseOrigins(list string) []string {
	origins := splitList(list)
	for i, origin := range origins {
		if u, err := url.Parse(origin); err == nil {
			origins[i] = strings.Replace(origin, u.Hostname(), names.ASCIIHost(u.Hostname()), 1)
		}
	}
	return origins
}

// splitList returns the items of a comma-separated list, without empty ones.
func splitList(list string) []string {
	var items []string
	for item := range strings.SplitSeq(list, ",") {
		if item = strings.TrimSpace(item); item != "" {
			items = append(items, item)
		}
	}
	return items
}

// setCommonHeaders sets the security headers, and allows a trusted origin to read the response.
func (s *Server) setCommonHeaders(h http.Header, r *http.Request) {
	for k, v := range securityHeaders {
		h[k] = v
	}
	if s.trustsOrigin(r) {
		h["Access-Control-Allow-Origin"] = []string{r.Header.Get("Origin")}
	}
}

// answerPreflight answers an OPTIONS request. The response is the same for all paths, even unknown ones.
func answerPreflight(w http.ResponseWriter, r *http.Request) {
	h := w.Header()
	h["Access-Control-Allow-Methods"] = []string{"GET,HEAD,PUT,PATCH,POST,DELETE"}
	h["Vary"] = []string{"Origin, Access-Control-Request-Headers"}
	if requested := r.Header.Values("Access-Control-Request-Headers"); len(requested) > 0 {
		h["Access-Control-Allow-Headers"] = []string{strings.Join(requested, ",")}
	}
	h["Content-Length"] = []string{"0"}
	w.WriteHeader(http.StatusNoContent)
}
