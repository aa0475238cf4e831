package voiceroom

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

var errFull = protocol.Conflict(protocol.ReasonChannelFull, "The voice channel is full")

// seating is the set of users who count toward the user limit.
type seating map[protocol.UserID]bool

func (seated seating) admits(u allowedUser) bool {
	return u.limit == 0 || seated[u.User.ID] || len(seated) < u.limit
}

// seated returns the users in the call, and those for whom a seat is held.
func (s *State) seated(now protocol.Instant) seating {
	seated := seating{}
	for _, u := range s.users {
		if !s.isLeaving(u.ID) {
			seated[u.ID] = true
		}
	}
	for _, user := range s.expected(now) {
		seated[user] = true
	}
	return seated
}

// expected returns the users for whom a seat is held.
func (s *State) expected(now protocol.Instant) (users []protocol.UserID) {
	for user, until := range s.seats {
		if until > now {
			users = append(users, user)
		}
	}
	return users
}

func (s *State) holdSeat(user protocol.UserID, now protocol.Instant) {
	s.seats[user] = now + protocol.Instant(s.cfg.SeatTime.Milliseconds())
}

func (s *State) reserveSeat(t turn.Turn, m *protocol.ReserveSeat) (turn.Outcome, error) {
	s.holdSeat(m.User, t.Now)
	return turn.Outcome{}, nil
}

// updateSeats holds the seats of users whose connection has vanished, and stops holding those that are taken or expired.
func (s *State) updateSeats(shown []protocol.VoiceUser, now protocol.Instant) {
	maps.DeleteFunc(s.seats, func(_ protocol.UserID, until protocol.Instant) bool { return until <= now })
	for _, u := range shown {
		if _, isMissing := s.missingSince[u.ID]; isMissing {
			s.holdSeat(u.ID, now)
		} else {
			delete(s.seats, u.ID)
		}
	}
}

// withinLimit returns the participants who have a seat, or get a free one in the order of joining. An external media
// server admits anyone with a token, so this is what enforces the limit there.
func (r *reconciliation) withinLimit(users []allowedUser) (admitted []allowedUser) {
	arrival := func(u allowedUser) protocol.Instant {
		p := r.listed[u.User.ID]
		if _, saidLeft := r.room.leaving[p.SID]; saidLeft {
			return math.MaxInt64
		}
		return p.JoinedAt
	}
	slices.SortFunc(users, func(a, b allowedUser) int { return cmp.Compare(arrival(a), arrival(b)) })
	seated := r.room.seated(r.startedAt)
	for _, u := range users {
		if seated.admits(u) {
			seated[u.User.ID], admitted = true, append(admitted, u)
		}
	}
	return admitted
}
