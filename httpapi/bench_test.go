package httpapi

import (
	"context"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/httpapi/operation"
	"github.com/rookery-chat/rookery/httpapi/ratelimit"
	"github.com/rookery-chat/rookery/protocol"
)

// messagePage returns the JSON of a page with 50 messages.
func messagePage(b *testing.B) json.RawMessage {
	b.Helper()
	text := "a message of an ordinary length, with a few words in it"
	var p protocol.MessagePage
	for range protocol.DefaultPage {
		p.Messages = append(p.Messages, protocol.Message{
			ID: protocol.NewID[protocol.MessageID](), Spans: []protocol.Span{{Type: protocol.SpanPlaintext, Text: &text}},
			Reactions: []protocol.Reaction{}, Attachments: []protocol.Attachment{},
		})
	}
	raw, err := json.Marshal(p)
	if err != nil {
		b.Fatal(err)
	}
	return raw
}

// discardResponse is an http.ResponseWriter without a connection.
type discardResponse struct {
	h      http.Header
	status int
}

func (d *discardResponse) Header() http.Header         { return d.h }
func (d *discardResponse) WriteHeader(status int)      { d.status = status }
func (d *discardResponse) Write(b []byte) (int, error) { return len(b), nil }

// benchmarkGet measures an authenticated GET. With limits it is counted, but never refused.
func benchmarkGet(b *testing.B, limits bool, target string) {
	raw := messagePage(b)
	cfg := operation.Config{Do: func(context.Context, *protocol.Operation, protocol.Caller, protocol.Input) (any, error) {
		return raw, nil
	}}
	if now := time.Now(); limits {
		cfg.Limiter = ratelimit.NewInMemory(func() time.Time { now = now.Add(time.Second); return now })
	}
	s := New(Config{Auth: testAuthenticator{}, Service: operation.New(cfg)})
	r := httptest.NewRequest("GET", target, nil)
	r.Header.Set("Authorization", "Bearer good")
	b.ReportAllocs()
	for b.Loop() {
		w := &discardResponse{h: http.Header{}}
		s.ServeHTTP(w, r)
		if w.status != 0 && w.status != 200 {
			b.Fatal(w.status)
		}
	}
}

const pageTarget = "/api/messages/channel/" + someID + "?limit=50&continuationToken="

func BenchmarkPage(b *testing.B)        { benchmarkGet(b, false, pageTarget) }
func BenchmarkPageLimited(b *testing.B) { benchmarkGet(b, true, pageTarget) }
func BenchmarkAlive(b *testing.B)       { benchmarkGet(b, false, "/healthz") }

func BenchmarkRouter(b *testing.B) {
	s := New(Config{})
	b.ReportAllocs()
	for b.Loop() {
		if r, _ := s.router.find("GET", "/api/messages/channel/"+someID); r == nil {
			b.Fatal("no route")
		}
	}
}
