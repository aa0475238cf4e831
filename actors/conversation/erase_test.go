package conversation

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// expire deletes expired messages, as a job of the cluster does.
func (conv *testConversation) expire(messages ...*protocol.Message) {
	conv.t.Helper()
	conv.runErasure(&protocol.EraseMessages{Expired: true}, messages)
}

// erase deletes messages of an erased account, as a job of the cluster does.
func (conv *testConversation) erase(messages ...*protocol.Message) {
	conv.t.Helper()
	conv.runErasure(&protocol.EraseMessages{}, messages)
}

func (conv *testConversation) runErasure(req *protocol.EraseMessages, messages []*protocol.Message) {
	conv.t.Helper()
	for _, m := range messages {
		req.Messages = append(req.Messages, m.ID)
	}
	if _, err := conv.perform(conv.state.eraseMessages(conv.turn(protocol.Caller{}), req)); err != nil {
		conv.t.Fatalf("erase: %v", err)
	}
	conv.flush()
}

// Expired messages are deleted from memory and Postgres, and clients receive the deletions. Messages that are pinned or
// have replies stay.
func TestExpiredMessages(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice := env.users[0]
	plain, pinned, parent := conv.send(alice, "plain"), conv.send(alice, "pinned"), conv.send(alice, "parent")
	first, second := conv.reply(alice, parent.ID, "first"), conv.reply(alice, parent.ID, "second")
	newest := conv.send(alice, "newest")
	conv.rules.allow(alice, protocol.ActionPinMessage)
	if _, err := do(conv, (*State).pinMessage, by(alice), protocol.PinMessage{MessageID: pinned.ID}); err != nil {
		t.Fatal(err)
	}
	conv.restart() // the replies are not in memory any more
	conv.events = nil

	conv.expire(plain, pinned, parent, first, newest)
	want := []string{"deleteMessage", "deleteThreadReply", "threadReplyCountUpdated", "deleteMessage", "deleteMessage"}
	if got := eventNames(conv.events); !slices.Equal(got, want) {
		t.Errorf("events = %v, want %v", got, want)
	}
	if got := messageIDs(conv.list(protocol.ListMessages{Limit: 10}).Messages); !slices.Equal(got, []protocol.MessageID{parent.ID, pinned.ID}) {
		t.Errorf("left in the list: %v", got)
	}
	if m := conv.storedMessage(parent.ID); m.ReplyCount != 1 {
		t.Errorf("the parent has %d replies, want 1", m.ReplyCount)
	}
	conv.checkReplyCounts(t)

	conv.expire(second)
	conv.expire(parent)
	if n := conv.countWithReplies(parent.ID); n != 0 {
		t.Errorf("%d rows of the thread are left", n)
	}
	if m := conv.send(alice, "next"); m.Seq != newest.Seq+1 {
		t.Errorf("the next message has seq %d, want %d", m.Seq, newest.Seq+1)
	}
}

// Nothing stays of a thread in which only the erased author has written.
func TestErasedMessages(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newGroup(t)
	parent := conv.send(env.users[0], "parent")
	reply := conv.reply(env.users[0], parent.ID, "reply")
	other := conv.send(env.users[1], "other")
	conv.erase(parent, reply)
	if n := conv.countWithReplies(parent.ID); n != 0 {
		t.Errorf("%d rows of the thread are left", n)
	}
	conv.storedMessage(other.ID)
}

// A moderator has removed a reply. When its row is deleted, the reply count of the thread must not fall a second time.
func TestEraseRemovedReply(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice := env.users[0]
	parent := conv.send(alice, "parent")
	removed := conv.reply(alice, parent.ID, "removed")
	conv.reply(alice, parent.ID, "stays")
	conv.rules.allow(alice, protocol.ActionDeleteAnyMessage)
	if _, err := do(conv, (*State).deleteByModerator, by(alice), protocol.RemoveMessage{MessageID: removed.ID}); err != nil {
		t.Fatal(err)
	}
	conv.events = nil
	conv.expire(removed)
	if len(conv.events) != 0 {
		t.Errorf("events = %v, want none about a message that nobody sees", eventNames(conv.events))
	}
	if n := conv.countWithReplies(parent.ID); n != 2 {
		t.Errorf("%d rows of the thread, want 2", n)
	}
	conv.checkReplyCounts(t)
}

// After very many deletions one event makes clients fetch old messages again.
func TestEraseVeryMany(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	env.exec(t, `INSERT INTO message (id, channel_id, seq, author_id, spans) SELECT gen_random_uuid(), $1, i, $2, '[]' FROM generate_series(1, $3) AS i`,
		conv.channel, env.users[0], maxErasureEvents+maxRecent+300)
	conv.restart()
	conv.events = nil
	for after, more := int64(0), true; more; {
		batch, err := conv.db.ExpiredMessages(t.Context(), conv.place(), after, protocol.InstantOf(time.Now().Add(time.Hour)), protocol.MaxErased)
		if err != nil {
			t.Fatal(err)
		}
		var messages []*protocol.Message
		for _, id := range batch.Messages {
			messages = append(messages, &protocol.Message{ID: id})
		}
		conv.expire(messages...)
		after, more = batch.Through, batch.More
	}
	// The first ones and those in memory have events of their own.
	if n := len(conv.events); n < maxErasureEvents+maxRecent || n >= maxErasureEvents+maxRecent+300 {
		t.Errorf("%d events", n)
	}
	if len(conv.timers) != 1 {
		t.Fatalf("%d timers, want 1", len(conv.timers))
	}
	conv.events = nil
	if _, err := conv.perform(conv.state.endErasureInterval(conv.turn(protocol.Caller{}), &erasureTimer{})); err != nil {
		t.Fatal(err)
	}
	want := fmt.Sprintf(`{"messages":[],"changes":["channel:%s"],"others":false}`, conv.channel)
	if len(conv.events) != 1 || conv.events[0].Name != "gap" || string(conv.events[0].Payload) != want {
		t.Errorf("events = %+v, want a gap with %s", conv.events, want)
	}
	if seqs := conv.storedSeqs(); len(seqs) != 1 {
		t.Errorf("%d rows are left, want only the one that keeps the newest seq", len(seqs))
	}
}

// A request reads an old message from Postgres while a job deletes it. The message must not return to memory.
func TestErasedDuringLoad(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice := env.users[0]
	parent := conv.send(alice, "parent")
	other, reply := conv.reply(alice, parent.ID, "other"), conv.reply(alice, parent.ID, "reply")
	conv.restart()
	edit, err := conv.state.editMessage(conv.turn(by(alice)), protocol.EditMessage{ID: reply.ID, Spans: new(text("edited"))})
	if err != nil || edit.Task == nil {
		t.Fatalf("%+v %v", edit, err)
	}
	continueEdit, err := edit.Task(t.Context()) // has read the reply
	if err != nil {
		t.Fatal(err)
	}
	conv.expire(other, reply)
	if _, err := conv.perform(continueEdit(conv.turn(protocol.Caller{}))); !errors.Is(err, errNoMessage) {
		t.Errorf("edit of the deleted reply: %v", err)
	}
	conv.checkReplyCounts(t)
}
