package community

import (
	"context"
	"maps"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	errOverrideRole      = protocol.BadRequest(protocol.ReasonRoleNotFound, "An overwrite names a role that this community does not have")
	errOverrideMember    = protocol.BadRequest(protocol.ReasonMemberNotFound, "An overwrite names a user who is not a member of this community")
	errSyncNeedsCategory = protocol.BadRequest(protocol.ReasonCategoryNotFound, "The channel is in no category")
)

func (s *State) overridesOf(channel protocol.ChannelID) *rules.Overrides {
	return s.overrides[protocol.AnyID(channel)]
}

func (s *State) overridesOfCategory(category protocol.CategoryID) *rules.Overrides {
	return s.overrides[protocol.AnyID(category)]
}

// putOverrides sets the overrides of a channel or category.
func (s *State) putOverrides(of protocol.AnyID, o *rules.Overrides) {
	if o == nil {
		delete(s.overrides, of)
	} else {
		s.overrides[of] = o
	}
}

func (s *State) loadOverrides(lists []persistence.OverrideList) {
	s.overrides = map[protocol.AnyID]*rules.Overrides{}
	for _, list := range lists {
		o := rules.NewOverrides(list.Overrides)
		for _, id := range list.Of {
			s.putOverrides(id, o)
		}
	}
}

// editOverrides repeats in the state what a foreign key or a trigger has done to each list for which applies is true.
func (s *State) editOverrides(applies func(*rules.Overrides) bool, edit func(*protocol.Override)) {
	edited := map[*rules.Overrides]*rules.Overrides{} // channels that shared a list go on sharing it
	for id, o := range s.overrides {
		if !applies(o) {
			continue
		}
		if _, isDone := edited[o]; !isDone {
			list := o.List()
			for i := range list {
				edit(&list[i])
			}
			edited[o] = rules.NewOverrides(list)
		}
		s.putOverrides(id, edited[o])
	}
}

func (s *State) dropOverridesOfRole(role protocol.RoleID) {
	s.editOverrides(func(o *rules.Overrides) bool { return o.NameRole(role) }, func(o *protocol.Override) {
		if o.RoleID != nil && *o.RoleID == role {
			o.Allow, o.Deny = nil, nil
		}
	})
}

// dropOverridesOfMember removes what a user's overrides allow, and what they deny unless keepDenials is true.
func (s *State) dropOverridesOfMember(user protocol.UserID, keepDenials bool) {
	s.editOverrides(func(o *rules.Overrides) bool { return o.NameMember(user) }, func(o *protocol.Override) {
		if o.UserID != nil && *o.UserID == user {
			o.Allow = nil
			if !keepDenials {
				o.Deny = nil
			}
		}
	})
}

// reloadOverridesOfMember replaces a user's overrides with the stored ones, and reports whether they differed.
func (s *State) reloadOverridesOfMember(user protocol.UserID, stored []persistence.OverrideList) (changed bool) {
	before := maps.Clone(s.overrides)
	s.dropOverridesOfMember(user, false /* keepDenials */)
	for _, own := range stored {
		for _, id := range own.Of {
			s.putOverrides(id, rules.NewOverrides(append(s.overrides[id].List(), own.Overrides...)))
		}
	}
	return !maps.EqualFunc(before, s.overrides, (*rules.Overrides).Equal)
}

// allowedByOverrides returns what the overrides of a role allow anywhere.
func (s *State) allowedByOverrides(role protocol.RoleID) (allowed protocol.ActionSet) {
	for _, o := range s.overrides {
		allowed = allowed.Union(o.AllowedTo(role))
	}
	return allowed
}

// actionsAtStake returns the actions that a member has gained or lost with a change of their roles, here or in any channel.
func (s *State) actionsAtStake(before, after rules.Member) protocol.ActionSet {
	changed := before.RoleActions.SymmetricDifference(after.RoleActions)
	if s.changesExemptions(before.Roles, after.Roles) { // AutoMod limits what the member can send
		changed = changed.Union(protocol.NewActionSet(protocol.ActionCreateMessage))
	}
	for _, o := range s.overrides {
		c := rules.Channel{Overrides: o}
		changed = changed.Union(rules.ChannelActions(before, c).SymmetricDifference(rules.ChannelActions(after, c))).
			Union(rules.DeniedByOverrides(before, c).SymmetricDifference(rules.DeniedByOverrides(after, c)))
	}
	return changed
}

func (s *State) channelOverrides(c protocol.Channel) protocol.ChannelOverrides {
	return protocol.ChannelOverrides{
		ChannelID: c.ID, Preset: c.Preset, PermissionsSynced: c.PermissionsSynced, Overrides: s.overridesOf(c.ID).List(),
	}
}

func (s *State) listOverrides(t turn.Turn, _ protocol.ListOverrides) (turn.Outcome, error) {
	channels := s.channelsWhere(func(c protocol.Channel) bool { return s.confinementAllows(t.Caller, c, protocol.ActionReadChannel) })
	list := make([]protocol.ChannelWithOverrides, len(channels))
	for i, c := range channels {
		list[i] = protocol.ChannelWithOverrides{
			ChannelOverrides: s.channelOverrides(c), Name: c.Name, Type: c.Type, IsPrivate: c.IsPrivate, Position: c.Position,
		}
	}
	return turn.Outcome{Reply: &list}, nil
}

func (s *State) getOverrides(t turn.Turn, req protocol.GetOverrides) (turn.Outcome, error) {
	c, err := s.channelToManage(t.Caller, req.ID, protocol.ActionReadChannel)
	if err != nil {
		return turn.Outcome{}, err
	}
	return turn.Outcome{Reply: new(s.channelOverrides(c))}, nil
}

func (s *State) getCategoryOverrides(t turn.Turn, req protocol.GetCategoryOverrides) (turn.Outcome, error) {
	k, err := s.categoryToManage(t.Caller, req.ID, protocol.ActionReadChannel)
	if err != nil {
		return turn.Outcome{}, err
	}
	return turn.Outcome{Reply: &protocol.CategoryOverrides{CategoryID: k.ID, Preset: k.Preset, Overrides: s.overridesOfCategory(k.ID).List()}}, nil
}

// setOverrides replaces the overrides of a channel. It is synced afterwards if they equal those of its category.
func (s *State) setOverrides(t turn.Turn, req protocol.SetOverrides) (turn.Outcome, error) {
	c, err := s.channelToManage(t.Caller, req.ID, protocol.ActionManageChannelPermissions)
	if err != nil {
		return turn.Outcome{}, err
	}
	if t.Caller.UsesFlags && req.Overrides != nil {
		req.Overrides = new(rules.WithUnknownToSemaphore(*req.Overrides, s.overridesOf(c.ID).List()))
	}
	next, err := s.requestedOverrides(t.Caller, s.overridesOf(c.ID), req.Preset, req.Overrides)
	if err != nil {
		return turn.Outcome{}, err
	}
	next = s.spareAdminsAndBot(t.Caller, s.overridesOf(c.ID), next)
	change, err := s.planOverrides(t.Caller, c, s.overridesOf(c.ID), next, req.KeepAccess)
	change.Channels, change.Preset, change.Synced = []protocol.ChannelID{c.ID}, labelOf(req.Preset), s.isLikeCategory(c, next)
	if err != nil {
		return turn.Outcome{}, err
	}
	return s.changeChannelOverrides(t, change)
}

func (s *State) isLikeCategory(c protocol.Channel, o *rules.Overrides) bool {
	return c.CategoryID != nil && o.Equal(s.overridesOfCategory(*c.CategoryID))
}

// sharedOverrides returns o, or the equal overrides of a channel's category. Work for shared overrides is done only once.
func (s *State) sharedOverrides(c protocol.Channel, o *rules.Overrides) *rules.Overrides {
	if s.isLikeCategory(c, o) {
		return s.overridesOfCategory(*c.CategoryID)
	}
	return o
}

// moveAndSync stores and publishes a layout in which a channel has entered a category, whose overrides it gets.
func (s *State) moveAndSync(t turn.Turn, req protocol.MoveChannel, channels []protocol.Channel) (turn.Outcome, error) {
	overrides, err := s.planSync(t.Caller, req.ID, *req.CategoryID, false /* keepAccess */)
	if err != nil {
		return turn.Outcome{}, err
	}
	i := slices.IndexFunc(channels, func(c protocol.Channel) bool { return c.ID == req.ID })
	channels[i].Preset, channels[i].PermissionsSynced = overrides.Preset, true
	categories, change := s.planLayout(s.categories, channels)
	overrides.Lost = s.lostSightByOverrides(overrides)
	change.Overrides = []persistence.OverrideChange{overrides}
	caller := t.Caller // the later turn has none
	return turn.Await(func(ctx context.Context) error {
		return s.db.ChangeLayout(ctx, t.Lease, change)
	}, func(t turn.Turn) (turn.Outcome, error) {
		sightChange := s.watchSight(req.ID)
		s.applyOverrides(overrides) // first, so that only those who still see the channel learn of its category
		events := s.layoutChanged(categories, change)
		return s.publishOverrides(t, overrides, sightChange(), new(s.listedChannels(caller)), events...)
	})
}

func (s *State) syncOverrides(t turn.Turn, req protocol.SyncOverrides) (turn.Outcome, error) {
	c, exists := s.channelByID(req.ID)
	if !exists {
		return turn.Outcome{}, errNoChannel
	}
	change, err := s.planSync(t.Caller, c.ID, categoryOf(c), req.KeepAccess)
	if err != nil {
		return turn.Outcome{}, err
	}
	return s.changeChannelOverrides(t, change)
}

// planSync returns the change that gives a channel the overrides of a category, if the caller may make it.
func (s *State) planSync(
	caller protocol.Caller, channel protocol.ChannelID, category protocol.CategoryID, keepAccess bool,
) (persistence.OverrideChange, error) {
	k, exists := s.categoryByID(category)
	if !exists {
		return persistence.OverrideChange{}, errSyncNeedsCategory
	}
	c, err := s.channelToManage(caller, channel, protocol.ActionManageChannelPermissions)
	if err != nil {
		return persistence.OverrideChange{}, err
	}
	change, err := s.planOverrides(caller, c, s.overridesOf(channel), s.overridesOfCategory(k.ID), keepAccess)
	change.Channels, change.Preset, change.Synced = []protocol.ChannelID{channel}, k.Preset, true
	return change, err
}

func (s *State) setCategoryOverrides(t turn.Turn, req protocol.SetCategoryOverrides) (turn.Outcome, error) {
	if _, err := s.categoryToManage(t.Caller, req.ID, protocol.ActionManageChannelPermissions); err != nil {
		return turn.Outcome{}, err
	}
	next, err := s.requestedOverrides(t.Caller, s.overridesOfCategory(req.ID), req.Preset, req.Overrides)
	if err != nil {
		return turn.Outcome{}, err
	}
	next = s.spareAdminsAndBot(t.Caller, s.overridesOfCategory(req.ID), next)
	change, err := s.planOverrides(t.Caller, protocol.Channel{}, s.overridesOfCategory(req.ID), next, req.KeepAccess)
	if err != nil {
		return turn.Outcome{}, err
	}
	change.Category, change.Preset, change.Synced = &req.ID, req.Preset, true
	for _, c := range s.channels {
		if categoryOf(c) == req.ID && c.PermissionsSynced {
			change.Channels = append(change.Channels, c.ID)
		}
	}
	return s.changeOverrides(t, change, &protocol.CategoryOverrides{CategoryID: req.ID, Preset: req.Preset, Overrides: change.Overrides})
}

// planNewChannel returns the overrides that a channel starts with: those of the request, or else those of its category.
func (s *State) planNewChannel(caller protocol.Caller, c protocol.Channel, req protocol.CreateChannel) (persistence.OverrideChange, error) {
	preset := protocol.ValueOr(req.Preset, protocol.PresetNormal)
	if preset == protocol.PresetNormal && req.Overrides == nil {
		change := persistence.OverrideChange{Channels: []protocol.ChannelID{c.ID}, Preset: preset}
		if k, exists := s.categoryByID(categoryOf(c)); exists {
			change.Preset, change.Overrides, change.Synced = k.Preset, s.overridesOfCategory(k.ID).List(), true
		}
		return change, nil
	}
	next, err := s.requestedOverrides(caller, s.overridesOfCategory(categoryOf(c)), preset, req.Overrides)
	if err != nil {
		return persistence.OverrideChange{}, err
	}
	next = s.spareAdminsAndBot(caller, nil, next)
	change, err := s.planOverrides(caller, c, nil, next, false /* keepAccess */)
	change.Channels, change.Preset, change.Synced = []protocol.ChannelID{c.ID}, labelOf(preset), s.isLikeCategory(c, next)
	return change, err
}

func labelOf(preset string) string {
	if preset == protocol.PresetStage {
		return protocol.PresetCustom
	}
	return preset
}

// requestedOverrides returns the overrides of a request. Without a list, they are those of the preset, which spare the
// roles at and above the caller's rank. A preset about writing or speaking keeps who sees the channel.
func (s *State) requestedOverrides(
	caller protocol.Caller, current *rules.Overrides, preset string, list *[]protocol.Override,
) (*rules.Overrides, error) {
	if list != nil {
		return rules.NewOverrides(*list), s.checkOverrides(*list)
	}
	exempt := slices.DeleteFunc(slices.Clone(s.roles), func(r protocol.Role) bool {
		return r.SelfAssignable || s.roster.order.IsAbove(s.callerStanding(caller), r)
	})
	next := rules.NewOverrides(rules.PresetOverrides(preset, s.roles, exempt...))
	if preset == protocol.PresetReadOnly || preset == protocol.PresetAnnouncement || preset == protocol.PresetStage {
		if s.fromDiscord { // see rules.ReadingNeedsJoining
			next = rules.NewOverrides(append(next.List(), current.ListAbout(protocol.ActionJoinChannel)...))
		}
		return next.WithViewOf(current), nil
	}
	return next, nil
}

// planOverrides returns the part of a change that says what the overrides become, or why the caller may not make it.
// c is zero for a category.
func (s *State) planOverrides(
	caller protocol.Caller, c protocol.Channel, old, next *rules.Overrides, keepAccess bool,
) (persistence.OverrideChange, error) {
	change := persistence.OverrideChange{Overrides: next.List(), ViewChanged: !old.EqualView(next, s.readingNeedsJoining(c))}
	if old.Equal(next) {
		return change, nil
	}
	if err := s.checkOverrideTargets(old, change.Overrides); err != nil {
		return change, err
	}
	return change, s.checkOverrideChange(caller, c, old, next, keepAccess)
}

func (s *State) checkOverrideChange(caller protocol.Caller, c protocol.Channel, old, next *rules.Overrides, keepAccess bool) error {
	if caller.Owner {
		return nil
	}
	if !s.callerActions(caller).Has(protocol.ActionManageChannelPermissions) {
		if caller.Bot {
			return errBotOverrides
		}
		return protocol.ErrForbidden
	}
	if err := s.overrideEditor(caller, c).CheckChange(old, next); err != nil {
		return err
	}
	return s.checkSightWithOverrides(caller, c, old, next, keepAccess)
}

// checkOverrideTargets refuses unknown roles, and users who are not members unless they have an override already.
func (s *State) checkOverrideTargets(old *rules.Overrides, list []protocol.Override) error {
	for _, o := range list {
		// A former member's denials stay, and are copied when a channel is synced.
		if o.UserID != nil && !s.roster.has(*o.UserID) && (len(o.Allow) > 0 || !s.hasOverride(*o.UserID, old)) {
			return errOverrideMember
		}
		if o.RoleID == nil {
			continue
		}
		role, exists := s.roleByID(*o.RoleID)
		if !exists {
			return errOverrideRole
		}
		if err := rules.CheckSelfAssignable(role, protocol.ParseActionSet(o.Allow)); err != nil {
			return err
		}
	}
	return nil
}

// hasOverride reports whether a user has an override in likely or anywhere else in the community.
func (s *State) hasOverride(user protocol.UserID, likely *rules.Overrides) bool {
	if likely.NameMember(user) {
		return true
	}
	for _, o := range s.overrides {
		if o.NameMember(user) {
			return true
		}
	}
	return false
}

func (s *State) overrideEditor(caller protocol.Caller, c protocol.Channel) rules.OverrideEditor {
	order, standing := s.roster.order, s.callerStanding(caller)
	editor := rules.OverrideEditor{
		Actions: s.callerActions(caller), FromDiscord: s.fromDiscord,
		Peer: func(user protocol.UserID) (rules.Member, bool) {
			return s.member(user), s.roster.has(user) && !order.MayChangeRolesOf(standing, s.standing(user))
		},
	}
	for _, r := range s.roles {
		switch {
		case order.Rank(r) > standing.Rank:
			editor.RolesAbove = append(editor.RolesAbove, r)
		case !order.MayManageRole(standing, r):
			editor.PeerRoles = append(editor.PeerRoles, r)
		}
	}
	if caller.Bot {
		return protectingOnlyStaff(editor, caller.UserID, c)
	}
	return editor
}

func (s *State) changeChannelOverrides(t turn.Turn, change persistence.OverrideChange) (turn.Outcome, error) {
	return s.changeOverrides(t, change, &protocol.ChannelOverrides{
		ChannelID: change.Channels[0], Preset: change.Preset, PermissionsSynced: change.Synced, Overrides: change.Overrides,
	})
}

func (s *State) changeOverrides(t turn.Turn, change persistence.OverrideChange, reply any) (turn.Outcome, error) {
	change.Lost = s.lostSightByOverrides(change)
	return turn.Await(func(ctx context.Context) error {
		return s.db.ChangeOverrides(ctx, t.Lease, change)
	}, func(t turn.Turn) (turn.Outcome, error) {
		sightChange := s.watchSight(change.Channels...)
		s.applyOverrides(change)
		return s.publishOverrides(t, change, sightChange(), reply)
	})
}

// applyOverrides applies a stored change to the state.
func (s *State) applyOverrides(change persistence.OverrideChange) {
	o := rules.NewOverrides(change.Overrides)
	if change.Category != nil {
		s.putOverrides(protocol.AnyID(*change.Category), o)
		s.categories = slices.Clone(s.categories)
		i := slices.IndexFunc(s.categories, func(k protocol.Category) bool { return k.ID == *change.Category })
		s.categories[i].Preset = change.Preset
	}
	s.channels = slices.Clone(s.channels)
	for i, c := range s.channels {
		if slices.Contains(change.Channels, c.ID) {
			s.putOverrides(protocol.AnyID(c.ID), s.sharedOverrides(c, o))
			s.channels[i].Preset, s.channels[i].PermissionsSynced = change.Preset, change.Synced
		}
	}
}

func (s *State) permissionsUpdatedEvent(channel protocol.ChannelID) protocol.Event {
	return protocol.EventChannelPermissionsUpdated.With(protocol.ChannelPermissionsUpdated{CommunityID: s.id, ChannelID: channel})
}

func (s *State) overridesChangedEvents(c protocol.Channel) []protocol.Event {
	updated := s.channelEvent(protocol.EventChannelUpdated, c) // for the preset and the sync
	return []protocol.Event{updated, s.permissionsUpdatedEvent(c.ID).To(updated.Topics...)}
}

// publishOverrides publishes an applied change after the given events, and replies when the channels enforce it.
func (s *State) publishOverrides(
	t turn.Turn, change persistence.OverrideChange, sight sightChange, reply any, events ...protocol.Event,
) (turn.Outcome, error) {
	if k, exists := s.categoryByID(protocol.ValueOr(change.Category, protocol.CategoryID{})); exists {
		events = append(events, s.categoryEvent(protocol.EventCategoryUpdated, k))
	}
	for _, id := range change.Channels {
		c, _ := s.channelByID(id)
		events = append(events, s.overridesChangedEvents(c)...)
	}
	out, err := s.invalidateAccessIn(t, change.Channels, allUsers, replyIfAcknowledged(turn.Outcome{Reply: reply}), events...)
	return s.publishSight(out, sight), err
}
