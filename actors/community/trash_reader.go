package community

import (
	"cmp"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Those who change roles and categories don't see the channels in the trash. This file keeps such changes from exposing one.

// maxRestoredMembers is how many of its former readers enter a channel that a restore makes private. Higher ranks go first.
const maxRestoredMembers = 1000

// futureMember stands for whoever joins next in a list of readers.
var futureMember protocol.UserID

// restoredChannel is a channel on its way out of the trash.
type restoredChannel struct {
	persistence.TrashedChannel
	hasNewList bool
}

func (s *State) readersOf(c protocol.Channel) persistence.Readers {
	readers := persistence.Readers{
		NewMembers: s.newMembersRead(s.channelFor(c, futureMember)), DeniedRoles: []protocol.RoleID{},
		InHiddenCategory: s.isInHiddenCategory(c),
	}
	for user := range s.roster.members {
		if s.canRead(c, user) != readers.NewMembers {
			readers.Exceptions = append(readers.Exceptions, user)
		}
	}
	for _, role := range s.roles {
		denied := s.overridesOf(c.ID).DeniedTo(role.ID)
		if denied.Has(protocol.ActionReadChannel) || s.readingNeedsJoining(c) && denied.Has(protocol.ActionJoinChannel) {
			readers.DeniedRoles = append(readers.DeniedRoles, role.ID)
		}
	}
	return readers
}

func (s *State) newMembersRead(c rules.Channel) bool {
	role, _ := s.defaultRole(protocol.RoleMember)
	return s.sightWithRoles(futureMember, []protocol.RoleID{role.ID}, c)&reads != 0
}

func (s *State) isInHiddenCategory(c protocol.Channel) bool {
	return c.CategoryID != nil && !s.newMembersRead(rules.Channel{Overrides: s.overridesOfCategory(*c.CategoryID)})
}

// readersUnder returns who would read a channel with these overrides.
func (s *State) readersUnder(c *restoredChannel, overrides *rules.Overrides) (readers []protocol.UserID) {
	facts := factsOf(c.Channel, overrides, rules.NotListed)
	if s.newMembersRead(facts) {
		readers = append(readers, futureMember)
	}
	list := channelList{}
	for _, entry := range c.Listed {
		list[entry.User] = listingOf(entry)
	}
	for user := range s.roster.members {
		facts.Listing = list[user]
		if sightOf(s.member(user), facts)&reads != 0 {
			readers = append(readers, user)
		}
	}
	return readers
}

// hideWithCategory hides a channel from those who have lost sight of its category. It returns the change of overrides that does
// this. If the category's overrides would also add readers, or conflict with the channel's own, the channel becomes private instead.
func (s *State) hideWithCategory(c *restoredChannel) *persistence.OverrideChange {
	category, exists := s.categoryByID(categoryOf(c.Channel))
	own, ofCategory := rules.NewOverrides(c.Overrides), s.overridesOfCategory(category.ID)
	if !exists {
		ofCategory = rules.NewOverrides(c.OfDeletedCategory)
	}
	isNewlyHidden := !c.FormerReaders.InHiddenCategory && !s.newMembersRead(rules.Channel{Overrides: ofCategory})
	if c.IsPrivate || !exists && c.OfDeletedCategory == nil || !c.PermissionsSynced && !isNewlyHidden {
		return nil
	}
	readers, readsCategory := s.readersUnder(c, own), setOf(s.readersUnder(c, ofCategory))
	remaining := slices.DeleteFunc(slices.Clone(readers), func(user protocol.UserID) bool { return !readsCategory[user] })
	switch {
	case len(remaining) == len(readers):
		return nil
	case !exists, len(remaining) < len(readsCategory), !c.PermissionsSynced && own.NameView():
		s.makePrivateFor(c, remaining)
		return nil
	case c.PermissionsSynced:
		c.Overrides, c.Preset = ofCategory.List(), category.Preset
	default:
		c.Overrides, c.Preset = own.WithViewOf(ofCategory).List(), protocol.PresetCustom
	}
	return &persistence.OverrideChange{
		Channels: []protocol.ChannelID{c.ID}, Preset: c.Preset, Overrides: c.Overrides, Synced: c.PermissionsSynced, ViewChanged: true,
	}
}

// limitToFormerReaders makes a channel private if it would have new readers because a role that hid it was deleted, or because
// everyone could read it now. Members who have only got or lost a role read it as if it had never been deleted.
func (s *State) limitToFormerReaders(c *restoredChannel, overrides *rules.Overrides) {
	former, readers := c.FormerReaders, s.readersUnder(c, overrides)
	isDeleted := func(role protocol.RoleID) bool { return !overrides.NameRole(role) }
	isOpened := !former.NewMembers && slices.Contains(readers, futureMember)
	if !isOpened && former.DeniedRoles != nil && !slices.ContainsFunc(former.DeniedRoles, isDeleted) {
		return
	}
	isException := setOf(former.Exceptions)
	isNew := func(user protocol.UserID) bool { return former.NewMembers == isException[user] }
	if slices.ContainsFunc(readers, isNew) {
		s.makePrivateFor(c, slices.DeleteFunc(readers, isNew))
	}
}

func (s *State) makePrivateFor(c *restoredChannel, readers []protocol.UserID) {
	readers = slices.DeleteFunc(readers, func(user protocol.UserID) bool { return user == futureMember })
	if !c.IsPrivate || c.OpenRoles != nil {
		slices.SortFunc(readers, func(a, b protocol.UserID) int { return cmp.Compare(s.roster.rank(b), s.roster.rank(a)) })
		readers = readers[:min(len(readers), maxRestoredMembers)]
	}
	c.IsPrivate, c.OpenRoles = true, nil
	c.Listed, c.hasNewList = nil, true
	for _, user := range readers {
		c.Listed = append(c.Listed, persistence.ListEntry{Channel: c.ID, User: user})
	}
}
