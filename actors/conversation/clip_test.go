package conversation

import (
	"errors"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func (conv *testConversation) newClip(u protocol.UserID, size int64) persistence.NewClip {
	conv.t.Helper()
	file := protocol.NewID[protocol.FileID]()
	c := persistence.NewClip{
		ID: protocol.NewID[protocol.AnyID](), User: u, Channel: conv.channel, Seconds: 60, File: file, Filename: "replay.mp4",
		Size: size, Checksum: "c", Storage: protocol.StorageLocal, Path: file.String(), At: conv.now,
	}
	if err := conv.db.InsertClip(conv.ctx, c); err != nil {
		conv.t.Fatalf("clip: %v", err)
	}
	return c
}

// postClip posts a clip and returns the id of the message.
func (conv *testConversation) postClip(u protocol.UserID, clip protocol.AnyID, id protocol.MessageID) (protocol.MessageID, error) {
	conv.t.Helper()
	conv.now++
	reply, err := do(conv, (*State).PostClip, by(u), &protocol.PostClip{User: u, Clip: clip, Message: id})
	if err != nil {
		return protocol.MessageID{}, err
	}
	return reply.(*protocol.ClipPosted).Message, nil
}

// A posted clip is a normal message, but it notifies nobody, and its author has not read the messages before
// it.
func TestPostClip(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	for eventName, conv := range map[string]*testConversation{"newMessage": env.newChannel(t), "newDirectMessage": env.newGroup(t)} {
		alice, bob := env.users[0], env.users[1]
		conv.send(bob, "before")
		conv.flush()
		conv.events, conv.messages = nil, nil
		notices := func() (n int) {
			if err := conv.db.Pool().QueryRow(conv.ctx, `SELECT count(*) FROM notice n JOIN message m ON m.id = n.message_id
				WHERE coalesce(m.channel_id, m.direct_message_group_id) = $1`, conv.place().ID()).Scan(&n); err != nil {
				t.Fatal(err)
			}
			return n
		}
		before := notices()
		c := conv.newClip(alice, 5<<20)
		id := newMessageID()
		got, err := conv.postClip(alice, c.ID, id)
		if err != nil || got != id {
			t.Fatalf("%s: %v, %v", eventName, got, err)
		}
		if again, err := conv.postClip(alice, c.ID, id); err != nil || again != id {
			t.Errorf("%s: repeated request: %v, %v", eventName, again, err)
		}
		if got := eventNames(conv.events); !slices.Equal(got, []string{eventName}) || conv.events[0].Seq != 2 {
			t.Errorf("%s: events %v", eventName, got)
		}
		if len(conv.messages) != 0 {
			t.Errorf("%s: messages to other actors: %+v", eventName, conv.messages)
		}
		conv.expireReceiptTimer()
		conv.flush()
		if n, read := notices(), conv.storedReceipt(alice); n != before || read != 0 {
			t.Errorf("%s: %d notices, read up to %d", eventName, n-before, read)
		}
		m, err := conv.db.Message(conv.ctx, id)
		if err != nil || len(m.Spans) != 1 || *m.Spans[0].Text != "Replay clip - 60s (5MB)" || m.Spans[0].Type != protocol.SpanPlaintext ||
			*m.AuthorID != alice || len(m.Attachments) != 1 || m.Attachments[0].ID != c.File || m.Attachments[0].FileType != "VIDEO" {
			t.Errorf("%s: stored %+v, %v", eventName, m, err)
		}
		if e := conv.state.byID[id]; e == nil || string(encode(e.msg)) != string(encode(m)) {
			t.Errorf("%s: memory differs from what is stored: %+v", eventName, e)
		}
		if second, err := conv.postClip(alice, c.ID, newMessageID()); err != nil || second == id {
			t.Errorf("%s: same clip, new request: %v", eventName, err)
		}
		conv.restart()
		if again, err := conv.postClip(alice, c.ID, id); err != nil || again != id {
			t.Errorf("%s: repeated request after a restart: %v, %v", eventName, again, err)
		}
	}
}

func TestPostClipRefusals(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice, bob := env.users[0], env.users[1]
	c := conv.newClip(alice, 1)
	if _, err := conv.postClip(bob, c.ID, newMessageID()); !errors.Is(err, protocol.ErrNoClip) {
		t.Errorf("clip of another user: %v", err)
	}
	if _, err := conv.postClip(alice, protocol.AnyID(newMessageID()), newMessageID()); !errors.Is(err, protocol.ErrNoClip) {
		t.Errorf("no clip: %v", err)
	}
	// The checks are repeated after the clip was loaded.
	postWithChange := func(name string, duringLoad func(), want error) {
		t.Helper()
		m := &protocol.PostClip{User: alice, Clip: c.ID, Message: newMessageID()}
		out, err := conv.state.PostClip(conv.turn(by(alice)), m)
		if err == nil {
			continuation, loadErr := out.Task(conv.ctx)
			if loadErr != nil {
				t.Fatal(loadErr)
			}
			duringLoad()
			_, err = continuation(conv.turn(protocol.Caller{}))
		}
		if !errors.Is(err, want) {
			t.Errorf("%s: %v", name, err)
		}
	}
	postWithChange("timeout", func() { conv.rules.timeout[alice] = conv.now + 1000 }, &protocol.Error{Code: protocol.CodeTimedOut})
	clear(conv.rules.timeout)
	postWithChange("permission revoked", func() { conv.rules.allow(alice) }, protocol.ErrForbidden)
	conv.rules.allow(alice, protocol.ActionCreateMessage)
	postWithChange("conversation deleted", func() { conv.rules.deleted = true }, protocol.ErrForbidden)
	conv.rules.deleted = false
	conv.rules.slowmode = 60
	if _, err := conv.postClip(alice, c.ID, newMessageID()); err != nil {
		t.Fatal(err)
	}
	if _, err := conv.postClip(alice, c.ID, newMessageID()); !errors.Is(err, &protocol.Error{Code: protocol.CodeSlowMode}) {
		t.Errorf("slow mode: %v", err)
	}
	conv.rules.slowmode = 0
	conv.refuseNext = true
	before := len(conv.state.byID)
	if _, err := conv.postClip(alice, c.ID, newMessageID()); err == nil {
		t.Error("the caller got a success for a refused message")
	}
	conv.flush()
	if len(conv.state.byID) != before {
		t.Error("a refused message is still in memory")
	}
	env.exec(t, `UPDATE file SET deleted_at = now() WHERE id = $1`, c.File)
	if _, err := conv.postClip(alice, c.ID, newMessageID()); !errors.Is(err, protocol.ErrNoClip) {
		t.Errorf("deleted clip: %v", err)
	}
}

// The seq of a deleted clip is not used again, although its author has no receipt for it.
func TestSeqOfDeletedClip(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice, bob := env.users[0], env.users[1]
	conv.send(bob, "unread")
	c := conv.newClip(alice, 1)
	id, err := conv.postClip(alice, c.ID, newMessageID())
	if err != nil {
		t.Fatal(err)
	}
	conv.mustDelete(by(alice), id)
	conv.restart()
	if got := conv.storedReceipt(alice); got != 0 {
		t.Errorf("read up to %d", got)
	}
	if m := conv.send(bob, "next"); m.Seq != 3 {
		t.Errorf("seq %d, want 3", m.Seq)
	}
	if kept, err := conv.db.ClipToPost(conv.ctx, c.ID, alice); err != nil || kept == nil {
		t.Errorf("the clip was deleted with its message: %v", err)
	}
}

// A caption, even an empty one, is the text of the clip's message, which then counts as the author's own.
func TestPostClipWithCaption(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	conv, alice := env.newChannel(t), env.users[0]
	clip := conv.newClip(alice, 1<<20)
	for i, caption := range []string{"The launch", ""} {
		id := newMessageID()
		conv.now++
		if _, err := do(conv, (*State).PostClip, by(alice), &protocol.PostClip{User: alice, Clip: clip.ID, Message: id, Caption: &caption}); err != nil {
			t.Fatalf("caption %q: %v", caption, err)
		}
		conv.expireReceiptTimer()
		conv.flush()
		m, err := conv.db.Message(conv.ctx, id)
		if err != nil || len(m.Spans) != 1 || *m.Spans[0].Text != caption || len(m.Attachments) != 1 {
			t.Errorf("caption %q: stored %+v, %v", caption, m, err)
		}
		if read := conv.storedReceipt(alice); int(read) != i+1 {
			t.Errorf("caption %q: the author has read up to %d, want %d", caption, read, i+1)
		}
	}
}
