package conversation

import (
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// The receipts of all senders are stored with one write, after a delay.
func TestReceiptsAreStoredTogether(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice, bob := env.users[0], env.users[1]
	conv.send(alice, "one")
	conv.send(bob, "two")
	newest := conv.send(alice, "three")
	conv.flush()
	if a, b := conv.storedReceipt(alice), conv.storedReceipt(bob); a != 0 || b != 0 {
		t.Errorf("read up to %d and %d before the timer", a, b)
	}
	if len(conv.timers) != 1 || conv.timers[0].After > 2*receiptInterval || len(conv.state.pendingReceipts) == 0 {
		t.Fatalf("timers %+v", conv.timers)
	}
	var outcomes []turn.Outcome
	conv.onOutcome = func(o turn.Outcome) { outcomes = append(outcomes, o) }
	conv.expireReceiptTimer()
	conv.flush()
	if len(outcomes) != 1 || len(outcomes[0].Rows) != 2 || len(conv.timers) != 0 || len(conv.state.pendingReceipts) > 0 {
		t.Errorf("%+v, timers %+v", outcomes, conv.timers)
	}
	if a, b := conv.storedReceipt(alice), conv.storedReceipt(bob); a != 3 || b != 2 {
		t.Errorf("read up to %d and %d", a, b)
	}
	var message protocol.MessageID
	if err := conv.db.Pool().QueryRow(conv.ctx, `SELECT last_read_message_id FROM read_receipt WHERE user_id = $1 AND channel_id = $2`,
		alice, conv.channel).Scan(&message); err != nil || message != newest.ID {
		t.Errorf("last read message %v: %v", message, err)
	}
	conv.send(bob, "four")
	if len(conv.timers) != 1 {
		t.Errorf("%d timers after the next message", len(conv.timers))
	}
}

func TestReceiptTimersFireTogether(t *testing.T) {
	t.Parallel()
	moments := map[int64]bool{}
	for i := range int64(100) {
		sent := time.UnixMilli(1_700_000_000_000 + 20*i)
		moments[sent.Add(receiptDelay(sent)).UnixMilli()] = true
	}
	if len(moments) > 2 {
		t.Errorf("the receipts of one interval are stored at %d moments", len(moments))
	}
}

// Sending a message marks the sender's notifications about earlier messages as read, but not those about
// threads.
func TestNotificationsOfSenders(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	for name, conv := range map[string]*testConversation{"channel": env.newChannel(t), "group": env.newGroup(t)} {
		first := conv.send(env.users[0], "you all")
		conv.flush()
		for _, kind := range []string{"DIRECT_MESSAGE", "THREAD_REPLY"} {
			env.exec(t, `INSERT INTO notification
				(id, user_id, type, message_id, channel_id, direct_message_group_id, author_id, parent_message_id)
				SELECT gen_random_uuid(), u, $1, $2, $3, $4, $5, CASE $1::text WHEN 'THREAD_REPLY' THEN $2::uuid END
				FROM unnest($6::uuid[]) AS u`,
				kind, first.ID, first.ChannelID, first.DirectMessageGroupID, first.AuthorID, env.users[1:])
		}
		conv.send(env.users[1], "yes")
		conv.send(env.users[2], "no")
		conv.messages = nil
		conv.expireReceiptTimer()
		conv.flush()
		if len(conv.messages) != 1 || conv.messages[0].ID != conv.place().ID().String() {
			t.Fatalf("%s: messages to actors: %+v", name, conv.messages)
		}
		read := conv.messages[0].Msg.(*protocol.SendersHaveRead)
		conv.messages = nil
		if _, err := conv.perform(conv.state.markNotificationsRead(conv.turn(protocol.Caller{}), read)); err != nil {
			t.Fatal(err)
		}
		var unread int
		if err := conv.db.Pool().QueryRow(conv.ctx, `SELECT count(*) FROM notification WHERE message_id = $1 AND NOT read`, first.ID).Scan(&unread); err != nil || unread != 4 {
			t.Errorf("%s: %d unread notifications, want 4, %v", name, unread, err)
		}
	}
}

func (conv *testConversation) markRead(u protocol.UserID, m *protocol.Message) *protocol.ReadGrant {
	conv.t.Helper()
	reply, err := do(conv, (*State).markRead, by(u), protocol.MarkRead{
		LastReadMessageID: m.ID, ChannelID: m.ChannelID, DirectMessageGroupID: m.DirectMessageGroupID,
	})
	if err != nil {
		conv.t.Fatalf("mark as read: %v", err)
	}
	return reply.(*protocol.ReadGrant)
}

// However many marks there are, they become one write with one row for each reader.
func TestReadsAreStoredTogether(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	bob, carol := env.users[1], env.users[2]
	for name, store := range map[string]func(conv *testConversation){
		"timer": func(conv *testConversation) {
			_, _ = conv.perform(conv.state.storeReads(conv.turn(protocol.Caller{}), conv.timers[0].Msg.(*readsTimer)))
		},
		"stop": (*testConversation).stopAndRestart,
		"list of readers": func(conv *testConversation) {
			_, _ = do(conv, (*State).listReaders, by(bob), protocol.ListReaders{ChannelID: &conv.channel})
		},
	} {
		conv := env.newChannel(t)
		sent := []*protocol.Message{conv.send(env.users[0], "one"), conv.send(env.users[0], "two"), conv.send(env.users[0], "three")}
		conv.expireReceiptTimer()
		rows := 0
		conv.onOutcome = func(o turn.Outcome) { rows += len(o.Rows) }
		for _, m := range sent {
			conv.markRead(bob, m)
		}
		conv.markRead(carol, sent[1])
		if g := conv.markRead(carol, sent[0]); g.UnstoredPosition.Message != sent[1].ID || rows != 0 {
			t.Errorf("%s: grant %+v after %d rows", name, g, rows)
		}
		if len(conv.timers) != 1 || conv.timers[0].After > 8*time.Second {
			t.Fatalf("%s: timers %+v", name, conv.timers)
		}
		store(conv)
		conv.flush()
		if b, c := conv.storedReceipt(bob), conv.storedReceipt(carol); b != 3 || c != 2 || rows > 3 /* with the stop's own row */ {
			t.Errorf("%s: read up to %d and %d, with %d rows", name, b, c, rows)
		}
	}
	group := env.newGroup(t)
	if g := group.markRead(bob, group.send(env.users[0], "one")); g.Pending != nil {
		t.Errorf("a mark in a group is written behind: %+v", g)
	}
}

// A pending read must not fail the others if its user or message is gone by the time that it is stored.
func TestReadsOfDeletedRows(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	m := conv.send(env.users[0], "one")
	conv.markRead(env.users[1], m)
	conv.markRead(env.users[2], m)
	conv.mustDelete(by(env.users[0]), m.ID)
	conv.flush()
	env.exec(t, `DELETE FROM app_user WHERE id = $1`, env.users[2])
	conv.stopAndRestart()
	if kept, gone := conv.storedReceipt(env.users[1]), conv.storedReceipt(env.users[2]); kept != 1 || gone != 0 {
		t.Errorf("read up to %d and %d", kept, gone)
	}
}

func TestMentionedSeq(t *testing.T) {
	t.Parallel()
	bob := newUserID()
	var crowd []protocol.Span
	for range maxMentioned + 1 {
		crowd = append(crowd, protocol.Span{UserID: new(newUserID())})
	}
	for name, tt := range map[string]struct {
		spans []protocol.Span
		want  int64
	}{
		"no mention":                 {[]protocol.Span{{}}, 5},
		"another user":               {crowd[:1], 5},
		"the reader":                 {[]protocol.Span{crowd[0], {UserID: &bob}}, 6},
		"everyone":                   {[]protocol.Span{{SpecialKind: new("here")}}, 6},
		"mention group":              {[]protocol.Span{{AliasID: new(newRowID())}}, 6},
		"too many users to remember": {crowd, 6},
	} {
		s := newState(protocol.InChannel(protocol.ChannelID{1}), newTestRules(), &persistence.Log{LastSeq: 5}, storage{})
		m := &protocol.Message{ChannelID: s.channel, Seq: 6, Spans: tt.spans}
		s.notify(turn.Turn{}, m, &turn.Outcome{})
		if got := s.addRead(turn.Turn{Caller: by(bob)}, m, &turn.Outcome{}); got.MentionedSeq != tt.want ||
			max(got.MentionedSeq, got.NoticeSeq) != 6 {
			t.Errorf("%s: %+v, want the mention %d", name, got, tt.want)
		}
	}
}
