package community

import (
	"context"
	"maps"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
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
	case s.privateMembers[c.ID][req.UserID]:
		return turn.Outcome{}, errAlreadyChannelMember
	}
	id := protocol.NewRandomID[protocol.AnyID]()
	m := protocol.ChannelMembership{ID: id, UserID: req.UserID, ChannelID: c.ID, JoinedAt: t.Now, AddedBy: &t.Caller.UserID}
	return turn.Await(func(ctx context.Context) error {
		return s.db.AddChannelMember(ctx, t.Lease, m)
	}, func(t turn.Turn) (turn.Outcome, error) {
		s.recordPrivateMember(c.ID, m.UserID)
		// Ask the channel to drop the user's cached rights. If that fails, it refuses the user for a few more seconds.
		afterInvalidating := func(turn.Turn, error) (turn.Outcome, error) { return s.channelMemberAdded(m), nil }
		return s.invalidateAccessIn(t, []protocol.ChannelID{c.ID}, []protocol.UserID{m.UserID}, afterInvalidating, s.channelMembersChangedEvents(c)...)
	})
}

// channelMemberAdded sends channelCreated to a new member. The member's sockets join the topic only if the member may read.
func (s *State) channelMemberAdded(m protocol.ChannelMembership) turn.Outcome {
	c, exists := s.channelByID(m.ChannelID)
	switch {
	case !exists || s.channelFor(c, m.UserID).Excludes(): // the channel was deleted, or the user removed, in the meantime
		return turn.Outcome{Reply: &m}
	case s.canRead(c, m.UserID):
		return s.joinPrivateChannel(m.UserID, c, &m /* reply */) // also sends channelCreated
	case !s.observes(m.UserID, c):
		return turn.Outcome{Reply: &m}
	}
	payload := protocol.ChannelChanged{CommunityID: s.id, Channel: c}
	e := protocol.EventChannelCreated.With(payload).To(protocol.UserTopic(m.UserID))
	return turn.Outcome{Reply: &m, Events: []protocol.Event{e}}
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
	remove := func(draft *State) {
		draft.privateMembers[c.ID] = maps.Clone(draft.privateMembers[c.ID])
		delete(draft.privateMembers[c.ID], req.UserID)
	}
	if err := s.checkSight(t.Caller, s.draft(t.Caller, c), remove); err != nil {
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
	if isOutsider := !s.privateMembers[c.ID][user] && !s.roster.has(user); isOutsider {
		return turn.Outcome{}, errNoChannelMember // for public channels too, so outsiders cannot learn which are private
	}
	return s.endChannelMembership(t, user, c)
}

// endChannelMembership removes a user from a private channel. The user's sockets leave the topic at once, and get the
// event channelDeleted after the channel has dropped the user's cached rights.
func (s *State) endChannelMembership(t turn.Turn, user protocol.UserID, c protocol.Channel) (turn.Outcome, error) {
	switch {
	case !c.IsPrivate:
		return turn.Outcome{}, errRemoveFromPublic
	case !s.privateMembers[c.ID][user]:
		return turn.Outcome{}, errNoChannelMember
	}
	return turn.Await(func(ctx context.Context) error {
		return s.db.RemoveChannelMember(ctx, t.Lease, c.ID, user)
	}, func(t turn.Turn) (turn.Outcome, error) {
		wasHidden := s.roster.has(user) && sightOf(s.member(user), s.channelFor(c, user)) == 0
		delete(s.privateMembers[c.ID], user)
		afterInvalidating := func(_ turn.Turn, err error) (turn.Outcome, error) {
			if wasHidden { // by the user's roles, so an event would reveal the channel
				return turn.Outcome{}, err
			}
			return s.channelMemberRemoved(c.ID, user, err)
		}
		out, err := s.invalidateAccessIn(t, []protocol.ChannelID{c.ID}, []protocol.UserID{user}, afterInvalidating, s.channelMembersChangedEvents(c)...)
		topics := []protocol.Topic{protocol.ChannelTopic(c.ID)}
		out.MoveSockets = []protocol.MoveSockets{{SocketsOf: protocol.UserTopic(user), Leave: topics}}
		return out, err
	})
}

// channelMemberRemoved asks the user's actor to send channelDeleted to the user's sockets, and then answers the caller.
// err is errUnacknowledged if the channel has not confirmed that it dropped the user's rights. The caller gets that error.
func (s *State) channelMemberRemoved(id protocol.ChannelID, user protocol.UserID, err error) (turn.Outcome, error) {
	if c, exists := s.channelByID(id); exists && s.roster.has(user) && !s.channelFor(c, user).Excludes() { // the user was added again
		return turn.Outcome{}, err
	}
	return askUserThenReply(user, &protocol.ChannelClosed{Community: s.id, Channel: id}, nil /* empty reply */, err), nil
}

func (s *State) channelEvent(event protocol.EventType[protocol.ChannelChanged], c protocol.Channel) protocol.Event {
	return s.toViewersOf(c, event.With(protocol.ChannelChanged{CommunityID: s.id, Channel: c}))
}

// toViewersOf addresses an event to all members of the community. For a private or hidden channel, it goes only to its
// topic and to its observers. An observer sees the channel in their list, but their sockets are not in its topic.
func (s *State) toViewersOf(c protocol.Channel, e protocol.Event) protocol.Event {
	e = s.toMembers(e)
	if s.isRestricted(c) {
		e.Topics = append([]protocol.Topic{protocol.ChannelTopic(c.ID)}, s.observerTopics(c)...)
	}
	return e
}

// maxObservers limits how many observers get an event. The others see a change when they reload their channels.
const maxObservers = 1024

// observerTopics returns the topics of the observers of a channel.
func (s *State) observerTopics(c protocol.Channel) []protocol.Topic {
	if !s.readingNeedsJoining(c) {
		return s.topicsOfPossibleObservers(func(u protocol.UserID) bool { return s.observes(u, c) })
	}
	var topics []protocol.Topic // here any member can be an observer
	unseen := sightFacts{channels: make([]channelFacts, 1)}
	for _, g := range s.compareSight(unseen, s.sightFacts([]protocol.ChannelID{c.ID}), anyRoles) {
		if g.after[0] == listed {
			for _, u := range g.users[:min(len(g.users), maxObservers)] {
				topics = append(topics, protocol.UserTopic(u))
			}
		}
	}
	return topics
}

func (s *State) topicsOfPossibleObservers(matches func(protocol.UserID) bool) []protocol.Topic {
	var topics []protocol.Topic
	add := func(u protocol.UserID) {
		if len(topics) < maxObservers && matches(u) {
			topics = append(topics, protocol.UserTopic(u))
		}
	}
	for _, u := range s.roster.possibleObservers() {
		add(u)
	}
	for u := range s.instanceOwners {
		add(u)
	}
	return rules.Distinct(topics)
}

func (s *State) observes(user protocol.UserID, c protocol.Channel) bool {
	return sightOf(s.member(user), s.channelFor(c, user)) == listed
}

// possibleObservers returns the members whose roles can list a channel without reading it, or read the moderation log.
// Usually they are few.
func (r *roster) possibleObservers() []protocol.UserID {
	if r.observers != nil {
		return r.observers
	}
	r.observers = []protocol.UserID{}
	for u, set := range r.members {
		has := set.actions.Has
		listsOnly := has(protocol.ActionReadChannel) && !has(protocol.ActionReadMessage)
		if listsOnly || has(protocol.ActionUpdateChannel) || has(protocol.ActionViewModerationLogs) {
			r.observers = append(r.observers, u)
		}
	}
	return r.observers
}

// gateChanged applies and publishes that a channel with overrides about seeing it has become private or public.
func (s *State) gateChanged(t turn.Turn, c protocol.Channel, members []protocol.UserID) (turn.Outcome, error) {
	sightChange := s.watchSight(c.ID)
	s.replaceChannels(c)
	delete(s.privateMembers, c.ID)
	for _, u := range members {
		s.recordPrivateMember(c.ID, u)
	}
	event := s.channelEvent(protocol.EventChannelUpdated, c)
	out, err := s.invalidateAccessIn(t, []protocol.ChannelID{c.ID}, allUsers, replyIfAcknowledged(turn.Outcome{Reply: &c}), event)
	return s.publishSight(out, sightChange()), err
}

// channelMadePrivate records the members of a channel that has just become private. Everybody else gets channelDeleted.
func (s *State) channelMadePrivate(t turn.Turn, c protocol.Channel, members []protocol.UserID) (turn.Outcome, error) {
	topic := protocol.ChannelTopic(c.ID)
	var remaining []protocol.UserID // whose sockets stay in the topic
	for _, u := range members {
		s.recordPrivateMember(c.ID, u)
		if s.roster.has(u) {
			remaining = append(remaining, u)
		}
	}
	deleted := s.toMembers(protocol.EventChannelDeleted.With(protocol.ChannelDeleted{CommunityID: s.id, ChannelID: c.ID}))
	deleted.Without = topic // the sockets that remain in the topic do not get this event
	// Observers get both events: channelDeleted removes the channel from their list, and channelUpdated adds it again.
	events := []protocol.Event{deleted, s.channelEvent(protocol.EventChannelUpdated, c)}
	afterInvalidating := replyIfAcknowledged(turn.Outcome{Reply: &c}) // only the reply waits for the channel, not the events
	out, err := s.invalidateAccessIn(t, []protocol.ChannelID{c.ID}, allUsers, afterInvalidating, events...)
	out.MoveSockets = []protocol.MoveSockets{{ // sent before the events
		SocketsOf: protocol.CommunityTopic(s.id), Leave: []protocol.Topic{topic}, Except: remaining,
	}}
	return out, err
}

// channelMadePublic updates the state after a private channel became public. All members who may read join its topic.
// Before it publishes the change, it waits up to 15 s for the channel's actor to drop the cached rights. If that actor
// does not answer in time, it may refuse the new users for a few more seconds.
func (s *State) channelMadePublic(t turn.Turn, c protocol.Channel) (turn.Outcome, error) {
	delete(s.privateMembers, c.ID)
	publish := func(turn.Turn, error) (turn.Outcome, error) { return s.publishChannelMadePublic(c), nil }
	out, err := s.invalidateAccessIn(t, []protocol.ChannelID{c.ID}, allUsers, publish)
	out.MoveSockets = s.addReadersToPublicTopics(c.ID)
	return out, err
}

func (s *State) publishChannelMadePublic(c protocol.Channel) turn.Outcome {
	out := turn.Outcome{Reply: &c}
	// The channel may have changed again while the community waited for the channel's actor.
	if current, exists := s.channelByID(c.ID); exists && !s.isRestricted(current) {
		out.Events = []protocol.Event{s.channelEvent(protocol.EventChannelUpdated, current)}
	}
	return out
}
