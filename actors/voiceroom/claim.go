package voiceroom

import (
	"cmp"
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	claimLifetime = 90 * time.Second // a client in a call renews its claim with a hint every 30 s
	maxClaims     = 1000             // bounds the memory for wrong hints
)

// claim says that a user is in the call although the media server does not list the user. The user's client or a report
// of the media server said so. Such users are shown while the media server does not answer or lists nobody.
type claim struct {
	participant protocol.VoiceParticipant // a stand-in for the real participant; its SID is the user's id
	at          protocol.Instant          // when the claim was last renewed
}

// handleReport starts a reconciliation. If the report says that an unconfirmed user has joined, that user gets a claim.
func (s *State) handleReport(t turn.Turn, report *protocol.VoiceReport) (turn.Outcome, error) {
	parsed, err := protocol.ParseID[protocol.UserID](report.Participant.Identity)
	user, isUser := parsed, err == nil
	_, claimed := s.claims[user]
	switch {
	case report.IsRoomEmpty: // so the users with claims have left, too
		for claimant := range s.claims {
			s.markLeaving(t, claimant)
		}
	case !isUser: // the report names no participant, or one that belongs to another application
	case report.HasJoined && s.isUnconfirmed(user):
		s.addClaim(t, user, report.Participant.Metadata)
	case report.HasLeft && claimed:
		s.markLeaving(t, user)
	}
	return s.reconcile(t), nil
}

// addClaim adds or renews a claim. If metadata is empty, the claim keeps the participant's previous metadata.
func (s *State) addClaim(t turn.Turn, user protocol.UserID, metadata string) {
	c, exists := s.claims[user]
	if !exists {
		if len(s.claims) >= maxClaims {
			return
		}
		c.participant = protocol.VoiceParticipant{SID: user.String(), Identity: user.String(), Active: true, JoinedAt: t.Now}
	}
	c.participant.Metadata = cmp.Or(metadata, c.participant.Metadata)
	c.at = t.Now
	s.claims[user] = c
	delete(s.leaving, c.participant.SID) // if the user left a moment ago, markLeaving has hidden the stand-in
}

// markLeaving removes the claim of a user who left, and hides the user for Config.LeaveTime. It marks both the real connection
// and the claim's stand-in as leaving, because a reconciliation in progress could return either of them.
func (s *State) markLeaving(t turn.Turn, user protocol.UserID) {
	until := t.Now + protocol.Instant(s.cfg.LeaveTime.Milliseconds())
	if sid, connected := s.connections[user]; connected {
		s.leaving[sid] = until
	}
	if c, claimed := s.claims[user]; claimed {
		s.leaving[c.participant.SID] = until
		delete(s.claims, user)
	}
}

// isUnconfirmed reports whether the media server does not currently confirm that a user is in the call.
func (s *State) isUnconfirmed(user protocol.UserID) bool {
	_, claimed := s.claims[user]
	_, missing := s.missingSince[user]                        // still shown, but no longer listed by the media server
	_, known := s.connections[user]                           // also true for claimed and missing users
	return !known || claimed || missing || s.outageSince != 0 // outageSince is 0 while the media server answers
}
