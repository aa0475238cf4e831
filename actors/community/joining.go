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

// In any announcementWindow, a community announces at most maxAnnouncements joins, and each user once.
const (
	maxAnnouncements   = 30
	announcementWindow = 10 * time.Minute
)

type announcement struct {
	user protocol.UserID
	at   protocol.Instant
}

var (
	errNoJoinChannel = protocol.NotFound(protocol.ReasonChannelNotFound, "The channel for joins must be a text channel in which you can write")
	errBadRules      = protocol.Invalid([]protocol.FieldError{{Field: "rules", Rule: "isText", Message: "rules must not contain NUL or invalid characters"}})
)

func (s *State) setJoiningRows(rows persistence.JoiningRows) {
	s.joining = rows.Settings
	s.pending = make(map[protocol.UserID]bool, len(rows.Pending))
	for _, user := range rows.Pending {
		s.pending[user] = true
	}
	s.nicknames = make(map[protocol.UserID]string, len(rows.Named))
	for i, user := range rows.Named {
		s.nicknames[user] = rows.Nicknames[i]
	}
}

func (s *State) recordPending(user protocol.UserID, isPending bool) {
	if isPending {
		s.pending[user] = true
	} else {
		delete(s.pending, user)
	}
}

// getJoining needs no permission, because a pending member must be able to read the rules with any roles.
func (s *State) getJoining(t turn.Turn, _ protocol.GetJoining) (turn.Outcome, error) {
	switch {
	case !s.callerAsMember(t.Caller).Joined:
		return turn.Outcome{}, protocol.ErrForbidden
	case s.notFound:
		return turn.Outcome{}, errNoCommunity
	}
	return turn.Outcome{Reply: s.joiningFor(t.Caller)}, nil
}

func (s *State) joiningFor(caller protocol.Caller) *protocol.Joining {
	j := &protocol.Joining{Pending: s.pending[caller.UserID]}
	j.Rules = s.joining.Rules
	if c, exists := s.joinChannel(); exists && s.lists(caller, c) {
		j.JoinChannelID = &c.ID
	}
	return j
}

func (s *State) joinChannel() (c protocol.Channel, exists bool) {
	return s.channelByID(protocol.ValueOr(s.joining.JoinChannelID, protocol.ChannelID{}))
}

func (s *State) updateJoining(t turn.Turn, req protocol.UpdateJoining) (turn.Outcome, error) {
	if err := t.Base.Merge(&req, s.joiningFor(t.Caller)); err != nil {
		return turn.Outcome{}, err
	}
	updated := protocol.JoiningSettings{Rules: req.Rules.Or(s.joining.Rules), JoinChannelID: req.JoinChannelID.Or(s.joining.JoinChannelID)}
	if text := protocol.ValueOr(updated.Rules, ""); text == "" {
		updated.Rules = nil
	} else if !rules.Storable(text) {
		return turn.Outcome{}, errBadRules
	}
	if id := req.JoinChannelID.Value; id != nil && !s.mayAnnounceIn(t.Caller, *id) {
		return turn.Outcome{}, errNoJoinChannel
	}
	return turn.Await(func(ctx context.Context) error {
		return s.db.UpdateJoining(ctx, t.Lease, s.id, updated)
	}, func(t turn.Turn) (turn.Outcome, error) {
		s.joining = updated
		if updated.Rules != nil || len(s.pending) == 0 {
			return turn.Outcome{Reply: s.joiningFor(t.Caller)}, nil
		}
		events := append(s.approveAll(t.Now), s.toMembers(protocol.EventMemberApproved.With(protocol.MemberApproved{CommunityID: s.id})))
		return s.invalidateAccess(t, allUsers, replyIfAcknowledged(turn.Outcome{Reply: s.joiningFor(t.Caller)}), events...)
	})
}

func (s *State) mayAnnounceIn(caller protocol.Caller, id protocol.ChannelID) bool {
	c, exists := s.channelByID(id)
	return exists && c.Type == protocol.ChannelText && rules.CallerActions(caller, s.channelActions(caller, c)).Has(protocol.ActionCreateMessage)
}

func (s *State) acceptRules(t turn.Turn, _ protocol.AcceptRules) (turn.Outcome, error) {
	return s.approveMember(t, protocol.ApproveMember{UserID: t.Caller.UserID})
}

func (s *State) approveMember(t turn.Turn, req protocol.ApproveMember) (turn.Outcome, error) {
	user := req.UserID
	if !s.roster.has(user) {
		return turn.Outcome{}, errNoMembership
	}
	event := protocol.EventMemberApproved.With(protocol.MemberApproved{CommunityID: s.id, UserID: &user}).To(protocol.UserTopic(user))
	if !s.pending[user] { // the request may be the retry of one that ended before its event
		return turn.Outcome{Events: []protocol.Event{event}}, nil
	}
	return turn.Await(func(ctx context.Context) error {
		return s.db.ApproveMember(ctx, t.Lease, s.id, user, t.Caller.UserID)
	}, func(t turn.Turn) (turn.Outcome, error) {
		delete(s.pending, user)
		out, err := s.invalidateAccess(t, []protocol.UserID{user}, replyIfAcknowledged(turn.Outcome{} /* success */),
			s.withMemberUpdate(t.Now, user, event)...)
		out.Messages = append(out.Messages, s.announceJoin(user, t.Now)...)
		return out, err
	})
}

// announceJoin returns the message that makes a channel announce a new member, if one should. A pending member is announced
// only after accepting the rules, because even a name can be spam.
func (s *State) announceJoin(user protocol.UserID, now protocol.Instant) []turn.Message {
	s.announced = slices.DeleteFunc(s.announced, func(a announcement) bool { return now-a.at >= milliseconds(announcementWindow) })
	isRepeat := slices.ContainsFunc(s.announced, func(a announcement) bool { return a.user == user })
	c, exists := s.joinChannel()
	if !exists || c.ArchivedAt != nil || s.pending[user] || s.isLockedDown(user, now) || isRepeat || len(s.announced) >= maxAnnouncements {
		return nil
	}
	s.announced = append(s.announced, announcement{user, now})
	m := &protocol.AnnounceJoin{User: user, Message: protocol.NewID[protocol.MessageID]()}
	return []turn.Message{{Kind: protocol.KindChannel, ID: c.ID.String(), Msg: m}}
}
