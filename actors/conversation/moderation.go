package conversation

import (
	"context"
	"encoding/json"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

const messageRemoved = "Message deleted successfully"

var errRemoved = protocol.Conflict(protocol.ReasonMessageDeleted, "Message is already deleted")

// moderationOutcome returns the outcome of a moderator's change to the message id. text is the confirmation in the reply.
func (s *State) moderationOutcome(id protocol.MessageID, text string, rows []persistence.Row, events []protocol.Event) turn.Outcome {
	return turn.Outcome{
		Reply: &protocol.Moderated{Success: true, Message: text}, Rows: rows, Events: events,
		OnRefused: func(turn.Turn, error) turn.Outcome { return s.reloadMessage(id) },
	}
}

func (s *State) moderationRow(t turn.Turn, id protocol.MessageID, action string, reason *string, metadata json.RawMessage) *persistence.ModerationRow {
	return &persistence.ModerationRow{
		ID: newRowID(), Community: s.rules.Community(), Channel: s.place.Channel, Moderator: t.Caller.UserID, Message: id,
		Action: action, Reason: rules.TruncateReason(reason), Metadata: metadata, At: t.Now,
	}
}

// deleteByModerator deletes a message. Unlike deleteMessage, it leaves the text in Postgres as a record, unless replies stay.
func (s *State) deleteByModerator(t turn.Turn, req protocol.RemoveMessage) (turn.Outcome, error) {
	return s.withMessageAndParent(t, req.MessageID, protocol.MessageDeleteByModerator.Permission, func(t turn.Turn, e *entry) (turn.Outcome, error) {
		if e == nil {
			return s.replyNotFound(req.MessageID)
		}
		if !req.KeepReplies || e.msg.ReplyCount == 0 {
			return s.removeAsModerator(t, e, req.Reason), nil
		}
		if isEmptied(e.msg) {
			return turn.Outcome{}, errRemoved
		}
		out := s.emptyFirstMessage(t, e, false /* not erased */)
		out.Reply, out.Rows = &protocol.Moderated{Success: true, Message: messageRemoved}, append(out.Rows, s.logRemoval(t, e.msg, req.Reason))
		return out, nil
	})
}

// logRemoval completes the audit entry, and returns the entry of the moderation log.
func (s *State) logRemoval(t turn.Turn, m *protocol.Message, reason *string) persistence.Row {
	auditAuthor(t, m.AuthorID)
	return s.moderationRow(t, m.ID, protocol.LogDeleteMessage, reason, encode(struct {
		AuthorID *protocol.UserID `json:"authorId"`
	}{m.AuthorID}))
}

func (s *State) removeAsModerator(t turn.Turn, e *entry, reason *string) turn.Outcome {
	s.removeWithReplies(e, t.Now) // HideMessageRow hides the replies too
	rows := []persistence.Row{
		&persistence.DeleteNoticesRow{Message: e.msg.ID},
		&persistence.HideMessageRow{ID: e.msg.ID, At: t.Now, By: t.Caller.UserID, Reason: rules.TruncateReason(reason)},
		s.logRemoval(t, e.msg, reason),
	}
	out := s.moderationOutcome(e.msg.ID, messageRemoved, rows, s.deletionEvents(t, e.msg))
	out.OnStored = s.storage.wakeNotice // wakes package notice, which withdraws the notifications about the message
	out.OnRefused = stopActivation
	s.updateFirstMessages(t, &out, nil /* loaded */, e.msg)
	return out
}

// replyNotFound fails the request with errRemoved if a moderator has already removed the message, otherwise with
// errNoMessage. Postgres is up to date here, because the attempt to load the message has waited for all queued rows.
func (s *State) replyNotFound(id protocol.MessageID) (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) (bool, error) {
		return s.storage.db.MessageRemoved(ctx, s.place, id)
	}, func(_ turn.Turn, isRemoved bool) (turn.Outcome, error) {
		if isRemoved {
			return turn.Outcome{}, errRemoved
		}
		return turn.Outcome{}, errNoMessage
	})
}
