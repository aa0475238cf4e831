package conversation

import (
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Every reader of a channel marks every message as read, so the marks are written behind: the channel keeps the furthest
// mark of each reader, and stores them all together. The reader's actor decides whether a mark must also be stored at
// once. Groups do not take part, because nearly every mark there has a notification to mark as read.

const (
	// readsInterval is the time between two writes of pending reads. The manual promises that a crash loses at most 10 s.
	readsInterval   = protocol.Instant(8 * time.Second / time.Millisecond)
	maxPendingReads = 10_000 // more readers than this are stored before the interval ends
	maxMentioned    = 1000   // users in each map of notifiedSeqs
)

// readsTimer is the message that makes storeReads run.
type readsTimer struct{}

// addRead records that the caller has read m, and adds what that needs to out.
func (s *State) addRead(t turn.Turn, m *protocol.Message, out *turn.Outcome) *protocol.PendingRead {
	user := t.Caller.UserID
	if len(s.pendingReads) >= maxPendingReads {
		out.Rows = s.takeReads()
	}
	if s.pendingReads == nil {
		s.pendingReads = map[protocol.UserID]persistence.ReceiptRow{}
		// The timers of all channels fire at the same moment, so that their rows share transactions.
		untilDue := time.Duration(readsInterval-t.Now%readsInterval) * time.Millisecond
		out.Timers = []turn.Timer{{After: untilDue, Msg: &readsTimer{}}}
	}
	if m.Seq > s.pendingReads[user].Seq {
		s.pendingReads[user] = persistence.ReceiptRow{User: user, In: s.place, Message: m.ID, Seq: m.Seq, SentAt: m.SentAt, At: t.Now}
	}
	return &protocol.PendingRead{
		At: t.Now, MentionedSeq: max(s.notified.ofEveryone, s.notified.ofUser[user]), NoticeSeq: s.notified.ofLevelAll,
	}
}

// storeReads stores all pending reads. If the rows are refused, these users later see some messages as unread.
func (s *State) storeReads(turn.Turn, *readsTimer) (turn.Outcome, error) {
	return turn.Outcome{Rows: s.takeReads(), RowsCanWait: true}, nil
}

// takeReads returns the rows of all pending reads, and forgets them.
func (s *State) takeReads() []persistence.Row {
	pending := s.pendingReads
	s.pendingReads = nil
	if s.isDeleted() {
		return nil
	}
	rows := make([]persistence.Row, 0, len(pending))
	for _, row := range pending {
		row.ID = newRowID()
		rows = append(rows, &row)
	}
	return rows
}

// notifiedSeqs has the seqs of the newest messages that may have notified users. A seq may be too high, but never too low.
type notifiedSeqs struct {
	ofEveryone int64                     // @here, @channel, a mention group, a role, or a message that this activation has not seen
	ofUser     map[protocol.UserID]int64 // a mention of the user after ofEveryone
	ofLevelAll int64                     // any message that may have stored notifications for users whom it doesn't name
	readBy     map[protocol.UserID]int64 // up to where a user's notifications have been marked as read, or soon will be
}

// addEveryone records that a message may notify anyone.
func (n *notifiedSeqs) addEveryone(seq int64) {
	n.ofEveryone = seq
	n.ofUser = nil
}

// addNamed records that a message notifies some users.
func (n *notifiedSeqs) addNamed(users []protocol.UserID, seq int64) {
	if len(n.ofUser)+len(users) > maxMentioned {
		n.addEveryone(seq)
		return
	}
	for _, user := range users {
		if n.ofUser == nil {
			n.ofUser = map[protocol.UserID]int64{}
		}
		n.ofUser[user] = seq
	}
}

// markRead records that a user has read up to a seq, and reports whether the user may have had unread notifications.
func (n *notifiedSeqs) markRead(user protocol.UserID, seq int64) (mayHaveUnread bool) {
	mayHaveUnread = n.readBy[user] < max(n.ofEveryone, n.ofUser[user], n.ofLevelAll)
	if n.readBy == nil || len(n.readBy) >= maxMentioned {
		n.readBy = map[protocol.UserID]int64{}
	}
	n.readBy[user] = max(n.readBy[user], seq)
	return mayHaveUnread
}
