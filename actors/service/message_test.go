package service

import (
	"context"
	"encoding/json"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

// TestPagesAreNotEncodedAgain checks that a page is returned as JSON, whether the owner or Postgres had it.
func TestPagesAreNotEncodedAgain(t *testing.T) {
	s, stub := newService(t)
	stub.Reply = &protocol.PageGrant{Page: json.RawMessage(`{"messages":[]}`)}
	in := protocol.Input{Path: map[string]string{"channelId": someUUID}}
	got, err := s.dispatcher.Do(context.Background(), &protocol.MessageList.Operation, ada, in)
	if raw, ok := got.(json.RawMessage); err != nil || !ok || string(raw) != `{"messages":[]}` {
		t.Errorf("page = %v, %v", got, err)
	}
	stub.Reply = &protocol.PageGrant{Limit: 10}
	got, err = s.dispatcher.Do(context.Background(), &protocol.MessageList.Operation, ada, in)
	if raw, ok := got.(json.RawMessage); err != nil || !ok || string(raw) != `{"messages":[]}` {
		t.Errorf("page from Postgres = %s, %v", got, err)
	}
}
