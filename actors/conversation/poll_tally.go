package conversation

import (
	"context"
	"slices"

	"github.com/hashicorp/golang-lru/v2/simplelru"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// maxTallies is how many polls of a conversation are in memory. The polls of one page must fit.
const maxTallies = 128

// tally is a poll in memory, with all its votes.
type tally struct {
	message   protocol.MessageID
	parent    protocol.MessageID  // zero unless the poll is a thread reply
	resultsIn protocol.MessageID  // the first message of the thread in which the results are announced; zero: none
	author    *protocol.UserID    // nil: the account was deleted
	ref       protocol.MessageRef // as it was when the poll was loaded
	poll      *protocol.Poll
	endedAt   *protocol.Instant
	votes     map[protocol.UserID]persistence.AnswerSet
	counts    []int // by answer
}

func newTally(m *protocol.Message, stored persistence.StoredPoll) *tally {
	p := &tally{
		message: m.ID, parent: protocol.ValueOr(m.ParentMessageID, protocol.MessageID{}), author: m.AuthorID, poll: m.Extra.Poll,
		endedAt: stored.EndedAt, votes: make(map[protocol.UserID]persistence.AnswerSet, len(stored.Voters)),
		counts: make([]int, len(m.Extra.Poll.Answers)), ref: m.Ref(),
	}
	if p.resultsIn = p.parent; m.Extra.Thread != nil { // in a forum, a message beside the poll would be a post of its own
		p.resultsIn = m.ID
	}
	for i, voter := range stored.Voters {
		p.set(voter, stored.Answers[i])
	}
	return p
}

// set replaces the answers of a voter, and reports whether they have changed.
func (p *tally) set(voter protocol.UserID, answers persistence.AnswerSet) (changed bool) {
	old := p.votes[voter]
	for i := range p.counts {
		if old.Has(i) {
			p.counts[i]--
		}
		if answers.Has(i) {
			p.counts[i]++
		}
	}
	if answers == 0 {
		delete(p.votes, voter)
	} else {
		p.votes[voter] = answers
	}
	return answers != old
}

func (p *tally) results() protocol.PollResults {
	return protocol.PollResults{Counts: slices.Clone(p.counts), Voters: len(p.votes), EndedAt: p.endedAt}
}

func (p *tally) stateFor(user protocol.UserID) *protocol.PollState {
	return &protocol.PollState{MessageID: p.message, Results: p.results(), Mine: p.votes[user].Indexes()}
}

type tallyCache = simplelru.LRU[protocol.MessageID, *tally]

func newTallyCache() *tallyCache {
	cache, _ := simplelru.NewLRU[protocol.MessageID, *tally](maxTallies, nil /* onEvict */) // never fails
	return cache
}

// pollQueue is the queue of all requests about polls. With a single queue no vote can change a poll while it is loaded.
var pollQueue = queueKey{polls: true}

// withPolls calls run with those of the polls that exist, in any order. It loads the missing ones together.
func (s *State) withPolls(t turn.Turn, ids []protocol.MessageID, needs protocol.Action,
	run func(turn.Turn, []*tally) (turn.Outcome, error)) (turn.Outcome, error) {
	var found []*tally
	var missing []protocol.MessageID
	isLoaded := func() bool {
		found, missing = nil, nil
		for _, id := range ids {
			if p, isInMemory := s.polls.Get(id); isInMemory {
				found = append(found, p)
			} else {
				missing = append(missing, id)
			}
		}
		return len(missing) == 0
	}
	if isLoaded() && s.queues[pollQueue] == nil {
		return run(t, found)
	}
	var loaded []*tally
	return s.loadThenRun(loadJob{
		queue: pollQueue, caller: t.Caller, needs: needs, isLoaded: isLoaded,
		load: func(ctx context.Context) (err error) {
			loaded, err = s.storage.tallies(ctx, missing)
			return err
		},
		run: func(t turn.Turn) (turn.Outcome, error) {
			for _, p := range loaded {
				if !s.wasDeleted(&protocol.Message{ID: p.message, ParentMessageID: p.parent.Ptr()}) {
					s.polls.Add(p.message, p)
					found = append(found, p)
				}
			}
			return run(t, found)
		},
	}), nil
}

var errNoPoll = protocol.NotFound(protocol.ReasonMessageNotFound, "Poll not found")

// withPoll is like withPolls for one poll, and fails if there is no such poll.
func (s *State) withPoll(t turn.Turn, id protocol.MessageID, needs protocol.Action,
	run func(turn.Turn, *tally) (turn.Outcome, error)) (turn.Outcome, error) {
	return s.withPolls(t, []protocol.MessageID{id}, needs, func(t turn.Turn, found []*tally) (turn.Outcome, error) {
		if len(found) == 0 {
			return turn.Outcome{}, errNoPoll
		}
		return run(t, found[0])
	})
}

// removePolls removes the poll of a deleted message from memory, and the polls in its thread.
func (s *State) removePolls(deleted protocol.MessageID) {
	for _, p := range s.polls.Values() {
		if p.message == deleted || p.parent == deleted {
			s.polls.Remove(p.message)
			delete(s.throttled, throttleKey{p.message, throttledVotes})
		}
	}
}

// tallies reads polls with their votes. The result omits ids that are no polls of the conversation.
func (st *storage) tallies(ctx context.Context, ids []protocol.MessageID) ([]*tally, error) {
	messages, err := st.messages(ctx, ids)
	if err != nil {
		return nil, err
	}
	var polls []protocol.MessageID
	for id, m := range messages {
		if isPoll(&m.Message) {
			polls = append(polls, id)
		}
	}
	stored, err := st.db.Polls(ctx, polls)
	list := make([]*tally, len(stored))
	for i, poll := range stored {
		list[i] = newTally(&messages[poll.Message].Message, poll)
	}
	return list, err
}
