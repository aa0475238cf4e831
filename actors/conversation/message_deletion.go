package conversation

import (
	"context"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// deleteMessage permanently deletes a message of the caller. For a moderator, it moves anyone else's to the trash.
func (s *State) deleteMessage(t turn.Turn, req protocol.DeleteMessage) (turn.Outcome, error) {
	needs := protocol.MessageDelete.Permission
	if s.group != nil { // authors who have left a group may still delete their messages
		needs = protocol.ActionNone
	}
	return s.withMessageAndParent(t, req.ID, needs, func(t turn.Turn, e *entry) (turn.Outcome, error) {
		if e == nil {
			if s.rules.CheckStillAllowed(t.Caller, protocol.MessageDelete.Permission) != nil {
				return turn.Outcome{}, protocol.ErrForbidden // non-members must not learn which messages exist
			}
			return s.deleteFromTrash(t, req.ID), nil
		}
		owner := ownerFor(t.Caller, e.msg)
		if !rules.CanDelete(t.Caller.UserID, owner, s.rules.ActionsOf(t.Caller)) || isMemberChange(e.msg) {
			return turn.Outcome{}, protocol.ErrForbidden
		}
		keepsReplies := req.KeepReplies || e.msg.Thread() != nil
		if !rules.CanEdit(t.Caller.UserID, owner) {
			auditAuthor(t, e.msg.AuthorID)
			return s.deleteOne(t, e, s.newRemoval(t, protocol.TrashedMessages, req.ID, nil /* reason */), keepsReplies), nil
		}
		t.Audit.Skip()
		if e.msg.ReplyCount > 0 && !keepsReplies {
			return s.deleteOwnThread(t, req.ID, needs), nil
		}
		return s.deleteOne(t, e, nil /* permanently */, keepsReplies), nil
	})
}

// deleteOwnThread deletes the caller's message. Its replies go with it only if the caller wrote them all.
func (s *State) deleteOwnThread(t turn.Turn, id protocol.MessageID, needs protocol.Action) turn.Outcome {
	var stored *persistence.MessageWithReactions
	var keepsReplies bool
	return s.loadThenRun(loadJob{
		queue: queueKey{message: id}, caller: t.Caller, needs: needs, // new replies wait in this queue
		load: func(ctx context.Context) (err error) {
			if stored, err = s.storage.message(ctx, id); err == nil {
				keepsReplies, err = s.storage.db.HasRepliesToKeep(ctx, id, t.Caller.UserID)
			}
			return err
		},
		run: func(t turn.Turn) (turn.Outcome, error) {
			e := s.findOrAdd(id, stored)
			if e == nil {
				return turn.Outcome{}, errNoMessage
			}
			return s.deleteOne(t, e, nil /* permanently */, keepsReplies), nil
		},
	})
}

// deleteFromTrash permanently deletes a message of the caller that staff have removed.
func (s *State) deleteFromTrash(t turn.Turn, id protocol.MessageID) turn.Outcome {
	t.Audit.Skip()
	var isOwn bool
	return s.loadThenRun(loadJob{
		queue: queueKey{message: id},
		load: func(ctx context.Context) (err error) {
			isOwn, err = s.storage.db.IsOwnInTrash(ctx, id, s.place.Channel, t.Caller.UserID)
			return err
		},
		run: func(t turn.Turn) (turn.Outcome, error) {
			if !isOwn {
				return turn.Outcome{}, errNoMessage
			}
			out := s.erase(t, &protocol.EraseMessages{Messages: []protocol.MessageID{id}}, nil /* loaded */)
			out.Reply = &protocol.None{}
			return out, nil
		},
	})
}

// deleteOne moves a message to the trash, or deletes it permanently if r is nil.
func (s *State) deleteOne(t turn.Turn, e *entry, r *removal, keepsReplies bool) (out turn.Outcome) {
	if keepsReplies && e.msg.ReplyCount > 0 {
		out = s.emptyFirstMessage(t, e, r, false /* not erased */)
		r.storeWith(&out)
		return out
	}
	if r != nil && (e.msg.ReplyCount > 0 || e.msg.Thread() != nil) {
		r.item.Kind = protocol.TrashedThread
	}
	s.removeWithReplies(e, r.time())
	out = turn.Outcome{
		Reply:     &protocol.None{},
		Rows:      s.deletionRows(t, r, e.msg),
		OnStored:  s.storage.wakeNotice, // package notice withdraws the notifications about the message
		Events:    s.deletionEvents(t, e.msg),
		OnRefused: stopActivation,
	}
	s.updateFirstMessages(t, &out, r, nil /* loaded */, e.msg)
	r.storeWith(&out)
	return out
}

// deletionRows returns the rows that hide messages with their replies, or that delete them if r is nil.
func (s *State) deletionRows(t turn.Turn, r *removal, messages ...*protocol.Message) []persistence.Row {
	var notices, spared, deletions []persistence.Row // adjacent rows of one kind share a statement
	for _, m := range messages {
		notices = append(notices, &persistence.DeleteNoticesRow{Message: m.ID})
		if r != nil {
			deletions = append(deletions, r.hide(m)...)
			continue
		}
		if s.channel != nil && m.ParentMessageID == nil {
			spared = append(spared, &persistence.SpareRepliesRow{ID: m.ID, At: t.Now})
		}
		deletions = append(deletions, &persistence.DeleteMessageRow{ID: m.ID, At: t.Now})
	}
	if r == nil {
		deletions = append(deletions, s.keepSeqRow(t))
	}
	return slices.Concat(notices, spared, deletions)
}
