package dispatch

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// clusterStub replaces the cluster. It records the last message to an actor and answers with reply and err, or with the
// fault of a command, as a real actor does.
type clusterStub struct {
	mu    sync.Mutex
	kind  string // of the actor that was asked last
	id    string
	msg   any
	asked int // number of messages
	reply any
	err   error
}

func (s *clusterStub) Ask(_ context.Context, kind, id string, msg any) (any, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.kind, s.id, s.msg = kind, id, msg
	s.asked++
	if cmd, ok := msg.(protocol.AnyCommand); ok && cmd.ValidationError() != nil {
		return nil, cmd.ValidationError()
	}
	return s.reply, s.err
}

func (s *clusterStub) AskAsync(kind, id string, msg any, _ time.Duration, onAnswer func(any, error)) func() {
	onAnswer(s.Ask(context.Background(), kind, id, msg))
	return nil
}

// plainHasher returns hashes that contain the password.
type plainHasher struct{}

func (plainHasher) Verify(_ context.Context, hash, password string) (ok, renew bool, err error) {
	return hash == "hash of "+password, false, nil
}

func (plainHasher) Hash(_ context.Context, password string) (string, error) {
	return "hash of " + password, nil
}

// voiceStub replaces the media server.
type voiceStub struct{}

func (voiceStub) Configured() bool  { return true }
func (voiceStub) SignalURL() string { return "" }
func (voiceStub) Token(string, string, string, *protocol.VoiceGrant, time.Time) (string, error) {
	return "token", nil
}

// newDispatcher returns a Dispatcher with an empty database and the stub that receives its messages to actors. For the
// dispatcher, a channel and a community with the id someUUID exist.
func newDispatcher(t testing.TB) (*Dispatcher, *clusterStub) {
	t.Helper()
	r := &clusterStub{reply: &protocol.Done{}}
	d := New(Config{
		Cluster: r, DB: pgtest.New(t), Passwords: plainHasher{}, Voice: voiceStub{},
		Machine: func() (m protocol.Machine) { return m },
		Console: func(context.Context) (c protocol.Console) { return c },
		CheckSemaphore: func(context.Context, string) (string, error) {
			return "", protocol.BadRequest(protocol.ReasonBadRequest, "no database")
		},
	})
	d.addKnownID(someUUID)
	return d, r
}

// execOn returns a function that runs SQL on the dispatcher's database. Any goroutine may call it.
func execOn(t *testing.T, d *Dispatcher) func(sql string, args ...any) {
	return func(sql string, args ...any) {
		t.Helper()
		if _, err := d.cfg.DB.Pool().Exec(t.Context(), sql, args...); err != nil {
			t.Errorf("%s: %v", sql, err)
		}
	}
}

// addKnownID caches the id as that of a channel and of a community, so that the dispatcher does not look for them in
// Postgres.
func (d *Dispatcher) addKnownID(id string) {
	known, err := protocol.ParseID[protocol.AnyID](id)
	if err != nil {
		panic(err)
	}
	d.channels.Add(protocol.ChannelID(known), protocol.CommunityID(known))
	d.communities.Add(protocol.CommunityID(known), protocol.CommunityID(known))
}

var (
	ada   = protocol.Caller{UserID: protocol.NewID[protocol.UserID]()}
	owner = protocol.Caller{UserID: protocol.NewID[protocol.UserID](), Owner: true}

	// administrator has all permissions of the instance.
	administrator = protocol.Caller{UserID: protocol.NewID[protocol.UserID](), Actions: ^protocol.ActionSet(0)}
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
		{"malformed id of a file", &protocol.FileMetadataGet.Operation, ada, path("id", "xx"), "", "", protocol.ErrFileNotFound},
		{"unknown message", &protocol.MessageGet.Operation, ada, path("id", someUUID), "", "", protocol.ErrForbidden},
		{"unknown message, instance owner", &protocol.MessageGet.Operation, owner, path("id", someUUID), "", "", protocol.NotFound(protocol.ReasonMessageNotFound, "Message not found")},
		{"unknown message, operation in revealsUnknownIDs", &protocol.MessageDelete.Operation, ada, path("id", someUUID), "", "", protocol.NotFound(protocol.ReasonMessageNotFound, "Message not found")},
		{"malformed id, operation in revealsUnknownIDs", &protocol.MessageEdit.Operation, ada, path("id", "xx"), "", "", protocol.ErrBadPathUUID},
		{"unknown channel", &protocol.ChannelGet.Operation, ada, path("id", noUUID), "", "", protocol.ErrForbidden},
		{"unknown channel, instance owner", &protocol.ChannelGet.Operation, owner, path("id", noUUID), "", "", protocol.NotFound(protocol.ReasonChannelNotFound, "Channel not found")},
		{"zero id", &protocol.CommunityGet.Operation, owner, path("id", protocol.AnyID{}.String()), "", "", protocol.NotFound(protocol.ReasonCommunityNotFound, "Community not found")},
		{"the only actor of its kind", &protocol.OnboardingGet.Operation, protocol.Caller{}, protocol.Input{}, "instance", "instance", nil},
		{"operation without an actor, no permission", &protocol.InviteList.Operation, ada, protocol.Input{}, "", "", protocol.ErrForbidden},
		{"operation for instance owners, all permissions", &protocol.SessionRevokeAll.Operation, administrator, path("id", someUUID), "", "", protocol.ErrForbidden},
		{"operation for instance owners", &protocol.SessionRevokeAll.Operation, owner, path("id", someUUID), "instance", "instance", nil},
		{"operations of sessions are carried out elsewhere", &protocol.SessionList.Operation, ada, protocol.Input{}, "", "", errUnknownOperation},
		{"presence, malformed id", &protocol.PresenceGet.Operation, ada, path("userId", "nobody"), "", "", nil},
		{"presence of a user whom the caller may not see", &protocol.PresenceGet.Operation, ada, path("userId", someUUID), "", "", nil},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			*stub = clusterStub{reply: &protocol.Done{}}
			_, err := d.Do(context.Background(), tt.op, tt.caller, tt.in)
			if stub.kind != tt.kind || stub.id != tt.id {
				t.Errorf("asked %q %q, want %q %q", stub.kind, stub.id, tt.kind, tt.id)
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
	if id := stub.msg.(*protocol.Command[protocol.CreateCommunity]).Req.ID; id.IsZero() || stub.id != id.String() {
		t.Errorf("actor %s got the new id %v", stub.id, id)
	}
}

// TestPasswordsAreHashedAtTheEdge checks that no password reaches an actor, not even in an invalid command.
func TestPasswordsAreHashedAtTheEdge(t *testing.T) {
	d, stub := newDispatcher(t)
	do := func(body string) *protocol.Command[protocol.RegisterUser] {
		_, _ = d.Do(context.Background(), &protocol.UserRegister.Operation, protocol.Caller{}, protocol.Input{Body: json.RawMessage(body)})
		return stub.msg.(*protocol.Command[protocol.RegisterUser])
	}
	if cmd := do(`{"code":"c","username":"ada","password":"longenough"}`); cmd.Req.Password != "" || cmd.Req.Hash != "hash of longenough" || cmd.Req.ID.IsZero() {
		t.Errorf("command = %+v", cmd.Req)
	}
	if cmd := do(`{"code":"c","username":"a d a","password":"longenough"}`); cmd.Req.Password != "" || cmd.Req.Hash != "" || cmd.Invalid == nil {
		t.Errorf("invalid command = %+v", cmd.Req)
	}
}

// TestSendRemembersTheChannel reads a message right after it was sent. It is not in Postgres, so only the cache
// knows its channel.
func TestSendRemembersTheChannel(t *testing.T) {
	d, stub := newDispatcher(t)
	channel := protocol.NewID[protocol.ChannelID]()
	m := &protocol.Message{ID: protocol.NewID[protocol.MessageID](), ChannelID: &channel}
	stub.reply = m
	d.addKnownID(channel.String())
	send := `{"channelId":"` + channel.String() + `","spans":[{"type":"PLAINTEXT","text":"x"}],"attachments":[]}`
	if _, err := d.Do(context.Background(), &protocol.MessageSend.Operation, ada, protocol.Input{Body: json.RawMessage(send)}); err != nil {
		t.Fatal(err)
	}
	if _, err := d.Do(context.Background(), &protocol.MessageGet.Operation, ada, protocol.Input{Path: map[string]string{"id": m.ID.String()}}); err != nil {
		t.Fatal(err)
	}
	if stub.id != channel.String() {
		t.Errorf("asked %s, want %s", stub.id, channel)
	}
}

// TestMessageIsFoundBeforeItIsStored reads messages that are published but not in Postgres.
func TestMessageIsFoundBeforeItIsStored(t *testing.T) {
	d, stub := newDispatcher(t)
	stub.reply = &protocol.Message{}
	get := func(id protocol.MessageID) error {
		_, err := d.Do(context.Background(), &protocol.MessageGet.Operation, ada, protocol.Input{Path: map[string]string{"id": id.String()}})
		return err
	}
	channel, group := protocol.NewID[protocol.ChannelID](), protocol.NewID[protocol.GroupID]()
	for place, topic := range map[string]protocol.Topic{channel.String(): protocol.ChannelTopic(channel), group.String(): protocol.GroupTopic(group)} {
		id := protocol.NewID[protocol.MessageID]()
		d.RememberMessage(id, topic)
		if err := get(id); err != nil || stub.id != place {
			t.Errorf("asked %s, want %s: %v", stub.id, place, err)
		}
	}
	// Another node has published the message. The dispatcher repeats the lookup until it is stored.
	id := protocol.NewID[protocol.MessageID]()
	d.storeTimeout = time.Minute
	time.AfterFunc(2*firstDelay, func() { d.RememberMessage(id, protocol.ChannelTopic(channel)) }) // instead of storing it
	if err := get(id); err != nil || stub.id != channel.String() {
		t.Errorf("asked %s, want %s: %v", stub.id, channel, err)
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
	if stub.asked > 0 {
		t.Errorf("%d actors were asked", stub.asked)
	}
}

// TestPagesAreNotEncodedAgain checks that a page is returned as JSON, whether the owner or Postgres had it.
func TestPagesAreNotEncodedAgain(t *testing.T) {
	d, stub := newDispatcher(t)
	stub.reply = &protocol.PageGrant{Page: json.RawMessage(`{"messages":[]}`)}
	in := protocol.Input{Path: map[string]string{"channelId": someUUID}}
	got, err := d.Do(context.Background(), &protocol.MessageList.Operation, ada, in)
	if raw, ok := got.(json.RawMessage); err != nil || !ok || string(raw) != `{"messages":[]}` {
		t.Errorf("page = %v, %v", got, err)
	}
	stub.reply = &protocol.PageGrant{Limit: 10}
	got, err = d.Do(context.Background(), &protocol.MessageList.Operation, ada, in)
	if raw, ok := got.(json.RawMessage); err != nil || !ok || string(raw) != `{"messages":[]}` {
		t.Errorf("page from Postgres = %s, %v", got, err)
	}
}

// TestEmptyReads reads from an empty database: lists are [] and never null, and a missing row is an error.
func TestEmptyReads(t *testing.T) {
	d, stub := newDispatcher(t)
	stub.reply = &protocol.MembersGrant{}
	instance := protocol.Caller{UserID: ada.UserID, Actions: protocol.NewActionSet(protocol.ActionReadInstanceInvite)}
	for _, tt := range []struct {
		op     *protocol.Operation
		caller protocol.Caller
		in     protocol.Input
		want   string
	}{
		{&protocol.MemberList.Operation, ada, protocol.Input{Path: map[string]string{"communityId": someUUID}}, `[]`},
		{&protocol.CommunityMine.Operation, ada, protocol.Input{}, `[]`},
		{&protocol.InviteList.Operation, instance, protocol.Input{}, `[]`},
		{&protocol.InviteList.Operation, owner, protocol.Input{}, `[]`},
	} {
		got, err := d.Do(context.Background(), tt.op, tt.caller, tt.in)
		if err != nil {
			t.Errorf("%s: %v", tt.op.Name, err)
			continue
		}
		if b, err := json.Marshal(got); err != nil || string(b) != tt.want {
			t.Errorf("%s = %s, %v, want %s", tt.op.Name, b, err, tt.want)
		}
	}
	for op, text := range map[*protocol.Operation]string{&protocol.InvitePublic.Operation: "Invite not found", &protocol.UserProfile.Operation: "User not found"} {
		_, err := d.Do(context.Background(), op, ada, protocol.Input{Path: map[string]string{"code": "x\xff"}})
		if !protocol.HasCode(err, protocol.CodeNotFound) || !strings.Contains(err.Error(), text) {
			t.Errorf("%s: error = %v, want %s", op.Name, err, text)
		}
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
		stub.err = tt.err
		_, err := d.Do(context.Background(), &protocol.OnboardingGet.Operation, protocol.Caller{}, protocol.Input{})
		if !errors.Is(err, tt.want) || strings.Contains(err.Error(), "secret") {
			t.Errorf("error = %v, want %v", err, tt.want)
		}
	}
}
