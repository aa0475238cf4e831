package community

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// The layout is the order of the categories and the place of each channel. The position of a channel counts through all
// channels of its type, category after category, so that clients without categories show them in the same order.

// categoryOf returns the category of a channel, or zero.
func categoryOf(c protocol.Channel) protocol.CategoryID {
	return protocol.ValueOr(c.CategoryID, protocol.CategoryID{})
}

// inCategory returns the channel in a category, or in none. It keeps its permissions, so it follows no new category's.
func inCategory(c protocol.Channel, category *protocol.CategoryID) protocol.Channel {
	if categoryOf(c) != protocol.ValueOr(category, protocol.CategoryID{}) {
		c.CategoryID, c.PermissionsSynced = category, false
	}
	return c
}

// placeBefore returns a copy of list in which item precedes the element with the id before, or is last if before is nil.
// ok is false if there is no other element with that id.
func placeBefore[T any, ID comparable](list []T, item T, before *ID, idOf func(T) ID) (placed []T, ok bool) {
	placed = slices.DeleteFunc(slices.Clone(list), func(o T) bool { return idOf(o) == idOf(item) })
	if before == nil {
		return append(placed, item), true
	}
	i := slices.IndexFunc(placed, func(o T) bool { return idOf(o) == *before })
	if i < 0 {
		return nil, false
	}
	return slices.Insert(placed, i, item), true
}

// numberChannels returns the channels in listOrder with new positions. Those of one type and category keep their order.
func numberChannels(categories []protocol.Category, channels []protocol.Channel) []protocol.Channel {
	rank := make(map[protocol.CategoryID]int, len(categories)) // 0: no category
	for i, k := range categories {
		rank[k.ID] = i + 1
	}
	channels = slices.Clone(channels)
	slices.SortStableFunc(channels, func(a, b protocol.Channel) int {
		return cmp.Or(strings.Compare(a.Type, b.Type), cmp.Compare(rank[categoryOf(a)], rank[categoryOf(b)]))
	})
	next := map[string]int{} // by type
	for i, c := range channels {
		channels[i].Position = next[c.Type]
		next[c.Type]++
	}
	return channels
}

// movedAmong returns the existing channels whose place differs from the one in the state.
func (s *State) movedAmong(channels []protocol.Channel) (moved []protocol.Channel) {
	current := make(map[protocol.ChannelID]protocol.Channel, len(s.channels))
	for _, c := range s.channels {
		current[c.ID] = c
	}
	for _, c := range channels {
		if old, exists := current[c.ID]; exists && (c.Position != old.Position || categoryOf(c) != categoryOf(old)) {
			moved = append(moved, c)
		}
	}
	return moved
}

// placeNewChannel puts a new channel after the others of its type and category. moved are the channels that make room.
func (s *State) placeNewChannel(c protocol.Channel) (placed protocol.Channel, moved []protocol.Channel) {
	if len(s.categories) == 0 {
		c.Position = s.positionAfterLast(c.Type)
		return c, nil
	}
	channels := numberChannels(s.categories, append(slices.Clone(s.channels), c))
	placed, _ = find(channels, func(o protocol.Channel) bool { return o.ID == c.ID })
	return placed, s.movedAmong(channels)
}

func (s *State) moveChannel(t turn.Turn, req protocol.MoveChannel) (turn.Outcome, error) {
	c, err := s.channelToManage(t.Caller, req.ID, protocol.ActionUpdateChannel)
	if err != nil {
		return turn.Outcome{}, err
	}
	if err := s.checkCategory(t.Caller, req.CategoryID); err != nil {
		return turn.Outcome{}, err
	}
	channels, hasPlace := placeBefore(s.channels, inCategory(c, req.CategoryID), req.BeforeID,
		func(c protocol.Channel) protocol.ChannelID { return c.ID })
	if !hasPlace {
		return turn.Outcome{}, errNoChannel
	}
	if err := checkArrival(t.Caller, c.ID, channels); err != nil {
		return turn.Outcome{}, err
	}
	if req.CategoryID != nil && protocol.ValueOr(req.SyncPermissions, false) {
		return s.moveAndSync(t, req, channels)
	}
	return s.changeLayout(t, s.categories, channels, func() any { return new(s.listedChannels(t.Caller)) })
}

func (s *State) moveChannelUp(t turn.Turn, req protocol.MoveChannelUp) (turn.Outcome, error) {
	return s.stepChannel(t, req.ID, -1)
}

func (s *State) moveChannelDown(t turn.Turn, req protocol.MoveChannelDown) (turn.Outcome, error) {
	return s.stepChannel(t, req.ID, 1)
}

// stepChannel exchanges a channel with the previous one (step -1) or the next one (step 1) of the same type.
func (s *State) stepChannel(t turn.Turn, id protocol.ChannelID, step int) (turn.Outcome, error) {
	if _, err := s.channelToManage(t.Caller, id, protocol.ActionUpdateChannel); err != nil {
		return turn.Outcome{}, err
	}
	channels, swapped := swapWithNeighbor(s.channels, id, step)
	if !swapped {
		return s.replyChannelList(t.Caller), nil
	}
	if err := checkArrival(t.Caller, id, channels); err != nil {
		return turn.Outcome{}, err
	}
	return s.changeLayout(t, s.categories, channels, func() any { return new(s.listedChannels(t.Caller)) })
}

// swapWithNeighbor swaps a channel with its neighbor of the same type, if there is one. The channel enters the category
// of the neighbor, because that is the only way past it. channels must be in listOrder.
func swapWithNeighbor(channels []protocol.Channel, id protocol.ChannelID, step int) (list []protocol.Channel, swapped bool) {
	index := slices.IndexFunc(channels, func(c protocol.Channel) bool { return c.ID == id })
	neighbor := index + step
	if neighbor < 0 || neighbor >= len(channels) || channels[neighbor].Type != channels[index].Type {
		return channels, false
	}
	list = slices.Clone(channels)
	list[index], list[neighbor] = list[neighbor], inCategory(list[index], list[neighbor].CategoryID)
	return list, true
}

// changeLayout stores and publishes the layout with these categories and channels, in the order of the lists. It then
// calls reply for the answer.
func (s *State) changeLayout(
	t turn.Turn, categories []protocol.Category, channels []protocol.Channel, reply func() any,
) (turn.Outcome, error) {
	categories, change := s.planLayout(categories, channels)
	return turn.Outcome{Task: func(ctx context.Context) (turn.Continuation, error) { // its result runs in a new turn
		if k := change.Deleted; k != nil {
			change.Trash = s.trashItemFor(ctx, t, protocol.TrashedCategory, k.ID)
		}
		err := s.db.ChangeLayout(ctx, t.Lease, change)
		if errors.Is(err, persistence.ErrAlreadyDone) { // a retry: an earlier activation stored the change, so only reply
			return func(turn.Turn) (turn.Outcome, error) { return turn.Outcome{Reply: reply()}, nil }, nil
		}
		return func(turn.Turn) (turn.Outcome, error) {
			events := s.layoutChanged(categories, change)
			return turn.Outcome{Reply: reply(), Events: events}, nil
		}, err
	}}, nil
}

// planLayout numbers the categories and channels in the order of the lists, and returns what differs from the state.
func (s *State) planLayout(
	categories []protocol.Category, channels []protocol.Channel,
) (numbered []protocol.Category, change persistence.LayoutChange) {
	numbered = slices.Clone(categories)
	for i := range numbered {
		numbered[i].Position = i
		if !slices.Contains(s.categories, numbered[i]) {
			change.Categories = append(change.Categories, numbered[i])
		}
	}
	for _, old := range s.categories {
		if !slices.ContainsFunc(numbered, func(k protocol.Category) bool { return k.ID == old.ID }) {
			change.Deleted = &old
		}
	}
	change.Moved = s.movedAmong(s.numberNamesakes(numberChannels(numbered, channels)))
	for i, c := range change.Moved {
		if old, _ := s.channelByID(c.ID); categoryOf(old) != categoryOf(c) && s.isLikeCategory(c, s.overridesOf(c.ID)) {
			change.Moved[i].PermissionsSynced = true // there is nothing to sync, so nobody was asked
		}
	}
	return numbered, change
}

// layoutChanged applies a stored change and returns its events. Clients learn of a category before a channel names it,
// and of its deletion after its channels have left.
func (s *State) layoutChanged(categories []protocol.Category, change persistence.LayoutChange) (events []protocol.Event) {
	var deleted []protocol.Event // addressed while the category still has its channels
	if k := change.Deleted; k != nil {
		e := protocol.EventCategoryDeleted.With(protocol.CategoryDeleted{CommunityID: s.id, CategoryID: k.ID})
		deleted = append(deleted, s.toViewersOfCategory(k.ID, e))
		s.putOverrides(protocol.AnyID(k.ID), nil)
	}
	for _, k := range change.Categories {
		event := protocol.EventCategoryUpdated
		if _, existed := s.categoryByID(k.ID); !existed {
			event = protocol.EventCategoryCreated
		}
		events = append(events, s.categoryEvent(event, k))
	}
	s.categories = categories
	return slices.Concat(events, s.channelsMoved(change.Moved), deleted)
}

// channelsMoved applies the stored places of channels and returns the events. Each moved restricted channel goes to the
// members who see it. If a public channel has moved, all members get the order of the public channels.
func (s *State) channelsMoved(moved []protocol.Channel) (events []protocol.Event) {
	for _, c := range moved {
		old, _ := s.channelByID(c.ID)
		if categoryOf(old) != categoryOf(c) {
			events = append(events, s.introduceCategoryOf(c)...)
		}
		if s.isRestricted(c) || c.Name != old.Name {
			events = append(events, s.channelEvent(protocol.EventChannelUpdated, c))
		}
	}
	s.replaceChannels(moved...)
	isPublic := func(c protocol.Channel) bool { return !s.isRestricted(c) }
	if slices.ContainsFunc(moved, isPublic) {
		order := protocol.ChannelsReordered{CommunityID: s.id, Channels: s.channelsWhere(isPublic)}
		events = append(events, s.toMembers(protocol.EventChannelsReordered.With(order)))
	}
	return events
}

// introduceCategoryOf returns the event that shows the viewers of a channel its category, or nothing if it has none.
func (s *State) introduceCategoryOf(c protocol.Channel) []protocol.Event {
	k, exists := s.categoryByID(categoryOf(c))
	if !exists {
		return nil
	}
	return []protocol.Event{s.toViewersOf(c, protocol.EventCategoryUpdated.With(protocol.CategoryChanged{CommunityID: s.id, Category: k}))}
}
