package conversation

import (
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// updateThread names a thread, or changes its name, tags or state.
func (s *State) updateThread(t turn.Turn, req protocol.UpdateThread) (turn.Outcome, error) {
	return s.withMessage(t, req.ParentMessageID, protocol.ThreadUpdate.Permission, func(t turn.Turn, e *entry) (turn.Outcome, error) {
		if err := s.checkReply(t, e); err != nil {
			return turn.Outcome{}, err
		}
		thread, err := rules.ChangeThread(e.msg, req, s.rules.Forum(), t.Caller.UserID, s.rules.ActionsOf(t.Caller))
		if err != nil {
			return turn.Outcome{}, err
		}
		s.auditThread(t, e.msg, req, thread)
		actions, err := s.screenLabel(t, protocol.ValueOr(req.Name, ""))
		if err != nil {
			return turn.RefuseAfter(actions, err)
		}
		m, isNew := rules.WithThread(*e.msg, thread), !e.msg.Ref().HasThread
		s.replaceMessage(e, &m, e.reactions)
		return turn.Outcome{
			Reply: &m, Rows: []persistence.Row{&persistence.ThreadRow{Message: &m}}, MessagesWhenStored: actions,
			Events:    append(s.updateEventsForAll(t, e), s.threadChangedEvents(e, isNew)...),
			OnRefused: func(turn.Turn, error) turn.Outcome { return s.reloadMessage(m.ID) },
		}, nil
	})
}

// removeThread is deleteByModerator for members who moderate only threads.
func (s *State) removeThread(t turn.Turn, req protocol.RemoveThread) (turn.Outcome, error) {
	return s.withMessage(t, req.ParentMessageID, protocol.ThreadRemove.Permission, func(t turn.Turn, e *entry) (turn.Outcome, error) {
		if e == nil || e.msg.Thread() == nil {
			return turn.Outcome{}, errNoParent
		}
		return s.removeAsModerator(t, e, req.Reason), nil
	})
}

// emptyFirstMessage deletes the content of a message whose thread outlives it. See rules.Emptied for isErased.
func (s *State) emptyFirstMessage(t turn.Turn, e *entry, isErased bool) turn.Outcome {
	m, old := rules.Emptied(e.msg, isErased), e.msg
	s.replaceMessage(e, &m, nil /* no reactions */)
	delete(s.lastUpload, m.ID)
	s.polls.Remove(m.ID)
	delete(s.throttled, throttleKey{m.ID, throttledVotes})
	return turn.Outcome{
		Reply: &protocol.None{},
		Rows: []persistence.Row{
			&persistence.EmptiedRow{ID: m.ID, At: t.Now, IsErased: isErased}, &persistence.ThreadRow{Message: &m},
		},
		Events:    append(s.updateEventsForAll(t, e), s.firstMessageEmptiedEvents(old, e)...),
		OnStored:  s.storage.wakeNotice, // package notice withdraws the notifications about the message
		OnRefused: stopActivation,
	}
}

func isEmptied(m *protocol.Message) bool { return m.Thread() != nil && m.Thread().Emptied }

// replaceThreadCreator returns extra with successor in place of a user who named the thread. It returns extra itself if
// that was someone else.
func replaceThreadCreator(extra *protocol.MessageExtra, user protocol.UserID, successor *protocol.UserID) *protocol.MessageExtra {
	if extra == nil || extra.Thread == nil || !rules.CanEdit(user, extra.Thread.CreatorID) {
		return extra
	}
	changed, thread := *extra, *extra.Thread
	thread.CreatorID, changed.Thread = successor, &thread
	return &changed
}
