package community

import (
	"context"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	errNoUserOrCommunity = protocol.NotFound(protocol.ReasonUserNotFound, "User or community not found")
	errAlreadyMember     = protocol.Conflict(protocol.ReasonAlreadyMember, "User is already a member of this community")
	errNoMembership      = protocol.NotFound(protocol.ReasonMemberNotFound, "Membership not found")
	errKickRank          = protocol.Forbidden(protocol.ReasonOutranked, "Cannot kick a user with equal or higher role")
	errLastAdminLeaves   = protocol.Conflict(protocol.ReasonLastAdmin, "The last Community Admin cannot leave: "+
		"give the role to another member or delete the community")
)

// addMember adds a user with the role Member, and recreates that role if it is missing. If the channel general is
// public, the user is also stored as its member, in order to keep access if the channel becomes private later.
func (s *State) addMember(t turn.Turn, req protocol.AddMember) (turn.Outcome, error) {
	return s.addMemberWith(t, req, "" /* no invite */)
}

func (s *State) addMemberWith(t turn.Turn, req protocol.AddMember, invite string) (turn.Outcome, error) {
	switch {
	case s.notFound: // the community does not exist
		return turn.Outcome{}, errNoUserOrCommunity
	case s.roster.has(req.UserID):
		return s.addExistingMember(req)
	}
	added := s.newMember(t, req.ID, req.UserID)
	added.Invite = invite
	return turn.AwaitResult(func(ctx context.Context) (persistence.AddedMember, error) {
		s.expectSocketsOf(ctx, req.UserID)
		return s.db.AddMember(ctx, t.Lease, added)
	}, func(t turn.Turn, stored persistence.AddedMember) (turn.Outcome, error) {
		returned := s.recordMember(req.UserID, added.Role, stored)
		out, err := s.publishMember(t, req.UserID, stored.Membership)
		out.Events = append(out.Events, returned...)
		out.Timers = append(out.Timers, s.recordNewcomer(stored.Newcomer, t.Now)...)
		out.Messages = slices.Concat(out.Messages, s.requestNameScreening(req.UserID), s.announceJoin(req.UserID, t.Now))
		return out, err
	})
}

// recordMember adds a stored member to the state, and returns the events about the roles and overrides that have come back.
func (s *State) recordMember(user protocol.UserID, role protocol.Role, stored persistence.AddedMember) []protocol.Event {
	s.addRole(role) // does nothing if the role exists
	s.roster.put(user, []protocol.RoleID{role.ID})
	s.setInstanceOwner(user, stored.IsInstanceOwner)
	s.recordPending(user, stored.Membership.Pending)
	return s.holdingsReturned(stored.Returned)
}

func (s *State) newMember(t turn.Turn, id protocol.AnyID, user protocol.UserID) persistence.NewMember {
	added := persistence.NewMember{
		Membership: protocol.Membership{ID: id, UserID: user, CommunityID: s.id, JoinedAt: t.Now},
		AddedBy:    t.Caller.UserID,
	}
	var exists bool
	if added.Role, exists = s.defaultRole(protocol.RoleMember); !exists {
		added.Role, added.CreateRole = rules.MemberRole(t.Now), true
	}
	return added
}

// admitMember adds a user who accepted an invite.
func (s *State) admitMember(t turn.Turn, m *protocol.AdmitMember) (turn.Outcome, error) {
	if s.areInvitesPaused(t.Now) && !s.roster.has(m.User) {
		return turn.Outcome{}, protocol.ErrInvitesPaused
	}
	return s.addMemberWith(t, protocol.AddMember{ID: m.ID, UserID: m.User, CommunityID: s.id}, m.Invite)
}

func (s *State) rejoin(t turn.Turn, req protocol.Rejoin) (turn.Outcome, error) {
	m := &protocol.AdmitMember{ID: req.ID, User: t.Caller.UserID}
	if s.roster.has(m.User) {
		return s.admitMember(t, m)
	}
	return turn.Await(func(ctx context.Context) error {
		return s.db.CheckMayRejoin(ctx, s.id, m.User)
	}, func(t turn.Turn) (turn.Outcome, error) { return s.admitMember(t, m) })
}

// addExistingMember fails with errAlreadyMember, unless the request is a retry. For a retry it publishes the member
// again and replies with the membership, because an earlier activation may have failed before it published the member.
func (s *State) addExistingMember(req protocol.AddMember) (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) (protocol.Membership, error) {
		s.expectSocketsOf(ctx, req.UserID)
		return s.db.Membership(ctx, s.id, req.UserID)
	}, func(t turn.Turn, m protocol.Membership) (turn.Outcome, error) {
		if m.ID != req.ID { // not a retry
			return turn.Outcome{}, errAlreadyMember
		}
		return s.publishMember(t, m.UserID, &m)
	})
}

// publishMember publishes a new member with the event roleAssigned, adds the member's sockets to the topics of the
// community, and replies.
func (s *State) publishMember(t turn.Turn, user protocol.UserID, reply any) (turn.Outcome, error) {
	return s.publishMemberAs(t, user, protocol.MemberChangeJoined, reply)
}

// publishMemberAs is publishMember with the change that bots receive.
func (s *State) publishMemberAs(t turn.Turn, user protocol.UserID, change string, reply any) (turn.Outcome, error) {
	role, _ := s.defaultRole(protocol.RoleMember) // zero if the community has no such role
	events := append([]protocol.Event{s.roleAssignedEvent(user, role)}, s.memberChangedEvents(t.Now, user, change)...)
	isFirstBot := s.isFirstBot(user)
	if isFirstBot {
		s.assumeAllChannelsCache() // also those that only instance owners use, and that therefore never ask
	}
	if wasRefused := s.refusedUsers.Remove(user); wasRefused || isFirstBot {
		// A channel may have cached that the user is not a member, or that there are no bots. It must drop that before the
		// sockets join.
		return s.invalidateAccess(t, []protocol.UserID{user}, func(turn.Turn, error) (turn.Outcome, error) {
			if !s.roster.has(user) { // removed in the meantime
				return turn.Outcome{Reply: reply}, nil
			}
			return s.joinTopicsThenReply(user, reply), nil
		}, events...)
	}
	out := s.joinTopicsThenReply(user, reply)
	out.Events = events
	if len(s.roster.members) <= protocol.MaxNotifiedByDefault+1 { // in a crowd, a newcomer's own level can wait for a minute
		out = s.outdateListeners(out)
	}
	return out, nil
}

func (s *State) getMember(t turn.Turn, req protocol.GetMember) (turn.Outcome, error) {
	if !s.roster.has(req.UserID) {
		return turn.Outcome{}, errNoMembership
	}
	return authorizeMemberRead(s, t, req)
}

// authorizeMemberRead allows package service to read members from Postgres. It handles requests of several types.
func authorizeMemberRead[Req any](s *State, _ turn.Turn, _ Req) (turn.Outcome, error) {
	return turn.Outcome{Reply: &protocol.MembersGrant{CommunityID: s.id}}, nil
}

const reloadRetryDelay = time.Second

// reloadMember reads a membership that another actor has changed in Postgres. If the read fails, a timer retries it.
func (s *State) reloadMember(_ turn.Turn, m *protocol.ReloadMember) (turn.Outcome, error) {
	return turn.Outcome{Task: func(ctx context.Context) (turn.Continuation, error) {
		rows, err := s.db.Member(ctx, s.id, m.User)
		if rows.Membership != nil {
			s.expectSocketsOf(ctx, m.User)
		}
		return func(t turn.Turn) (turn.Outcome, error) {
			if err != nil {
				return turn.Outcome{Timers: []turn.Timer{{After: reloadRetryDelay, Msg: m}}}, err
			}
			return s.memberReloaded(t, m, rows)
		}, nil // returning err here would skip the function above, and so the retry
	}}, nil
}

// memberReloaded updates the state with the rows that reloadMember has read. If the member has lost a right, it
// invalidates the cached rights. Otherwise it publishes the member, who may be new.
func (s *State) memberReloaded(t turn.Turn, m *protocol.ReloadMember, rows persistence.MemberRows) (turn.Outcome, error) {
	user := m.User
	if rows.Membership == nil { // the account was deleted, or was a placeholder that is merged into another account
		var events []protocol.Event
		if m.AccountDeleted && s.roster.has(user) { // no event fits better: userKicked makes clients reload the member list
			payload := protocol.UserKicked{CommunityID: s.id, UserID: user, ModeratorID: user}
			events = append(events, s.toMembers(protocol.EventUserKicked.With(payload)))
		}
		if m.AccountDeleted {
			s.forgetEmojiCreator(user)
			s.forgetStickerCreator(user)
		}
		s.reloadOverridesOfMember(user, rows.Overrides)
		return s.memberRemoved(t, user, nil /* no alias groups */, nil /* reply */, events...)
	}
	before, sightChange := s.member(user), s.watchSightOf(user)
	ids := make([]protocol.RoleID, len(rows.Roles))
	for i, r := range rows.Roles {
		s.addRole(r)
		ids[i] = r.ID
	}
	s.roster.put(user, ids)
	s.setInstanceOwner(user, rows.IsInstanceOwner)
	s.recordPending(user, rows.Membership.Pending)
	if rows.Newcomer != nil && rows.Newcomer.Released { // possibly by claiming a placeholder
		s.newcomers[user] = *rows.Newcomer
	}
	renamed := s.changeNickname(user, protocol.ValueOr(rows.Membership.Nickname, ""))
	ownership := slices.Concat(s.regainOwnership(user, rows), s.endLostOwnership(user))
	for _, members := range s.privateMembers {
		delete(members, user)
	}
	s.recordListed(rows.Listed...)
	overridesChanged := s.reloadOverridesOfMember(user, rows.Overrides)
	after := s.member(user)
	gained := after.RoleActions.Without(before.RoleActions)
	isNewlyTimedOut := rows.TimedOutUntil > max(s.timeouts[user], t.Now) // by claiming a placeholder
	if isNewlyTimedOut {
		s.timeouts[user] = rows.TimedOutUntil
	}
	mayHaveLost := overridesChanged || isNewlyTimedOut || !s.actionsAtStake(before, after).Without(gained).IsEmpty()
	if before.Joined && mayHaveLost {
		out, err := s.invalidateAccess(t, []protocol.UserID{user}, replyIfAcknowledged(turn.Outcome{} /* success */),
			s.withMemberUpdate(t.Now, user, slices.Concat(renamed, ownership)...)...)
		return s.publishSight(out, sightChange()), err
	}
	change := protocol.MemberChangeUpdated
	if !before.Joined || m.Registered { // an activation that began after the registration has loaded the member
		change = protocol.MemberChangeJoined
	}
	out, err := s.publishMemberAs(t, user, change, nil /* reply */)
	out.Events = slices.Concat(out.Events, renamed, ownership)
	if before.Joined && (len(renamed) > 0 || !slices.Equal(before.Roles, after.Roles)) {
		out.Messages = append(out.Messages, s.outdateSender(user)...)
	}
	out.Messages = append(out.Messages, s.requestNameScreening(user)...)
	if change == protocol.MemberChangeJoined {
		out.Timers = append(out.Timers, s.recordNewcomer(rows.Newcomer, t.Now)...)
	}
	if m.Registered {
		out.Messages = append(out.Messages, s.announceJoin(user, t.Now)...)
	}
	return out, err
}

// authorizeClaimLink allows package service to create a link with which a person can claim a placeholder. Postgres
// refuses members who are not placeholders.
func (s *State) authorizeClaimLink(_ turn.Turn, req protocol.MakeMemberClaimLink) (turn.Outcome, error) {
	if !s.roster.has(req.UserID) {
		return turn.Outcome{}, errNoMembership
	}
	return turn.Outcome{Reply: &protocol.ClaimLinkGrant{}}, nil
}

// memberRemoved updates the state after a membership was deleted, and publishes the events. It removes the user's
// sockets from the topics, makes the channels drop the user's cached rights, and then replies.
func (s *State) memberRemoved(
	t turn.Turn, user protocol.UserID, aliasGroups []protocol.AliasGroupID, reply any, events ...protocol.Event,
) (turn.Outcome, error) {
	events = slices.Concat(events, s.forgetMember(t.Now, user))
	out, err := s.invalidateAccess(t, []protocol.UserID{user}, func(_ turn.Turn, err error) (turn.Outcome, error) {
		if s.roster.has(user) { // the user has joined again in the meantime
			return turn.Outcome{Reply: reply}, err
		}
		// Remove the sockets a second time: one that was connecting may have joined the topics in the meantime.
		return askUserThenReply(user, s.leaveMessage(aliasGroups), reply, err), nil
	}, events...)
	// Remove the sockets at once, because the function above runs only after the channels acknowledge, which may take seconds.
	leave := protocol.MoveSockets{SocketsOf: protocol.UserTopic(user), Leave: s.allTopics(aliasGroups)}
	out.MoveSockets = append(out.MoveSockets, leave)
	return out, err
}

// forgetMember removes a user from the state, and returns the events about what goes with the membership.
func (s *State) forgetMember(now protocol.Instant, user protocol.UserID) []protocol.Event {
	s.roster.remove(user)
	s.dropOverridesOfMember(user, true /* keepDenials */)
	for _, members := range s.privateMembers {
		delete(members, user)
	}
	delete(s.online, user)
	delete(s.instanceOwners, user)
	delete(s.pending, user)
	delete(s.newcomers, user)
	return slices.Concat(s.changeNickname(user, ""), s.dropRoleOfBot(user), s.endLostOwnership(user),
		s.memberChangedEvents(now, user, protocol.MemberChangeLeft))
}

// allTopics returns the topics of the community, its channels and the given alias groups.
func (s *State) allTopics(aliases []protocol.AliasGroupID) []protocol.Topic {
	return s.leaveMessage(aliases).Topics()
}

// leaveMessage returns the message that makes the actor of a former member remove the user's sockets from allTopics.
func (s *State) leaveMessage(aliases []protocol.AliasGroupID) *protocol.MemberLeft {
	return &protocol.MemberLeft{Community: s.id, Channels: s.channelIDs(), Aliases: aliases}
}

// removeMember removes a member of a lower rank. Callers may also remove themselves.
func (s *State) removeMember(t turn.Turn, req protocol.RemoveMember) (turn.Outcome, error) {
	switch {
	case !s.roster.has(req.UserID):
		return turn.Outcome{}, errNoMembership
	case req.UserID == t.Caller.UserID:
		return s.leaveCommunity(t, protocol.LeaveCommunity{CommunityID: s.id})
	case !s.outranks(t.Caller, req.UserID):
		return turn.Outcome{}, errKickRank
	}
	return s.removeByModerator(t, req.UserID)
}

func (s *State) removeByModerator(t turn.Turn, user protocol.UserID) (turn.Outcome, error) {
	act := s.newAct(t, user, protocol.LogKick, nil /* reason */)
	act.ErrIfOwner = errKickRank
	return s.removeBySanction(act, nil /* until */, nil /* reply */, func(ctx context.Context) (persistence.LostAccess, error) {
		return s.db.KickMember(ctx, t.Lease, act)
	})
}

// leaveCommunity removes the caller. The last admin cannot leave, because nobody could manage the community any more.
func (s *State) leaveCommunity(t turn.Turn, _ protocol.LeaveCommunity) (turn.Outcome, error) {
	user := t.Caller.UserID
	if !s.roster.has(user) {
		return turn.Outcome{}, errNoMembership
	}
	if s.isOwner(user) {
		return turn.Outcome{}, errOwnerLeaves
	}
	// Only the caller's own devices get this event. It makes them load their list of communities again.
	payload := protocol.UserKicked{CommunityID: s.id, UserID: user, ModeratorID: user, Left: true}
	e := protocol.EventUserKicked.With(payload).To(protocol.UserTopic(user))
	return turn.AwaitResult(func(ctx context.Context) (persistence.LostAccess, error) {
		return s.db.LeaveCommunity(ctx, t.Lease, s.id, user, errLastAdminLeaves)
	}, func(t turn.Turn, lost persistence.LostAccess) (turn.Outcome, error) {
		return s.memberRemoved(t, user, lost.Aliases, nil /* reply */, e)
	})
}

// outranks reports whether the caller may act on a member. Package persistence checks again whether the member is an
// instance owner, and protects those also from other instance owners.
func (s *State) outranks(caller protocol.Caller, member protocol.UserID) bool {
	return rules.Outranks(s.callerStanding(caller), s.standing(member))
}

func (s *State) channelIDs() []protocol.ChannelID {
	ids := make([]protocol.ChannelID, len(s.channels))
	for i, c := range s.channels {
		ids[i] = c.ID
	}
	return ids
}

var memberManagement = protocol.NewActionSet(protocol.ActionCreateMember, protocol.ActionUpdateMember, protocol.ActionManageNicknames,
	protocol.ActionKickUser, protocol.ActionBanUser, protocol.ActionTimeoutUser)

// authorizeBrowsing is for staff only, because a filter can read every member.
func (s *State) authorizeBrowsing(t turn.Turn, req protocol.BrowseMembers) (turn.Outcome, error) {
	if !t.Caller.Owner && memberManagement.Without(s.callerActions(t.Caller)) == memberManagement {
		return turn.Outcome{}, protocol.ErrForbidden
	}
	return authorizeMemberRead(s, t, req)
}
