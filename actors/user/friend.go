package user

import (
	"context"
	"maps"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	errNoRequest  = protocol.NotFound(protocol.ReasonFriendRequestNotFound, "Friend request not found")
	errNotPending = protocol.Conflict(protocol.ReasonFriendRequestNotFound, "Friend request is not pending") // existing clients compare the texts of all Conflicts
)

// In a friendship, user A has sent the friend request, and user B has received it.
func (s *State) isSender(f protocol.Friendship) bool    { return f.UserAID == s.id }
func (s *State) isRecipient(f protocol.Friendship) bool { return f.UserBID == s.id }

// requestConditions returns the conditions for changing a friend request: it exists, is pending, and allowed returns true.
func requestConditions(allowed func(protocol.Friendship) bool, forbiddenText string) persistence.FriendChange {
	return persistence.FriendChange{
		Unknown: errNoRequest,
		Allowed: allowed, Forbidden: protocol.Forbidden(protocol.ReasonForbidden, forbiddenText),
		RequiredStatus: protocol.FriendPending, Conflict: errNotPending,
	}
}

// requestFriend sends a friend request, or accepts one that the other user has sent. A retry has the same req.ID.
func (s *State) requestFriend(t turn.Turn, req protocol.RequestFriend) (turn.Outcome, error) {
	if req.UserID == s.id {
		return turn.Outcome{}, protocol.Forbidden(protocol.ReasonTargetIsSelf, "Cannot send friend request to yourself")
	}
	request := protocol.Friendship{ID: req.ID, UserAID: s.id, UserBID: req.UserID, CreatedAt: t.Now, Status: protocol.FriendPending}
	wantsNotification := false
	return turn.AwaitResult(func(ctx context.Context) (f protocol.Friendship, err error) {
		wantsNotification, err = s.db.WantsFriendRequestNotifications(ctx, req.UserID)
		if err != nil {
			return f, err
		}
		return s.db.RequestFriend(ctx, request)
	}, func(t turn.Turn, f protocol.Friendship) (turn.Outcome, error) {
		out := s.friendshipChanged(f, false /* deleted */)
		if wantsNotification && f.Status == protocol.FriendPending {
			out.Events = append(out.Events, s.notifyRecipient(t.Now, f)...)
		}
		return out, nil
	})
}

// notifyRecipient makes the clients of Semaphore Chat show a notification about a new request, unless they have recently.
func (s *State) notifyRecipient(now protocol.Instant, f protocol.Friendship) []protocol.Event {
	maps.DeleteFunc(s.notifiedFriends, func(_ protocol.UserID, at protocol.Instant) bool {
		return now-at >= milliseconds(rules.FriendRequestInterval)
	})
	if _, isRecent := s.notifiedFriends[f.UserBID]; isRecent {
		return nil
	}
	if s.notifiedFriends == nil {
		s.notifiedFriends = map[protocol.UserID]protocol.Instant{}
	}
	s.notifiedFriends[f.UserBID] = now
	sender := protocol.Author{ID: s.id, Username: s.user.Username, DisplayName: s.user.DisplayName, AvatarID: s.user.AvatarID}
	notification := protocol.FriendRequestNotification{FriendshipID: f.ID, Sender: sender, SentAt: now}
	return []protocol.Event{protocol.SemaphoreFriendRequestNotify.With(notification).To(protocol.UserTopic(f.UserBID))}
}

func (s *State) acceptFriend(t turn.Turn, req protocol.AcceptFriend) (turn.Outcome, error) {
	change := requestConditions(s.isRecipient, "Cannot accept this friend request")
	change.Accept = true
	return s.changeFriendship(t, req.ID, change)
}

// declineFriend deletes a friend request that the user has received.
func (s *State) declineFriend(t turn.Turn, req protocol.DeclineFriend) (turn.Outcome, error) {
	change := requestConditions(s.isRecipient, "Cannot decline this friend request")
	change.IsDecline = true
	return s.changeFriendship(t, req.ID, change)
}

// cancelFriend deletes a friend request that the user has sent.
func (s *State) cancelFriend(t turn.Turn, req protocol.CancelFriend) (turn.Outcome, error) {
	return s.changeFriendship(t, req.ID, requestConditions(s.isSender, "Cannot cancel this friend request"))
}

func (s *State) removeFriend(t turn.Turn, req protocol.RemoveFriend) (turn.Outcome, error) {
	isParty := func(f protocol.Friendship) bool { return s.isSender(f) || s.isRecipient(f) }
	return s.changeFriendship(t, req.ID, persistence.FriendChange{
		Unknown: protocol.NotFound(protocol.ReasonNotFriends, "Friendship not found"),
		Allowed: isParty, Forbidden: protocol.Forbidden(protocol.ReasonForbidden, "Cannot remove this friendship"),
		RequiredStatus: protocol.FriendAccepted, Conflict: protocol.Conflict(protocol.ReasonNotFriends, "Not friends with this user"),
	})
}

// changeFriendship accepts a friend request (change.Accept), or deletes a request or a friendship, if change allows it.
func (s *State) changeFriendship(t turn.Turn, id protocol.FriendshipID, change persistence.FriendChange) (turn.Outcome, error) {
	deleted := !change.Accept
	return turn.AwaitResult(func(ctx context.Context) (protocol.Friendship, error) {
		return s.db.ChangeFriendship(ctx, t.Lease, id, change)
	}, func(_ turn.Turn, f protocol.Friendship) (turn.Outcome, error) {
		return s.friendshipChanged(f, deleted), nil
	})
}

// friendshipChanged notifies both users that a friendship or a request was stored or deleted. After a deletion the reply
// is Success, otherwise the friendship.
func (s *State) friendshipChanged(f protocol.Friendship, deleted bool) turn.Outcome {
	s.phones.updateFriendRequest(f.ID)
	out := turn.Outcome{Reply: &f, Events: s.friendshipEvents(f, deleted)}
	if deleted {
		out.Reply = &protocol.Success{Success: true}
	}
	return out
}

// friendshipEvents informs both users of a change that this one has made.
func (s *State) friendshipEvents(f protocol.Friendship, deleted bool) []protocol.Event {
	eventFor := func(to, other protocol.UserID, direction string) protocol.Event {
		update := protocol.FriendshipUpdated{UserID: other, FriendshipID: f.ID}
		if !deleted {
			update.Status = &f.Status
		}
		if !deleted && f.Status == protocol.FriendPending {
			update.Direction = &direction // of the friend request, as this user sees it
		}
		return protocol.EventFriendshipUpdated.With(update).To(protocol.UserTopic(to))
	}
	named := s.friendshipChange(f, deleted).With(protocol.FriendshipRef{FriendshipID: f.ID, UserAID: f.UserAID, UserBID: f.UserBID})
	return []protocol.Event{
		eventFor(f.UserAID, f.UserBID, "sent"), eventFor(f.UserBID, f.UserAID, "received"),
		named.To(protocol.UserTopic(f.UserAID), protocol.UserTopic(f.UserBID)),
	}
}

// friendshipChange returns Semaphore Chat's event for a change by this user. It must not reveal whether a block is the cause.
func (s *State) friendshipChange(f protocol.Friendship, deleted bool) protocol.EventType[protocol.FriendshipRef] {
	switch {
	case f.Status == protocol.FriendAccepted && deleted:
		return protocol.SemaphoreFriendRemoved
	case f.Status == protocol.FriendAccepted:
		return protocol.SemaphoreFriendRequestAccepted
	case !deleted:
		return protocol.SemaphoreFriendRequestSent
	case s.isSender(f):
		return protocol.SemaphoreFriendRequestCancelled
	default:
		return protocol.SemaphoreFriendRequestDeclined
	}
}

// blockUser ends a friendship, and prevents friend requests and direct messages from the other user.
func (s *State) blockUser(t turn.Turn, req protocol.BlockUser) (turn.Outcome, error) {
	if req.UserID == s.id {
		return turn.Outcome{}, protocol.Forbidden(protocol.ReasonTargetIsSelf, "Cannot block yourself")
	}
	update := protocol.BlockUpdated{UserID: req.UserID, Blocked: true}
	return s.changeBlock(update, func(ctx context.Context) (*protocol.Friendship, error) {
		return s.db.BlockUser(ctx, s.id, req.UserID, t.Now)
	})
}

func (s *State) unblockUser(_ turn.Turn, req protocol.UnblockUser) (turn.Outcome, error) {
	update := protocol.BlockUpdated{UserID: req.UserID, Blocked: false}
	return s.changeBlock(update, func(ctx context.Context) (*protocol.Friendship, error) {
		return nil, s.db.UnblockUser(ctx, s.id, req.UserID)
	})
}

// changeBlock calls write to store a block or its removal. Then it notifies this user's devices, and the groups that
// consist of just the two users. If the block ended a friendship, write returns it, and the devices of both are notified.
func (s *State) changeBlock(update protocol.BlockUpdated,
	write func(context.Context) (*protocol.Friendship, error)) (turn.Outcome, error) {
	var ended *protocol.Friendship
	return turn.AwaitResult(func(ctx context.Context) (groups []protocol.GroupID, err error) {
		if ended, err = write(ctx); err != nil {
			return nil, err
		}
		return s.db.GroupsAffectedByBlock(ctx, s.id, update.UserID)
	}, func(_ turn.Turn, groups []protocol.GroupID) (turn.Outcome, error) {
		out := afterListenersChanged(s.notifyGroups(groups, update.Blocked), s.communities) // replies once all have answered
		if ended != nil {
			s.phones.updateFriendRequest(ended.ID)
			out.Events = s.friendshipEvents(*ended, true /* deleted */)
		}
		out.Events = append(out.Events, s.toDevices(protocol.EventBlockUpdated.With(update)))
		return out, nil
	})
}
