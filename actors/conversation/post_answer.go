package conversation

import (
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

var errNoAnswer = protocol.NotFound(protocol.ReasonMessageNotFound, "answerId must be a reply to this post")

// withThreadAndAnswer calls run with the first message of a thread, unless the request accepts something else than a reply to it.
func (s *State) withThreadAndAnswer(t turn.Turn, req protocol.UpdateThread, run messageHandler) (turn.Outcome, error) {
	if req.AnswerID == nil {
		return s.withMessage(t, req.ParentMessageID, protocol.ActionReadMessage, run)
	}
	return s.withMessageAndParent(t, *req.AnswerID, protocol.ActionReadMessage, func(t turn.Turn, answer *entry) (turn.Outcome, error) {
		if answer == nil || isAnnouncement(answer.msg) ||
			answer.msg.ParentMessageID == nil || *answer.msg.ParentMessageID != req.ParentMessageID {
			return turn.Outcome{}, errNoAnswer
		}
		return run(t, s.byID[req.ParentMessageID])
	})
}

// withdrawAnswer makes a post unsolved if a deleted reply was its accepted answer.
func (s *State) withdrawAnswer(t turn.Turn, out *turn.Outcome, r *removal, post *entry, deleted protocol.MessageID) {
	thread := protocol.ValueOr(post.msg.Thread(), protocol.NamedThread{})
	if thread.AnswerID == nil || *thread.AnswerID != deleted {
		return
	}
	r.saveState(post.msg, &protocol.NamedThread{Solved: true, AnswerID: &deleted})
	thread.AnswerID, thread.Solved = nil, false
	changed := s.setThread(t, post, rules.WithThread(*post.msg, thread))
	out.Rows, out.Events = append(out.Rows, changed.Rows...), append(out.Events, changed.Events...)
}
