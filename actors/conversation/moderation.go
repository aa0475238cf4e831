package conversation

import (
	"context"
	"encoding/json"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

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
		ID: newRowID(), Community: s.rules.Community(), Moderator: t.Caller.UserID, Message: id,
		Action: action, Reason: rules.TruncateReason(reason), Metadata: metadata, At: t.Now,
	}
}

// deleteByModerator deletes a message and its replies. Unlike deleteMessage, it leaves the text in Postgres as a record.
func (s *State) deleteByModerator(t turn.Turn, req protocol.RemoveMessage) (turn.Outcome, error) {
	return s.withMessageAndParent(t, req.MessageID, protocol.MessageDeleteByModerator.Permission, func(t turn.Turn, e *entry) (turn.Outcome, error) {
		if e == nil {
			return s.replyNotFound(req.MessageID)
		}
		return s.removeAsModerator(t, e, req.Reason), nil
	})
}

func (s *State) removeAsModerator(t turn.Turn, e *entry, reason *string) turn.Outcome {
	auditAuthor(t, e.msg.AuthorID)
	s.removeWithReplies(e, t.Now) // HideMessageRow hides the replies too
	metadata := encode(struct {
		AuthorID *protocol.UserID `json:"authorId"`
	}{e.msg.AuthorID})
	rows := []persistence.Row{
		&persistence.DeleteNoticesRow{Message: e.msg.ID},
		&persistence.HideMessageRow{ID: e.msg.ID, At: t.Now, By: t.Caller.UserID, Reason: rules.TruncateReason(reason)},
		s.moderationRow(t, e.msg.ID, protocol.LogDeleteMessage, reason, metadata),
	}
	out := s.moderationOutcome(e.msg.ID, "Message deleted successfully", rows, s.deletionEvents(t, e.msg))
	out.OnStored = s.storage.wakeNotice // wakes package notice, which withdraws the notifications about the message
	out.OnRefused = stopActivation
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
