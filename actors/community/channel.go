package community

import (
	"bytes"
	"cmp"
	"context"
	"math"
	"reflect"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	errNoChannel       = protocol.NotFound(protocol.ReasonChannelNotFound, "Channel not found")
	errTooManyChannels = protocol.Conflict(protocol.ReasonTooManyChannels, "The community has as many channels as it can have")
)

func (s *State) createChannel(t turn.Turn, req protocol.CreateChannel) (turn.Outcome, error) {
	return s.addChannel(t, req, nil /* not a forum */)
}

// addChannel creates a channel, which is shown after all others of its type in its category.
func (s *State) addChannel(t turn.Turn, req protocol.CreateChannel, forum *protocol.Forum) (turn.Outcome, error) {
	if c, isRetry := s.channelByID(req.ID); isRetry {
		return turn.Outcome{Reply: &c}, nil
	}
	if err := s.checkChannelName(protocol.Channel{Type: req.Type, CategoryID: req.CategoryID, Forum: forum}, req.Name); err != nil {
		return turn.Outcome{}, err
	}
	if len(s.channels) >= protocol.MaxChannels {
		return turn.Outcome{}, errTooManyChannels
	}
	if err := s.checkCategory(t.Caller, req.CategoryID); err != nil {
		return turn.Outcome{}, err
	}
	c, moved := s.placeNewChannel(protocol.Channel{
		ID: req.ID, Name: req.Name, CommunityID: s.id, CreatedAt: t.Now, Type: req.Type, IsPrivate: req.IsPrivate,
		CategoryID: req.CategoryID, Topic: nilIfEmpty(req.Topic), Forum: forum, UserLimit: protocol.ValueOr(req.UserLimit, 0),
	})
	if c.UserLimit > 0 && c.Type != protocol.ChannelVoice {
		return turn.Outcome{}, protocol.ErrNotVoiceChannel
	}
	if req.SlowmodeSeconds != nil {
		c.SlowmodeSeconds = int(*req.SlowmodeSeconds)
	}
	if t.Caller.Bot {
		c.CreatedByBot = t.Caller.UserID
	}
	planned, err := s.planNewChannel(t.Caller, c, req)
	if err != nil {
		return turn.Outcome{}, err
	}
	layout := persistence.LayoutChange{
		Moved: moved, Overrides: []persistence.OverrideChange{overrideChange(planned, false /* viewChanged */)},
		Privacy: privacyChange(t, c, planned),
	}
	return turn.Await(func(ctx context.Context) error {
		return s.db.CreateChannel(ctx, t.Lease, planned.Channel, t.Caller.UserID, layout)
	}, func(turn.Turn) (turn.Outcome, error) {
		events := s.channelsMoved(moved)
		out := s.channelCreated(planned)
		out.Events = slices.Concat(events, s.introduceCategoryOf(planned.Channel), out.Events)
		return out, nil
	})
}

func nilIfEmpty(text *string) *string {
	if protocol.ValueOr(text, "") == "" {
		return nil
	}
	return text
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

// channelCreated adds a stored channel to the state and publishes it. See toViewersOf for who gets the event.
func (s *State) channelCreated(a channelAccess) turn.Outcome {
	c := a.Channel
	s.channels = append(slices.Clone(s.channels), c)
	s.putAccess(a)
	out := turn.Outcome{Reply: &c, Events: []protocol.Event{s.channelEvent(protocol.EventChannelCreated, c)}}
	if s.hasOwnReaders(c) {
		out.MoveSockets = s.addReadersToOverriddenTopics(c.ID)
	} else {
		out.MoveSockets = s.addReadersToPublicTopics(c.ID)
	}
	return out
}

// listOrder is the order in which clients show channels: by type (TEXT before VOICE), position, age and id.
func listOrder(a, b protocol.Channel) int {
	return cmp.Or(strings.Compare(a.Type, b.Type), cmp.Compare(a.Position, b.Position),
		cmp.Compare(a.CreatedAt, b.CreatedAt), bytes.Compare(a.ID[:], b.ID[:]))
}

func (s *State) listChannels(t turn.Turn, _ protocol.ListChannels) (turn.Outcome, error) {
	return s.replyChannelList(t.Caller), nil
}

func (s *State) replyChannelList(caller protocol.Caller) turn.Outcome {
	return turn.Outcome{Reply: new(s.listedChannels(caller))}
}

// listedChannels returns the channels that the caller may access, or all channels for a channel manager.
func (s *State) listedChannels(caller protocol.Caller) []protocol.Channel {
	member := s.callerAsMember(caller)
	return s.channelsWhere(func(c protocol.Channel) bool { return rules.ListsChannel(member, s.channelFor(c, caller.UserID)) })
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
	if err == nil && !s.lists(t.Caller, c) { // the caller has READ_CHANNEL only in other channels
		err = protocol.ErrForbidden
	}
	return turn.Outcome{Reply: &c}, err
}

// accessibleChannel returns a channel that the caller may access. Only instance owners learn that an id is unknown.
func (s *State) accessibleChannel(caller protocol.Caller, id protocol.ChannelID) (protocol.Channel, error) {
	c, ok := s.channelByID(id)
	switch {
	case !ok && caller.Owner:
		return c, errNoChannel
	case !ok || rules.CallerActions(caller, s.channelActions(caller, c)).IsEmpty(),
		!s.confinementAllows(caller, c, protocol.ActionReadChannel):
		return c, protocol.ErrForbidden
	}
	return c, nil
}

// managedChannel is accessibleChannel for requests about the settings and members of a channel; see managesAllChannels.
func (s *State) managedChannel(caller protocol.Caller, id protocol.ChannelID) (protocol.Channel, error) {
	c, exists := s.channelByID(id)
	if exists && s.managesAllChannels(s.callerAsMember(caller), s.callerActions(caller)) {
		return c, nil
	}
	return s.accessibleChannel(caller, id)
}

// channelToChange is managedChannel for one of rules.ManagingActions.
func (s *State) channelToChange(caller protocol.Caller, id protocol.ChannelID, action protocol.Action) (protocol.Channel, error) {
	if c, err := s.managedChannel(caller, id); err != nil {
		return c, err
	}
	return s.channelToManage(caller, id, action)
}

// listMentionable replies with the channels that the caller may access, and therefore mention, sorted by name.
func (s *State) listMentionable(t turn.Turn, _ protocol.ListMentionable) (turn.Outcome, error) {
	list := s.channelsWhere(func(c protocol.Channel) bool { return s.channelActions(t.Caller, c).Has(protocol.ActionReadChannel) })
	slices.SortStableFunc(list, func(a, b protocol.Channel) int { return strings.Compare(a.Name, b.Name) })
	return turn.Outcome{Reply: &list}, nil
}

// updateChannel changes the given fields.
func (s *State) updateChannel(t turn.Turn, req protocol.UpdateChannel) (turn.Outcome, error) {
	old, err := s.channelToChange(t.Caller, req.ID, protocol.ActionUpdateChannel)
	if err != nil {
		return turn.Outcome{}, err
	}
	if err := t.Base.Merge(&req, old, map[string]any{"archived": old.ArchivedAt != nil}); err != nil {
		return turn.Outcome{}, err
	}
	updated := old
	updated.Name = protocol.ValueOr(req.Name, updated.Name)
	updated.Position = protocol.ValueOr(req.Position, updated.Position)
	updated.SlowmodeSeconds = protocol.ValueOr(req.SlowmodeSeconds, updated.SlowmodeSeconds)
	updated.SlowmodeInThreads = protocol.ValueOr(req.SlowmodeInThreads, updated.SlowmodeInThreads)
	updated.IsPrivate = protocol.ValueOr(req.IsPrivate, updated.IsPrivate)
	updated.Topic = nilIfEmpty(req.Topic.Or(old.Topic))
	updated.UserLimit = protocol.ValueOr(req.UserLimit, updated.UserLimit)
	if updated.UserLimit > 0 && updated.Type != protocol.ChannelVoice {
		return turn.Outcome{}, protocol.ErrNotVoiceChannel
	}
	switch {
	case req.Archived == nil:
	case *req.Archived:
		updated.ArchivedAt = cmp.Or(old.ArchivedAt, &t.Now)
	default:
		updated.ArchivedAt = nil
	}
	updated.MessageRetentionDays = req.MessageRetentionDays.Or(old.MessageRetentionDays) // old value if not given
	updated.FileRetentionDays = req.FileRetentionDays.Or(old.FileRetentionDays)
	oldRetention := []*int{old.MessageRetentionDays, old.FileRetentionDays}
	newRetention := []*int{updated.MessageRetentionDays, updated.FileRetentionDays}
	// A short retention period deletes nearly all messages, so changing it requires the right to delete the channel.
	if !s.mayChangeRetention(t.Caller, oldRetention, newRetention, protocol.ActionDeleteChannel) ||
		!reflect.DeepEqual(oldRetention, newRetention) && !s.confinementAllows(t.Caller, old, protocol.ActionDeleteChannel) {
		return turn.Outcome{}, errChannelRetention
	}
	if err := s.checkChannelName(old, updated.Name); err != nil {
		return turn.Outcome{}, err
	}
	if updated.IsPrivate != old.IsPrivate {
		return s.changePrivacy(t, old, updated, protocol.ValueOr(req.RestoresAudience, false))
	}
	return turn.Await(func(ctx context.Context) error {
		return s.db.UpdateChannel(ctx, t.Lease, updated, persistence.LayoutChange{})
	}, func(t turn.Turn) (turn.Outcome, error) { return s.channelUpdated(t, old, updated) })
}

// changePrivacy stores and publishes an update that makes a channel private or public.
func (s *State) changePrivacy(request turn.Turn, old, updated protocol.Channel, restoresAudience bool) (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) ([]protocol.UserID, error) {
		return s.db.FormerList(ctx, old.ID)
	}, func(_ turn.Turn, former []protocol.UserID) (turn.Outcome, error) {
		wanted := accessRequest{channelAccess: s.accessOf(updated), restoresAudience: restoresAudience}
		if updated.IsPrivate && restoresAudience {
			wanted.listed = slices.DeleteFunc(former, func(user protocol.UserID) bool { return !s.canRead(old, user) })
		}
		next, err := s.planAccess(request.Caller, s.accessOf(old), wanted)
		if err != nil {
			return turn.Outcome{}, err
		}
		next.PermissionsSynced = old.PermissionsSynced && s.isLikeCategory(next.Channel, next.overrides)
		change := s.storedAccess(request, next)
		return turn.Await(func(ctx context.Context) error {
			return s.db.UpdateChannel(ctx, request.Lease, next.Channel, change)
		}, func(t turn.Turn) (turn.Outcome, error) {
			return s.accessChanged(t, []channelAccess{next}, func() (any, []protocol.Event) { return &next.Channel, nil })
		})
	})
}

// channelUpdated applies and publishes a stored change that leaves the privacy as it is.
func (s *State) channelUpdated(t turn.Turn, old, updated protocol.Channel) (turn.Outcome, error) {
	s.replaceChannels(updated)
	events := []protocol.Event{s.channelEvent(protocol.EventChannelUpdated, updated)}
	archivingChanged := (updated.ArchivedAt == nil) != (old.ArchivedAt == nil)
	if archivingChanged {
		events = append(events, s.permissionsUpdatedEvent(updated.ID).To(events[0].Topics...))
	}
	// The channel's actor caches the slow mode, the user limit, and what users may do, which archiving changes.
	slowmodeChanged := updated.SlowmodeSeconds != old.SlowmodeSeconds || updated.SlowmodeInThreads != old.SlowmodeInThreads
	if slowmodeChanged || updated.UserLimit != old.UserLimit || archivingChanged {
		thenReply := replyIfAcknowledged(turn.Outcome{Reply: &updated})
		return s.invalidateAccessIn(t, []protocol.ChannelID{updated.ID}, allUsers, thenReply, events...)
	}
	return s.outdateListeners(turn.Outcome{Reply: &updated, Events: events}), nil // they have the name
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
