package community

import (
	"context"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Only private channels have members of their own.
var (
	errAddToPublic = protocol.Forbidden(protocol.ReasonChannelNotPrivate, "Cannot manage membership for public channels - "+
		"users automatically join public channels when they join the community")
	errListPublic = protocol.Forbidden(protocol.ReasonChannelNotPrivate, "This endpoint is only for private channels. "+
		"Public channel members are managed automatically through community membership.")
	errGetPublic        = protocol.Forbidden(protocol.ReasonChannelNotPrivate, "This endpoint is only for private channels")
	errRemoveFromPublic = protocol.Forbidden(protocol.ReasonChannelNotPrivate, "Cannot remove users from public channels - "+
		"users automatically leave public channels when they leave the community")
	errNoUser       = protocol.NotFound(protocol.ReasonUserNotFound, "User not found")
	errAddNonMember = protocol.Forbidden(protocol.ReasonMemberNotFound, "User must be a member of the community "+
		"before being added to a private channel")
	errAlreadyChannelMember = protocol.Conflict(protocol.ReasonAlreadyMember, "User is already a member of this channel")
	errNoChannelMember      = protocol.NotFound(protocol.ReasonMemberNotFound, "Channel membership not found")
)

func (s *State) addChannelMember(t turn.Turn, req protocol.AddChannelMember) (turn.Outcome, error) {
	c, err := s.managedChannel(t.Caller, req.ChannelID) // so only the top role can add itself
	switch {
	case err != nil:
		return turn.Outcome{}, err
	case !c.IsPrivate:
		return turn.Outcome{}, errAddToPublic
	case !s.roster.has(req.UserID):
		return s.refuseNonMember(req.UserID, errAddNonMember)
	case s.privateMembers[c.ID][req.UserID] == rules.Listed:
		return turn.Outcome{}, errAlreadyChannelMember
	}
	next := s.accessOf(c)
	next.listed = []protocol.UserID{req.UserID}
	if err := s.checkSightWithAccess(t.Caller, s.accessOf(c), next, false /* keepAccess */); err != nil {
		return turn.Outcome{}, err
	}
	id := protocol.NewRandomID[protocol.AnyID]()
	m := protocol.ChannelMembership{ID: id, UserID: req.UserID, ChannelID: c.ID, JoinedAt: t.Now, AddedBy: &t.Caller.UserID}
	return turn.Await(func(ctx context.Context) error {
		return s.db.AddChannelMember(ctx, t.Lease, m)
	}, func(t turn.Turn) (turn.Outcome, error) {
		return s.listChanged(t, c, m.UserID, &m, func() { s.recordListed(persistence.ListEntry{Channel: c.ID, User: m.UserID}) })
	})
}

// listChanged applies and publishes a stored change of one entry in a channel's list.
func (s *State) listChanged(t turn.Turn, c protocol.Channel, user protocol.UserID, reply any, apply func()) (turn.Outcome, error) {
	sightChange := s.watchSightOf(user)
	apply()
	thenReply := replyIfAcknowledged(turn.Outcome{Reply: reply})
	out, err := s.invalidateAccessIn(t, []protocol.ChannelID{c.ID}, []protocol.UserID{user}, thenReply, s.channelMembersChangedEvents(c)...)
	return s.publishSight(out, sightChange()), err
}

// refuseNonMember refuses a request with errNonMember, or with errNoUser if the user does not exist.
func (s *State) refuseNonMember(user protocol.UserID, errNonMember error) (turn.Outcome, error) {
	exists := func(ctx context.Context) (bool, error) { return s.db.UserExists(ctx, user) }
	return refuseDependingOn(exists, errNonMember, errNoUser)
}

// refuseDependingOn always refuses the request. The result of a query decides which error the caller gets.
func refuseDependingOn(query func(context.Context) (bool, error), errIfTrue, errIfFalse error) (turn.Outcome, error) {
	return turn.Await(func(ctx context.Context) error {
		isTrue, err := query(ctx)
		switch {
		case err != nil:
			return err
		case isTrue:
			return errIfTrue
		}
		return errIfFalse
	}, nil /* no second function, because the first always fails */)
}

func (s *State) listChannelMembers(t turn.Turn, req protocol.ListChannelMembers) (turn.Outcome, error) {
	return s.authorizeChannelMemberRead(t, req.ChannelID, errListPublic)
}

func (s *State) getChannelMember(t turn.Turn, req protocol.GetChannelMember) (turn.Outcome, error) {
	return s.authorizeChannelMemberRead(t, req.ChannelID, errGetPublic)
}

// authorizeChannelMemberRead allows package service to read the members of a private channel from Postgres.
func (s *State) authorizeChannelMemberRead(t turn.Turn, id protocol.ChannelID, errPublic error) (turn.Outcome, error) {
	c, err := s.managedChannel(t.Caller, id)
	switch {
	case err != nil:
		return turn.Outcome{}, err
	case !c.IsPrivate:
		return turn.Outcome{}, errPublic
	}
	return turn.Outcome{Reply: &protocol.ChannelMembersGrant{}}, nil
}

func (s *State) removeChannelMember(t turn.Turn, req protocol.RemoveChannelMember) (turn.Outcome, error) {
	c, err := s.managedChannel(t.Caller, req.ChannelID)
	if err != nil {
		return turn.Outcome{}, err
	}
	next := s.accessOf(c)
	next.unlisted = []protocol.UserID{req.UserID}
	if err := s.checkSightWithAccess(t.Caller, s.accessOf(c), next, false /* keepAccess */); err != nil {
		return turn.Outcome{}, err
	}
	return s.endChannelMembership(t, req.UserID, c)
}

// leaveChannel removes the caller from a private channel. The caller need not be a member of the community.
func (s *State) leaveChannel(t turn.Turn, req protocol.LeaveChannel) (turn.Outcome, error) {
	user := t.Caller.UserID
	c, exists := s.channelByID(req.ChannelID)
	if !exists {
		return turn.Outcome{}, errNoChannel
	}
	if isOutsider := !s.isOnList(c.ID, user) && !s.roster.has(user); isOutsider {
		return turn.Outcome{}, errNoChannelMember // for public channels too, so outsiders cannot learn which are private
	}
	return s.endChannelMembership(t, user, c)
}

// endChannelMembership takes a user off the list of a private channel.
func (s *State) endChannelMembership(t turn.Turn, user protocol.UserID, c protocol.Channel) (turn.Outcome, error) {
	switch {
	case !c.IsPrivate:
		return turn.Outcome{}, errRemoveFromPublic
	case !s.isOnList(c.ID, user):
		return turn.Outcome{}, errNoChannelMember
	}
	return turn.Await(func(ctx context.Context) error {
		return s.db.RemoveChannelMember(ctx, t.Lease, c.ID, user)
	}, func(t turn.Turn) (turn.Outcome, error) {
		return s.listChanged(t, c, user, nil /* empty reply */, func() { delete(s.privateMembers[c.ID], user) })
	})
}
