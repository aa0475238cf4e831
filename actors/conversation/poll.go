package conversation

import (
	"time"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// voteInterval is the shortest time between two events about the votes of a poll. Their size doesn't grow with the votes.
const voteInterval = time.Second

var (
	errPollEnded       = protocol.Conflict(protocol.ReasonPollEnded, "This poll has ended")
	errPollNotEditable = protocol.Forbidden(protocol.ReasonPollNotEditable, "A poll can't be edited")
)

func isPoll(m *protocol.Message) bool { return m.Extra != nil && m.Extra.Poll != nil }

func (s *State) createPoll(t turn.Turn, req protocol.CreatePoll) (turn.Outcome, error) {
	if (req.ChannelID == nil) == (req.DirectMessageGroupID == nil) {
		return turn.Outcome{}, errNotOnePlace
	}
	sending := protocol.MessageSend.Permission
	if req.ParentMessageID != nil {
		sending = protocol.ThreadReply.Permission
	}
	if err := s.rules.CheckStillAllowed(t.Caller, sending); err != nil {
		return turn.Outcome{}, err
	}
	if req.ParentMessageID != nil && req.ParentMessageID.IsZero() { // in a draft, it would mean "no thread"
		return turn.Outcome{}, hideNotFound(t.Caller, errNoParent)
	}
	poll, err := rules.NewPoll(req, t.Now)
	if err != nil {
		return turn.Outcome{}, err
	}
	return s.sendDraft(t, &draft{
		id: req.ID, nonce: req.Nonce, isDelayed: req.Delayed,
		parent: protocol.ValueOr(req.ParentMessageID, protocol.MessageID{}),
		extra:  &protocol.MessageExtra{Poll: poll}, needs: protocol.PollCreate.Permission, alsoNeeds: sending,
	})
}

func (s *State) listPolls(t turn.Turn, req protocol.ListPolls) (turn.Outcome, error) {
	return s.withPolls(t, req.MessageIDs, protocol.PollList.Permission, func(t turn.Turn, polls []*tally) (turn.Outcome, error) {
		states := make([]protocol.PollState, len(polls))
		for i, p := range polls {
			states[i] = *p.stateFor(t.Caller.UserID)
		}
		return turn.Outcome{Reply: &states}, nil
	})
}

// listVoters replies with a grant to read the voters from Postgres, once all earlier votes are stored there.
func (s *State) listVoters(t turn.Turn, req protocol.ListVoters) (turn.Outcome, error) {
	return s.withPoll(t, req.MessageID, protocol.PollVoters.Permission, func(t turn.Turn, p *tally) (turn.Outcome, error) {
		if err := rules.CheckAnswers(p.poll, []int{req.Answer}); err != nil {
			return turn.Outcome{}, err
		}
		return turn.Outcome{Reply: &protocol.TimedGrant{Now: t.Now}, ReplyWhenStored: true}, nil
	})
}

func (s *State) vote(t turn.Turn, req protocol.Vote) (turn.Outcome, error) {
	return s.withPoll(t, req.MessageID, protocol.PollVote.Permission, func(t turn.Turn, p *tally) (turn.Outcome, error) {
		if err := s.checkVote(t, p, req.Answers); err != nil {
			return turn.Outcome{}, err
		}
		voter, answers := t.Caller.UserID, persistence.NewAnswerSet(req.Answers...)
		before := p.votes[voter]
		if changed := p.set(voter, answers); !changed {
			return turn.Outcome{Reply: p.stateFor(voter), ReplyWhenStored: true}, nil
		}
		out := s.throttledResults(t, p)
		out.Reply = p.stateFor(voter)
		out.Events = append(append(out.Events, voteEvent(p, voter)), s.voteChangedEvents(p, voter, before)...)
		out.Rows = []persistence.Row{&persistence.VoteRow{Message: p.message, User: voter, Answers: answers, At: t.Now}}
		out.OnRefused = func(t turn.Turn, _ error) turn.Outcome { return s.reloadPoll(t, p, voter) }
		return out, nil
	})
}

func (s *State) checkVote(t turn.Turn, p *tally, answers []int) error {
	if err := s.rules.CheckChange(t); err != nil {
		return err
	}
	if p.endedAt != nil || t.Now >= p.poll.EndsAt {
		return errPollEnded
	}
	return rules.CheckAnswers(p.poll, answers)
}

// reloadPoll runs when Postgres has refused a vote. It reads the poll again, and corrects what clients have received.
func (s *State) reloadPoll(t turn.Turn, outdated *tally, voter protocol.UserID) turn.Outcome {
	if p, _ := s.polls.Peek(outdated.message); p == outdated { // otherwise an earlier refusal has replaced it
		s.polls.Remove(p.message)
	}
	out, _ := s.withPolls(t, []protocol.MessageID{outdated.message}, protocol.ActionNone, // never returns an error
		func(t turn.Turn, found []*tally) (out turn.Outcome, _ error) {
			if len(found) > 0 {
				out = s.throttledResults(t, found[0])
				out.Events = append(out.Events, voteEvent(found[0], voter))
			}
			return out, nil
		})
	return out
}

// throttledResults publishes the results of a poll now, or at the end of the running interval.
func (s *State) throttledResults(t turn.Turn, p *tally) turn.Outcome {
	key := throttleKey{p.message, throttledVotes}
	publish := func(t turn.Turn) turn.Outcome {
		return turn.Outcome{Events: []protocol.Event{s.resultsEvent(t, p)}, Timers: s.startInterval(key, voteInterval)}
	}
	if s.deferEvent(key, publish) {
		return turn.Outcome{}
	}
	return publish(t)
}

func (s *State) resultsEvent(t turn.Turn, p *tally) protocol.Event {
	return s.recordEvent(t, protocol.EventPollUpdated.With(protocol.PollUpdated{
		MessageID: p.message, Results: p.results(), ChannelID: s.channel, DirectMessageGroupID: s.group,
	}))
}

func voteEvent(p *tally, voter protocol.UserID) protocol.Event {
	vote := protocol.PollVoteUpdated{MessageID: p.message, Answers: p.votes[voter].Indexes()}
	return protocol.EventPollVoteUpdated.With(vote).To(protocol.UserTopic(voter))
}

// removeDeletedVoter removes a deleted account from the polls in memory. Placeholders have neither polls nor votes.
func (s *State) removeDeletedVoter(t turn.Turn, user protocol.UserID) (events []protocol.Event) {
	for _, p := range s.polls.Values() {
		if p.author != nil && *p.author == user {
			p.author = nil
		}
		if hadVoted := p.set(user, 0); hadVoted {
			events = append(events, s.resultsEvent(t, p))
		}
	}
	return events
}
