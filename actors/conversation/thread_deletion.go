package conversation

import (
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// removeThread removes a post, or the thread below a message. A thread can have too many replies for one turn, so
// job.ClearedThreads has them removed in batches.
func (s *State) removeThread(t turn.Turn, req protocol.RemoveThread) (turn.Outcome, error) {
	return s.withMessage(t, req.ParentMessageID, protocol.ThreadRemove.Permission, func(t turn.Turn, e *entry) (turn.Outcome, error) {
		r := s.newRemoval(t, protocol.TrashedThread, req.ParentMessageID, req.Reason)
		switch {
		case e == nil || !e.msg.Ref().HasThread && e.msg.ReplyCount == 0:
			return turn.Outcome{}, errNoParent
		case s.rules.Forum() != nil || isEmptied(e.msg):
			t.Audit.Add("messageCount", nil, 1+e.msg.ReplyCount)
			return s.removeOne(t, e, r, false /* with its replies */), nil
		}
		auditAuthor(t, e.msg.AuthorID)
		r.saveName(e.msg)
		r.saveState(e.msg, e.msg.Thread())
		r.add(e.msg.ID, persistence.PartFollowers, nil)
		m := rules.WithoutThread(*e.msg)
		m.LastReplyAt = nil
		out := s.setThread(t, e, m)
		out.Reply = &protocol.Moderated{Success: true, Message: "Thread deleted successfully"}
		out.Rows = append(out.Rows, &persistence.ClearedThreadRow{
			First: m.ID, ThroughSeq: s.lastSeq, By: r.By, Reason: r.Reason, Act: r.item.Act,
		})
		t.Audit.Add("messageCount", nil, m.ReplyCount)
		r.storeWith(&out)
		return out, nil
	})
}

// emptyFirstMessage deletes the content of a message whose thread outlives it. See rules.Emptied for isErased.
func (s *State) emptyFirstMessage(t turn.Turn, e *entry, r *removal, isErased bool) turn.Outcome {
	m, old := rules.Emptied(e.msg, isErased), e.msg
	r.saveContent(old, &m)
	s.replaceMessage(e, &m, nil /* no reactions */)
	delete(s.lastUpload, m.ID)
	s.polls.Remove(m.ID)
	delete(s.throttled, throttleKey{m.ID, throttledVotes})
	return turn.Outcome{
		Reply: &protocol.None{},
		Rows: []persistence.Row{
			&persistence.EmptiedRow{ID: m.ID, At: t.Now, IsErased: isErased, InTrash: r != nil}, &persistence.ThreadRow{Message: &m},
		},
		Events:    append(s.updateEventsForAll(t, e), s.firstMessageEmptiedEvents(old, e)...),
		OnStored:  s.storage.wakeNotice, // package notice withdraws the notifications about the message
		OnRefused: stopActivation,
	}
}

func isEmptied(m *protocol.Message) bool { return m.Thread() != nil && m.Thread().Emptied }

// emptyLoaded adds the rows and events of emptyFirstMessage to out. It updates loaded, as removeLoaded does.
func (s *State) emptyLoaded(t turn.Turn, out *turn.Outcome, e *entry, r *removal, loaded storedMessages, isErased bool) {
	emptied := s.emptyFirstMessage(t, e, r, isErased)
	out.Rows, out.Events = append(out.Rows, emptied.Rows...), append(out.Events, emptied.Events...)
	loaded[e.msg.ID] = &persistence.MessageWithReactions{Message: *e.msg}
}

// updateFirstMessages withdraws deleted answers, and removes the emptied messages without a name that have lost their last
// replies. It only hides those, because they come back with any reply that is restored.
func (s *State) updateFirstMessages(t turn.Turn, out *turn.Outcome, r *removal, loaded storedMessages, deleted ...*protocol.Message) {
	for _, m := range deleted {
		if m.ParentMessageID == nil {
			continue
		}
		first := s.findOrAdd(*m.ParentMessageID, loaded[*m.ParentMessageID])
		if first != nil && first.msg.ReplyCount == 0 && isEmptied(first.msg) && threadName(first.msg) == "" {
			r.savePin(first.msg)
			s.removeLoaded(first, loaded, t.Now)
			out.Rows = append(out.Rows, &persistence.HideMessageRow{ID: first.msg.ID, At: t.Now})
			out.Events = append(out.Events, s.deletionEvents(t, first.msg)...)
		} else if first != nil {
			s.withdrawAnswer(t, out, r, first, m.ID)
		}
	}
}
