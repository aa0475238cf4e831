package community

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"math"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	errNoChannel        = protocol.NotFound(protocol.ReasonChannelNotFound, "Channel not found")
	errChannelNameTaken = protocol.Conflict(protocol.ReasonChannelNameTaken, "Channel with this name already exists in the community")
	errTooManyChannels  = protocol.Conflict(protocol.ReasonTooManyChannels, "The community has as many channels as it can have")
)

// createChannel creates a channel, which is shown after all others of its type.
func (s *State) createChannel(t turn.Turn, req protocol.CreateChannel) (turn.Outcome, error) {
	if c, isRetry := s.channelByID(req.ID); isRetry {
		return turn.Outcome{Reply: &c}, nil
	}
	if _, taken := s.channelNamed(req.Name); taken {
		return turn.Outcome{}, errChannelNameTaken
	}
	if len(s.channels) >= protocol.MaxChannels {
		return turn.Outcome{}, errTooManyChannels
	}
	c := protocol.Channel{
		ID: req.ID, Name: req.Name, CommunityID: s.id, CreatedAt: t.Now, Type: req.Type,
		Position: s.positionAfterLast(req.Type), IsPrivate: req.IsPrivate,
	}
	if req.SlowmodeSeconds != nil {
		c.SlowmodeSeconds = int(*req.SlowmodeSeconds)
	}
	return turn.Await(func(ctx context.Context) error {
		return s.db.CreateChannel(ctx, t.Lease, c, t.Caller.UserID)
	}, func(turn.Turn) (turn.Outcome, error) { return s.channelCreated(c, t.Caller.UserID), nil })
}

func (s *State) positionAfterLast(channelType string) int {
	next := 0
	for _, c := range s.channels {
		if c.Type == channelType && c.Position >= next {
			next = c.Position + 1
		}
	}
	return min(next, math.MaxInt32) // the column has 32 bits; channels with the same position are sorted by age
}

// channelCreated adds a stored channel to the state and publishes it. All members get the event for a public channel.
// For a private channel, only its creator and the members who may manage channels get it.
func (s *State) channelCreated(c protocol.Channel, creator protocol.UserID) turn.Outcome {
	s.channels = append(slices.Clone(s.channels), c)
	slices.SortFunc(s.channels, listOrder)
	if c.IsPrivate {
		s.recordPrivateMember(c.ID, creator)
	}
	out := turn.Outcome{Reply: &c}
	switch {
	case !c.IsPrivate:
		out.MoveSockets = s.addReadersToPublicTopics(c.ID)
	case s.canRead(c, creator): // false, for example, for an instance owner who is not a member
		out = s.joinPrivateChannel(creator, c, &c)
	}
	out.Events = []protocol.Event{s.channelEvent(protocol.EventChannelCreated, c)}
	return out
}

// joinPrivateChannel asks the user's actor to add the user's sockets to the channel's topic and to send them the event
// channelCreated. When that actor has answered, the caller gets reply.
func (s *State) joinPrivateChannel(user protocol.UserID, c protocol.Channel, reply any) turn.Outcome {
	m := &protocol.ChannelOpened{Community: s.id, Channel: c, Announce: true}
	return askUserThenReply(user, m, reply, nil /* no error */)
}

// listOrder is the order in which clients show channels: by type (TEXT before VOICE), position, age and id.
func listOrder(a, b protocol.Channel) int {
	return cmp.Or(strings.Compare(a.Type, b.Type), cmp.Compare(a.Position, b.Position),
		cmp.Compare(a.CreatedAt, b.CreatedAt), bytes.Compare(a.ID[:], b.ID[:]))
}

func (s *State) listChannels(t turn.Turn, _ protocol.ListChannels) (turn.Outcome, error) {
	return s.replyChannelList(t.Caller), nil
}

// replyChannelList replies with the channels that the caller may access, or with all channels for a channel manager.
func (s *State) replyChannelList(caller protocol.Caller) turn.Outcome {
	member := s.callerAsMember(caller)
	list := s.channelsWhere(func(c protocol.Channel) bool { return rules.ListsChannel(member, s.channelFor(c, caller.UserID)) })
	return turn.Outcome{Reply: &list}
}

// channelsWhere returns the matching channels. The list is never nil, which would be null in JSON.
func (s *State) channelsWhere(matches func(protocol.Channel) bool) []protocol.Channel {
	list := make([]protocol.Channel, 0, len(s.channels))
	for _, c := range s.channels {
		if matches(c) {
			list = append(list, c)
		}
	}
	return list
}

func (s *State) getChannel(t turn.Turn, req protocol.GetChannel) (turn.Outcome, error) {
	c, err := s.accessibleChannel(t.Caller, req.ID)
	return turn.Outcome{Reply: &c}, err
}

// accessibleChannel returns a channel that the caller may access. Only instance owners learn that an id is unknown.
func (s *State) accessibleChannel(caller protocol.Caller, id protocol.ChannelID) (protocol.Channel, error) {
	c, ok := s.channelByID(id)
	switch {
	case !ok && caller.Owner:
		return c, errNoChannel
	case !ok || rules.CallerActions(caller, s.channelActions(caller, c)).IsEmpty():
		return c, protocol.ErrForbidden
	}
	return c, nil
}

// listMentionable replies with the channels that the caller may access, and therefore mention, sorted by name.
func (s *State) listMentionable(t turn.Turn, _ protocol.ListMentionable) (turn.Outcome, error) {
	list := s.channelsWhere(func(c protocol.Channel) bool { return s.channelActions(t.Caller, c).Has(protocol.ActionReadChannel) })
	slices.SortStableFunc(list, func(a, b protocol.Channel) int { return strings.Compare(a.Name, b.Name) })
	return turn.Outcome{Reply: &list}, nil
}

// updateChannel changes the given fields. If the channel becomes private, the caller becomes its member.
func (s *State) updateChannel(t turn.Turn, req protocol.UpdateChannel) (turn.Outcome, error) {
	old, err := s.accessibleChannel(t.Caller, req.ID)
	if err != nil {
		return turn.Outcome{}, err
	}
	updated := old
	updated.Name = protocol.ValueOr(req.Name, updated.Name)
	updated.Position = protocol.ValueOr(req.Position, updated.Position)
	updated.SlowmodeSeconds = protocol.ValueOr(req.SlowmodeSeconds, updated.SlowmodeSeconds)
	updated.IsPrivate = protocol.ValueOr(req.IsPrivate, updated.IsPrivate)
	updated.MessageRetentionDays = req.MessageRetentionDays.Or(old.MessageRetentionDays) // old value if not given
	updated.FileRetentionDays = req.FileRetentionDays.Or(old.FileRetentionDays)
	oldRetention := []*int{old.MessageRetentionDays, old.FileRetentionDays}
	newRetention := []*int{updated.MessageRetentionDays, updated.FileRetentionDays}
	// A short retention period deletes nearly all messages, so changing it requires the right to delete the channel.
	if !s.mayChangeRetention(t.Caller, oldRetention, newRetention, protocol.ActionDeleteChannel) {
		return turn.Outcome{}, errChannelRetention
	}
	if other, taken := s.channelNamed(updated.Name); taken && other.ID != updated.ID {
		return turn.Outcome{}, errChannelNameTaken
	}
	var firstMember protocol.UserID    // used only if the channel becomes private; zero: nobody
	if s.roster.has(t.Caller.UserID) { // false for an instance owner who is not a member
		firstMember = t.Caller.UserID
	}
	return turn.AwaitResult(func(ctx context.Context) ([]protocol.UserID, error) {
		return s.db.UpdateChannel(ctx, t.Lease, old, updated, firstMember, t.Now)
	}, func(t turn.Turn, members []protocol.UserID) (turn.Outcome, error) {
		return s.channelUpdated(t, old, updated, members)
	})
}

// channelUpdated applies and publishes a stored change. members is set only if the channel became private.
func (s *State) channelUpdated(
	t turn.Turn, old, updated protocol.Channel, members []protocol.UserID,
) (turn.Outcome, error) {
	s.replaceChannels(updated)
	switch {
	case updated.IsPrivate && !old.IsPrivate:
		return s.channelMadePrivate(t, updated, members)
	case old.IsPrivate && !updated.IsPrivate:
		return s.channelMadePublic(t, updated)
	}
	event := s.channelEvent(protocol.EventChannelUpdated, updated)
	if updated.SlowmodeSeconds != old.SlowmodeSeconds { // the channel's actor caches the slow mode, and needs the new value
		thenReply := replyIfAcknowledged(turn.Outcome{Reply: &updated})
		return s.invalidateAccessIn(t, []protocol.ChannelID{updated.ID}, allUsers, thenReply, event)
	}
	return turn.Outcome{Reply: &updated, Events: []protocol.Event{event}}, nil
}

func (s *State) replaceChannels(changed ...protocol.Channel) {
	s.channels = slices.Clone(s.channels)
	for _, c := range changed {
		if i := slices.IndexFunc(s.channels, func(o protocol.Channel) bool { return o.ID == c.ID }); i >= 0 {
			s.channels[i] = c
		}
	}
	slices.SortFunc(s.channels, listOrder)
}

// deleteChannel marks a channel as deleted. Its messages are deleted later.
func (s *State) deleteChannel(t turn.Turn, req protocol.DeleteChannel) (turn.Outcome, error) {
	c, err := s.accessibleChannel(t.Caller, req.ID)
	if err != nil {
		return turn.Outcome{}, err
	}
	return turn.Await(func(ctx context.Context) error {
		return s.db.DeleteChannel(ctx, t.Lease, c.ID, t.Now)
	}, func(t turn.Turn) (turn.Outcome, error) { return s.channelDeleted(t, c) })
}

// channelDeleted updates the state after the deletion of a channel was stored. It publishes the deletion to the members
// who saw the channel, removes all sockets from its topic, and replies when the channel's actor has acknowledged it.
func (s *State) channelDeleted(t turn.Turn, c protocol.Channel) (turn.Outcome, error) {
	// The event goes to the members of the channel, so it must be made before the state drops them.
	e := s.toViewersOf(c, protocol.EventChannelDeleted.With(protocol.ChannelDeleted{CommunityID: s.id, ChannelID: c.ID}))
	s.channels = slices.DeleteFunc(slices.Clone(s.channels), func(o protocol.Channel) bool { return o.ID == c.ID })
	delete(s.privateMembers, c.ID)
	out, err := s.invalidateAccessIn(t, []protocol.ChannelID{c.ID}, allUsers, replyIfAcknowledged(turn.Outcome{}), e)
	emptyTheTopic := protocol.RemoveSockets{Topics: []protocol.Topic{protocol.ChannelTopic(c.ID)}}
	out.RemoveSockets = []protocol.RemoveSockets{emptyTheTopic}
	return out, err
}

// searchCommunity replies with the channels that package service may search for the caller. req.ChannelID selects just one.
func (s *State) searchCommunity(t turn.Turn, req protocol.SearchCommunity) (turn.Outcome, error) {
	grant := &protocol.SearchGrant{}
	for _, c := range s.channels {
		isRequested := req.ChannelID == nil || *req.ChannelID == c.ID
		if isRequested && s.channelActions(t.Caller, c).Has(protocol.ActionReadMessage) {
			grant.Channels, grant.Names = append(grant.Channels, c.ID), append(grant.Names, c.Name)
		}
	}
	if req.ChannelID != nil && len(grant.Channels) == 0 {
		return turn.Outcome{}, protocol.ErrForbidden
	}
	return turn.Outcome{Reply: grant}, nil
}

func (s *State) moveChannelUp(t turn.Turn, req protocol.MoveChannelUp) (turn.Outcome, error) {
	return s.moveChannel(t, req.ID, -1)
}

func (s *State) moveChannelDown(t turn.Turn, req protocol.MoveChannelDown) (turn.Outcome, error) {
	return s.moveChannel(t, req.ID, 1)
}

// moveChannel exchanges a channel with the previous one (step -1) or the next one (step 1) of the same type.
func (s *State) moveChannel(t turn.Turn, id protocol.ChannelID, step int) (turn.Outcome, error) {
	if _, ok := s.channelByID(id); !ok {
		return turn.Outcome{}, errNoChannel
	}
	moved := reorder(s.channels, id, step)
	if len(moved) == 0 { // the channel is already the first or last of its type
		return s.replyChannelList(t.Caller), nil
	}
	return turn.Outcome{Task: func(ctx context.Context) (turn.Continuation, error) { // its result runs in a new turn
		next := func(turn.Turn) (turn.Outcome, error) { return s.channelsMoved(t.Caller, moved), nil }
		err := s.db.MoveChannels(ctx, t.Lease, moved)
		if errors.Is(err, persistence.ErrAlreadyDone) { // a retry: an earlier activation stored the move, so only reply
			next, err = func(turn.Turn) (turn.Outcome, error) { return s.replyChannelList(t.Caller), nil }, nil
		}
		return next, err
	}}, nil
}

// reorder swaps a channel with its neighbor of the same type, if there is one, and renumbers the channels of this type
// from 0. It returns the channels whose positions have changed, with their new positions. channels must be in listOrder.
func reorder(channels []protocol.Channel, id protocol.ChannelID, step int) (moved []protocol.Channel) {
	list := slices.Clone(channels)
	index := slices.IndexFunc(list, func(c protocol.Channel) bool { return c.ID == id })
	channelType, neighbor := list[index].Type, index+step
	if neighbor < 0 || neighbor >= len(list) || list[neighbor].Type != channelType {
		return nil
	}
	list[index], list[neighbor] = list[neighbor], list[index]
	position := 0
	for _, c := range list {
		if c.Type != channelType {
			continue
		}
		if c.Position != position {
			c.Position = position
			moved = append(moved, c)
		}
		position++
	}
	return moved
}

// channelsMoved applies the stored positions to the state. It publishes each moved private channel to the members who
// see it. If a public channel has moved, it also publishes the order of the public channels to all members.
func (s *State) channelsMoved(caller protocol.Caller, moved []protocol.Channel) turn.Outcome {
	s.replaceChannels(moved...)
	out := s.replyChannelList(caller)
	for _, c := range moved {
		if c.IsPrivate {
			out.Events = append(out.Events, s.channelEvent(protocol.EventChannelUpdated, c))
		}
	}
	isPublic := func(c protocol.Channel) bool { return !c.IsPrivate }
	if slices.ContainsFunc(moved, isPublic) {
		order := protocol.ChannelsReordered{CommunityID: s.id, Channels: s.channelsWhere(isPublic)}
		out.Events = append(out.Events, s.toMembers(protocol.EventChannelsReordered.With(order)))
	}
	return out
}
