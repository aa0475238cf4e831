package conversation

import (
	"context"
	"fmt"
	"reflect"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// announceCall posts or updates the message about the call of a group. The message notifies nobody, because the call rings.
// It becomes read for those in the call, unless that would also mark messages that they haven't seen.
func (s *State) announceCall(_ turn.Turn, req *protocol.AnnounceCall) (turn.Outcome, error) {
	if s.isDeleted() || len(req.Users) == 0 {
		return turn.Outcome{}, nil
	}
	unstoredSeqs, nextSeq := make([]int64, len(req.Users)), s.lastSeq+1
	for i, user := range req.Users {
		unstoredSeqs[i] = s.pendingReceipts[user].Seq
	}
	return turn.AwaitResult(func(ctx context.Context) ([]protocol.UserID, error) {
		if err := s.storage.flush(ctx); err != nil {
			return nil, err
		}
		return s.storage.db.ReadersUpToCall(ctx, s.place.Group, req, unstoredSeqs, nextSeq)
	}, func(t turn.Turn, readers []protocol.UserID) (turn.Outcome, error) {
		return s.withMessage(t, req.Message, protocol.ActionNone, func(t turn.Turn, e *entry) (turn.Outcome, error) {
			if e == nil && (req.IsPosted || !s.acceptsAnnouncements(t)) {
				return turn.Outcome{}, nil
			}
			return s.writeCall(t, e, req, readers)
		})
	})
}

// writeCall updates the message e, or posts it if e is nil, and marks it as read for the readers.
func (s *State) writeCall(t turn.Turn, e *entry, req *protocol.AnnounceCall, readers []protocol.UserID) (out turn.Outcome, err error) {
	m := protocol.Message{
		ID: req.Message, DirectMessageGroupID: s.group, AuthorID: new(req.Users[0]), SentAt: t.Now,
		Reactions: []protocol.Reaction{}, Attachments: []protocol.Attachment{}, PendingAttachments: new(0),
	}
	if e != nil {
		m = *e.msg
	}
	if err := describeCall(&m, req); err != nil {
		return out, err
	}
	switch {
	case e == nil:
		out = s.addMessage(t, &m, nil /* no parent */)
		out.Reply = nil
	case !reflect.DeepEqual(e.msg.Extra, m.Extra):
		s.replaceMessage(e, &m, e.reactions)
		out.Events, out.OnRefused = s.updateEvents(t, e), stopActivation
		out.Rows = []persistence.Row{
			&persistence.EditRow{ID: m.ID, SearchText: m.SearchText, Spans: m.Spans},
			&persistence.PreviewsRow{ID: m.ID, Extra: m.Extra.AppendJSON(nil)},
		}
	}
	for _, user := range readers {
		if s.pendingReceipts[user].Seq < m.Seq {
			s.addReceipt(user, &m, &out)
		}
	}
	if len(out.Rows) == 0 { // the message is stored already
		out.Messages, out.MessagesWhenStored = out.MessagesWhenStored, nil
	}
	return out, nil
}

// describeCall sets the extra and the text of a call's message.
func describeCall(m *protocol.Message, req *protocol.AnnounceCall) (err error) {
	wasAnswered := m.Extra != nil && m.Extra.Call != nil && m.Extra.Call.Answered
	isCallee := func(user protocol.UserID) bool { return m.AuthorID != nil && user != *m.AuthorID }
	call := &protocol.CallSummary{Answered: wasAnswered || slices.ContainsFunc(req.Users, isCallee)}
	if req.EndedAt != nil {
		call.EndedAt = new(max(*req.EndedAt, m.SentAt))
	}
	m.Extra = &protocol.MessageExtra{Announces: protocol.AnnouncesCall, Call: call}
	m.Spans, err = rules.NewSpans(m.ID, []protocol.SpanInput{{Type: protocol.SpanPlaintext, Text: new(callText(call, m.SentAt))}})
	m.SearchText = rules.SearchText(m.Spans)
	return err
}

// callText is what clients show that don't know protocol.AnnouncesCall.
func callText(call *protocol.CallSummary, startedAt protocol.Instant) string {
	switch {
	case call.EndedAt == nil:
		return "Started a call."
	case !call.Answered:
		return "Missed call."
	}
	return fmt.Sprintf("Call ended after %v.", call.EndedAt.Time().Sub(startedAt.Time()).Truncate(time.Second))
}
