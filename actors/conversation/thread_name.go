package conversation

import (
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// updateThread names a thread, or changes its name, tags or state.
func (s *State) updateThread(t turn.Turn, req protocol.UpdateThread) (turn.Outcome, error) {
	base := t.Base
	update := func(t turn.Turn, e *entry, c *count) (turn.Outcome, error) {
		if err := s.rules.CheckOperation(t.Caller, &protocol.ThreadUpdate.Operation); err != nil {
			return turn.Outcome{}, err
		}
		if err := s.checkReply(t, e); err != nil {
			return turn.Outcome{}, err
		}
		if err := s.checkWritesIn(t, true /* isThread */); err != nil && e.msg.Thread() == nil { // a post's author needs no replies to change it
			return turn.Outcome{}, err
		}
		if err := base.Merge(&req, e.msg.Thread()); err != nil {
			return turn.Outcome{}, err
		}
		thread, err := rules.ChangeThread(e.msg, req, s.rules.Forum(), t.Caller.UserID, s.rules.ActionsOf(t.Caller), t.Now)
		if err != nil {
			return turn.Outcome{}, err
		}
		m := rules.WithThread(*e.msg, thread)
		actions, err := s.screenName(t, e.msg, &m, c)
		if err != nil {
			return turn.RefuseAfter(actions, err)
		}
		s.auditThread(t, e.msg, req, thread)
		out := s.setThread(t, e, m)
		out.MessagesWhenStored = actions
		return out, nil
	}
	return s.withThreadAndAnswer(t, req, func(t turn.Turn, e *entry) (turn.Outcome, error) {
		return s.withCount(t, e, protocol.ActionReadMessage, update)
	})
}

// removeThreadName also works during a timeout, like deleting a message. It succeeds if there is no name.
func (s *State) removeThreadName(t turn.Turn, req protocol.RemoveThreadName) (turn.Outcome, error) {
	return s.withMessage(t, req.ParentMessageID, protocol.ThreadRemoveName.Permission, func(t turn.Turn, e *entry) (turn.Outcome, error) {
		if e == nil {
			return turn.Outcome{}, hideNotFound(t.Caller, errNoParent)
		}
		if threadName(e.msg) == "" {
			t.Audit.Skip()
			return turn.Outcome{Reply: e.msg, ReplyWhenStored: true}, nil
		}
		if err := rules.CheckRemoveName(e.msg, t.Caller.UserID, s.rules.ActionsOf(t.Caller)); err != nil {
			return turn.Outcome{}, err
		}
		t.Audit.SetUser(e.msg.ThreadNamer())
		t.Audit.Add("threadName", chosenName(*e.msg.Thread()), "")
		if rules.CheckRemoveName(e.msg, t.Caller.UserID, protocol.ActionSet{}) == nil {
			t.Audit.Skip()
			return s.dropThreadName(t, e, nil /* permanently */), nil
		}
		r := s.newRemoval(t, protocol.TrashedThreadName, e.msg.ID, nil /* reason */)
		out := s.dropThreadName(t, e, r)
		r.storeWith(&out)
		return out, nil
	})
}

func (s *State) dropThreadName(t turn.Turn, e *entry, r *removal) turn.Outcome {
	if r != nil {
		r.addAuthor(e.msg.ThreadNamer().Ptr())
		r.saveName(e.msg)
	}
	return s.setThread(t, e, rules.WithoutThreadName(*e.msg, s.rules.Forum() != nil))
}

// setThread replaces a message by m, whose thread is new, changed or gone.
func (s *State) setThread(t turn.Turn, e *entry, m protocol.Message) turn.Outcome {
	isNew := !e.msg.Ref().HasThread && m.Ref().HasThread
	s.replaceMessage(e, &m, e.reactions)
	return turn.Outcome{
		Reply: &m, Rows: []persistence.Row{&persistence.ThreadRow{Message: &m}},
		Events:    append(s.updateEventsForAll(t, e), s.threadChangedEvents(e, isNew)...),
		OnRefused: func(turn.Turn, error) turn.Outcome { return s.reloadMessage(m.ID) },
	}
}

func threadName(first *protocol.Message) string {
	return protocol.ValueOr(first.Thread(), protocol.NamedThread{}).Name
}

// replaceThreadCreator returns extra with successor in place of a user who named or renamed the thread. It returns extra
// itself if that was someone else.
func replaceThreadCreator(extra *protocol.MessageExtra, user protocol.UserID, successor *protocol.UserID) *protocol.MessageExtra {
	if extra == nil || extra.Thread == nil {
		return extra
	}
	changed, thread := *extra, *extra.Thread
	changed.Thread = &thread
	for _, id := range []**protocol.UserID{&thread.CreatorID, &thread.NamedBy} {
		if rules.CanEdit(user, *id) {
			*id, extra = successor, &changed
		}
	}
	return extra
}
