package httpapi

import (
	"errors"
	"fmt"
	"net/http"
	"reflect"
	"strings"

	"github.com/rookery-chat/rookery/httpapi/apidocs"
	"github.com/rookery-chat/rookery/httpapi/ratelimit"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	openAPIPath  = "/api/openapi.json"  // describes the REST API
	asyncAPIPath = "/api/asyncapi.json" // describes the native websocket
	docsPath     = "/api-docs"          // the HTML page that shows both
)

// apiDocs is the API documentation. The server builds it on the first request for it, to start sooner and to save memory.
type apiDocs struct {
	openAPI  []byte
	asyncAPI []byte
	page     []byte // HTML that shows the documents
	policy   string // Content-Security-Policy of the page
}

// newAPIDocs describes all operations and events. It panics if that fails, because they are compiled in, so a failure is
// a programming error.
func newAPIDocs(cfg Config) *apiDocs {
	described := apidocs.Config{
		Version: cfg.Version, Operations: cfg.Operations, Limits: describeLimits, SocketLimits: describeSocketLimits,
		// Routes that are not operations. An ID must not change: client generators use it to name the route's function.
		Entries: []apidocs.Entry{
			{Method: "GET", Path: "/api", ID: "AppController_getHello", Summary: "Returns a greeting.", Type: "text/html"},
			{Method: "GET", Path: "/api/health", ID: "HealthController_check", Summary: "Returns the health of the server's parts.",
				Reply: reflect.TypeFor[report](), OtherStatuses: []int{http.StatusServiceUnavailable}},
			{Method: "GET", Path: openAPIPath, ID: "AppController_getDocument", Type: "application/json",
				Summary: "Returns the OpenAPI document of the REST API."},
			{Method: "GET", Path: asyncAPIPath, ID: "AppController_getAsyncAPI", Type: "application/json",
				Summary: "Returns the AsyncAPI document of the native WebSocket."},
		},
	}
	openAPI, openErr := apidocs.OpenAPI(described)
	asyncAPI, asyncErr := apidocs.AsyncAPI(described)
	page, policy, pageErr := apidocs.Page()
	if err := errors.Join(openErr, asyncErr, pageErr); err != nil {
		panic(fmt.Sprintf("httpapi: %v", err))
	}
	return &apiDocs{openAPI: openAPI, asyncAPI: asyncAPI, page: page, policy: policy}
}

// describeLimits returns the limits of a rate class as text, for example "20 in 1 s, 100 in 10 s".
func describeLimits(class protocol.RateClass) string {
	var parts []string
	for _, l := range ratelimit.ByClass[class] {
		parts = append(parts, fmt.Sprintf("%d in %.0f s", l.Max, l.Per.Seconds()))
	}
	return strings.Join(parts, ", ")
}

func describeSocketLimits(class protocol.RateClass) string {
	if !ratelimit.AppliesToSockets(class) {
		return ""
	}
	return describeLimits(class)
}

func (s *Server) serveOpenAPI(x *exchange) error {
	writeJSON(x.w, x.r, http.StatusOK, s.docs().openAPI)
	return nil
}

func (s *Server) serveAsyncAPI(x *exchange) error {
	writeJSON(x.w, x.r, http.StatusOK, s.docs().asyncAPI)
	return nil
}

// serveDocs serves the HTML page that shows the documents.
func (s *Server) serveDocs(x *exchange) error {
	return writePage(x, http.StatusOK, s.docs().page, s.docs().policy, "no-cache")
}
