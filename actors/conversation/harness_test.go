package conversation

import (
	"context"
	"encoding/json"
	"log/slog"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/persistence/writebehind"
	"github.com/rookery-chat/rookery/protocol"
)

// testingT is what tests, benchmarks and rapid have in common.
type testingT interface {
	Helper()
	Fatalf(format string, args ...any)
}

// environment is a database with four users and a community, and a writer. Several conversations can share it.
type environment struct {
	db        *persistence.DB
	writer    *writebehind.Writer
	users     []protocol.UserID
	community protocol.CommunityID
}

func newEnvironment(t testing.TB) *environment {
	t.Helper()
	db := pgtest.New(t)
	writer := writebehind.New(db, writebehind.Config{})
	t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
		defer cancel()
		if err := writer.Close(ctx); err != nil {
			t.Error(err)
		}
	})
	env := &environment{db: db, writer: writer, community: protocol.NewID[protocol.CommunityID]()}
	for range 4 {
		env.users = append(env.users, newUserID())
	}
	env.exec(t, `INSERT INTO app_user (id, username, password_hash) SELECT id, 'user-' || id, 'x' FROM unnest($1::uuid[]) AS id`, env.users)
	env.exec(t, `INSERT INTO community (id, name) VALUES ($1, 'c')`, env.community)
	return env
}

func newUserID() protocol.UserID { return protocol.NewID[protocol.UserID]() }

func (env *environment) exec(t testingT, sql string, args ...any) {
	t.Helper()
	if _, err := env.db.Pool().Exec(context.Background(), sql, args...); err != nil {
		t.Fatalf("%s: %v", sql, err)
	}
}

// file stores the row of an uploaded file of 3 bytes.
func (env *environment) file(t testingT, by protocol.UserID, message protocol.MessageID) protocol.FileID {
	t.Helper()
	id := protocol.NewID[protocol.FileID]()
	env.exec(t, `INSERT INTO file (id, filename, mime_type, file_type, size, checksum, uploaded_by, resource_type, storage_path, message_id)
		VALUES ($1, 'f.png', 'image/png', 'IMAGE', 3, 'c', $2, 'MESSAGE_ATTACHMENT', 'p', $3)`, id, by, message)
	return id
}

// testConversation runs the turns of a conversation one by one, without actors, and performs their outcomes as
// package turn does. It collects events, messages and timers. Rows go to a real Postgres.
type testConversation struct {
	t       testingT
	ctx     context.Context
	db      *persistence.DB
	writer  *writebehind.Writer
	lease   persistence.Lease
	channel protocol.ChannelID // either channel or group is set
	group   protocol.GroupID
	rules   *testRules
	state   *State
	now     protocol.Instant

	events    []protocol.Event
	messages  []turn.Message
	timers    []turn.Timer
	onOutcome func(turn.Outcome) // called for every outcome; may be nil
	stopped   bool               // an outcome has stopped an activation
	mustLoad  bool               // flush must load the next owner, because the activation has stopped

	refuseNext bool     // the next rows are not stored
	refuseErr  error    // for Outcome.OnRefused
	refusals   []func() // calls of Outcome.OnRefused that flush will make
}

// newChannel creates a channel in which all users may read, write and react.
func (env *environment) newChannel(t testingT) *testConversation {
	t.Helper()
	id := protocol.NewID[protocol.ChannelID]()
	env.exec(t, `INSERT INTO channel (id, name, community_id) VALUES ($1, $2, $3)`, id, id.String(), env.community)
	return env.newConversation(t, protocol.InChannel(id))
}

// newGroup creates a direct message group of all users.
func (env *environment) newGroup(t testingT) *testConversation {
	t.Helper()
	id := protocol.NewID[protocol.GroupID]()
	env.exec(t, `INSERT INTO direct_message_group (id, is_group) VALUES ($1, true)`, id)
	return env.newConversation(t, protocol.InGroup(id))
}

func (env *environment) newConversation(t testingT, place protocol.Place) *testConversation {
	t.Helper()
	conv := &testConversation{
		t: t, ctx: context.Background(), db: env.db, writer: env.writer, channel: place.Channel, group: place.Group,
		rules: newTestRules(), now: 1_700_000_000_000, refuseErr: context.Canceled,
	}
	conv.restart()
	for _, u := range env.users {
		conv.rules.allow(u, protocol.ActionReadMessage, protocol.ActionCreateMessage, protocol.ActionReplyInThreads, protocol.ActionCreateReaction, protocol.ActionDeleteReaction)
	}
	return conv
}

func (conv *testConversation) place() protocol.Place {
	return protocol.Place{Channel: conv.channel, Group: conv.group}
}

func (conv *testConversation) self() protocol.Origin {
	return protocol.Origin{Kind: conv.place().Kind(), ID: conv.place().ID().String()}
}

// restart starts a new owner as after a crash of the old one: the last turn does not run. All queued rows are
// stored before.
func (conv *testConversation) restart() {
	conv.t.Helper()
	if conv.state != nil {
		conv.flush()
	}
	conv.state, conv.lease = conv.load()
	conv.mustLoad, conv.timers = false, nil
}

// stopAndRestart runs the last turn and then starts a new owner.
func (conv *testConversation) stopAndRestart() {
	conv.t.Helper()
	if _, err := conv.perform(conv.state.stop(conv.turn(protocol.Caller{})), nil); err != nil {
		conv.t.Fatalf("last turn: %v", err)
	}
	conv.restart()
}

// load returns the state that a new owner would have, and that owner.
func (conv *testConversation) load() (*State, persistence.Lease) {
	conv.t.Helper()
	self := conv.self()
	epoch, err := conv.db.TakeLease(conv.ctx, string(self.Kind), self.ID, "n")
	if err != nil {
		conv.t.Fatalf("lease: %v", err)
	}
	lease := persistence.Lease{Kind: string(self.Kind), ID: self.ID, Epoch: epoch}
	env := &turn.Env{DB: conv.db, Writer: conv.writer, Log: slog.New(slog.DiscardHandler)}
	var stored *persistence.Log
	if self.Kind == protocol.KindDM {
		_, stored, err = conv.db.GroupLog(conv.ctx, conv.group, LoadScope(conv.now))
	} else {
		var settings protocol.ChannelSettings
		settings, stored, err = conv.db.ChannelLog(conv.ctx, conv.channel, LoadScope(conv.now))
		conv.rules.community, conv.rules.slowmode = settings.Community, settings.Slowmode
	}
	if err != nil {
		conv.t.Fatalf("load: %v", err)
	}
	s := New(env, turn.Turn{Now: conv.now, Self: self, Lease: lease}, conv.place(), conv.rules, stored)
	s.storage.publishNotifications = func(*protocol.AddedNotifications) {}
	return s, lease
}

func (conv *testConversation) turn(c protocol.Caller) turn.Turn {
	return turn.Turn{Now: conv.now, Caller: c, Lease: conv.lease, Self: conv.self()}
}

func by(u protocol.UserID) protocol.Caller { return protocol.Caller{UserID: u} }

// do runs a request of a caller and returns the reply.
func do[Req any](conv *testConversation, handler func(*State, turn.Turn, Req) (turn.Outcome, error), c protocol.Caller, req Req) (any, error) {
	conv.t.Helper()
	out, err := ifExists(handler)(conv.state, conv.turn(c), req)
	return conv.perform(out, err)
}

// perform does what an outcome says and returns the reply. It does not wait until rows are stored.
func (conv *testConversation) perform(out turn.Outcome, err error) (any, error) {
	conv.t.Helper()
	if defect := out.Check(err); defect != nil {
		conv.t.Fatalf("%v", defect)
	}
	if err != nil {
		return nil, err
	}
	if out.Task != nil {
		continuation, err := out.Task(conv.ctx)
		if err != nil {
			return nil, err
		}
		return conv.perform(continuation(conv.turn(protocol.Caller{})))
	}
	if conv.onOutcome != nil {
		conv.onOutcome(out)
	}
	conv.events = append(conv.events, out.Events...)
	conv.messages = append(conv.messages, out.Messages...)
	conv.timers = append(conv.timers, out.Timers...)
	conv.stopped, conv.mustLoad = conv.stopped || out.Stop, conv.mustLoad || out.Stop
	if len(out.Rows) > 0 && conv.refuseNext {
		conv.refuseNext = false
		if out.OnRefused != nil {
			conv.refusals = append(conv.refusals, func() {
				_, _ = conv.perform(out.OnRefused(conv.turn(protocol.Caller{}), conv.refuseErr), nil)
			})
		}
		return nil, protocol.ErrInternal
	}
	conv.messages = append(conv.messages, out.MessagesWhenStored...)
	if len(out.Rows) > 0 {
		onDone := func(err error) {
			if err != nil {
				panic(err)
			}
			if out.OnStored != nil {
				out.OnStored()
			}
		}
		if err := conv.writer.Enqueue(writebehind.Write{Lease: conv.lease, Rows: out.Rows, Done: onDone}); err != nil {
			conv.t.Fatalf("enqueue: %v", err)
		}
	}
	return out.Reply, nil
}

// flush lets the conversation handle refused rows, and waits until all other rows are stored. If a refusal has stopped
// the activation, it starts a new owner.
func (conv *testConversation) flush() {
	conv.t.Helper()
	conv.refuseNext = false
	for len(conv.refusals) > 0 {
		next := conv.refusals[0]
		conv.refusals = conv.refusals[1:]
		next()
	}
	if err := conv.writer.Flush(conv.ctx, conv.lease); err != nil {
		conv.t.Fatalf("flush: %v", err)
	}
	if conv.mustLoad {
		conv.state, conv.lease = conv.load()
		conv.mustLoad, conv.timers = false, nil
	}
}

// expireReceiptTimer runs the turn of the receipt timer, if it was started. No other timer may run.
func (conv *testConversation) expireReceiptTimer() {
	conv.t.Helper()
	if len(conv.timers) > 1 {
		conv.t.Fatalf("%d timers run", len(conv.timers))
	}
	for _, timer := range conv.timers {
		conv.timers = nil
		_, _ = conv.perform(conv.state.storeReceipts(conv.turn(protocol.Caller{}), timer.Msg.(*receiptTimer)))
	}
}

func text(s string) []protocol.SpanInput {
	return []protocol.SpanInput{{Type: protocol.SpanPlaintext, Text: &s}}
}

func (conv *testConversation) sendRequest(s string) protocol.SendMessage {
	return protocol.SendMessage{ChannelID: conv.channel.Ptr(), DirectMessageGroupID: conv.group.Ptr(), Spans: text(s), Attachments: []protocol.FileID{}, ID: newMessageID()}
}

// send sends a message, one millisecond after the previous one.
func (conv *testConversation) send(u protocol.UserID, s string) *protocol.Message {
	conv.t.Helper()
	conv.now++
	reply, err := do(conv, (*State).sendMessage, by(u), conv.sendRequest(s))
	if err != nil {
		conv.t.Fatalf("send: %v", err)
	}
	return reply.(*protocol.Message)
}

func replyRequest(parent protocol.MessageID, s string) protocol.SendThreadReply {
	return protocol.SendThreadReply{ParentMessageID: parent, Spans: text(s), ID: newMessageID()}
}

// reply sends a thread reply.
func (conv *testConversation) reply(u protocol.UserID, parent protocol.MessageID, s string) *protocol.Message {
	conv.t.Helper()
	conv.now++
	reply, err := do(conv, (*State).sendReply, by(u), replyRequest(parent, s))
	if err != nil {
		conv.t.Fatalf("reply: %v", err)
	}
	return reply.(*protocol.Message)
}

// addReaction adds a reaction, which is a change with the next rev.
func (conv *testConversation) addReaction(u protocol.UserID, m protocol.MessageID, emoji string) {
	conv.t.Helper()
	if _, err := do(conv, (*State).addReaction, by(u), protocol.AddReaction{MessageID: m, Emoji: emoji}); err != nil {
		conv.t.Fatalf("react: %v", err)
	}
}

// mustDelete deletes a message for a caller who has the permission.
func (conv *testConversation) mustDelete(c protocol.Caller, m protocol.MessageID) {
	conv.t.Helper()
	if _, err := do(conv, (*State).deleteMessage, c, protocol.DeleteMessage{ID: m}); err != nil {
		conv.t.Fatalf("delete: %v", err)
	}
}

// list returns a page of messages, as the node of the caller gets it: from the reply, or from Postgres.
func (conv *testConversation) list(req protocol.ListMessages) protocol.MessagePage {
	conv.t.Helper()
	reply, err := do(conv, (*State).listMessages, protocol.Caller{Owner: true}, req)
	if err != nil {
		conv.t.Fatalf("list: %v", err)
	}
	g := reply.(*protocol.PageGrant)
	page := g.Page
	if page == nil {
		conv.flush()
		page = conv.storedPage(*g)
	}
	return decodePage(conv.t, page)
}

func decodePage(t testingT, text []byte) protocol.MessagePage {
	t.Helper()
	var p protocol.MessagePage
	if err := json.Unmarshal(text, &p); err != nil {
		t.Fatalf("page %s: %v", text, err)
	}
	return p
}

func messageIDs(list []protocol.Message) []protocol.MessageID {
	ids := []protocol.MessageID{}
	for _, m := range list {
		ids = append(ids, m.ID)
	}
	return ids
}

func eventNames(events []protocol.Event) []string {
	names := []string{}
	for _, e := range events {
		names = append(names, e.Name)
	}
	return names
}

// The following methods read from Postgres.

// storedMessage returns a message after all rows are stored. It also checks that memory has the same.
func (conv *testConversation) storedMessage(id protocol.MessageID) *protocol.Message {
	conv.t.Helper()
	conv.flush()
	m, err := conv.db.Message(conv.ctx, id)
	if err != nil {
		conv.t.Fatalf("read: %v", err)
	}
	if e := conv.state.byID[id]; e != nil && string(encode(e.msg)) != string(encode(m)) {
		conv.t.Fatalf("in memory\n%s\nstored\n%s", encode(e.msg), encode(m))
	}
	return m
}

func (conv *testConversation) storedPage(g protocol.PageGrant) json.RawMessage {
	conv.t.Helper()
	page, err := conv.db.MessagePage(conv.ctx, conv.place(), g)
	if err != nil {
		conv.t.Fatalf("page: %v", err)
	}
	return page.Text
}

// storedReceipt returns the seq up to which a user has read, or 0.
func (conv *testConversation) storedReceipt(u protocol.UserID) int64 {
	conv.t.Helper()
	var seq int64
	if err := conv.db.Pool().QueryRow(conv.ctx, `SELECT coalesce(max(last_read_seq), 0) FROM read_receipt WHERE user_id = $1 AND coalesce(channel_id, direct_message_group_id) = $2`,
		u, conv.place().ID()).Scan(&seq); err != nil {
		conv.t.Fatalf("receipt: %v", err)
	}
	return seq
}

// storedSeqs returns the seqs of all rows of the conversation in order, including empty ones.
func (conv *testConversation) storedSeqs() []int64 {
	conv.t.Helper()
	rows, err := conv.db.Pool().Query(conv.ctx, `SELECT seq FROM message WHERE coalesce(channel_id, direct_message_group_id) = $1 ORDER BY seq`, conv.place().ID())
	if err != nil {
		conv.t.Fatalf("seqs: %v", err)
	}
	seqs, err := pgx.CollectRows(rows, pgx.RowTo[int64])
	if err != nil {
		conv.t.Fatalf("seqs: %v", err)
	}
	return seqs
}

// countWithReplies returns how many rows a message has together with its replies.
func (conv *testConversation) countWithReplies(id protocol.MessageID) (n int) {
	conv.t.Helper()
	if err := conv.db.Pool().QueryRow(conv.ctx, `SELECT count(*) FROM message WHERE id = $1 OR parent_message_id = $1`, id).Scan(&n); err != nil {
		conv.t.Fatalf("count: %v", err)
	}
	return n
}

// checkReplyCounts checks that every message counts its replies correctly.
func (conv *testConversation) checkReplyCounts(t testingT) {
	t.Helper()
	var wrong int
	if err := conv.db.Pool().QueryRow(conv.ctx, `SELECT count(*) FROM message p WHERE coalesce(channel_id, direct_message_group_id) = $1
		AND deleted_at IS NULL -- a hidden message is counted anew when it is restored
		AND reply_count <> (SELECT count(*) FROM message r WHERE r.parent_message_id = p.id AND r.deleted_at IS NULL)`, conv.place().ID()).Scan(&wrong); err != nil {
		t.Fatalf("count: %v", err)
	}
	if wrong != 0 {
		t.Fatalf("%d messages have a wrong reply count", wrong)
	}
}
