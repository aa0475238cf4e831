package community

import (
	"context"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	errBanRank     = protocol.Forbidden(protocol.ReasonOutranked, "Cannot ban a user with equal or higher role")
	errTimeoutRank = protocol.Forbidden(protocol.ReasonOutranked, "Cannot timeout a user with equal or higher role")
	errNotMember   = protocol.NotFound(protocol.ReasonMemberNotFound, "User is not a member of this community")
	errLiftRank    = protocol.Forbidden(protocol.ReasonOutranked, "Cannot remove the timeout of a user with equal or higher role")
	errFormerRank  = protocol.Forbidden(protocol.ReasonOutranked, "Cannot change the sanction of a user who had an equal or higher role")
	errNotBanned   = protocol.NotFound(protocol.ReasonNotBanned, "User is not banned")
	errBanIsLonger = protocol.Forbidden(protocol.ReasonBanIsLonger, "User is already banned for longer. Shortening a ban needs UNBAN_USER")
	errOwnTimeout  = protocol.Forbidden(protocol.ReasonTargetIsSelf, "Cannot remove your own timeout")
	errNotTimedOut = protocol.NotFound(protocol.ReasonNotTimedOut, "User is not timed out")

	errShortTimeout = protocol.Invalid([]protocol.FieldError{{Field: "durationSeconds", Rule: "min", Message: "durationSeconds must not be less than 60"}})
)

func moderationReply(text string) *protocol.Moderated {
	return &protocol.Moderated{Success: true, Message: text}
}

// newAct returns an act of the caller. Handlers add the errors with which the
// transaction fails: ErrIfOwner if the target is an instance owner, ErrIfUnchanged if there is no ban or timeout to end.
func (s *State) newAct(t turn.Turn, target protocol.UserID, action string, reason *string) persistence.ModerationAct {
	return persistence.ModerationAct{
		Community: s.id, Moderator: t.Caller.UserID, Target: target, Action: action,
		Reason: rules.TruncateReason(reason), At: t.Now, Limit: s.rankLimit(t.Caller),
	}
}

// rankLimit says which sanctions are beyond the caller. The current rank isn't enough to go by: a ban removes the roles, and so
// does leaving.
func (s *State) rankLimit(caller protocol.Caller) persistence.RankLimit {
	limit := persistence.RankLimit{Err: errFormerRank}
	actor := s.callerStanding(caller)
	for _, role := range s.roles {
		if !s.roster.order.MayLift(actor, role) {
			limit.Roles = append(limit.Roles, role.ID)
		}
	}
	return limit
}

// refuseToModerateNonMember fails with errNotMember, or with errRank if the user is an instance owner, whom nobody outranks.
func (s *State) refuseToModerateNonMember(user protocol.UserID, errRank error) (turn.Outcome, error) {
	isOwner := func(ctx context.Context) (bool, error) { return s.db.IsInstanceOwner(ctx, user) }
	return refuseDependingOn(isOwner, errRank /* if true */, errNotMember /* if false */)
}

// banMember prevents a user from joining until the ban ends, and removes a member from the community and its alias
// groups, with the bots that they own. Bans are stored in Postgres, not in State. Package job deletes the messages.
func (s *State) banMember(t turn.Turn, req protocol.BanMember) (turn.Outcome, error) {
	if err := rules.CheckExpiry("expiresAt", req.ExpiresAt, t.Now); err != nil {
		return turn.Outcome{}, err
	}
	if !s.outranks(t.Caller, req.UserID) {
		return turn.Outcome{}, errBanRank
	}
	act := s.newAct(t, req.UserID, protocol.LogBan, req.Reason)
	act.ErrIfOwner = errBanRank
	act.ErrIfNoUser = errNoUser
	act.Cleanup.Since = protocol.CleanupSince(req.DeleteMessageSeconds, t.Now)
	act.LowerBots = s.botsBelow(t.Caller)
	terms := persistence.BanTerms{Until: protocol.ValueOr(req.ExpiresAt, 0)}
	if !s.callerActions(t.Caller).Has(protocol.ActionUnbanUser) {
		terms.ErrIfShorter = errBanIsLonger
	}
	return s.removeBySanction(act, req.ExpiresAt, moderationReply("User banned successfully"),
		func(ctx context.Context) (persistence.LostAccess, error) {
			return s.db.BanMember(ctx, t.Lease, act, terms)
		})
}

// removeBySanction stores a kick or a ban that ends at until, and takes its target out of the state and its topics.
func (s *State) removeBySanction(
	act persistence.ModerationAct, until *protocol.Instant, reply any, store func(context.Context) (persistence.LostAccess, error),
) (turn.Outcome, error) {
	var lost persistence.LostAccess
	return s.awaitSanction(func(ctx context.Context) (err error) {
		lost, err = store(ctx)
		return err
	}, func(t turn.Turn, logReaders []protocol.UserID) (out turn.Outcome, err error) {
		removals := append([]sanction{s.removal(act, until)}, s.botKicks(act, lost.Bots)...)
		out.Reply = reply
		if len(lost.Bots) > 0 {
			out, err = s.membersRemoved(t, []protocol.UserID{act.Target}, lost, reply)
		} else if s.roster.has(act.Target) {
			out, err = s.memberRemoved(t, act.Target, lost.Aliases, reply)
		}
		return s.withSanctionEvents(out, t.Now, logReaders, removals...), err
	})
}

// unbanMember ends a ban. The user does not become a member again.
func (s *State) unbanMember(t turn.Turn, req protocol.UnbanMember) (turn.Outcome, error) {
	act := s.newAct(t, req.UserID, protocol.LogUnban, req.Reason)
	act.ErrIfUnchanged = errNotBanned
	return s.awaitSanction(func(ctx context.Context) error {
		return s.db.UnbanMember(ctx, t.Lease, act)
	}, func(t turn.Turn, logReaders []protocol.UserID) (turn.Outcome, error) {
		out := turn.Outcome{Reply: moderationReply("User unbanned successfully")}
		return s.withSanctionEvents(out, t.Now, logReaders, s.endOfBan(act)), nil
	})
}

// kickMember removes a member, who may join again.
func (s *State) kickMember(t turn.Turn, req protocol.KickMember) (turn.Outcome, error) {
	if !s.outranks(t.Caller, req.UserID) {
		return turn.Outcome{}, errKickRank
	}
	if !s.roster.has(req.UserID) {
		return s.refuseToModerateNonMember(req.UserID, errKickRank)
	}
	cleanup, err := s.cleanupTerms(t, req.DeleteMessageSeconds)
	if err != nil {
		return turn.Outcome{}, err
	}
	act := s.newAct(t, req.UserID, protocol.LogKick, req.Reason)
	act.ErrIfOwner = errKickRank
	act.Cleanup = cleanup
	return s.removeBySanction(act, nil /* until */, moderationReply("User kicked successfully"),
		func(ctx context.Context) (persistence.LostAccess, error) { return s.db.KickMember(ctx, t.Lease, act) })
}

// timeoutMember prevents a member from writing and moderating for some time. The reply comes when all channels enforce it.
func (s *State) timeoutMember(t turn.Turn, req protocol.TimeoutMember) (turn.Outcome, error) {
	if req.DurationSeconds < 60 && !t.Caller.Bot { // filters against spam use a few seconds
		return turn.Outcome{}, errShortTimeout
	}
	if !s.outranks(t.Caller, req.UserID) {
		return turn.Outcome{}, errTimeoutRank
	}
	if !s.roster.has(req.UserID) {
		return s.refuseToModerateNonMember(req.UserID, errTimeoutRank)
	}
	return s.startTimeout(t, req, moderationReply("User timed out successfully"))
}

// startTimeout stores and publishes a timeout that is allowed.
func (s *State) startTimeout(t turn.Turn, req protocol.TimeoutMember, reply any) (turn.Outcome, error) {
	cleanup, err := s.cleanupTerms(t, req.DeleteMessageSeconds)
	if err != nil {
		return turn.Outcome{}, err
	}
	until := t.Now + protocol.Instant(req.DurationSeconds)*1000 // an Instant counts milliseconds
	act := s.newAct(t, req.UserID, protocol.LogTimeout, req.Reason)
	act.ErrIfOwner = errTimeoutRank
	act.Cleanup = cleanup
	return s.awaitSanction(func(ctx context.Context) error {
		return s.db.TimeoutMember(ctx, t.Lease, act, until)
	}, func(t turn.Turn, logReaders []protocol.UserID) (turn.Outcome, error) {
		s.timeouts[act.Target] = until
		return s.timeoutChanged(t, act, logReaders, reply, func(by protocol.UserID, reason *string) protocol.Event {
			return protocol.EventUserTimedOut.With(protocol.UserTimedOut{
				CommunityID: s.id, UserID: act.Target, ModeratorID: by, Reason: reason,
				DurationSeconds: req.DurationSeconds, ExpiresAt: until,
			})
		})
	})
}

// timeoutChanged publishes the start or end of a timeout, and replies when all channels know of it.
func (s *State) timeoutChanged(
	t turn.Turn, act persistence.ModerationAct, logReaders []protocol.UserID, reply any,
	event func(protocol.UserID, *string) protocol.Event,
) (turn.Outcome, error) {
	success := turn.Outcome{Reply: reply}
	out, err := s.invalidateAccess(t, []protocol.UserID{act.Target}, replyIfAcknowledged(success), s.withMemberUpdate(t.Now, act.Target)...)
	return s.withSanctionEvents(out, t.Now, logReaders, sanction{act: act, event: event, reachesTarget: s.roster.has(act.Target)}), err
}

// removeTimeout ends the timeout of a user with a lower rank. Only instance owners can end their own.
func (s *State) removeTimeout(t turn.Turn, req protocol.RemoveTimeout) (turn.Outcome, error) {
	if s.timeouts[req.UserID] > t.Now && !s.outranks(t.Caller, req.UserID) {
		if req.UserID == t.Caller.UserID {
			return turn.Outcome{}, errOwnTimeout
		}
		return turn.Outcome{}, errLiftRank
	}
	act := s.newAct(t, req.UserID, protocol.LogRemoveTimeout, req.Reason)
	act.ErrIfUnchanged = errNotTimedOut
	return s.awaitSanction(func(ctx context.Context) error {
		return s.db.RemoveTimeout(ctx, t.Lease, act)
	}, func(t turn.Turn, logReaders []protocol.UserID) (turn.Outcome, error) {
		delete(s.timeouts, act.Target)
		s.autoMod.repeats.Forget(act.Target)
		reply := moderationReply("Timeout removed successfully")
		return s.timeoutChanged(t, act, logReaders, reply, func(by protocol.UserID, reason *string) protocol.Event {
			return protocol.EventTimeoutRemoved.With(protocol.TimeoutRemoved{
				CommunityID: s.id, UserID: act.Target, ModeratorID: by, Reason: reason,
			})
		})
	})
}

func (s *State) timeoutStatus(t turn.Turn, req protocol.GetTimeout) (turn.Outcome, error) {
	until := s.timedOutUntil(req.UserID, t.Now)
	return turn.Outcome{Reply: &protocol.TimeoutStatus{IsTimedOut: until != nil, ExpiresAt: until}}, nil
}

// timedOutUntil returns the end of a user's current timeout, or nil.
func (s *State) timedOutUntil(user protocol.UserID, now protocol.Instant) *protocol.Instant {
	if until := s.timeouts[user]; until > now {
		return new(until)
	}
	return nil
}
