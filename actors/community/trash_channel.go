package community

import (
	"context"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func (s *State) deleteChannel(t turn.Turn, req protocol.DeleteChannel) (turn.Outcome, error) {
	c, err := s.channelToChange(t.Caller, req.ID, protocol.ActionDeleteChannel)
	if err != nil {
		return turn.Outcome{}, err
	}
	readers := s.readersOf(c)
	return turn.Await(func(ctx context.Context) error {
		return s.db.DeleteChannel(ctx, t.Lease, c.ID, readers, t.Caller.UserID, t.Now)
	}, func(t turn.Turn) (turn.Outcome, error) { return s.channelDeleted(t, c) })
}

// channelDeleted updates the state after the deletion of a channel was stored. It publishes the deletion to the members
// who saw the channel, removes all sockets from its topic, and replies when the channel's actor has acknowledged it.
func (s *State) channelDeleted(t turn.Turn, c protocol.Channel) (turn.Outcome, error) {
	// The event goes to the members of the channel, so it must be made before the state drops them.
	e := s.toViewersOf(c, protocol.EventChannelDeleted.With(protocol.ChannelDeleted{CommunityID: s.id, ChannelID: c.ID}))
	s.channels = slices.DeleteFunc(slices.Clone(s.channels), func(o protocol.Channel) bool { return o.ID == c.ID })
	delete(s.privateMembers, c.ID)
	s.putOverrides(protocol.AnyID(c.ID), nil)
	out, err := s.invalidateAccessIn(t, []protocol.ChannelID{c.ID}, allUsers, replyIfAcknowledged(turn.Outcome{}), e)
	emptyTheTopic := protocol.RemoveSockets{Topics: []protocol.Topic{protocol.ChannelTopic(c.ID)}}
	out.RemoveSockets = []protocol.RemoveSockets{emptyTheTopic}
	return out, err
}

// grantTrash is for those who decide who sees any channel, because the trash has hidden ones too.
func (s *State) grantTrash(t turn.Turn, req protocol.ListTrashedChannels) (turn.Outcome, error) {
	if !s.decidesSight(t.Caller) {
		return turn.Outcome{}, protocol.ErrForbidden
	}
	return grantWithCurrentTime(s, t, req)
}

func (s *State) restoreChannel(t turn.Turn, req protocol.RestoreChannel) (turn.Outcome, error) {
	switch c, isRetry := s.channelByID(req.ChannelID); {
	case !s.decidesSight(t.Caller):
		return turn.Outcome{}, protocol.ErrForbidden
	case isRetry:
		return turn.Outcome{Reply: &protocol.RestoredChannel{Channel: c}}, nil
	case len(s.channels) >= protocol.MaxChannels:
		return turn.Outcome{}, errTooManyChannels
	}
	return turn.AwaitResult(func(ctx context.Context) (persistence.TrashedChannel, error) {
		return s.db.TrashedChannel(ctx, s.id, req.ChannelID)
	}, func(_ turn.Turn, trashed persistence.TrashedChannel) (turn.Outcome, error) {
		c := restoredChannel{TrashedChannel: trashed}
		var layout persistence.LayoutChange
		if hiding := s.hideWithCategory(&c); hiding != nil {
			layout.Overrides = append(layout.Overrides, *hiding)
		}
		overrides := rules.NewOverrides(c.Overrides)
		c.PermissionsSynced = c.PermissionsSynced && s.isLikeCategory(c.Channel, overrides)
		s.limitToFormerReaders(&c, overrides)
		numberIfTaken(&c.Channel, s.channels)
		layout.Moved = s.placeRestored(&c.Channel)
		if c.hasNewList {
			privacy := persistence.PrivacyChange{Channel: c.Channel, ReplacesList: true, At: t.Now}
			for _, entry := range c.Listed {
				privacy.Listed = append(privacy.Listed, entry.User)
			}
			layout.Privacy = append(layout.Privacy, privacy)
		}
		return turn.Await(func(ctx context.Context) error {
			return s.db.RestoreChannel(ctx, t.Lease, c.Channel, layout)
		}, func(t turn.Turn) (turn.Outcome, error) {
			events, sightChange := s.channelsMoved(layout.Moved), s.watchSight(c.ID)
			s.addRestored(c.TrashedChannel, overrides)
			done := turn.Outcome{Reply: &protocol.RestoredChannel{Channel: c.Channel, MadePrivate: c.IsPrivate && !trashed.IsPrivate}}
			out, err := s.invalidateAccessIn(t, []protocol.ChannelID{c.ID}, allUsers, replyIfAcknowledged(done))
			out = s.publishSight(out, sightChange())
			out.Events = slices.Concat(events, out.Events)
			return out, err
		})
	})
}

func setOf(users []protocol.UserID) map[protocol.UserID]bool {
	set := make(map[protocol.UserID]bool, len(users))
	for _, user := range users {
		set[user] = true
	}
	return set
}

// placeRestored puts a channel as near to its former position as its category allows. moved are the channels that make room.
func (s *State) placeRestored(c *protocol.Channel) (moved []protocol.Channel) {
	channels := append([]protocol.Channel{*c}, s.channels...)
	// It goes before a channel that has taken its position.
	slices.SortStableFunc(channels, func(a, b protocol.Channel) int { return a.Position - b.Position })
	numbered := numberChannels(s.categories, channels)
	slices.SortFunc(channels, listOrder)
	isTaken := slices.ContainsFunc(s.channels, func(o protocol.Channel) bool { return o.Type == c.Type && o.Position == c.Position })
	if !isTaken && slices.EqualFunc(channels, numbered, func(a, b protocol.Channel) bool { return a.ID == b.ID }) {
		return nil // the gaps stay for other channels in the trash
	}
	*c, _ = find(numbered, func(o protocol.Channel) bool { return o.ID == c.ID })
	return s.movedAmong(numbered)
}

func (s *State) addRestored(c persistence.TrashedChannel, overrides *rules.Overrides) {
	s.channels = append(slices.Clone(s.channels), c.Channel)
	slices.SortFunc(s.channels, listOrder)
	s.putOverrides(protocol.AnyID(c.ID), s.sharedOverrides(c.Channel, overrides))
	if c.IsPrivate {
		s.recordListed(c.Listed...)
	}
}

func (s *State) purgeChannel(t turn.Turn, req protocol.PurgeChannel) (turn.Outcome, error) {
	if !s.actsAsOwner(t.Caller) {
		return turn.Outcome{}, errOwnerOnly
	}
	return turn.AwaitReply(func(ctx context.Context) (protocol.None, error) {
		return protocol.None{}, s.db.PurgeChannel(ctx, t.Lease, s.id, req.ChannelID)
	})
}
