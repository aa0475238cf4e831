package conversation

import (
	"context"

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

// deleteByModerator moves a message to the trash.
func (s *State) deleteByModerator(t turn.Turn, req protocol.RemoveMessage) (turn.Outcome, error) {
	return s.withMessageAndParent(t, req.MessageID, protocol.MessageDeleteByModerator.Permission, func(t turn.Turn, e *entry) (turn.Outcome, error) {
		if e == nil {
			return s.replyNotFound(req.MessageID)
		}
		if req.KeepReplies && e.msg.ReplyCount > 0 && isEmptied(e.msg) {
			return turn.Outcome{}, errRemoved
		}
		return s.removeOne(t, e, s.newRemoval(t, protocol.TrashedMessages, e.msg.ID, req.Reason), req.KeepReplies), nil
	})
}

func (s *State) removeOne(t turn.Turn, e *entry, r *removal, keepsReplies bool) turn.Outcome {
	auditAuthor(t, e.msg.AuthorID)
	out := s.deleteOne(t, e, r, keepsReplies)
	out.Reply = &protocol.Moderated{Success: true, Message: messageRemoved}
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
