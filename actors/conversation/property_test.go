package conversation

import (
	"context"
	"fmt"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// The test sends random requests in random order, and Postgres refuses some of their rows. After that:
//   - memory is equal to what a new owner loads;
//   - pages from memory and from the cache are equal to pages from Postgres;
//   - seqs have no gaps except those of deleted and refused messages;
//   - a client that has applied all events has the same list.
func TestMemoryMatchesPostgres(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	for name, newConversation := range map[string]func(testingT) *testConversation{"channel": env.newChannel, "group": env.newGroup} {
		t.Run(name, func(t *testing.T) {
			testenv.Check(t, func(r *rapid.T) {
				rt := &randomTest{testConversation: newConversation(r), r: r, env: env, moderator: env.users[3]}
				rt.rules.allow(rt.moderator, protocol.ActionReadMessage, protocol.ActionCreateMessage, protocol.ActionReplyInThreads, protocol.ActionDeleteAnyMessage,
					protocol.ActionCreateReaction, protocol.ActionDeleteReaction)
				r.Repeat(rt.actions())
				rt.check()
			})
		})
	}
}

// randomTest is one sequence of random requests.
type randomTest struct {
	*testConversation
	r         *rapid.T
	env       *environment
	moderator protocol.UserID

	sent         []protocol.MessageID
	pageReads    []turn.Outcome // requests for pages that are not finished
	refusalCount int            // times that Postgres may have refused rows
	deletions    int            // each may have left an empty row
	deletedRows  int
}

func (rt *randomTest) anyCaller() protocol.Caller {
	return by(rapid.SampledFrom(rt.env.users).Draw(rt.r, "user"))
}

func (rt *randomTest) anyText() string { return rapid.StringN(0, 5, 20).Draw(rt.r, "text") }

func (rt *randomTest) anyEmoji() string {
	return rapid.SampledFrom([]string{"a", "b", "c"}).Draw(rt.r, "emoji")
}

// anyMessage returns a message that was sent. It may be deleted.
func (rt *randomTest) anyMessage() protocol.MessageID {
	if len(rt.sent) == 0 {
		return protocol.MessageID{1}
	}
	return rapid.SampledFrom(rt.sent).Draw(rt.r, "message")
}

// anyPage returns one of few possible pages, so that some are requested again.
func (rt *randomTest) anyPage() protocol.PageGrant {
	return protocol.PageGrant{
		Limit: rapid.SampledFrom([]int{1, 3, 50}).Draw(rt.r, "limit"), Newer: rapid.Bool().Draw(rt.r, "newer"),
		Cursor: rapid.Int64Range(0, min(rt.state.lastSeq, 4)).Draw(rt.r, "cursor") * max(1, rt.state.lastSeq/4),
	}
}

// actions returns what can happen. Most requests may fail, for example because the message was deleted.
func (rt *randomTest) actions() map[string]func(*rapid.T) {
	return map[string]func(*rapid.T){
		"send":      func(*rapid.T) { rt.sendAny(rt.sendRequest(rt.anyText())) },
		"send many": func(*rapid.T) { rt.sendMany() },
		"announce uploads": func(*rapid.T) {
			req := rt.sendRequest("with uploads")
			req.PendingAttachments = new(2)
			rt.sendAny(req)
		},
		"reply": func(*rapid.T) {
			req := replyRequest(rt.anyMessage(), rt.anyText())
			if _, err := do(rt.testConversation, (*State).sendReply, rt.anyCaller(), req); err == nil {
				rt.sent = append(rt.sent, req.ID)
			}
		},
		"edit": func(*rapid.T) {
			req := protocol.EditMessage{ID: rt.anyMessage(), Spans: new(text(rt.anyText()))}
			_, _ = do(rt.testConversation, (*State).editMessage, rt.anyCaller(), req)
		},
		"delete": func(*rapid.T) { rt.deleteAny() },
		"remove as moderator": func(*rapid.T) {
			if !rt.channel.IsZero() {
				_, _ = do(rt.testConversation, (*State).deleteByModerator, by(rt.moderator), protocol.RemoveMessage{
					MessageID: rt.anyMessage(),
				})
			}
		},
		"restore": func(*rapid.T) {
			rt.flush()
			if items := (&trashScene{testConversation: rt.testConversation}).items(); len(items) > 0 {
				item := rapid.SampledFrom(items).Draw(rt.r, "item")
				rt.mustPerform(rt.state.restoreMessages(rt.turn(protocol.Caller{}), &protocol.RestoreMessages{Item: item}))
				rt.checkPages()
				rt.restart() // restoring has evicted the messages that check compares
			}
		},
		"add reaction": func(*rapid.T) {
			_, _ = do(rt.testConversation, (*State).addReaction, rt.anyCaller(), protocol.AddReaction{MessageID: rt.anyMessage(), Emoji: rt.anyEmoji()})
		},
		"remove reaction": func(*rapid.T) {
			_, _ = do(rt.testConversation, (*State).removeReaction, rt.anyCaller(), protocol.RemoveReaction{MessageID: rt.anyMessage(), Emoji: rt.anyEmoji()})
		},
		"pin": func(*rapid.T) {
			if !rt.channel.IsZero() {
				_, _ = do(rt.testConversation, (*State).pinMessage, by(rt.moderator), protocol.PinMessage{MessageID: rt.anyMessage()})
			}
		},
		"unpin": func(*rapid.T) {
			if !rt.channel.IsZero() {
				_, _ = do(rt.testConversation, (*State).unpinMessage, by(rt.moderator), protocol.UnpinMessage{MessageID: rt.anyMessage()})
			}
		},
		"attach file": func(*rapid.T) { rt.attachAny() },
		"expire uploads": func(*rapid.T) {
			if rapid.Bool().Draw(rt.r, "late") {
				rt.now += protocol.UploadTimeout
			}
			_, _ = rt.perform(rt.state.expireUploads(rt.turn(protocol.Caller{}), &protocol.ExpireUploads{Message: rt.anyMessage()}))
		},
		"start page read":      func(*rapid.T) { rt.startPageRead() },
		"finish page reads":    func(*rapid.T) { rt.finishPageReads() },
		"check pages":          func(*rapid.T) { rt.checkPages() },
		"check around":         func(*rapid.T) { rt.checkAround(rt.anyMessage()) },
		"expire receipt timer": func(*rapid.T) { rt.expireReceiptTimer() },
		"refuse next rows":     func(*rapid.T) { rt.refuseNext = true; rt.refusalCount++ },
		"flush":                func(*rapid.T) { rt.flush() },
		"restart":              func(*rapid.T) { rt.restart() },
		"": func(*rapid.T) { // rapid calls this after every action
			rt.now += 7
			checkCompressedPage(rt.r, rt.state, rt.env.users[0])
		},
	}
}

func (rt *randomTest) sendAny(req protocol.SendMessage) {
	if _, err := do(rt.testConversation, (*State).sendMessage, rt.anyCaller(), req); err == nil {
		rt.sent = append(rt.sent, req.ID)
	}
}

func (rt *randomTest) sendMany() {
	rt.refuseNext = false
	for range maxRecent / 2 {
		rt.sent = append(rt.sent, rt.send(rt.env.users[0], "many").ID)
	}
}

func (rt *randomTest) deleteAny() {
	id := rt.anyMessage()
	rt.flush()
	before := rt.countWithReplies(id)
	if _, err := do(rt.testConversation, (*State).deleteMessage, rt.anyCaller(), protocol.DeleteMessage{ID: id}); err == nil && before > 0 {
		rt.flush()
		rt.deletedRows += before - rt.countWithReplies(id)
		rt.deletions++
	}
}

// attachAny attaches a file, or reports a failed upload.
func (rt *randomTest) attachAny() {
	caller, req := rt.anyCaller(), protocol.AddAttachment{ID: rt.anyMessage()}
	if rapid.Bool().Draw(rt.r, "file") {
		req.FileID = new(rt.env.file(rt.r, caller.UserID, protocol.MessageID{}))
	}
	_, _ = do(rt.testConversation, (*State).addAttachment, caller, req)
}

// startPageRead requests a page. It is read at once or when finishPageReads runs, so other actions may happen
// before the read, or between the read and its turn.
func (rt *randomTest) startPageRead() {
	out := rt.state.storedPage(rt.turn(by(rt.env.users[0])), rt.anyPage())
	if out.Task == nil {
		return
	}
	if rapid.Bool().Draw(rt.r, "read at once") {
		continuation, err := out.Task(rt.ctx)
		out.Task = func(context.Context) (turn.Continuation, error) { return continuation, err }
	}
	rt.pageReads = append(rt.pageReads, out)
}

func (rt *randomTest) finishPageReads() {
	for _, out := range rt.pageReads {
		_, _ = rt.perform(out, nil)
	}
	rt.pageReads = nil
}

// checkPages compares some pages, which may come from the cache, with Postgres.
func (rt *randomTest) checkPages() {
	for range 4 {
		g := rt.anyPage()
		out, err := rt.perform(rt.state.storedPage(rt.turn(protocol.Caller{Owner: true}), g), nil)
		if err != nil {
			rt.r.Fatalf("page %+v: %v", g, err)
		}
		if got, want := out.(*protocol.PageGrant).Page, rt.storedPage(g); string(got) != string(want) {
			rt.r.Fatalf("page %+v\n%s\nin Postgres\n%s", g, got, want)
		}
	}
}

// checkAround compares the neighbours of a message with Postgres, if they come from memory.
func (rt *randomTest) checkAround(id protocol.MessageID) {
	limit := rapid.IntRange(1, 100).Draw(rt.r, "limit")
	around := func() (turn.Outcome, bool) {
		out, err := rt.state.Around(rt.turn(protocol.Caller{Owner: true}), id, limit)
		return out, err == nil && out.Task == nil
	}
	if _, inMemory := around(); !inMemory {
		return
	}
	rt.flush()
	out, inMemory := around()
	if !inMemory { // the message was refused
		return
	}
	want, err := rt.db.MessagesAround(rt.ctx, rt.place(), id, (limit-1)/2)
	if err != nil || want == nil {
		rt.r.Fatalf("around %s: %v, %v", id, want, err)
	}
	if got := out.Reply.(*protocol.PageGrant).Page; string(got) != string(want.Text) {
		rt.r.Fatalf("around %s, limit %d\n%s\nin Postgres\n%s", id, limit, got, want.Text)
	}
}

// check runs after all actions.
func (rt *randomTest) check() {
	rt.checkPages()
	rt.refuseNext = false
	rt.flush()
	c := &client{list: []protocol.Message{}}
	if rt.stopped {
		if rt.refusalCount == 0 {
			rt.r.Fatalf("the activation stopped without a refusal")
		}
		c = &client{isStale: true}
	}
	for _, e := range rt.events {
		c.apply(rt.r, e)
	}
	compareWithPostgres(rt.r, rt.testConversation, c) // with pending receipts
	rt.expireReceiptTimer()
	rt.flush()
	compareWithPostgres(rt.r, rt.testConversation, c)
	seqs, lastSeq := rt.storedSeqs(), int(rt.state.lastSeq)
	rows := len(seqs) + rt.deletedRows // one per seq, except those of refused messages, and perhaps one per deletion
	isComplete := rows >= lastSeq-rt.refusalCount && rows <= lastSeq+rt.deletions
	if !isComplete || len(seqs) > 0 && int(seqs[len(seqs)-1]) > lastSeq {
		rt.r.Fatalf("%d rows and %d deleted rows (%d deletions), last seq %d", len(seqs), rt.deletedRows, rt.deletions, lastSeq)
	}
	rt.checkReplyCounts(rt.r)
}

// compareWithPostgres compares the state in memory and the list of a client with what a new owner loads.
func compareWithPostgres(t testingT, conv *testConversation, c *client) {
	t.Helper()
	loaded, owner := conv.load()
	conv.lease = owner
	s := conv.state
	if a, b := newestMessages(s), newestMessages(loaded); !slices.Equal(a, b) {
		t.Fatalf("in memory\n%v\nloaded\n%v", a, b)
	}
	if s.lastSeq != loaded.lastSeq {
		t.Fatalf("last seq %d in memory, %d loaded", s.lastSeq, loaded.lastSeq)
	}
	if len(s.byID) != len(s.recent.list)+len(s.notRecent) || len(s.queues) != 0 {
		t.Fatalf("%d messages by id but %d recent and %d others, %d queues", len(s.byID), len(s.recent.list), len(s.notRecent), len(s.queues))
	}
	for _, g := range []protocol.PageGrant{
		{Limit: 1}, {Limit: 100}, {Limit: 30, Cursor: s.lastSeq/2 + 1}, {Limit: 3, Newer: true}, {Limit: 20, Newer: true, Cursor: s.lastSeq - 10},
	} {
		if page := s.pageFromMemory(g); page != nil && string(page) != string(conv.storedPage(g)) {
			t.Fatalf("page %+v from memory\n%s\nin Postgres\n%s", g, page, conv.storedPage(g))
		}
	}
	want := decodePage(t, conv.storedPage(protocol.PageGrant{Limit: 100})).Messages
	got := c.list[:min(len(c.list), len(want))]
	if !c.isStale && string(encode(got)) != string(encode(want)) {
		t.Fatalf("the client has\n%s\nin Postgres\n%s", encode(got), encode(want))
	}
}

// newestMessages describes the 50 newest messages in memory. How many older ones there are depends on the past.
func newestMessages(s *State) []string {
	var list []string
	for _, e := range s.recent.list[max(0, len(s.recent.list)-50):] {
		list = append(list, fmt.Sprintf("%d %s %v\n", e.msg.Seq, encode(e.msg), e.reactions))
	}
	return list
}
