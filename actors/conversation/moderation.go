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

// deleteByModerator moves a message to the trash, and adds an entry to the moderation log.
func (s *State) deleteByModerator(t turn.Turn, req protocol.RemoveMessage) (turn.Outcome, error) {
	return s.withMessageAndParent(t, req.MessageID, protocol.MessageDeleteByModerator.Permission, func(t turn.Turn, e *entry) (turn.Outcome, error) {
		if e == nil {
			return s.replyNotFound(req.MessageID)
		}
		if req.KeepReplies && e.msg.ReplyCount > 0 && isEmptied(e.msg) {
			return turn.Outcome{}, errRemoved
		}
		return s.removeAndLog(t, e, s.newRemoval(t, protocol.TrashedMessages, e.msg.ID, req.Reason), req.KeepReplies), nil
	})
}

func (s *State) removeAndLog(t turn.Turn, e *entry, r *removal, keepsReplies bool) turn.Outcome {
	auditAuthor(t, e.msg.AuthorID)
	out := s.deleteOne(t, e, r, keepsReplies)
	out.Reply = &protocol.Moderated{Success: true, Message: messageRemoved}
	out.Rows = append(out.Rows, s.moderationRow(t, e.msg.ID, protocol.LogDeleteMessage, r.Reason, encode(struct {
		AuthorID *protocol.UserID `json:"authorId"`
	}{e.msg.AuthorID})))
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
