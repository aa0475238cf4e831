package conversation

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

func TestEdit(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice, bob := env.users[0], env.users[1]
	unknownUser := protocol.UserID{7}.String()
	m := conv.send(alice, "old")
	conv.now++
	spans := append(text("New"), protocol.SpanInput{Type: protocol.SpanUser, UserID: &unknownUser})
	for name, c := range map[string]struct {
		caller protocol.Caller
		req    protocol.EditMessage
		want   string
	}{
		"not the author": {by(bob), protocol.EditMessage{ID: m.ID, Spans: &spans}, "forbidden: Forbidden resource"},
		"owner":          {protocol.Caller{UserID: bob, Owner: true}, protocol.EditMessage{ID: m.ID, Spans: &spans}, "forbidden"},
		"unknown":        {by(bob), protocol.EditMessage{ID: protocol.MessageID{5}, Spans: &spans}, "not_found: Message not found"},
		"no span":        {by(alice), protocol.EditMessage{ID: m.ID, Spans: &[]protocol.SpanInput{}}, "invalid: At least one span"},
		"foreign file":   {by(alice), protocol.EditMessage{ID: m.ID, Attachments: &[]protocol.FileID{env.file(t, bob, protocol.MessageID{})}}, "bad_request: Attachment not found"},
	} {
		if _, err := do(conv, (*State).editMessage, c.caller, c.req); err == nil || !strings.HasPrefix(err.Error(), c.want) {
			t.Errorf("%s: %v, want %s", name, err, c.want)
		}
	}
	conv.events = nil
	reply, err := do(conv, (*State).editMessage, by(alice), protocol.EditMessage{ID: m.ID, Spans: &spans})
	if err != nil {
		t.Fatal(err)
	}
	got := reply.(*protocol.Message)
	if *got.SearchText != "new" || got.EditedAt == nil || *got.EditedAt != conv.now || len(got.Spans) != 2 || m.EditedAt != nil || *m.Spans[0].Text != "old" {
		t.Errorf("edited %+v\nbefore %+v", got, m)
	}
	if len(conv.events) != 1 || conv.events[0].Name != "updateMessage" || conv.events[0].Seq != 0 {
		t.Errorf("events %+v", conv.events)
	}
	conv.flush()
	stored, err := conv.db.Message(conv.ctx, m.ID)
	if err != nil {
		t.Fatal(err)
	}
	if stored.Spans[1].UserID != nil {
		t.Error("the mention of an unknown user was stored")
	}
	stored.Spans[1].UserID = got.Spans[1].UserID
	if a, b := string(encode(stored)), string(encode(got)); a != b {
		t.Errorf("stored\n%s\nwant\n%s", a, b)
	}
	// An empty request changes nothing, but publishes the event.
	reply, err = do(conv, (*State).editMessage, by(alice), protocol.EditMessage{ID: m.ID})
	if err != nil || *reply.(*protocol.Message).EditedAt != *got.EditedAt || len(conv.events) != 2 {
		t.Errorf("empty edit: %v, %v", err, eventNames(conv.events))
	}
	// The message gets fewer spans.
	if _, err := do(conv, (*State).editMessage, by(alice), protocol.EditMessage{ID: m.ID, Spans: new(text("x"))}); err != nil {
		t.Fatal(err)
	}
	conv.flush()
	if stored, err := conv.db.Message(conv.ctx, m.ID); err != nil || len(stored.Spans) != 1 || *stored.Spans[0].Text != "x" {
		t.Errorf("stored %+v: %v", stored, err)
	}
	conv.rules.timeout[alice] = conv.now + 1
	if _, err := do(conv, (*State).editMessage, by(alice), protocol.EditMessage{ID: m.ID, Spans: &spans}); !errors.Is(err, &protocol.Error{Code: protocol.CodeTimedOut}) {
		t.Errorf("timed out: %v", err)
	}
}

func TestDelete(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice, bob, mod := env.users[0], env.users[1], env.users[2]
	conv.rules.allow(mod, protocol.ActionReadMessage, protocol.ActionDeleteMessage)
	a, b, c := conv.send(alice, "a"), conv.send(alice, "b"), conv.send(bob, "c")
	conv.events = nil
	if _, err := do(conv, (*State).deleteMessage, by(bob), protocol.DeleteMessage{ID: a.ID}); !errors.Is(err, protocol.ErrForbidden) {
		t.Errorf("not the author: %v", err)
	}
	conv.addReaction(bob, a.ID, "x")
	for user, id := range map[protocol.UserID]protocol.MessageID{alice: a.ID, mod: c.ID} {
		conv.mustDelete(by(user), id)
	}
	if _, err := do(conv, (*State).deleteMessage, by(alice), protocol.DeleteMessage{ID: a.ID}); !errors.Is(err, errNoMessage) {
		t.Errorf("again: %v", err)
	}
	want := `{"messageId":"` + a.ID.String() + `","channelId":"` + conv.channel.String() + `","directMessageGroupId":null}`
	if !slices.ContainsFunc(conv.events, func(e protocol.Event) bool { return e.Name == "deleteMessage" && string(e.Payload) == want }) {
		t.Errorf("no event %s", want)
	}
	conv.flush()
	if got := messageIDs(conv.list(protocol.ListMessages{Limit: 50}).Messages); !slices.Equal(got, []protocol.MessageID{b.ID}) {
		t.Errorf("remaining messages: %v", got)
	}
	if _, err := conv.db.Message(conv.ctx, a.ID); !errors.Is(err, errNoMessage) {
		t.Errorf("stored: %v", err)
	}
	conv.expireReceiptTimer()
	conv.flush()
	if seq := conv.storedReceipt(bob); seq != c.Seq {
		t.Errorf("the author has read up to %d, want the seq of his deleted message", seq)
	}
}

// Deleting a message deletes its replies and marks their files as deleted.
func TestDeleteWithRepliesAndFiles(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice := env.users[0]
	parent := conv.send(alice, "parent")
	conv.flush()
	reply, other := newMessageID(), newMessageID()
	env.exec(t, `INSERT INTO message (id, channel_id, seq, author_id, parent_message_id) VALUES ($1, $3, 2, $4, $5), ($2, $3, 3, $4, $5)`,
		reply, other, conv.channel, alice, parent.ID)
	env.exec(t, `UPDATE message SET reply_count = 2 WHERE id = $1`, parent.ID)
	file := env.file(t, alice, other)
	env.exec(t, `INSERT INTO message_attachment (id, message_id, file_id) VALUES ($1, $2, $3)`, newRowID(), other, file)
	conv.restart()
	if conv.state.lastSeq != 3 || len(conv.state.recent.list) != 1 {
		t.Fatalf("seq %d, %d in memory", conv.state.lastSeq, len(conv.state.recent.list))
	}
	conv.mustDelete(by(alice), reply)
	conv.flush()
	stored, err := conv.db.Message(conv.ctx, parent.ID)
	if err != nil || stored.ReplyCount != 1 || conv.state.byID[parent.ID].msg.ReplyCount != 1 {
		t.Errorf("reply count %d in Postgres, %d here: %v", stored.ReplyCount, conv.state.byID[parent.ID].msg.ReplyCount, err)
	}
	conv.mustDelete(by(alice), parent.ID)
	conv.flush()
	// An empty row remains, so that the newest seq is not used again.
	var shown int
	if err := conv.db.Pool().QueryRow(conv.ctx, `SELECT count(*) FROM message WHERE channel_id = $1 AND deleted_at IS NULL`, conv.channel).Scan(&shown); err != nil || shown != 0 {
		t.Errorf("%d visible messages remain: %v", shown, err)
	}
	if got := conv.storedSeqs(); !slices.Equal(got, []int64{3}) {
		t.Errorf("remaining seqs: %v", got)
	}
	var deleted bool
	if err := conv.db.Pool().QueryRow(conv.ctx, `SELECT deleted_at IS NOT NULL FROM file WHERE id = $1`, file).Scan(&deleted); err != nil || !deleted {
		t.Errorf("file is marked as deleted: %v, error %v", deleted, err)
	}
}

func TestAttachments(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice, bob := env.users[0], env.users[1]
	none := protocol.MessageID{}
	a, b, c, foreign := env.file(t, alice, none), env.file(t, alice, none), env.file(t, alice, none), env.file(t, bob, none)
	r := conv.sendRequest("files")
	r.Attachments = []protocol.FileID{b, a, b}
	reply, err := do(conv, (*State).sendMessage, by(alice), r)
	if err != nil {
		t.Fatal(err)
	}
	m := reply.(*protocol.Message)
	if len(m.Attachments) != 2 || m.Attachments[0].ID != b || m.Attachments[1].ID != a || m.Attachments[0].Filename != "f.png" {
		t.Errorf("attached %+v", m.Attachments)
	}
	conv.flush()
	r = conv.sendRequest("x")
	r.Attachments = []protocol.FileID{foreign}
	if _, err := do(conv, (*State).sendMessage, by(alice), r); !errors.Is(err, errNoAttachment) {
		t.Errorf("file of another user: %v", err)
	}
	// The edit replaces b by c.
	reply, err = do(conv, (*State).editMessage, by(alice), protocol.EditMessage{ID: m.ID, Attachments: &[]protocol.FileID{c, a}})
	if err != nil {
		t.Fatal(err)
	}
	edited := reply.(*protocol.Message)
	if len(edited.Attachments) != 2 || edited.Attachments[0].ID != a || edited.Attachments[1].ID != c || edited.EditedAt != nil {
		t.Errorf("after edit %+v", edited)
	}
	conv.flush()
	stored, err := conv.db.Message(conv.ctx, m.ID)
	if err != nil || string(encode(stored)) != string(encode(edited)) {
		t.Errorf("stored\n%s\nwant\n%s\n%v", encode(stored), encode(edited), err)
	}
	var deleted bool
	if err := conv.db.Pool().QueryRow(conv.ctx, `SELECT deleted_at IS NOT NULL FROM file WHERE id = $1`, b).Scan(&deleted); err != nil || !deleted {
		t.Errorf("file is marked as deleted: %v, error %v", deleted, err)
	}
}

// Only the deletion of a channel's last message says which one is the last now.
func TestDeletionNamesLastSeq(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv, alice := env.newChannel(t), env.users[0]
	a, b, c := conv.send(alice, "a"), conv.send(alice, "b"), conv.send(alice, "c")
	for _, step := range []struct {
		message protocol.MessageID
		end     string
	}{{b.ID, `"directMessageGroupId":null}`}, {c.ID, `"lastSeq":1}`}, {a.ID, `"lastSeq":0}`}} {
		conv.events = nil
		conv.mustDelete(by(alice), step.message)
		if len(conv.events) != 1 || !strings.HasSuffix(string(conv.events[0].Payload), step.end) {
			t.Errorf("events %v, want one that ends with %s", conv.events, step.end)
		}
	}
}
