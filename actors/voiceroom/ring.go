package voiceroom

import (
	"slices"

	"github.com/rookery-chat/rookery/protocol"
)

// noteResponse ends the ring for a user who has joined or declined.
func (s *State) noteResponse(user protocol.UserID, reason string) {
	if !s.place.Group.IsZero() {
		s.cfg.OnRingStopped(protocol.RingStop{Group: s.place.Group, User: user, Reason: reason})
	}
	if s.ring != nil && !slices.Contains(s.ring.Responded, user) {
		s.ring.Responded = append(s.ring.Responded, user)
	}
}

// currentRing returns a copy of the ring, or nil if its time is over or the caller has left.
func (s *State) currentRing(now protocol.Instant) *protocol.VoiceRing {
	if s.ring == nil || elapsed(now, s.ring.Since) >= protocol.RingTime || indexOf(s.users, s.ring.Responded[0]) != 0 {
		return nil
	}
	return &protocol.VoiceRing{Since: s.ring.Since, Responded: slices.Clone(s.ring.Responded)}
}
