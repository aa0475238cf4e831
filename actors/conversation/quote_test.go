package conversation

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func (conv *testConversation) tryQuote(u protocol.UserID, original protocol.MessageID) (*protocol.Message, error) {
	conv.t.Helper()
	req := conv.sendRequest("answer")
	req.ReplyToID = &original
	reply, err := do(conv, (*State).sendMessage, by(u), req)
	sent, _ := reply.(*protocol.Message)
	return sent, err
}

// quote sends an inline reply.
func (conv *testConversation) quote(u protocol.UserID, original protocol.MessageID) *protocol.Message {
	conv.t.Helper()
	sent, err := conv.tryQuote(u, original)
	if err != nil {
		conv.t.Fatalf("inline reply: %v", err)
	}
	return sent
}

func (conv *testConversation) mustPerform(out turn.Outcome, err error) {
	conv.t.Helper()
	if _, err := conv.perform(out, err); err != nil {
		conv.t.Fatalf("%v", err)
	}
}

func (conv *testConversation) mustEdit(m *protocol.Message, to string) {
	conv.t.Helper()
	conv.mustPerform(conv.state.editMessage(conv.turn(by(*m.AuthorID)), protocol.EditMessage{ID: m.ID, Spans: new(text(to))}))
}

func (conv *testConversation) mustRemove(moderator protocol.UserID, m protocol.MessageID) {
	conv.t.Helper()
	conv.rules.allow(moderator, protocol.ActionDeleteAnyMessage, protocol.ActionReadMessage, protocol.ActionCreateMessage, protocol.ActionReplyInThreads)
	conv.mustPerform(conv.state.deleteByModerator(conv.turn(by(moderator)), protocol.RemoveMessage{MessageID: m}))
}

// quoteIn describes the quote of a message.
func quoteIn(m *protocol.Message) string {
	switch q := m.ReplyTo; {
	case m.ReplyToDeleted && q == nil && m.ReplyToID == nil:
		return "deleted"
	case q == nil || m.ReplyToDeleted || *m.ReplyToID != q.ID:
		return "inconsistent"
	case q.DeletedAt != nil && len(q.Spans) == 0:
		return "removed"
	case q.AuthorID == nil:
		return "no author: " + *q.Spans[0].Text
	default:
		return *q.Spans[0].Text
	}
}

// After each change of the original, memory, Postgres and the pages from both have the same quote.
func TestQuoteFollowsItsOriginal(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	alice, bob := env.users[0], env.users[1]
	type scene struct {
		*testConversation
		parent, original *protocol.Message // original is in the thread of parent
	}
	for name, c := range map[string]struct {
		change func(scene)
		want   string
	}{
		"nothing":  {func(scene) {}, "secret"},
		"reaction": {func(s scene) { s.addReaction(bob, s.original.ID, "👍") }, "secret"},
		"edit":     {func(s scene) { s.mustEdit(s.original, "public") }, "public"},
		"long":     {func(s scene) { s.mustEdit(s.original, strings.Repeat("x", 999)) }, strings.Repeat("x", protocol.MaxQuoteText) + "…"},
		"deletion": {func(s scene) { s.mustDelete(by(*s.original.AuthorID), s.original.ID) }, "deleted"},
		"expiry":   {func(s scene) { s.expire(s.original) }, "deleted"},
		"erasure":  {func(s scene) { s.erase(s.original) }, "deleted"},
		"removal":  {func(s scene) { s.mustRemove(bob, s.original.ID) }, "removed"},
		"ban": {func(s scene) {
			s.runErasure(&protocol.EraseMessages{Removal: &protocol.Removal{By: bob}}, []*protocol.Message{s.original})
		}, "removed"},
		"removal, then erasure": {func(s scene) { s.mustRemove(bob, s.original.ID); s.erase(s.original) }, "deleted"},
		"first message deleted": {func(s scene) { s.mustDelete(by(alice), s.parent.ID) }, "secret"},
		"thread removed":        {func(s scene) { s.mustRemove(bob, s.parent.ID) }, "deleted"},
		"account deleted": {func(s scene) {
			s.flush()
			env.exec(t, `DELETE FROM app_user WHERE id = $1`, s.original.AuthorID)
			s.mustPerform(s.state.RemoveDeletedAuthor(s.turn(protocol.Caller{}), &protocol.AuthorDeleted{User: *s.original.AuthorID}))
		}, "no author: secret"},
	} {
		for _, isInMemory := range []bool{true, false} {
			author := newUserID()
			env.exec(t, `INSERT INTO app_user (id, username, password_hash) VALUES ($1::uuid, 'user-' || $1, 'x')`, author)
			s := scene{testConversation: env.newChannel(t)}
			s.rules.allow(author, protocol.ActionReadMessage, protocol.ActionCreateMessage, protocol.ActionReplyInThreads)
			s.parent = s.send(alice, "parent")
			s.original = s.reply(author, s.parent.ID, "secret")
			if !isInMemory {
				s.restart()
			}
			reply := s.quote(bob, s.original.ID)
			if !isInMemory {
				s.restart()
			}
			s.list(protocol.ListMessages{Limit: 1}) // fills the cache of the first page

			c.change(s)
			for source, m := range map[string]*protocol.Message{
				"message":       s.storedMessage(reply.ID),
				"page":          &s.list(protocol.ListMessages{Limit: 1}).Messages[0],
				"page, as read": &decodePage(t, s.storedPage(protocol.PageGrant{Limit: 1})).Messages[0],
			} {
				if got := quoteIn(m); got != c.want {
					t.Errorf("%s, original in memory %v: the %s quotes %q, want %q", name, isInMemory, source, got, c.want)
				}
			}
		}
	}
}

// A cached page of old messages is dropped when a message changes that it only quotes.
func TestCachedPageFollowsItsQuotes(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	conv, alice := env.newGroup(t), env.users[0]
	original := conv.send(alice, "first")
	conv.send(alice, "between")
	reply := conv.quote(alice, original.ID)
	for range maxRecent + 1 {
		conv.send(alice, "later")
	}
	page := protocol.ListMessages{Limit: 1, ContinuationToken: protocol.Cursor{In: conv.place(), Seq: reply.Seq + 1}.Token()}
	expect := func(want string) {
		t.Helper()
		if got := quoteIn(&conv.list(page).Messages[0]); got != want {
			t.Errorf("the page quotes %q, want %q", got, want)
		}
	}
	expect("first")
	expect("first")
	if hits := conv.db.PageStats().Hits; hits != 1 {
		t.Fatalf("the cache had %d hits, want 1", hits)
	}
	conv.mustEdit(original, "second")
	expect("second")
	conv.mustDelete(by(alice), original.ID)
	expect("deleted")
}

// A reply that is being loaded while its original is deleted doesn't bring the text back.
func TestQuoteLoadedDuringDeletion(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	conv, alice := env.newChannel(t), env.users[0]
	original := conv.send(alice, "secret")
	req := replyRequest(conv.send(alice, "parent").ID, "answer")
	req.ReplyToID = &original.ID
	conv.mustPerform(conv.state.sendReply(conv.turn(by(alice)), req))
	conv.restart()

	out, _ := conv.state.addReaction(conv.turn(by(alice)), protocol.AddReaction{MessageID: req.ID, Emoji: "👍"})
	afterLoad, err := out.Task(conv.ctx)
	if err != nil {
		t.Fatal(err)
	}
	conv.mustDelete(by(alice), original.ID)
	conv.mustPerform(afterLoad(conv.turn(protocol.Caller{})))
	if got := quoteIn(conv.storedMessage(req.ID)); got != "deleted" {
		t.Errorf("the reply quotes %q", got)
	}
}

func TestRefusedInlineReplies(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	conv, other := env.newChannel(t), env.newGroup(t)
	alice, writer := env.users[0], newUserID()
	conv.rules.allow(writer, protocol.ActionCreateMessage, protocol.ActionReplyInThreads)
	present, deleted, removed := conv.send(alice, "a"), conv.send(alice, "b"), conv.send(alice, "c")
	conv.mustDelete(by(alice), deleted.ID)
	conv.mustRemove(alice, removed.ID)
	elsewhere := other.send(alice, "d")
	other.flush()
	for name, c := range map[string]struct {
		author   protocol.UserID
		original protocol.MessageID
		want     error
	}{
		"unknown":             {alice, newMessageID(), errNoOriginal},
		"deleted":             {alice, deleted.ID, errNoOriginal},
		"removed":             {alice, removed.ID, errNoOriginal},
		"elsewhere":           {alice, elsewhere.ID, errOriginalElsewhere},
		"may not read":        {writer, present.ID, protocol.ErrForbidden},
		"may not read, wrong": {writer, newMessageID(), protocol.ErrForbidden},
	} {
		if _, err := conv.tryQuote(c.author, c.original); !errors.Is(err, c.want) {
			t.Errorf("%s: %v, want %v", name, err, c.want)
		}
	}
}

// A retry gets the first message, whatever it says about notifying, and also after the original was deleted.
func TestRetriedSilentReply(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	conv, alice, bob := env.newChannel(t), env.users[0], env.users[1]
	original := conv.send(alice, "question")
	first := conv.sendRequest("answer")
	first.ReplyToID, first.SilentReply, first.Nonce = &original.ID, true, "n"
	conv.mustPerform(conv.state.sendMessage(conv.turn(by(bob)), first))
	conv.mustDelete(by(alice), original.ID)
	conv.restart()

	retry := first
	retry.ID, retry.SilentReply = newMessageID(), false
	reply, err := do(conv, (*State).sendMessage, by(bob), retry)
	if m, _ := reply.(*protocol.Message); err != nil || m.ID != first.ID || conv.storedMessage(m.ID).ReplyNotifies {
		t.Errorf("the retry got %s, %v", encode(reply), err)
	}
}

// A page of replies takes one statement, and none if it is in memory, although their originals are not.
func TestStatementsOfPageWithReplies(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	conv, counter := env.newCountedChannel(t)
	alice := env.users[0]
	var originals []protocol.MessageID
	for range 2 * maxRecent {
		originals = append(originals, conv.send(alice, "original").ID)
	}
	for _, id := range slices.Backward(originals) {
		conv.quote(alice, id)
	}
	conv.restart()

	var token string
	for _, want := range []int64{0, 1} {
		before := counter.Load()
		page := conv.list(protocol.ListMessages{Limit: protocol.MaxPage, ContinuationToken: token})
		if got := counter.Load() - before; got != want || len(page.Messages) != protocol.MaxPage {
			t.Errorf("a page of %d replies took %d statements, want %d", len(page.Messages), got, want)
		}
		if slices.ContainsFunc(page.Messages, func(m protocol.Message) bool { return quoteIn(&m) != "original" }) {
			t.Error("a reply lacks its quote")
		}
		token = page.ContinuationToken
	}
}
