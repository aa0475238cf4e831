package conversation

import (
	"context"
	"maps"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// deleteMany is deleteByModerator for several messages, whose other replies stay. Clients get the same events as for single deletions.
func (s *State) deleteMany(t turn.Turn, req protocol.RemoveMessages) (turn.Outcome, error) {
	var loaded storedMessages
	return s.loadThenRun(loadJob{
		queue:  queueKey{message: req.MessageIDs[0]}, // see eraseMessages
		caller: t.Caller, needs: protocol.MessageDeleteMany.Permission,
		load: func(ctx context.Context) (err error) {
			if loaded, err = s.storage.messages(ctx, req.MessageIDs); err != nil {
				return err
			}
			return s.storage.addParents(ctx, loaded)
		},
		run: func(t turn.Turn) (turn.Outcome, error) { return s.deleteLoaded(t, req, loaded) },
	}), nil
}

func (s *State) deleteLoaded(t turn.Turn, req protocol.RemoveMessages, loaded storedMessages) (turn.Outcome, error) {
	out := turn.Outcome{
		Reply:    &protocol.Moderated{Success: true, Message: "Messages deleted successfully"},
		OnStored: s.storage.wakeNotice, OnRefused: stopActivation,
	}
	var deleted []*protocol.Message
	var count int
	r := s.newRemoval(t, protocol.TrashedMessages, req.MessageIDs[0], req.Reason)
	for _, id := range loaded.repliesFirst(req.MessageIDs) {
		e := s.findWithParent(id, loaded)
		switch {
		case e == nil || e.msg.ReplyCount > 0 && isEmptied(e.msg):
			continue
		case e.msg.ReplyCount > 0:
			s.emptyLoaded(t, &out, e, r, loaded, false /* not erased */)
		default:
			s.removeLoaded(e, loaded, t.Now)
			out.Events, deleted = append(out.Events, s.deletionEventsForAll(t, e.msg)...), append(deleted, e.msg)
		}
		count++
	}
	if count == 0 {
		return turn.Outcome{}, errNoMessage
	}
	out.Rows = append(out.Rows, s.deletionRows(t, r, deleted...)...)
	t.Audit.SetUser(r.item.User)
	t.Audit.Add("messageCount", nil, count)
	out.Events = append(out.Events, s.messagesDeletedEvents(deleted...)...)
	s.updateFirstMessages(t, &out, r, loaded, deleted...)
	r.storeWith(&out)
	return out, nil
}

// repliesFirst orders messages for deletion, so that one whose replies are all among them needn't be emptied.
func (loaded storedMessages) repliesFirst(ids []protocol.MessageID) []protocol.MessageID {
	var replies, others []protocol.MessageID
	for _, id := range ids {
		if m := loaded[id]; m != nil && m.ParentMessageID != nil {
			replies = append(replies, id)
		} else {
			others = append(others, id)
		}
	}
	return append(replies, others...)
}

// addParents adds the parents of the thread replies among the loaded messages.
func (st *storage) addParents(ctx context.Context, loaded storedMessages) error {
	var missing []protocol.MessageID
	for _, m := range loaded {
		if parent := m.ParentMessageID; parent != nil && loaded[*parent] == nil {
			missing = append(missing, *parent)
		}
	}
	if len(missing) == 0 {
		return nil
	}
	parents, err := st.messages(ctx, rules.Distinct(missing))
	maps.Copy(loaded, parents)
	return err
}

// findWithParent is findOrAdd for a message that removeLoaded is about to remove. It also adds the parent of a reply if
// that was loaded, so that clients get the new reply count.
func (s *State) findWithParent(id protocol.MessageID, loaded storedMessages) *entry {
	if m := loaded[id]; m != nil && m.ParentMessageID != nil {
		s.findOrAdd(*m.ParentMessageID, loaded[*m.ParentMessageID])
	}
	return s.findOrAdd(id, loaded[id])
}

// removeLoaded is removeWithReplies that also updates loaded. Otherwise findWithParent could bring back a deleted
// message, or an evicted parent with its old reply count.
func (s *State) removeLoaded(e *entry, loaded storedMessages, removedAt protocol.Instant) {
	s.removeWithReplies(e, removedAt)
	maps.DeleteFunc(loaded, func(id protocol.MessageID, m *persistence.MessageWithReactions) bool {
		return id == e.msg.ID || m.ParentMessageID != nil && *m.ParentMessageID == e.msg.ID
	})
	if id := e.msg.ParentMessageID; id != nil && loaded[*id] != nil && s.byID[*id] != nil {
		loaded[*id] = &persistence.MessageWithReactions{Message: *s.byID[*id].msg, UserReactions: s.byID[*id].reactions}
	}
}
