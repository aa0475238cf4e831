package dm

import (
	"context"
	"fmt"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/rules/automod"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	errNoGroup    = protocol.NotFound(protocol.ReasonDMNotFound, "DM group not found")
	errBlocked    = protocol.Forbidden(protocol.ReasonDMBlocked, protocol.ErrForbidden.Message)
	errPin        = protocol.Forbidden(protocol.ReasonNotPossibleInDM, "Cannot pin direct messages")
	errUnpin      = protocol.Forbidden(protocol.ReasonNotPossibleInDM, "Cannot unpin direct messages")
	errModerate   = protocol.Forbidden(protocol.ReasonNotPossibleInDM, "Cannot delete direct messages as moderator")
	errPairUpdate = protocol.Forbidden(protocol.ReasonGroupDMRequired, "A 1:1 DM has no name and no picture")
	errPairAdd    = protocol.Forbidden(protocol.ReasonGroupDMRequired, "Cannot add members to a 1:1 DM")
	errTooLarge   = protocol.Conflict(protocol.ReasonDMGroupFull, fmt.Sprintf("A DM group can have at most %d members", protocol.MaxGroupMembers))
)

// authorize says whether the caller may use an operation. Package turn calls it before the handler. Former members may
// delete their own messages, so authorize lets everybody delete, and package conversation refuses all but the author.
func (s *State) authorize(t turn.Turn, op *protocol.Operation) turn.Verdict {
	deletesMessage := s.group != nil && op == &protocol.MessageDelete.Operation // s.group is nil if the group does not exist
	verdict := turn.Verdict{Allowed: s.isMember(t.Caller.UserID) || deletesMessage}
	usesRefusals := op.Method != "GET" || op == &protocol.DirectRefusalGet.Operation
	if verdict.Allowed && usesRefusals && s.refusalsExpired(t.Caller.UserID, t.Now) {
		return s.awaitRefresh()
	}
	if verdict.Allowed && s.isFirstContact(op) {
		return s.awaitCounting(t.Caller.UserID)
	}
	if verdict.Allowed || !t.Caller.Owner {
		return verdict
	}
	switch op { // instance owners expect to be allowed everything, so send them the reason instead of only "forbidden"
	case &protocol.DirectGet.Operation, &protocol.DirectMessages.Operation, &protocol.DirectAdd.Operation:
		verdict.Err = protocol.ErrNotInGroup
	case &protocol.MessagePin.Operation:
		verdict.Err = errPin
	case &protocol.MessageUnpin.Operation:
		verdict.Err = errUnpin
	case &protocol.MessageDeleteByModerator.Operation, &protocol.ReactionClear.Operation:
		verdict.Err = errModerate
	}
	return verdict
}

func (s *State) isMember(user protocol.UserID) bool {
	return s.group != nil && slices.Contains(s.group.Members, user)
}

// refuse returns a handler that always returns err, for operations that groups do not have.
func refuse[Req any](err error) func(*State, turn.Turn, Req) (turn.Outcome, error) {
	return func(*State, turn.Turn, Req) (turn.Outcome, error) { return turn.Outcome{}, err }
}

// Package conversation calls the following methods, which implement conversation.Rules.

// CheckExists returns an error if the group was deleted or never existed.
func (s *State) CheckExists() error {
	if s.group == nil {
		return errNoGroup
	}
	return nil
}

// SlowsThreads is false, because a group has no slow mode.
func (s *State) SlowsThreads() bool { return false }

// RenewAccess asks nothing, because a group knows its members.
func (s *State) RenewAccess(turn.Turn) turn.Verdict { return turn.Verdict{} }

// CheckStillAllowed checks again that the caller is a member, for a request that has waited for Postgres.
func (s *State) CheckStillAllowed(c protocol.Caller, _ protocol.Action) error {
	if !s.isMember(c.UserID) {
		return protocol.ErrForbidden
	}
	return nil
}

// CheckOperation implements conversation.Rules.
func (s *State) CheckOperation(c protocol.Caller, op *protocol.Operation) error {
	return s.CheckStillAllowed(c, op.Permission)
}

// CheckSend refuses a new message in the same case as CheckChange. It checks nothing else: groups have no slow mode.
func (s *State) CheckSend(t turn.Turn, _ protocol.Instant) error { return s.CheckChange(t) }

// CheckChange refuses all writing, even edits and reactions, if the group has two members, and a block or their
// privacy settings forbid it.
func (s *State) CheckChange(t turn.Turn) error {
	if s.isBlocked() {
		return errBlocked
	}
	return s.checkPrivacy(t.Caller.UserID)
}

// ActionsOf returns the caller's permissions as a moderator: none, because groups have no moderators.
func (s *State) ActionsOf(protocol.Caller) protocol.ActionSet { return protocol.ActionSet{} }

// Community returns the zero id, because groups belong to no community.
func (s *State) Community() protocol.CommunityID { return protocol.CommunityID{} }

// HasBots implements conversation.Rules.
func (s *State) HasBots() bool { return s.group != nil && s.group.HasBots }

// IsWatched implements conversation.Rules.
func (s *State) IsWatched(turn.Turn) bool { return false }

// IsScreened implements conversation.Rules.
func (s *State) IsScreened() bool { return false }

// MemberOf implements conversation.Rules.
func (s *State) MemberOf(protocol.UserID) *protocol.SenderMember { return nil }

// Screen implements conversation.Rules. AutoMod doesn't read direct messages.
func (s *State) Screen(protocol.Caller) (automod.Screen, error) { return automod.Screen{}, nil }

// FollowsAccess implements conversation.Rules.
func (s *State) FollowsAccess() bool { return true }

// Members implements conversation.Rules.
func (s *State) Members() []protocol.UserID {
	if s.group == nil {
		return nil
	}
	return s.group.Members
}

// isBlocked reports whether nobody may write, because the group has two members and one blocks the other.
func (s *State) isBlocked() bool {
	return s.group != nil && s.group.Blocked && len(s.group.Members) <= 2 // Blocked may stay set after the group has grown
}

// updateBlock reads from Postgres whether a block applies, and whom the privacy settings refuse. It runs after a change
// of either, and when two members remain.
func (s *State) updateBlock(_ turn.Turn, m *protocol.PairBlocked) (turn.Outcome, error) {
	if s.group == nil {
		return turn.Outcome{}, nil
	}
	if m.Blocked { // apply a new block at once, because the read may fail
		s.group.Blocked = true
	}
	var refusals persistence.GroupRefusals
	return turn.AwaitResult(func(ctx context.Context) (blocked bool, err error) {
		if refusals, err = s.db.GroupRefusals(ctx, s.id); err != nil {
			return false, err
		}
		return s.db.IsGroupBlocked(ctx, s.id)
	}, func(t turn.Turn, blocked bool) (turn.Outcome, error) {
		s.group.Blocked, s.group.Refusals, s.refusalsReadAt = blocked, refusals, t.Now
		if !blocked && len(refusals.NotAccepted)+len(refusals.ByOwnSetting) == 0 {
			return turn.Outcome{}, nil
		}
		return s.call.WithPermissionCheck(turn.Outcome{}), nil // the voice room rechecks who may stay in the call
	})
}

// getGroup replies with a grant, which lets the caller's node read the group from Postgres, once queued writes are done.
func (s *State) getGroup(turn.Turn, protocol.GetDirect) (turn.Outcome, error) {
	return turn.Outcome{Reply: &protocol.DirectGrant{ID: s.id}, ReplyWhenStored: true}, nil
}

// updateGroup changes the name, the picture or both. Every member may do that.
func (s *State) updateGroup(t turn.Turn, req protocol.UpdateDirect) (turn.Outcome, error) {
	switch {
	case !s.group.IsGroup:
		return turn.Outcome{}, errPairUpdate
	case s.isBlocked(): // otherwise the name could carry messages past the block
		return turn.Outcome{}, protocol.ErrForbidden
	}
	if err := s.checkPrivacy(t.Caller.UserID); err != nil {
		return turn.Outcome{}, err
	}
	if err := t.Base.Merge(&req, map[string]any{"name": s.group.Name, "avatar": s.group.Avatar}); err != nil {
		return turn.Outcome{}, err
	}
	avatar, err := rules.PictureID(req.Avatar)
	if err != nil {
		return turn.Outcome{}, err
	}
	old, updated := *s.group, *s.group
	updated.Name, updated.Avatar = req.Name.Or(old.Name), avatar.Or(old.Avatar) // an absent field keeps its old value
	if updated.Name != nil && *updated.Name == "" {
		updated.Name = nil // the group has no name any more
	}
	return turn.Await(func(ctx context.Context) error {
		return s.db.UpdateGroup(ctx, t.Lease, s.id, old, updated, t.Caller.UserID, t.Now) // also deletes the old picture
	}, func(turn.Turn) (turn.Outcome, error) {
		s.group.Name, s.group.Avatar = updated.Name, updated.Avatar
		return s.publishMembers(turn.Outcome{Reply: &protocol.DirectGrant{ID: s.id}}), nil
	})
}

// joinOpenedGroup runs when a user has opened this group, which may be new. It adds the sockets of m.Users to the topic.
// A user who had left a pair becomes a member again.
func (s *State) joinOpenedGroup(t turn.Turn, m *protocol.GroupOpened) (turn.Outcome, error) {
	if s.group == nil {
		return turn.Outcome{}, errNoGroup
	}
	returning := s.nonMembers(m.Users)
	if len(returning) == 0 {
		return s.joinTopic(m.Users), nil
	}
	if !s.belongToPair(returning) { // other groups do not take back members who have left
		return turn.Outcome{}, protocol.ErrForbidden
	}
	return turn.Await(func(ctx context.Context) error {
		return s.db.ReturnToGroup(ctx, t.Lease, s.id, returning, t.Now)
	}, func(turn.Turn) (turn.Outcome, error) {
		return s.applyAddedMembers(returning, s.joinTopic(m.Users)), nil
	})
}

// applyAddedMembers adds stored new members to the state, and adds an event with all members to out.
func (s *State) applyAddedMembers(added []protocol.UserID, out turn.Outcome) turn.Outcome {
	s.group.Members, s.refusalsReadAt = slices.Concat(s.group.Members, added), 0
	out.Events = append(out.Events, s.membersAdded(added))
	return s.publishMembers(out)
}

// belongToPair reports whether the group is a pair, and each of the users is one of its two original members.
func (s *State) belongToPair(users []protocol.UserID) bool {
	isStranger := func(u protocol.UserID) bool { return !slices.Contains(s.group.Pair[:], u) }
	return !s.group.Pair[0].IsZero() && !slices.ContainsFunc(users, isStranger) // the ids are zero unless this is a pair
}

func (s *State) nonMembers(users []protocol.UserID) (list []protocol.UserID) {
	for _, u := range users {
		if !s.isMember(u) && !slices.Contains(list, u) {
			list = append(list, u)
		}
	}
	return list
}

func (s *State) topics() []protocol.Topic { return []protocol.Topic{protocol.GroupTopic(s.id)} }

func (s *State) joinTopic(users []protocol.UserID) turn.Outcome {
	out := turn.Outcome{MoveSockets: make([]protocol.MoveSockets, len(users))}
	for i, u := range users {
		out.MoveSockets[i] = protocol.MoveSockets{SocketsOf: protocol.UserTopic(u), Join: s.topics()}
	}
	return out
}

// addMembers adds users to a group. Users who are members already are ignored.
func (s *State) addMembers(t turn.Turn, req protocol.AddDirectMembers) (turn.Outcome, error) {
	added := s.nonMembers(req.UserIDs)
	switch {
	case !s.group.IsGroup:
		return turn.Outcome{}, errPairAdd
	case s.isBlocked(): // with a third member the block would have no effect
		return turn.Outcome{}, protocol.ErrForbidden
	case len(added) == 0:
		return turn.Outcome{Reply: &protocol.DirectGrant{ID: s.id}}, nil
	case len(s.group.Members)+len(added) > protocol.MaxGroupMembers:
		return turn.Outcome{}, errTooLarge
	}
	if err := s.checkPrivacy(t.Caller.UserID); err != nil { // a third member would lift the refusal
		return turn.Outcome{}, err
	}
	var changes []persistence.MemberChange
	return turn.AwaitResult(func(ctx context.Context) (hasBots bool, err error) {
		if changes, err = s.db.AddToGroup(ctx, t.Lease, s.id, t.Caller.UserID, added, t.Now); err != nil {
			return false, err
		}
		hasBots, readErr := s.db.GroupHasBots(ctx, s.id)
		return hasBots || readErr != nil, nil // a wrong true only costs events that reach nobody
	}, func(t turn.Turn, hasBots bool) (turn.Outcome, error) {
		s.group.HasBots = hasBots
		out := s.joinTopic(added)
		out.Reply = &protocol.DirectGrant{ID: s.id}
		return s.conversation.PostMemberChanges(t, changes, s.applyAddedMembers(added, out)), nil
	})
}

// leaveGroup ends the caller's membership. If two members remain and one blocks the other, they can no longer write.
func (s *State) leaveGroup(t turn.Turn, _ protocol.LeaveDirect) (turn.Outcome, error) {
	user := t.Caller.UserID
	var changes []persistence.MemberChange
	return turn.AwaitResult(func(ctx context.Context) (blocked bool, err error) {
		if changes, err = s.db.LeaveGroup(ctx, t.Lease, s.id, user, t.Now); err != nil {
			return false, err
		}
		// This read may fail or miss a new block. That is harmless, because removeMember triggers updateBlock.
		blocked, _ = s.db.IsGroupBlocked(ctx, s.id)
		return blocked, nil
	}, func(t turn.Turn, blocked bool) (turn.Outcome, error) {
		s.group.Blocked = blocked
		out := s.removeMember(user)
		if len(out.Asks) > 0 { // an outcome that waits for the call can't store a message
			out.Timers = append(out.Timers, turn.Timer{Msg: &departure{changes}})
			return out, nil
		}
		return s.conversation.PostMemberChanges(t, changes, out), nil
	})
}

// departure is the message that makes postDeparture run.
type departure struct{ changes []persistence.MemberChange }

func (s *State) postDeparture(t turn.Turn, m *departure) (turn.Outcome, error) {
	if s.group == nil { // the others have left too
		return turn.Outcome{}, nil
	}
	return s.conversation.PostMemberChanges(t, m.changes, turn.Outcome{}), nil
}

// removeMember removes a user from the state and the user's sockets from the topic, and publishes the remaining members.
// If none remain, the group no longer exists. If two remain, updateBlock reads whether one blocks the other.
func (s *State) removeMember(user protocol.UserID) turn.Outcome {
	out := turn.Outcome{MoveSockets: []protocol.MoveSockets{{SocketsOf: protocol.UserTopic(user), Leave: s.topics()}}}
	if s.group != nil {
		members := slices.Clone(s.group.Members) // messages to other actors may still refer to the old slice
		s.group.Members = slices.DeleteFunc(members, func(u protocol.UserID) bool { return u == user })
		switch len(s.group.Members) {
		case 0:
			s.group = nil
			s.conversation.Clear()
		case 2:
			s.refusalsReadAt = 0
			out.Timers = []turn.Timer{{Msg: &protocol.PairBlocked{}}} // the empty message only triggers updateBlock
		}
	}
	out.Events = append(out.Events, s.memberLeft(user))
	return s.call.WithPermissionCheck(s.publishMembers(out, protocol.UserTopic(user)))
}

// publishMembers adds an event with the group's members, name and picture. It goes to the group's topic and to alsoTo.
func (s *State) publishMembers(out turn.Outcome, alsoTo ...protocol.Topic) turn.Outcome {
	event := protocol.GroupMembers{DirectMessageGroupID: s.id, UserIDs: []protocol.UserID{}}
	if s.group != nil {
		event.UserIDs = append(event.UserIDs, s.group.Members...)
		event.Name, event.Avatar = s.group.Name, s.group.Avatar
	}
	out.Events = append(out.Events, protocol.EventDMGroupUpdated.With(event).To(append(s.topics(), alsoTo...)...))
	return out
}

func (s *State) membersAdded(users []protocol.UserID) protocol.Event {
	return protocol.SemaphoreGroupMemberAdded.With(protocol.NewGroupMembers{GroupID: s.id, UserIDs: users}).To(s.topics()...)
}

func (s *State) memberLeft(user protocol.UserID) protocol.Event {
	event := protocol.SemaphoreGroupMemberLeft.With(protocol.FormerGroupMember{GroupID: s.id, UserID: user})
	return event.To(protocol.GroupTopic(s.id), protocol.UserTopic(user))
}

// redeliver makes all nodes move the sockets of the members into the topic, and all others out of it. Package turn
// calls it when a change of members was stored, but not all nodes have acknowledged it.
func (s *State) redeliver(turn.Turn) (turn.Outcome, error) {
	members := s.Members()
	out := s.joinTopic(members)
	out.RemoveSockets = []protocol.RemoveSockets{{Topics: s.topics(), Keep: members}}
	return s.call.WithPermissionCheck(s.publishMembers(out)), nil
}

// removeDeletedAccount updates the messages of a deleted account. If m.SentToAll is false, m was sent to this group
// because the user is a member. Then it also ends the membership.
func (s *State) removeDeletedAccount(t turn.Turn, m *protocol.AuthorDeleted) (turn.Outcome, error) {
	out, err := s.conversation.RemoveDeletedAuthor(t, m)
	switch {
	case err != nil || m.SentToAll:
		return out, err
	case m.MergedInto != nil: // another account has replaced the user: stop, so that the actor reloads the members
		out.Stop = true
		return out, nil
	}
	removal := s.removeMember(m.User)
	removal.Events = slices.Concat(out.Events, removal.Events)
	return removal, nil
}
