package community

import (
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	errNoCategory        = protocol.NotFound(protocol.ReasonCategoryNotFound, "Category not found")
	errTooManyCategories = protocol.Conflict(protocol.ReasonTooManyCategories, "The community has as many categories as it can have")
)

func (s *State) categoryByID(id protocol.CategoryID) (protocol.Category, bool) {
	return find(s.categories, func(k protocol.Category) bool { return k.ID == id })
}

func (s *State) listCategories(t turn.Turn, _ protocol.ListCategories) (turn.Outcome, error) {
	return turn.Outcome{Reply: new(s.listedCategories(t.Caller))}, nil
}

// listedCategories returns the categories that have a channel in the caller's list, or all for a channel manager.
func (s *State) listedCategories(caller protocol.Caller) []protocol.Category {
	list := append([]protocol.Category{}, s.categories...)
	if s.callerActions(caller).Has(protocol.ActionUpdateChannel) {
		return list
	}
	hasListedChannel := map[protocol.CategoryID]bool{}
	for _, c := range s.listedChannels(caller) {
		hasListedChannel[categoryOf(c)] = true
	}
	return slices.DeleteFunc(list, func(k protocol.Category) bool { return !hasListedChannel[k.ID] })
}

// checkCategory refuses a category that is not in the caller's list, or hidden from a confined one. id is nil for no category.
func (s *State) checkCategory(caller protocol.Caller, id *protocol.CategoryID) error {
	if id == nil {
		return nil
	}
	if !slices.ContainsFunc(s.listedCategories(caller), func(k protocol.Category) bool { return k.ID == *id }) {
		return errNoCategory
	}
	if slices.ContainsFunc(s.channels, func(c protocol.Channel) bool { return categoryOf(c) == *id && s.lists(caller, c) }) {
		return nil
	}
	_, err := s.categoryToManage(caller, *id, protocol.ActionReadChannel)
	return err
}

func (s *State) createCategory(t turn.Turn, req protocol.CreateCategory) (turn.Outcome, error) {
	if k, isRetry := s.categoryByID(req.ID); isRetry {
		return turn.Outcome{Reply: &k}, nil
	}
	if len(s.categories) >= protocol.MaxCategories {
		return turn.Outcome{}, errTooManyCategories
	}
	k := protocol.Category{
		ID: req.ID, Name: req.Name, CommunityID: s.id, CreatedAt: t.Now, Position: len(s.categories), Preset: protocol.PresetNormal,
	}
	return s.changeLayout(t, append(slices.Clone(s.categories), k), s.channels, func() any { return &k })
}

func (s *State) renameCategory(t turn.Turn, req protocol.RenameCategory) (turn.Outcome, error) {
	if _, err := s.categoryToManage(t.Caller, req.ID, protocol.ActionUpdateChannel); err != nil {
		return turn.Outcome{}, err
	}
	categories := slices.Clone(s.categories)
	i := slices.IndexFunc(categories, func(k protocol.Category) bool { return k.ID == req.ID })
	if err := t.Base.Merge(&req, categories[i]); err != nil {
		return turn.Outcome{}, err
	}
	categories[i].Name = req.Name
	return s.changeLayout(t, categories, s.channels, func() any { return new(s.categories[i]) })
}

func (s *State) deleteCategory(t turn.Turn, req protocol.DeleteCategory) (turn.Outcome, error) {
	if _, err := s.categoryToManage(t.Caller, req.ID, protocol.ActionUpdateChannel); err != nil {
		return turn.Outcome{}, err
	}
	var others, released []protocol.Channel
	for _, c := range s.channels {
		if categoryOf(c) == req.ID {
			released = append(released, inCategory(c, nil))
		} else {
			others = append(others, c)
		}
	}
	categories := slices.DeleteFunc(slices.Clone(s.categories), func(k protocol.Category) bool { return k.ID == req.ID })
	return s.changeLayout(t, categories, append(others, released...), func() any { return nil })
}

func (s *State) moveCategory(t turn.Turn, req protocol.MoveCategory) (turn.Outcome, error) {
	k, err := s.categoryToManage(t.Caller, req.ID, protocol.ActionUpdateChannel)
	if err != nil {
		return turn.Outcome{}, err
	}
	categories, hasPlace := placeBefore(s.categories, k, req.BeforeID, func(k protocol.Category) protocol.CategoryID { return k.ID })
	if !hasPlace {
		return turn.Outcome{}, errNoCategory
	}
	return s.changeLayout(t, categories, s.channels, func() any { return new(s.listedCategories(t.Caller)) })
}

func (s *State) categoryEvent(event protocol.EventType[protocol.CategoryChanged], k protocol.Category) protocol.Event {
	return s.toViewersOfCategory(k.ID, event.With(protocol.CategoryChanged{CommunityID: s.id, Category: k}))
}

// toViewersOfCategory addresses an event to the channel managers and to the viewers of the category's channels.
func (s *State) toViewersOfCategory(id protocol.CategoryID, e protocol.Event) protocol.Event {
	channels := s.channelsWhere(func(c protocol.Channel) bool { return categoryOf(c) == id })
	if slices.ContainsFunc(channels, func(c protocol.Channel) bool { return !s.isRestricted(c) }) {
		return s.toMembers(e)
	}
	topics := s.topicsOfPossibleObservers(func(u protocol.UserID) bool {
		return rules.CommunityActions(s.member(u)).Has(protocol.ActionUpdateChannel)
	})
	for _, c := range channels {
		topics = append(topics, s.toViewersOf(c, e).Topics...)
	}
	return e.To(rules.Distinct(topics)...)
}
