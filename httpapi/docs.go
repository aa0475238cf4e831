package httpapi

import (
	"fmt"
	"net/http"
	"reflect"
	"strings"

	"github.com/rookery-chat/rookery/httpapi/apidocs"
	"github.com/rookery-chat/rookery/httpapi/ratelimit"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	documentPath = "/api/openapi.json" // the OpenAPI document
	docsPath     = "/api-docs"         // the HTML page that shows it
)

// apiDocs is the API documentation. The server builds it on the first request for it, because building takes longer
// than all the rest of the server's startup.
type apiDocs struct {
	document []byte // OpenAPI
	page     []byte // HTML that shows the document
	policy   string // Content-Security-Policy of the page
}

// newAPIDocs describes all operations. It panics if that fails, because the operations are compiled in, so a failure is
// a programming error.
func newAPIDocs(cfg Config) *apiDocs {
	healthReply := reflect.TypeFor[report]()
	var d apiDocs
	var err error
	d.document, err = apidocs.Document(apidocs.Config{
		Version: cfg.Version, Operations: cfg.Operations, Limits: describeLimits,
		// Routes that are not operations. An ID must not change: client generators use it to name the route's function.
		Entries: []apidocs.Entry{
			{Method: "GET", Path: "/api", ID: "AppController_getHello", Summary: "Hello", Type: "text/html"},
			{Method: "GET", Path: "/api/health", ID: "HealthController_check", Summary: "Health of the parts",
				Reply: healthReply, OtherStatuses: []int{http.StatusServiceUnavailable}},
			{Method: "GET", Path: documentPath, ID: "AppController_getDocument", Summary: "This document",
				Type: "application/json"},
		},
	})
	if err == nil {
		d.page, d.policy, err = apidocs.Page()
	}
	if err != nil {
		panic(fmt.Sprintf("httpapi: %v", err))
	}
	return &d
}

// describeLimits returns the limits of a rate class as text, for example "20 in 1s, 100 in 10s".
func describeLimits(class protocol.RateClass) string {
	var parts []string
	for _, l := range ratelimit.ByClass[class] {
		parts = append(parts, fmt.Sprintf("%d in %v", l.Max, l.Per))
	}
	return strings.Join(parts, ", ")
}

// serveDocument serves the OpenAPI document.
func (s *Server) serveDocument(x *exchange) error {
	writeJSON(x.w, x.r, http.StatusOK, s.docs().document)
	return nil
}

// serveDocs serves the HTML page that shows the OpenAPI document.
func (s *Server) serveDocs(x *exchange) error {
	return writePage(x, http.StatusOK, s.docs().page, s.docs().policy, "no-cache")
}
