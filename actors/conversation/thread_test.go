package conversation

import (
	"encoding/json"
	"errors"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

// threadPage returns a page of a thread as clients get it.
func (conv *testConversation) threadPage(parent protocol.MessageID, limit int, token string) protocol.ThreadPage {
	conv.t.Helper()
	reply, err := do(conv, (*State).listReplies, protocol.Caller{Owner: true}, protocol.ListReplies{ParentMessageID: parent, Limit: limit, ContinuationToken: token})
	if err != nil {
		conv.t.Fatalf("list replies: %v", err)
	}
	g := reply.(*protocol.ThreadGrant)
	var p protocol.ThreadPage
	if g.Empty {
		return p
	}
	conv.flush()
	page, err := conv.db.ThreadPage(conv.ctx, *g)
	if err == nil {
		err = json.Unmarshal(page.Text, &p)
	}
	if err != nil {
		conv.t.Fatalf("thread: %v", err)
	}
	return p
}

func TestThreads(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	for name, newConversation := range map[string]func(testingT) *testConversation{"channel": env.newChannel, "group": env.newGroup} {
		t.Run(name, func(t *testing.T) { testThreads(t, env, newConversation(t)) })
	}
}

func testThreads(t *testing.T, env *environment, conv *testConversation) {
	alice, bob := env.users[0], env.users[1]
	parent := conv.send(alice, "parent")
	conv.events, conv.messages = nil, nil
	first := conv.reply(bob, parent.ID, "one")
	if got := eventNames(conv.events); !slices.Equal(got, []string{"newThreadReply", "threadReplyCountUpdated"}) || conv.events[0].Seq != 2 || conv.events[1].Seq != 0 {
		t.Fatalf("events %v", got)
	}
	if len(conv.messages) != 0 {
		t.Errorf("a reply published a receipt: %+v", conv.messages)
	}
	if first.ParentMessageID == nil || *first.ParentMessageID != parent.ID || first.Place() != conv.place() {
		t.Errorf("reply %+v", first)
	}
	var count protocol.ThreadReplyCount
	if err := json.Unmarshal(conv.events[1].Payload, &count); err != nil || count.ReplyCount != 1 || *count.LastReplyAt != first.SentAt ||
		(count.ChannelID == nil) == (count.DirectMessageGroupID == nil) {
		t.Errorf("count %+v %v", count, err)
	}
	// A repeated request gets the first reply.
	req := replyRequest(parent.ID, "two")
	for range 2 {
		if reply, err := do(conv, (*State).sendReply, by(alice), req); err != nil || reply.(*protocol.Message).ID != req.ID {
			t.Errorf("%v %v", reply, err)
		}
	}
	conv.restart() // the counters of the parent come from Postgres now
	third := conv.reply(alice, parent.ID, "three")

	// Thread pages show the oldest reply first, and their tokens lead to the next page. Normal lists show no
	// replies.
	page := conv.threadPage(parent.ID, 2, "")
	if got := messageIDs(page.Replies); !slices.Equal(got, []protocol.MessageID{first.ID, req.ID}) || page.ContinuationToken == "" {
		t.Errorf("page %v %q", got, page.ContinuationToken)
	}
	for _, token := range []string{page.ContinuationToken, req.ID.String()} {
		if next := conv.threadPage(parent.ID, 2, token); !slices.Equal(messageIDs(next.Replies), []protocol.MessageID{third.ID}) || next.ContinuationToken != "" {
			t.Errorf("after %s: %+v", token, next)
		}
	}
	for _, token := range []string{"junk", protocol.Cursor{In: protocol.InGroup(protocol.GroupID{9}), Seq: 1}.Token(), parent.ID.String()} {
		if next := conv.threadPage(parent.ID, 2, token); len(next.Replies) != 0 {
			t.Errorf("token %q of another conversation leads to %v", token, messageIDs(next.Replies))
		}
	}
	if list := conv.list(protocol.ListMessages{Limit: 10}).Messages; len(list) != 1 || list[0].ReplyCount != 3 || *list[0].LastReplyAt != third.SentAt {
		t.Errorf("list %+v", list)
	}

	// Edits and deletions of replies have their own events, and change the count.
	conv.events = nil
	if _, err := do(conv, (*State).editMessage, by(bob), protocol.EditMessage{ID: first.ID, Spans: new(text("edited"))}); err != nil {
		t.Fatal(err)
	}
	conv.mustDelete(by(bob), first.ID)
	want := []string{"updateMessage", "updateThreadReply", "deleteMessage", "deleteThreadReply", "threadReplyCountUpdated"}
	if got := eventNames(conv.events); !slices.Equal(got, want) {
		t.Errorf("events %v", got)
	}
	conv.flush()
	conv.checkReplyCounts(t)
	if stored, err := conv.db.Message(conv.ctx, parent.ID); err != nil || stored.ReplyCount != 2 {
		t.Errorf("parent %+v %v", stored, err)
	}
	// The newest reply is deleted with its parent. Its seq is not used again.
	conv.mustDelete(by(alice), parent.ID)
	conv.restart()
	if next := conv.send(bob, "next"); next.Seq != third.Seq+1 {
		t.Errorf("seq %d after %d", next.Seq, third.Seq)
	}
}

// Neither the reply nor its parent is in memory when a moderator removes the reply.
func TestModeratorRemovesReply(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice, mod := env.users[0], env.users[3]
	conv.rules.allow(mod, protocol.ActionReadMessage, protocol.ActionDeleteAnyMessage)
	parent := conv.send(alice, "parent")
	reply := conv.reply(alice, parent.ID, "rude")
	conv.restart()
	conv.sendUntilEvicted(alice)
	conv.events = nil
	if _, err := do(conv, (*State).deleteByModerator, by(mod), protocol.RemoveMessage{MessageID: reply.ID}); err != nil {
		t.Fatal(err)
	}
	if got := eventNames(conv.events); !slices.Equal(got, []string{"deleteMessage", "deleteThreadReply", "threadReplyCountUpdated"}) {
		t.Errorf("events %v", got)
	}
	conv.flush()
	conv.checkReplyCounts(t)
	if page := conv.threadPage(parent.ID, 10, ""); len(page.Replies) != 0 {
		t.Errorf("the thread shows %v", messageIDs(page.Replies))
	}
}

// The newest seq belongs to a reply that a moderator removed. Its row is deleted with the parent, and the next
// owner must not use the seq again.
func TestSeqOfRemovedReply(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice, mod := env.users[0], env.users[3]
	conv.rules.allow(mod, protocol.ActionReadMessage, protocol.ActionDeleteAnyMessage)
	parent := conv.send(alice, "parent")
	reply := conv.reply(alice, parent.ID, "rude")
	if _, err := do(conv, (*State).deleteByModerator, by(mod), protocol.RemoveMessage{MessageID: reply.ID}); err != nil {
		t.Fatal(err)
	}
	conv.mustDelete(by(alice), parent.ID)
	conv.restart()
	if m := conv.send(alice, "next"); m.Seq != 3 {
		t.Errorf("seq %d, want 3", m.Seq)
	}
}

func TestReplyRefusals(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice := env.users[0]
	parent := conv.send(alice, "parent")
	reply := conv.reply(alice, parent.ID, "reply")
	for name, c := range map[string]struct {
		change func(*protocol.SendThreadReply)
		want   error
	}{
		"nested":       {func(r *protocol.SendThreadReply) { r.ParentMessageID = reply.ID }, errNested},
		"no parent":    {func(r *protocol.SendThreadReply) { r.ParentMessageID = protocol.MessageID{9} }, protocol.ErrForbidden},
		"empty":        {func(r *protocol.SendThreadReply) { r.Spans = nil }, errEmptyReply},
		"NUL":          {func(r *protocol.SendThreadReply) { r.Spans = text("\x00") }, protocol.Invalid([]protocol.FieldError{{}})},
		"NUL in nonce": {func(r *protocol.SendThreadReply) { r.Nonce = "\x00" }, errBadNonce},
		"unknown file": {func(r *protocol.SendThreadReply) { r.Attachments = []protocol.FileID{{9}} }, errNoAttachment},
	} {
		r := replyRequest(parent.ID, "x")
		c.change(&r)
		if _, err := do(conv, (*State).sendReply, by(alice), r); !errors.Is(err, c.want) {
			t.Errorf("%s: %v, want %v", name, err, c.want)
		}
	}
	conv.rules.timeout[alice] = conv.now + 5
	if _, err := do(conv, (*State).sendReply, by(alice), replyRequest(parent.ID, "x")); !errors.Is(err, &protocol.Error{Code: protocol.CodeTimedOut}) {
		t.Errorf("timed out: %v", err)
	}
	conv.flush()
}

// A reply subscribes its author to the thread. The first reply also subscribes the author of the parent.
func TestSubscriptions(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice, bob, cid := env.users[0], env.users[1], env.users[2]
	parent := conv.send(alice, "parent")
	expectSubscribed := func(when string, want ...bool) { // alice, bob, cid
		t.Helper()
		conv.flush()
		for i, u := range []protocol.UserID{alice, bob, cid} {
			if got, err := conv.db.IsSubscribedToThread(conv.ctx, u, parent.ID); err != nil || got != want[i] {
				t.Errorf("%s: user %d is subscribed: %v %v", when, i, got, err)
			}
		}
	}
	expectSubscribed("before", false, false, false)
	reply := conv.reply(bob, parent.ID, "one")
	expectSubscribed("after a reply", true, true, false)
	for range 2 {
		if _, err := do(conv, (*State).subscribe, by(cid), protocol.SubscribeThread{ParentMessageID: parent.ID}); err != nil {
			t.Fatal(err)
		}
		if _, err := do(conv, (*State).unsubscribe, by(alice), protocol.UnsubscribeThread{ParentMessageID: parent.ID}); err != nil {
			t.Fatal(err)
		}
	}
	expectSubscribed("changed", false, true, true)
	conv.reply(bob, parent.ID, "two")
	expectSubscribed("after unsubscribing and another reply", false, true, true)
	other := conv.send(alice, "another parent")
	only := conv.reply(bob, other.ID, "one")
	conv.flush()
	if _, err := do(conv, (*State).unsubscribe, by(alice), protocol.UnsubscribeThread{ParentMessageID: other.ID}); err != nil {
		t.Fatal(err)
	}
	conv.mustDelete(by(bob), only.ID)
	conv.reply(bob, other.ID, "one again")
	conv.flush()
	if again, err := conv.db.IsSubscribedToThread(conv.ctx, alice, other.ID); err != nil || again {
		t.Errorf("alice has unsubscribed, and is subscribed again after the only reply was deleted and another one came: %v %v", again, err)
	}
	if _, err := do(conv, (*State).subscribe, by(cid), protocol.SubscribeThread{ParentMessageID: reply.ID}); !errors.Is(err, errNested) {
		t.Errorf("subscribe to a reply: %v", err)
	}
	if reply, err := do(conv, (*State).getThread, by(cid), protocol.GetThread{ParentMessageID: parent.ID}); err != nil || reply.(*protocol.ThreadGrant).ReplyCount != 2 {
		t.Errorf("thread %+v %v", reply, err)
	}
}

func TestUnsubscribeBeforeFirstReply(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice, bob := env.users[0], env.users[1]
	for name, c := range map[string]struct {
		unsubscribes, replies protocol.UserID
		authorFollows         bool
	}{"author": {alice, bob, false}, "someone else": {bob, bob, true}, "author, who then replies": {alice, alice, true}} {
		parent := conv.send(alice, "parent")
		_, err := do(conv, (*State).unsubscribe, by(c.unsubscribes), protocol.UnsubscribeThread{ParentMessageID: parent.ID})
		if err != nil {
			t.Fatal(err)
		}
		conv.reply(c.replies, parent.ID, "one")
		conv.flush()
		if got, err := conv.db.IsSubscribedToThread(conv.ctx, alice, parent.ID); err != nil || got != c.authorFollows {
			t.Errorf("%s: the author follows: %v %v", name, got, err)
		}
	}
}

// A reply that Postgres refuses no longer counts at its parent, also when another reply has followed.
func TestRefusedReply(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice := env.users[0]
	parent := conv.send(alice, "parent")
	conv.refuseNext = true
	if _, err := do(conv, (*State).sendReply, by(alice), replyRequest(parent.ID, "refused")); err == nil {
		t.Fatal("the caller got a success for a refused reply")
	}
	conv.reply(alice, parent.ID, "stored")
	conv.flush()
	conv.checkReplyCounts(t)
	if e := conv.state.byID[parent.ID]; e.msg.ReplyCount != 1 {
		t.Errorf("%d replies in memory", e.msg.ReplyCount)
	}
	compareWithPostgres(t, conv, &client{isStale: true})
}

func TestAttachmentsOfReplies(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice := env.users[0]
	parent := conv.send(alice, "parent")
	req := replyRequest(parent.ID, "")
	req.Spans, req.Attachments = nil, []protocol.FileID{env.file(t, alice, protocol.MessageID{})}
	reply, err := do(conv, (*State).sendReply, by(alice), req)
	if err != nil || len(reply.(*protocol.Message).Attachments) != 1 {
		t.Fatalf("%+v %v", reply, err)
	}
	if page := conv.threadPage(parent.ID, 10, ""); len(page.Replies) != 1 || len(page.Replies[0].Attachments) != 1 {
		t.Errorf("page %+v", page)
	}
}

// Postgres refuses to delete a reply, and another reply has followed. The reply count of the parent must be
// right.
func TestRefusedDeletionOfReply(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice := env.users[0]
	parent := conv.send(alice, "parent")
	kept := conv.reply(alice, parent.ID, "cannot be deleted")
	conv.flush()
	conv.refuseNext = true
	if _, err := do(conv, (*State).deleteMessage, by(alice), protocol.DeleteMessage{ID: kept.ID}); err == nil {
		t.Fatal("the caller got a success for a refused deletion")
	}
	conv.reply(alice, parent.ID, "another one")
	conv.flush()
	conv.checkReplyCounts(t)
	s, _ := conv.load()
	if e := s.byID[parent.ID]; e == nil || e.msg.ReplyCount != 2 {
		t.Errorf("the next owner loads %+v", e)
	}
}

// Loading the parent of a reply evicts the reply, which is the oldest in memory. The reply is deleted nevertheless.
func TestDeleteReplyThatItsParentEvicts(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv, alice := env.newChannel(t), env.users[0]
	parent := conv.send(alice, "parent")
	reply := conv.reply(alice, parent.ID, "reply")
	conv.sendUntilEvicted(alice)
	other := conv.send(alice, "another thread")
	for range maxNotRecent - 1 {
		conv.reply(alice, other.ID, "reply")
	}
	conv.mustDelete(by(alice), reply.ID)
	conv.flush()
	if n := conv.countWithReplies(parent.ID); n != 1 {
		t.Errorf("%d messages in the thread, want only the parent", n)
	}
}
