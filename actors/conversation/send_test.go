package conversation

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func TestSend(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice := env.users[0]
	var outcomes []turn.Outcome
	conv.onOutcome = func(o turn.Outcome) { outcomes = append(outcomes, o) }
	m := conv.send(alice, "Hello World")
	if m.Seq != 1 || *m.AuthorID != alice || m.SentAt != conv.now || *m.SearchText != "hello world" || *m.PendingAttachments != 0 {
		t.Errorf("message %+v", m)
	}
	if len(conv.events) != 1 {
		t.Fatalf("events %v", eventNames(conv.events))
	}
	e := conv.events[0]
	if e.Name != "newMessage" || e.Seq != 1 || e.Epoch != conv.lease.Epoch || e.Stream != protocol.ChannelTopic(conv.channel) || e.Topics[0] != e.Stream {
		t.Errorf("event %+v", e)
	}
	if want := fmt.Sprintf(`{"message":{"id":"%s","channelId":"%s`, m.ID, conv.channel); !strings.HasPrefix(string(e.Payload), want) || !json.Valid(e.Payload) {
		t.Errorf("payload %s", e.Payload)
	}
	if len(conv.messages) != 1 || conv.messages[0].ID != alice.String() || conv.messages[0].Msg.(*protocol.AuthorHasRead).Message != m.ID {
		t.Errorf("messages to other actors: %+v", conv.messages)
	}
	rows := outcomes[0].Rows
	if row, ok := rows[1].(*persistence.NotifyRow); !ok || row.Notice.Message != m.ID || outcomes[0].OnRefused == nil {
		t.Errorf("rows %v", rows)
	}
	conv.flush()
	stored, err := conv.db.Message(conv.ctx, m.ID)
	if err != nil {
		t.Fatal(err)
	}
	if got, want := string(encode(stored)), string(encode(m)); got != want {
		t.Errorf("stored\n%s\nwant\n%s", got, want)
	}
	if c, err := conv.db.PlaceOfMessage(conv.ctx, m.ID); err != nil || c != conv.place() {
		t.Errorf("place of the message is %v: %v", c, err)
	}
}

func TestSendRefusals(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	alice := env.users[0]
	nul := "a\x00b"
	for name, c := range map[string]struct {
		change func(conv *testConversation, r *protocol.SendMessage)
		want   string
	}{
		"both contexts": {func(_ *testConversation, r *protocol.SendMessage) { r.DirectMessageGroupID = &protocol.GroupID{1} }, "bad_request: Either channelId"},
		"no context":    {func(_ *testConversation, r *protocol.SendMessage) { r.ChannelID = nil }, "bad_request: Either channelId"},
		"no span":       {func(_ *testConversation, r *protocol.SendMessage) { r.Spans = nil }, "invalid: At least one span is required"},
		"NUL":           {func(_ *testConversation, r *protocol.SendMessage) { r.Spans = text(nul) }, "invalid: text of a span"},
		"NUL in nonce":  {func(_ *testConversation, r *protocol.SendMessage) { r.Nonce = nul }, "invalid: nonce"},
		"unknown file":  {func(_ *testConversation, r *protocol.SendMessage) { r.Attachments = []protocol.FileID{{9}} }, "bad_request: Attachment not found"},
		"timed out": {func(conv *testConversation, _ *protocol.SendMessage) { conv.rules.timeout[alice] = conv.now + 1500 },
			"timed_out: You are timed out in this community. Time remaining: 2 seconds"},
		"slow mode": {func(conv *testConversation, _ *protocol.SendMessage) {
			conv.rules.slowmode = 10
			conv.send(alice, "first")
		}, "slow_mode: Slowmode is enabled. Please wait 10 seconds before sending another message."},
		"deleted": {func(conv *testConversation, _ *protocol.SendMessage) { conv.rules.deleted = true }, "not_found: Nothing here"},
	} {
		t.Run(name, func(t *testing.T) {
			conv := env.newChannel(t)
			r := conv.sendRequest("x")
			c.change(conv, &r)
			n := len(conv.events)
			_, err := do(conv, (*State).sendMessage, by(alice), r)
			if err == nil || !strings.HasPrefix(err.Error(), c.want) {
				t.Errorf("error %v, want %s", err, c.want)
			}
			if len(conv.events) != n {
				t.Errorf("events %v", eventNames(conv.events))
			}
		})
	}
}

// A message needs visible text, a mention, a file or an announced upload.
func TestEmptyMessages(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice := env.users[0]
	parent := conv.send(alice, "hello")
	invisible := []string{"", "  \n", "\u200b\ufeff", "\u3164", "\u202e"}
	for _, s := range invisible {
		if _, err := do(conv, (*State).sendMessage, by(alice), conv.sendRequest(s)); err == nil || !strings.Contains(err.Error(), "must have text or a file") {
			t.Errorf("sending %+q: %v", s, err)
		}
		if _, err := do(conv, (*State).sendReply, by(alice), replyRequest(parent.ID, s)); err == nil {
			t.Errorf("%+q was accepted as a reply", s)
		}
		if _, err := do(conv, (*State).editMessage, by(alice), protocol.EditMessage{ID: parent.ID, Spans: new(text(s))}); err == nil {
			t.Errorf("%+q was accepted as an edit", s)
		}
	}
	if m := conv.state.byID[parent.ID].msg; *m.Spans[0].Text != "hello" || m.EditedAt != nil {
		t.Errorf("a refused edit changed %+v", m)
	}
	photo := conv.sendRequest("")
	photo.PendingAttachments = new(1)
	reply, err := do(conv, (*State).sendMessage, by(alice), photo)
	if err != nil {
		t.Fatalf("announced upload: %v", err)
	}
	if _, err := do(conv, (*State).editMessage, by(alice), protocol.EditMessage{ID: reply.(*protocol.Message).ID, Spans: new(text(""))}); err != nil {
		t.Errorf("edit of a message with an announced upload: %v", err)
	}
	mention := conv.sendRequest("")
	mention.Spans = []protocol.SpanInput{{Type: protocol.SpanUser, UserID: new(alice.String())}}
	if _, err := do(conv, (*State).sendMessage, by(alice), mention); err != nil {
		t.Errorf("mention: %v", err)
	}
	conv.flush()
}

// Postgres stores a message without its author if his account was deleted just before.
func TestMessageOfDeletedAccount(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	deleted := newUserID()
	conv.rules.allow(deleted, protocol.ActionCreateMessage, protocol.ActionReplyInThreads, protocol.ActionCreateReaction)
	m := conv.send(deleted, "boo")
	conv.addReaction(deleted, m.ID, "x")
	conv.flush()
	stored, err := conv.db.Message(conv.ctx, m.ID)
	if err != nil || stored.AuthorID != nil || len(stored.Reactions) != 0 {
		t.Errorf("stored %+v: %v", stored, err)
	}
}

// When Postgres refuses a message, clients get an event that withdraws it, and the activation stops. The next one has
// the other messages, and the author can send the refused one again.
func TestRefusedMessage(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice := env.users[0]
	one := conv.send(alice, "one")
	conv.refuseNext = true
	r := conv.sendRequest("two")
	if _, err := do(conv, (*State).sendMessage, by(alice), r); err == nil {
		t.Fatal("the caller got a success for a refused message")
	}
	three := conv.send(alice, "three")
	conv.flush()
	if got, want := eventNames(conv.events), []string{"newMessage", "newMessage", "newMessage", "deleteMessage"}; !slices.Equal(got, want) || !conv.stopped {
		t.Errorf("events %v, stopped %v", got, conv.stopped)
	}
	if got := conv.list(protocol.ListMessages{Limit: 50}); !slices.Equal(messageIDs(got.Messages), []protocol.MessageID{three.ID, one.ID}) {
		t.Errorf("page %+v", got)
	}
	if m, err := do(conv, (*State).sendMessage, by(alice), r); err != nil || m.(*protocol.Message).ID != r.ID || m.(*protocol.Message).Seq != 4 {
		t.Errorf("again: %+v, %v", m, err)
	}
	conv.flush()
}

func TestDeletedNewestSeqIsNotUsedAgain(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	conv.send(env.users[0], "one")
	m := conv.send(env.users[0], "two")
	conv.mustDelete(by(env.users[0]), m.ID)
	conv.restart()
	if m := conv.send(env.users[0], "three"); m.Seq != 3 {
		t.Errorf("seq %d, want 3", m.Seq)
	}
	conv.flush()
}
