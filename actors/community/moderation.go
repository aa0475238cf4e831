package community

import (
	"context"
	"encoding/json"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	errBanRank     = protocol.Forbidden(protocol.ReasonOutranked, "Cannot ban a user with equal or higher role")
	errTimeoutRank = protocol.Forbidden(protocol.ReasonOutranked, "Cannot timeout a user with equal or higher role")
	errNotMember   = protocol.NotFound(protocol.ReasonMemberNotFound, "User is not a member of this community")
	errNotBanned   = protocol.NotFound(protocol.ReasonNotBanned, "User is not banned")
	errOwnTimeout  = protocol.Forbidden(protocol.ReasonTargetIsSelf, "Cannot remove your own timeout")
	errNotTimedOut = protocol.NotFound(protocol.ReasonNotTimedOut, "User is not timed out")
)

func moderationReply(text string) *protocol.Moderated {
	return &protocol.Moderated{Success: true, Message: text}
}

// logMetadata returns the JSON object that the moderation log stores with a ban or a timeout.
func logMetadata(durationSeconds int, expiresAt *protocol.Instant) json.RawMessage {
	text, _ := json.Marshal(struct {
		DurationSeconds int               `json:"durationSeconds,omitempty"`
		ExpiresAt       *protocol.Instant `json:"expiresAt,omitempty"`
	}{durationSeconds, expiresAt}) // cannot fail for these types
	return text
}

// logEntry returns an entry of the moderation log for an action of the caller. Handlers add the errors with which the
// transaction fails: ErrIfOwner if the target is an instance owner, ErrIfAbsent if there is no ban or timeout to end.
func (s *State) logEntry(t turn.Turn, target protocol.UserID, action string, reason *string) persistence.ModerationAct {
	return persistence.ModerationAct{
		Community: s.id, Moderator: t.Caller.UserID, Target: target, Action: action,
		Reason: rules.TruncateReason(reason), At: t.Now,
	}
}

// refuseToModerateNonMember fails with errNotMember, or with errRank if the user is an instance owner, whom nobody outranks.
func (s *State) refuseToModerateNonMember(user protocol.UserID, errRank error) (turn.Outcome, error) {
	isOwner := func(ctx context.Context) (bool, error) { return s.db.IsInstanceOwner(ctx, user) }
	return refuseDependingOn(isOwner, errRank /* if true */, errNotMember /* if false */)
}

// banMember removes a member from the community and its alias groups. The members and the banned user get an
// event. The user cannot join again until the ban ends. Bans are stored in Postgres, not in State.
func (s *State) banMember(t turn.Turn, req protocol.BanMember) (turn.Outcome, error) {
	if err := rules.CheckExpiry("expiresAt", req.ExpiresAt, t.Now); err != nil {
		return turn.Outcome{}, err
	}
	if !s.outranks(t.Caller, req.UserID) {
		return turn.Outcome{}, errBanRank
	}
	if !s.roster.has(req.UserID) { // a user who is already banned is not a member either
		return s.refuseToModerateNonMember(req.UserID, errBanRank)
	}
	entry := s.logEntry(t, req.UserID, protocol.LogBan, req.Reason)
	entry.ErrIfOwner, entry.Metadata = errBanRank, logMetadata(0 /* no duration */, req.ExpiresAt)
	var until protocol.Instant // 0: forever
	if req.ExpiresAt != nil {
		until = *req.ExpiresAt
	}
	return turn.AwaitResult(func(ctx context.Context) (persistence.LostAccess, error) {
		return s.db.BanMember(ctx, t.Lease, entry, until)
	}, func(t turn.Turn, lost persistence.LostAccess) (turn.Outcome, error) {
		event := s.toMembersAnd(entry.Target, protocol.EventUserBanned.With(protocol.UserBanned{
			CommunityID: s.id, UserID: entry.Target, ModeratorID: entry.Moderator, Reason: entry.Reason,
			ExpiresAt: req.ExpiresAt,
		}))
		// memberRemoved takes the user out of the state and its topics. lost.Aliases are the user's former alias groups.
		return s.memberRemoved(t, entry.Target, lost.Aliases, moderationReply("User banned successfully"), event)
	})
}

// unbanMember ends a ban. It publishes nothing, because the list of members does not change.
func (s *State) unbanMember(t turn.Turn, req protocol.UnbanMember) (turn.Outcome, error) {
	entry := s.logEntry(t, req.UserID, protocol.LogUnban, req.Reason)
	entry.ErrIfAbsent = errNotBanned
	return turn.Await(func(ctx context.Context) error {
		return s.db.UnbanMember(ctx, t.Lease, entry)
	}, turn.ReplyWith(moderationReply("User unbanned successfully")))
}

// kickMember removes a member, who may join again.
func (s *State) kickMember(t turn.Turn, req protocol.KickMember) (turn.Outcome, error) {
	if !s.outranks(t.Caller, req.UserID) {
		return turn.Outcome{}, errKickRank
	}
	if !s.roster.has(req.UserID) {
		return s.refuseToModerateNonMember(req.UserID, errKickRank)
	}
	entry := s.logEntry(t, req.UserID, protocol.LogKick, req.Reason)
	entry.ErrIfOwner = errKickRank
	return turn.AwaitResult(func(ctx context.Context) (persistence.LostAccess, error) {
		return s.db.KickMember(ctx, t.Lease, entry)
	}, func(t turn.Turn, lost persistence.LostAccess) (turn.Outcome, error) {
		event := s.toMembersAnd(entry.Target, protocol.EventUserKicked.With(protocol.UserKicked{
			CommunityID: s.id, UserID: entry.Target, ModeratorID: entry.Moderator, Reason: entry.Reason,
		}))
		return s.memberRemoved(t, entry.Target, lost.Aliases, moderationReply("User kicked successfully"), event)
	})
}

// timeoutMember prevents a member from writing for some time. The reply comes when all channels enforce it.
func (s *State) timeoutMember(t turn.Turn, req protocol.TimeoutMember) (turn.Outcome, error) {
	if !s.outranks(t.Caller, req.UserID) {
		return turn.Outcome{}, errTimeoutRank
	}
	if !s.roster.has(req.UserID) {
		return s.refuseToModerateNonMember(req.UserID, errTimeoutRank)
	}
	until := t.Now + protocol.Instant(req.DurationSeconds)*1000 // an Instant counts milliseconds
	entry := s.logEntry(t, req.UserID, protocol.LogTimeout, req.Reason)
	entry.ErrIfOwner = errTimeoutRank
	entry.Metadata = logMetadata(req.DurationSeconds, &until)
	return turn.Await(func(ctx context.Context) error {
		return s.db.TimeoutMember(ctx, t.Lease, entry, until)
	}, func(t turn.Turn) (turn.Outcome, error) {
		s.timeouts[entry.Target] = until
		event := s.toMembers(protocol.EventUserTimedOut.With(protocol.UserTimedOut{
			CommunityID: s.id, UserID: entry.Target, ModeratorID: entry.Moderator, Reason: entry.Reason,
			DurationSeconds: req.DurationSeconds, ExpiresAt: until,
		}))
		success := turn.Outcome{Reply: moderationReply("User timed out successfully")}
		return s.invalidateAccess(t, []protocol.UserID{entry.Target}, replyIfAcknowledged(success), event)
	})
}

// removeTimeout ends a timeout. Moderators cannot end their own timeouts, unless they are instance owners.
func (s *State) removeTimeout(t turn.Turn, req protocol.RemoveTimeout) (turn.Outcome, error) {
	if req.UserID == t.Caller.UserID && !t.Caller.Owner && s.timeouts[req.UserID] > t.Now {
		return turn.Outcome{}, errOwnTimeout
	}
	entry := s.logEntry(t, req.UserID, protocol.LogRemoveTimeout, req.Reason)
	entry.ErrIfAbsent = errNotTimedOut
	return turn.Await(func(ctx context.Context) error {
		return s.db.RemoveTimeout(ctx, t.Lease, entry)
	}, func(t turn.Turn) (turn.Outcome, error) {
		delete(s.timeouts, entry.Target)
		event := s.toMembers(protocol.EventTimeoutRemoved.With(protocol.TimeoutRemoved{
			CommunityID: s.id, UserID: entry.Target, ModeratorID: entry.Moderator, Reason: entry.Reason,
		}))
		success := turn.Outcome{Reply: moderationReply("Timeout removed successfully")}
		return s.invalidateAccess(t, []protocol.UserID{entry.Target}, replyIfAcknowledged(success), event)
	})
}

func (s *State) timeoutStatus(t turn.Turn, req protocol.GetTimeout) (turn.Outcome, error) {
	status := &protocol.TimeoutStatus{}
	if until := s.timeouts[req.UserID]; until > t.Now {
		status.IsTimedOut, status.ExpiresAt = true, &until
	}
	return turn.Outcome{Reply: status}, nil
}
