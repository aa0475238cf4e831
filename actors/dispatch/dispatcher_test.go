package dispatch_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/dispatch"
	"github.com/rookery-chat/rookery/actors/dispatch/dispatchtest"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

const someUUID, noUUID = dispatchtest.SomeUUID, dispatchtest.NoUUID

// newDispatcher returns a Dispatcher with an empty database and the stub that receives its messages to actors. For the
// dispatcher, a channel and a community with the id someUUID exist.
func newDispatcher(t *testing.T) (*dispatch.Dispatcher, *dispatchtest.Cluster) {
	t.Helper()
	return newDispatcherOn(pgtest.New(t))
}

func newDispatcherOn(db *persistence.DB) (*dispatch.Dispatcher, *dispatchtest.Cluster) {
	stub := &dispatchtest.Cluster{Reply: &protocol.Done{}}
	d := dispatch.New(dispatch.Config{Cluster: stub, DB: db})
	d.AddKnownID(someUUID)
	return d, stub
}

var (
	ada   = protocol.Caller{UserID: protocol.NewID[protocol.UserID]()}
	owner = protocol.Caller{UserID: protocol.NewID[protocol.UserID](), Owner: true}

	// administrator has all permissions of the instance.
	administrator = protocol.Caller{UserID: protocol.NewID[protocol.UserID](), Actions: protocol.EveryAction()}
)

// TestRouting checks which actor gets an operation, and the errors of operations that reach none.
func TestRouting(t *testing.T) {
	d, stub := newDispatcher(t)
	body := func(s string) protocol.Input { return protocol.Input{Body: json.RawMessage(s)} }
	valid := `{"channelId":"` + someUUID + `","spans":[{"type":"PLAINTEXT","text":"x"}],"attachments":[]}`
	path := func(name, v string) protocol.Input { return protocol.Input{Path: map[string]string{name: v}} }
	tests := []struct {
		name   string
		op     *protocol.Operation
		caller protocol.Caller
		in     protocol.Input
		kind   string // of the actor that must be asked; empty: none
		id     string
		want   error
	}{
		{"id in the request", &protocol.MessageSend.Operation, ada, body(valid), "channel", someUUID, nil},
		{"anonymous", &protocol.MessageSend.Operation, protocol.Caller{}, body(valid), "", "", protocol.ErrUnauthorized},
		{"an invalid request goes to the actor", &protocol.MessageSend.Operation, ada, body(`{"channelId":"` + someUUID + `"}`),
			"channel", someUUID, &protocol.Error{Code: protocol.CodeInvalid}},
		{"no id", &protocol.MessageSend.Operation, ada, body(`{}`), "", "", protocol.ErrForbidden},
		{"no id, instance owner", &protocol.MessageSend.Operation, owner, body(`{}`), "", "", &protocol.Error{Code: protocol.CodeInvalid}},
		{"only the id is missing, instance owner", &protocol.MessageSend.Operation, owner, body(`{"spans":[{"type":"PLAINTEXT","text":"x"}],"attachments":[]}`),
			"", "", &protocol.Error{Code: protocol.CodeInvalid, Message: "channelId must be a UUID"}},
		{"malformed id", &protocol.MessageGet.Operation, ada, path("id", "xx"), "", "", protocol.ErrForbidden},
		{"malformed id, instance owner", &protocol.MessageGet.Operation, owner, path("id", "xx"), "", "", protocol.ErrBadPathUUID},
		{"malformed id, notification level", &protocol.NotificationOverrideGet.Operation, ada, path("channelId", "xx"), "", "", protocol.ErrBadPathUUID},
		{"malformed id, read receipts", &protocol.ReceiptPeers.Operation, ada, path("directMessageGroupId", "xx"), "", "", protocol.ErrBadPathUUID},
		{"unknown group, read receipts", &protocol.ReceiptPeers.Operation, ada, path("directMessageGroupId", noUUID), "", "", protocol.ErrNotInGroup},
		{"unknown message", &protocol.MessageGet.Operation, ada, path("id", someUUID), "", "", protocol.ErrForbidden},
		{"unknown message, instance owner", &protocol.MessageGet.Operation, owner, path("id", someUUID), "", "", protocol.NotFound(protocol.ReasonMessageNotFound, "Message not found")},
		{"unknown message, operation in revealsUnknownIDs", &protocol.MessageDelete.Operation, ada, path("id", someUUID), "", "", protocol.NotFound(protocol.ReasonMessageNotFound, "Message not found")},
		{"malformed id, operation in revealsUnknownIDs", &protocol.MessageEdit.Operation, ada, path("id", "xx"), "", "", protocol.ErrBadPathUUID},
		{"unknown channel", &protocol.ChannelGet.Operation, ada, path("id", noUUID), "", "", protocol.ErrForbidden},
		{"unknown channel, instance owner", &protocol.ChannelGet.Operation, owner, path("id", noUUID), "", "", protocol.NotFound(protocol.ReasonChannelNotFound, "Channel not found")},
		{"zero id", &protocol.CommunityGet.Operation, owner, path("id", protocol.AnyID{}.String()), "", "", protocol.NotFound(protocol.ReasonCommunityNotFound, "Community not found")},
		{"the only actor of its kind", &protocol.OnboardingGet.Operation, protocol.Caller{}, protocol.Input{}, "instance", "instance", nil},
		{"operation for instance owners, all permissions", &protocol.SessionRevokeAll.Operation, administrator, path("id", someUUID), "", "", protocol.ErrForbidden},
		{"operation for instance owners", &protocol.SessionRevokeAll.Operation, owner, path("id", someUUID), "instance", "instance", nil},
		{"operations of sessions are carried out elsewhere", &protocol.SessionList.Operation, ada, protocol.Input{}, "", "", dispatch.ErrUnknownOperation},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			*stub = dispatchtest.Cluster{Reply: &protocol.Done{}}
			_, err := d.Do(context.Background(), tt.op, tt.caller, tt.in)
			if stub.Kind != tt.kind || stub.ID != tt.id {
				t.Errorf("asked %q %q, want %q %q", stub.Kind, stub.ID, tt.kind, tt.id)
			}
			var got, want *protocol.Error
			errors.As(err, &got)
			errors.As(tt.want, &want)
			switch {
			case (got == nil) != (want == nil), got != nil && got.Code != want.Code:
				t.Errorf("error = %v, want %v", err, tt.want)
			case got != nil && want.Message != "" && got.Message != want.Message:
				t.Errorf("message = %q, want %q", got.Message, want.Message)
			}
		})
	}
}

// TestNewActorHasTheNewID creates a community. The actor's id must be the id in the command.
func TestNewActorHasTheNewID(t *testing.T) {
	d, stub := newDispatcher(t)
	if _, err := d.Do(context.Background(), &protocol.CommunityCreate.Operation, ada, protocol.Input{Body: json.RawMessage(`{"name":"n"}`)}); err != nil {
		t.Fatal(err)
	}
	if id := stub.Msg.(*protocol.Command[protocol.CreateCommunity]).Req.ID; id.IsZero() || stub.ID != id.String() {
		t.Errorf("actor %s got the new id %v", stub.ID, id)
	}
}

// TestSendRemembersTheChannel reads a message right after it was sent. It is not in Postgres, so only the cache
// knows its channel.
func TestSendRemembersTheChannel(t *testing.T) {
	d, stub := newDispatcher(t)
	channel := protocol.NewID[protocol.ChannelID]()
	m := &protocol.Message{ID: protocol.NewID[protocol.MessageID](), ChannelID: &channel}
	stub.Reply = m
	d.AddKnownID(channel.String())
	send := `{"channelId":"` + channel.String() + `","spans":[{"type":"PLAINTEXT","text":"x"}],"attachments":[]}`
	if _, err := d.Do(context.Background(), &protocol.MessageSend.Operation, ada, protocol.Input{Body: json.RawMessage(send)}); err != nil {
		t.Fatal(err)
	}
	if _, err := d.Do(context.Background(), &protocol.MessageGet.Operation, ada, protocol.Input{Path: map[string]string{"id": m.ID.String()}}); err != nil {
		t.Fatal(err)
	}
	if stub.ID != channel.String() {
		t.Errorf("asked %s, want %s", stub.ID, channel)
	}
}

// TestMessageIsFoundBeforeItIsStored reads messages that are published but not in Postgres.
func TestMessageIsFoundBeforeItIsStored(t *testing.T) {
	d, stub := newDispatcher(t)
	stub.Reply = &protocol.Message{}
	get := func(id protocol.MessageID) error {
		_, err := d.Do(context.Background(), &protocol.MessageGet.Operation, ada, protocol.Input{Path: map[string]string{"id": id.String()}})
		return err
	}
	channel, group := protocol.NewID[protocol.ChannelID](), protocol.NewID[protocol.GroupID]()
	for place, topic := range map[string]protocol.Topic{channel.String(): protocol.ChannelTopic(channel), group.String(): protocol.GroupTopic(group)} {
		id := protocol.NewID[protocol.MessageID]()
		d.RememberMessage(id, topic)
		if err := get(id); err != nil || stub.ID != place {
			t.Errorf("asked %s, want %s: %v", stub.ID, place, err)
		}
	}
	// Another node has published the message. The dispatcher repeats the lookup until it is stored.
	id := protocol.NewID[protocol.MessageID]()
	d.SetStoreTimeout(time.Minute)
	time.AfterFunc(2*dispatch.FirstDelay, func() { d.RememberMessage(id, protocol.ChannelTopic(channel)) }) // instead of storing it
	if err := get(id); err != nil || stub.ID != channel.String() {
		t.Errorf("asked %s, want %s: %v", stub.ID, channel, err)
	}
}

// TestUnknownIDsStartNoActor uses ids that do not exist.
func TestUnknownIDsStartNoActor(t *testing.T) {
	d, stub := newDispatcher(t)
	unknown := protocol.NewID[protocol.AnyID]().String()
	list := protocol.Input{Path: map[string]string{"channelId": unknown}}
	members := protocol.Input{Path: map[string]string{"communityId": unknown}}
	for _, c := range []struct {
		op     *protocol.Operation
		caller protocol.Caller
		in     protocol.Input
		want   string
	}{
		{&protocol.MessageList.Operation, ada, list, "Forbidden resource"},
		{&protocol.MessageList.Operation, owner, list, "Channel not found"},
		{&protocol.MemberList.Operation, ada, members, "Forbidden resource"},
		{&protocol.MemberList.Operation, owner, members, "Community not found"},
	} {
		_, err := d.Do(context.Background(), c.op, c.caller, c.in)
		var e *protocol.Error
		if !errors.As(err, &e) || e.Message != c.want {
			t.Errorf("%s: %v, want %s", c.op.Name, err, c.want)
		}
	}
	if stub.Asked > 0 {
		t.Errorf("%d actors were asked", stub.Asked)
	}
}

// TestInternalErrorsAreNotShown checks that the text of an internal error stays in the log.
func TestInternalErrorsAreNotShown(t *testing.T) {
	d, stub := newDispatcher(t)
	for _, tt := range []struct{ err, want error }{
		{errors.New("secret"), protocol.ErrInternal},
		{context.DeadlineExceeded, protocol.ErrDeadline},
		{fmt.Errorf("wrapped: %w", protocol.Conflict(protocol.ReasonConflict, "taken")), protocol.Conflict(protocol.ReasonConflict, "taken")},
	} {
		stub.Err = tt.err
		_, err := d.Do(context.Background(), &protocol.OnboardingGet.Operation, protocol.Caller{}, protocol.Input{})
		if !errors.Is(err, tt.want) || strings.Contains(err.Error(), "secret") {
			t.Errorf("error = %v, want %v", err, tt.want)
		}
	}
}
