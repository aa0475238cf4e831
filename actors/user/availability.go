package user

import (
	"context"
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// awayAfter is how long all clients of a user must be idle before others see it. Clients are idle as soon as their tab is
// hidden, and that must not cause an event for every member.
const awayAfter = 5 * time.Minute

// appearsOffline is the result of appearance for a user who is offline or invisible.
const appearsOffline protocol.Availability = ""

// appearance returns what other users see. Only this function may decide it, so that nothing reveals an invisible user.
func (s *State) appearance() protocol.Availability {
	switch {
	case !s.online || s.isInvisible():
		return appearsOffline
	case s.availability == protocol.AvailabilityOnline && s.isAway:
		return protocol.AvailabilityIdle
	default:
		return s.availability
	}
}

func (s *State) isInvisible() bool { return s.availability == protocol.AvailabilityInvisible }

// presenceOf returns the report about an appearance.
func (s *State) presenceOf(appearance protocol.Availability) *protocol.MemberPresence {
	p := &protocol.MemberPresence{User: s.id, Online: appearance != appearsOffline}
	if appearance != protocol.AvailabilityOnline {
		p.Availability = appearance
	}
	return p
}

// updateAway runs whenever a client registers, and so with each heartbeat.
func (s *State) updateAway(now protocol.Instant) {
	if _, active := s.countClients(); active > 0 || !s.online {
		s.activeAt = now
	}
	s.isAway = now-s.activeAt >= milliseconds(awayAfter)
}

func (s *State) setAvailability(_ turn.Turn, req protocol.SetAvailability) (turn.Outcome, error) {
	if s.noAccount {
		return turn.Outcome{}, errNoUser
	}
	return turn.Await(func(ctx context.Context) error {
		return s.db.SetAvailability(ctx, s.id, req.Availability)
	}, func(t turn.Turn) (turn.Outcome, error) {
		s.changeAvailability(t, req.Availability)
		return turn.Outcome{
			Reply:  &req,
			Events: []protocol.Event{s.toDevices(protocol.EventAvailabilityUpdated.With(req))},
			Timers: []turn.Timer{nextTurn(&presenceTimer{})},
		}, nil
	})
}

// changeAvailability writes last_seen as if the user went offline by turning invisible, and online by turning visible.
func (s *State) changeAvailability(t turn.Turn, to protocol.Availability) {
	wasInvisible := s.isInvisible()
	s.availability = to
	switch {
	case wasInvisible && s.online:
		s.recordSeen(t.Now)
	case !wasInvisible && s.isInvisible() && (s.online || s.mayHaveUnknownSockets(t)):
		s.writeLastSeen(t.Now, false /* stillOnline */)
		s.published = protocol.AvailabilityOnline // perhaps by an earlier activation
	}
}
