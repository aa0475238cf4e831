package webtest

import (
	"bytes"
	"log/slog"
	"strings"
	"testing"
)

// errorRecorder is a test that records its errors instead of failing.
type errorRecorder struct {
	testing.TB
	errors []any
}

func (r *errorRecorder) Errorf(_ string, args ...any) { r.errors = append(r.errors, args...) }

func TestErrorsInLogFailTest(t *testing.T) {
	var output bytes.Buffer
	log := slog.New(slog.NewTextHandler(&output, nil))
	log.Warn("a client sent level=ERROR ")
	log.Error("request panicked")
	output.WriteString("panic: out of range\n")

	var s Server
	s.log.read(&output, func(string) {})
	got := &errorRecorder{TB: t}
	s.log.report(got)
	if len(got.errors) != 2 || !strings.Contains(got.errors[0].(string), "request panicked") || got.errors[1] != "panic: out of range" {
		t.Errorf("got the errors %q, want the two panics", got.errors)
	}
}

func TestRateLimitsInLogFailTest(t *testing.T) {
	var s Server
	s.ExpectRateLimit("expected")
	s.log.lines = []string{
		`msg=request route=user.get status=429 request=1`, `msg="a socket exceeded a rate limit" limit=frames user=1`,
		`msg=request route=user.get status=429 request=test-setup`, `msg=request route=expected status=429 request=1`,
	}
	got := &errorRecorder{TB: t}
	if s.log.report(got); len(got.errors) != 2 || got.errors[1] != s.log.lines[1] {
		t.Errorf("got the errors %q, want the first two lines", got.errors)
	}
}
