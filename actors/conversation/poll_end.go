package conversation

import (
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// endPoll ends a poll early, for its author or a moderator.
func (s *State) endPoll(t turn.Turn, req protocol.EndPoll) (turn.Outcome, error) {
	caller := t.Caller
	return s.withPollAndParent(t, req.MessageID, protocol.PollEnd.Permission, func(t turn.Turn, p *tally, parent *entry) (turn.Outcome, error) {
		if p == nil {
			return turn.Outcome{}, errNoPoll
		}
		if !rules.CanDelete(caller.UserID, p.author, s.rules.ActionsOf(caller)) {
			return turn.Outcome{}, protocol.ErrForbidden
		}
		if err := s.rules.CheckChange(t); err != nil {
			return turn.Outcome{}, err
		}
		auditUnlessOwn(t, p.author)
		out := s.closePoll(t, p, parent)
		out.Reply = p.stateFor(caller.UserID)
		return out, nil
	})
}

// expirePoll ends a poll for the background job. It also stores the end of a poll that a moderator has removed, or
// whose conversation was deleted, so that the job does not find it again.
func (s *State) expirePoll(t turn.Turn, req *protocol.ExpirePoll) (turn.Outcome, error) {
	onlyStore := turn.Outcome{Rows: []persistence.Row{&persistence.EndPollRow{Message: req.Message, At: t.Now}}}
	if s.isDeleted() {
		return onlyStore, nil
	}
	return s.withPollAndParent(t, req.Message, protocol.ActionNone, func(t turn.Turn, p *tally, parent *entry) (turn.Outcome, error) {
		if p == nil {
			return onlyStore, nil
		}
		return s.closePoll(t, p, parent), nil
	})
}

// withPollAndParent calls run with a poll, and with the message tally.resultsIn if there is one. p is nil if there is no such poll.
func (s *State) withPollAndParent(t turn.Turn, id protocol.MessageID, needs protocol.Action,
	run func(t turn.Turn, p *tally, parent *entry) (turn.Outcome, error)) (turn.Outcome, error) {
	return s.withPolls(t, []protocol.MessageID{id}, needs, func(t turn.Turn, found []*tally) (turn.Outcome, error) {
		if len(found) == 0 {
			return run(t, nil, nil)
		}
		p := found[0]
		if p.resultsIn.IsZero() {
			return run(t, p, nil)
		}
		return s.withMessage(t, p.resultsIn, needs, func(t turn.Turn, parent *entry) (turn.Outcome, error) {
			if parent == nil {
				return run(t, nil, nil)
			}
			if current, _ := s.polls.Peek(id); current != p { // deleted or evicted while the parent was loading
				return s.withPollAndParent(t, id, needs, run)
			}
			return run(t, p, parent)
		})
	})
}

// closePoll ends a poll unless it has ended. The end and the message with the results are stored in one transaction, so the
// results are announced once.
func (s *State) closePoll(t turn.Turn, p *tally, parent *entry) (out turn.Outcome) {
	if p.endedAt != nil {
		return turn.Outcome{ReplyWhenStored: true}
	}
	p.endedAt = new(min(t.Now, p.poll.EndsAt))
	out.OnRefused = stopActivation
	if s.acceptsAnnouncements(t) {
		results := s.resultsMessage(t, p)
		out = s.addMessage(turn.Turn{Now: t.Now, Self: t.Self, Lease: t.Lease}, results, parent)
		out.Reply = nil
		out.Rows = append(out.Rows, &persistence.ForwardRow{Message: results.ID, Source: p.message}) // they go with the poll
	}
	out.Rows = append(out.Rows, &persistence.EndPollRow{Message: p.message, At: *p.endedAt})
	out.Events = append(out.Events, s.resultsEvent(t, p))
	s.deferEvent(throttleKey{p.message, throttledVotes}, nil /* the event above has all votes */)
	return out
}

// acceptsAnnouncements reports false if nobody may write, as in an archived channel or between users who block each other.
func (s *State) acceptsAnnouncements(t turn.Turn) bool {
	t.Caller = protocol.Caller{}
	return s.rules.CheckChange(t) == nil
}

// resultsMessage returns the announcement of a poll's results. It has the author of the poll, and notifies nobody.
func (s *State) resultsMessage(t turn.Turn, p *tally) *protocol.Message {
	id := newMessageID()
	extra := &protocol.MessageExtra{
		Announces: protocol.AnnouncesPollResults,
		EndedPoll: &protocol.EndedPoll{MessageID: p.message, Poll: *p.poll, Results: p.results()},
	}
	spans := rules.AddFallback(id, nil, extra)
	return &protocol.Message{
		ID: id, ChannelID: s.channel, DirectMessageGroupID: s.group, AuthorID: p.author, SentAt: t.Now,
		Spans: spans, SearchText: rules.SearchText(spans), Reactions: []protocol.Reaction{}, Attachments: []protocol.Attachment{},
		PendingAttachments: new(0), Extra: extra,
	}
}
