package conversation

import (
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// Thousands of users can react to one message or vote in one poll, and each event reaches all of them. So such events are
// throttled: an event starts an interval of silence, at whose end one event reports all changes in between.

// throttleKey identifies the events that are throttled together. It is also the timer message at the end of an interval.
type throttleKey struct {
	message protocol.MessageID
	subject throttleSubject
}

type throttleSubject uint8

const (
	throttledReactions throttleSubject = iota
	throttledReactionCounts
	throttledVotes
)

// publisher returns the event with the current state, and the timer of the next interval.
type publisher func(turn.Turn) turn.Outcome

// startInterval returns the timer of a new interval.
func (s *State) startInterval(key throttleKey, length time.Duration) []turn.Timer {
	s.throttled[key] = nil
	return []turn.Timer{{After: length, Msg: &key}}
}

// deferEvent reports whether an interval is running. If so, publish runs at its end, unless a later call replaces it.
func (s *State) deferEvent(key throttleKey, publish publisher) (isDeferred bool) {
	if _, isDeferred = s.throttled[key]; isDeferred {
		s.throttled[key] = publish
	}
	return isDeferred
}

// endInterval publishes the deferred event, if there is one.
func (s *State) endInterval(t turn.Turn, key *throttleKey) (turn.Outcome, error) {
	publish := s.throttled[*key]
	delete(s.throttled, *key)
	if publish == nil || s.isDeleted() {
		return turn.Outcome{}, nil
	}
	return publish(t), nil
}
