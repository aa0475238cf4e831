package voiceroom

import (
	"context"
	"slices"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// blockedForBots is what no permission lets a bot do in a call. It can only speak.
var blockedForBots = protocol.NewActionSet(
	protocol.Listening, protocol.ActionVideo, protocol.ActionScreenShare, protocol.ActionReadSoundboardSound)

// allowedUser is a user who may be in the call.
type allowedUser struct {
	persistence.VoiceProfile
	blocked protocol.ActionSet // see protocol.VoiceGrant
	limit   int                // the user limit, if it applies to this user; 0: none
}

// newAllowedUser combines what Postgres and the channel know about the user answer.Users[i].
func newAllowedUser(p persistence.VoiceProfile, answer *protocol.VoiceAllowed, i int) allowedUser {
	u := allowedUser{VoiceProfile: p}
	if i < len(answer.Blocked) {
		u.blocked = answer.Blocked[i]
	}
	if p.IsBot {
		u.blocked, u.User.IsDeafened = u.blocked.Union(blockedForBots), true
	}
	if !slices.Contains(answer.Movers, p.User.ID) {
		u.limit = answer.UserLimit
	}
	if slices.Contains(answer.Audience, p.User.ID) {
		u.User.IsAudience = !p.User.IsInvitedToSpeak
	} else {
		u.User.VoiceStanding = protocol.VoiceStanding{IsServerDeafened: p.User.IsServerDeafened}
	}
	return u
}

// grantFor returns what a user may do in the call, without a ticket.
func (s *State) grantFor(u allowedUser, now protocol.Instant) *protocol.VoiceGrant {
	return &protocol.VoiceGrant{
		Blocked: u.blocked, Muted: s.muted[u.User.ID] || u.SilencedUntil > now,
		Deafened: u.User.IsServerDeafened, Invited: u.User.IsInvitedToSpeak,
	}
}

// authorize returns the profiles of those users who may be in the call. Postgres knows the valid accounts and tickets,
// and the actor of the channel or group knows who may join. tickets[i] belongs to users[i]. If tickets is nil, no ticket is
// checked. authorize reads only fields of the state that never change, so any goroutine may call it.
func (s *State) authorize(ctx context.Context, users []protocol.UserID,
	tickets []protocol.AnyID) ([]allowedUser, error) {
	profiles, err := s.db.VoiceUsers(ctx, s.id, users, tickets)
	if err != nil {
		return nil, err
	}
	return s.checkPermissions(ctx, profiles)
}

// checkPermissions is the part of authorize that asks the channel or group.
func (s *State) checkPermissions(ctx context.Context, profiles []persistence.VoiceProfile) ([]allowedUser, error) {
	if len(profiles) == 0 || s.place.IsZero() {
		return nil, nil
	}
	check := &protocol.CheckVoice{}
	for _, p := range profiles {
		check.Users = append(check.Users, p.User.ID)
		if p.IsInstanceOwner { // an instance owner needs no role to join
			check.Owners = append(check.Owners, p.User.ID)
		}
	}
	allowed, err := cluster.ReplyAs[protocol.VoiceAllowed](s.ask(ctx, string(s.place.Kind()), s.place.ID().String(), check))
	if err != nil {
		return nil, err
	}
	var list []allowedUser
	for _, p := range profiles {
		if i := slices.Index(allowed.Users, p.User.ID); i >= 0 {
			list = append(list, newAllowedUser(p, allowed, i))
		}
	}
	return list, nil
}

// parseTicket returns the id of a ticket. For invalid text it returns the zero id, which matches no ticket.
func parseTicket(text string) protocol.AnyID {
	id, _ := protocol.ParseID[protocol.AnyID](text)
	return id
}

// setMuted mutes or unmutes a user for the rest of the call. A reconciliation then applies the change to the media server.
func (s *State) setMuted(_ turn.Turn, request *protocol.SetVoiceMuted) (turn.Outcome, error) {
	_, shown := s.connections[request.User]
	_, claimed := s.claims[request.User]
	unlisted := claimed && s.outageSince == 0 // the media server answers, but does not list the user
	absent := !shown || unlisted              // the media server has no microphone to mute
	switch {
	case absent && request.Mute:
		return turn.Outcome{}, protocol.NotFound(protocol.ReasonParticipantNotFound, "Failed to mute participant")
	case absent && !s.muted[request.User]: // a muted user can be unmuted while absent
		return turn.Outcome{}, protocol.NotFound(protocol.ReasonParticipantNotFound, "Failed to unmute participant")
	}
	return turn.Await(func(ctx context.Context) error {
		return s.db.MuteInVoice(ctx, s.id, request.User, request.Mute)
	}, func(t turn.Turn) (turn.Outcome, error) {
		if request.Mute {
			s.muted[request.User] = true
		} else {
			delete(s.muted, request.User)
		}
		users := slices.Clone(s.users) // those in the call
		for i := range users {
			users[i].IsServerMuted = s.isMuted(users[i].ID, t.Now)
		}
		out := s.publish(t, users)
		out.Timers = []turn.Timer{{Msg: &protocol.VoiceHint{AskAtOnce: true}}} // a hint to this actor: reconcile now
		out.Reply = &protocol.VoiceMuted{Success: true}
		return out, nil
	})
}

// isMuted reports whether a moderator muted the user in this call, or the user is timed out or muted in the community.
func (s *State) isMuted(user protocol.UserID, now protocol.Instant) bool {
	return s.muted[user] || s.timeouts[user] > now
}
