package conversation

import (
	"context"
	"time"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// receiptInterval is the time between two writes of pending receipts. Every message gives its
// author a receipt, and a separate write for each would cost Postgres 50% more work per message.
const receiptInterval = 2 * time.Second

// receiptDelay returns how long a receipt is pending, which is one interval on average. The timers of all conversations fire
// at the same moments, so that their rows share a transaction.
func receiptDelay(now time.Time) time.Duration {
	return now.Add(receiptInterval).Round(receiptInterval).Sub(now)
}

// receiptTimer is the message that makes storeReceipts run.
type receiptTimer struct{}

// addReceipt adds a pending receipt for a user who has read everything up to m, as its sender has.
// Once m is stored, the user's actor is informed, and shows the conversation as read on the user's other devices.
func (s *State) addReceipt(user protocol.UserID, m *protocol.Message, out *turn.Outcome) {
	if len(s.pendingReceipts) == 0 { // otherwise an earlier receipt has already started the timer
		out.Timers = []turn.Timer{{After: receiptDelay(m.SentAt.Time()), Msg: &receiptTimer{}}}
	}
	s.pendingReceipts[user] = protocol.ReadPosition{Message: m.ID, Seq: m.Seq, At: m.SentAt}
	if s.notified.markRead(user, m.Seq) {
		s.notifiedSenders = append(s.notifiedSenders, user)
	}
	out.MessagesWhenStored = append(out.MessagesWhenStored, turn.Message{Kind: protocol.KindUser, ID: user.String(), Msg: &protocol.AuthorHasRead{
		In: s.place, Message: m.ID, Seq: m.Seq, At: m.SentAt,
	}})
}

// storeReceipts stores all pending receipts. After that, markNotificationsRead runs for their users.
func (s *State) storeReceipts(t turn.Turn, _ *receiptTimer) (turn.Outcome, error) {
	pending, notified := s.pendingReceipts, s.notifiedSenders
	s.pendingReceipts, s.notifiedSenders = map[protocol.UserID]protocol.ReadPosition{}, nil
	if len(pending) == 0 || s.isDeleted() {
		return turn.Outcome{}, nil
	}
	rows := make([]persistence.Row, 0, len(pending))
	for user, last := range pending { // an author reads a message when sending it, so the row has the same time twice
		rows = append(rows, &persistence.ReceiptRow{
			ID: newRowID(), User: user, In: s.place, Message: last.Message, Seq: last.Seq, SentAt: last.At, At: last.At,
		})
	}
	out := turn.Outcome{Rows: rows, RowsCanWait: true} // if they are refused, these users see some messages as unread
	if len(notified) > 0 {
		// The actor sends this message to itself, because markNotificationsRead needs a turn of its own.
		out.MessagesWhenStored = []turn.Message{{Kind: t.Self.Kind, ID: t.Self.ID,
			Msg: &protocol.SendersHaveRead{Users: rules.Distinct(notified)}}}
	}
	return out, nil
}

// markNotificationsRead marks each user's notifications as read, up to the message in that user's receipt.
func (s *State) markNotificationsRead(_ turn.Turn, senders *protocol.SendersHaveRead) (turn.Outcome, error) {
	if s.isDeleted() {
		return turn.Outcome{}, nil
	}
	return turn.Await(func(ctx context.Context) error {
		return s.storage.db.MarkNotificationsRead(ctx, s.place, senders.Users)
	}, turn.ReplyWith(nil)) // nothing is left to do afterwards
}

// The following operations reply with a grant. Package service then reads the receipts in Postgres, or asks the caller's actor.

var noMessage protocol.MessageID // for requests that do not name a message

func (s *State) markRead(t turn.Turn, req protocol.MarkRead) (turn.Outcome, error) {
	out, err := s.checkedReadGrant(t, req.ChannelID, req.DirectMessageGroupID, req.LastReadMessageID)
	if err != nil {
		return out, err
	}
	grant := out.Reply.(*protocol.ReadGrant)
	grant.Members = s.rules.Members()
	if e := s.byID[req.LastReadMessageID]; e != nil {
		s.notified.markRead(t.Caller.UserID, e.msg.Seq)
		if s.channel != nil {
			grant.Pending = s.addRead(t, e.msg, &out)
		}
	}
	return out, nil
}

func (s *State) markUnread(t turn.Turn, req protocol.MarkUnread) (turn.Outcome, error) {
	delete(s.notified.readBy, t.Caller.UserID) // the caller's mentions become unread again
	return s.checkedReadGrant(t, req.ChannelID, req.DirectMessageGroupID, req.MessageID)
}

func (s *State) countUnread(t turn.Turn, req protocol.GetUnread) (turn.Outcome, error) {
	return s.checkedReadGrant(t, req.ChannelID, req.DirectMessageGroupID, noMessage)
}

func (s *State) getLastRead(t turn.Turn, req protocol.GetLastRead) (turn.Outcome, error) {
	return s.checkedReadGrant(t, req.ChannelID, req.DirectMessageGroupID, noMessage)
}

func (s *State) listReaders(t turn.Turn, req protocol.ListReaders) (turn.Outcome, error) {
	out, err := s.checkedReadGrant(t, req.ChannelID, req.DirectMessageGroupID, req.MessageID)
	if err == nil {
		out.Rows = s.takeReads() // the list comes from Postgres
	}
	return out, err
}

func (s *State) listPeerReceipts(t turn.Turn, _ protocol.ListPeerReads) (turn.Outcome, error) {
	return s.readGrant(t, noMessage), nil
}

// checkedReadGrant is readGrant for a request that must name either a channel or a group.
func (s *State) checkedReadGrant(t turn.Turn, channel *protocol.ChannelID, group *protocol.GroupID, message protocol.MessageID) (turn.Outcome, error) {
	if _, exactlyOne := protocol.PlaceOf(channel, group); !exactlyOne {
		return turn.Outcome{}, protocol.ErrOneContext
	}
	return s.readGrant(t, message), nil
}

// readGrant replies with a grant for the receipts in Postgres, once the rows of all earlier turns are stored. The grant
// has the caller's pending receipt, if any. If the given message is in memory, the grant also has its seq and time.
func (s *State) readGrant(t turn.Turn, message protocol.MessageID) turn.Outcome {
	g := &protocol.ReadGrant{In: s.place, UnstoredPosition: s.pendingReceipts[t.Caller.UserID]}
	if read := s.pendingReads[t.Caller.UserID]; read.Seq > g.UnstoredPosition.Seq {
		g.UnstoredPosition = protocol.ReadPosition{Message: read.Message, Seq: read.Seq, At: read.At}
	}
	if e := s.byID[message]; e != nil {
		g.Seq, g.SentAt = e.msg.Seq, e.msg.SentAt
	}
	return turn.Outcome{Reply: g, ReplyWhenStored: true}
}
