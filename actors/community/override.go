package community

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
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

var overridableActions = protocol.NewActionSet(protocol.OverridableActions...).Names()

func revisionOf(preset string, list []protocol.Override) string {
	encoded, _ := json.Marshal([]any{preset, list}) // never fails
	sum := sha256.Sum256(encoded)
	return hex.EncodeToString(sum[:12])
}

func channelOverrides(a channelAccess) protocol.ChannelOverrides {
	list := a.facts().EffectiveOverrides().List()
	return protocol.ChannelOverrides{
		ChannelID: a.ID, Preset: a.Preset, PermissionsSynced: a.PermissionsSynced, Overrides: list, Revision: revisionOf(a.Preset, list),
		IsPrivate: a.IsPrivate, OverridableActions: overridableActions,
	}
}

func categoryOverrides(id protocol.CategoryID, preset string, o *rules.Overrides) *protocol.CategoryOverrides {
	return &protocol.CategoryOverrides{CategoryID: id, Preset: preset, Overrides: o.List(), Revision: revisionOf(preset, o.List())}
}

func (s *State) listOverrides(t turn.Turn, _ protocol.ListOverrides) (turn.Outcome, error) {
	channels := s.channelsWhere(func(c protocol.Channel) bool { return s.confinementAllows(t.Caller, c, protocol.ActionReadChannel) })
	list := make([]protocol.ChannelWithOverrides, len(channels))
	for i, c := range channels {
		overrides := channelOverrides(s.accessOf(c))
		overrides.OverridableActions = nil
		list[i] = protocol.ChannelWithOverrides{ChannelOverrides: overrides, Name: c.Name, Type: c.Type, Position: c.Position}
	}
	return turn.Outcome{Reply: &list}, nil
}

func (s *State) getOverrides(t turn.Turn, req protocol.GetOverrides) (turn.Outcome, error) {
	c, err := s.channelToManage(t.Caller, req.ID, protocol.ActionReadChannel)
	if err != nil {
		return turn.Outcome{}, err
	}
	return turn.Outcome{Reply: new(channelOverrides(s.accessOf(c)))}, nil
}

func (s *State) getCategoryOverrides(t turn.Turn, req protocol.GetCategoryOverrides) (turn.Outcome, error) {
	k, err := s.categoryToManage(t.Caller, req.ID, protocol.ActionReadChannel)
	if err != nil {
		return turn.Outcome{}, err
	}
	return turn.Outcome{Reply: categoryOverrides(k.ID, k.Preset, s.overridesOfCategory(k.ID))}, nil
}

// setOverrides replaces the overrides of a channel. It is synced afterwards if they equal those of its category.
func (s *State) setOverrides(t turn.Turn, req protocol.SetOverrides) (turn.Outcome, error) {
	c, err := s.channelToManage(t.Caller, req.ID, protocol.ActionManageChannelPermissions)
	if err != nil {
		return turn.Outcome{}, err
	}
	old, shown := s.accessOf(c), s.effectiveOverrides(c)
	wanted := accessRequest{channelAccess: old, includesView: req.IncludesView, keepAccess: req.KeepAccess}
	wanted.Preset, wanted.IsPrivate = labelOf(req.Preset), protocol.ValueOr(req.IsPrivate, c.IsPrivate)
	wanted.unlisted = req.UnlistedIDs
	if t.Caller.UsesFlags && req.Overrides != nil {
		kept := shown
		if req.IncludesView && c.IsPrivate && !wanted.IsPrivate { // its editor can't show a denial for everyone, or remove it
			kept = shown.WithViewOf(rules.NewOverrides(shown.ViewList()).With(protocol.Override{TargetType: protocol.TargetEveryone}))
		}
		req.Overrides = new(rules.WithUnknownToSemaphore(*req.Overrides, kept.List(), req.IncludesView))
	}
	if wanted.overrides, err = s.requestedOverrides(t.Caller, shown, req.Preset, req.Overrides); err != nil {
		return turn.Outcome{}, err
	}
	isHiddenByPreset := c.Preset == protocol.PresetModsOnly && !c.PermissionsSynced
	if req.Overrides == nil && !req.IncludesView && s.isHidden(c) && !isHiddenByPreset {
		wanted.overrides = wanted.overrides.WithViewOf(old.overrides)
		if req.Preset == protocol.PresetModsOnly {
			wanted.Preset = protocol.PresetCustom
		}
	}
	next, err := s.planAccess(t.Caller, old, wanted)
	next.PermissionsSynced = s.isLikeCategory(next.Channel, next.overrides)
	before, after := channelOverrides(old), channelOverrides(next)
	changesPrivacy := c.IsPrivate != next.IsPrivate
	isStale := req.ExpectedIsPrivate != nil && *req.ExpectedIsPrivate != c.IsPrivate ||
		req.ExpectedRevision != nil && *req.ExpectedRevision != before.Revision
	if isStale && (changesPrivacy || before.Revision != after.Revision) { // otherwise it is a retry
		return turn.Outcome{}, protocol.ErrEditConflict
	}
	if err := cmp.Or(s.checkMayChangePrivacy(t.Caller, c, next.IsPrivate), err); err != nil {
		return turn.Outcome{}, err
	}
	return s.changeAccess(t, next)
}

// checkMayChangePrivacy requires what UpdateChannel does.
func (s *State) checkMayChangePrivacy(caller protocol.Caller, c protocol.Channel, isPrivate bool) error {
	if c.IsPrivate == isPrivate {
		return nil
	}
	if !s.mayRequest(caller, protocol.ChannelUpdate.Permission) {
		return protocol.ErrForbidden
	}
	_, err := s.channelToChange(caller, c.ID, protocol.ActionUpdateChannel)
	return err
}

func (s *State) isLikeCategory(c protocol.Channel, o *rules.Overrides) bool {
	return c.CategoryID != nil && channelAccess{Channel: c, overrides: o}.follows(s.overridesOfCategory(*c.CategoryID))
}

// moveAndSync stores and publishes a layout in which a channel has entered a category, whose overrides it gets.
func (s *State) moveAndSync(t turn.Turn, req protocol.MoveChannel, channels []protocol.Channel) (turn.Outcome, error) {
	next, err := s.planSync(t.Caller, protocol.SyncOverrides{ID: req.ID, IncludesView: req.IncludesView}, *req.CategoryID)
	if err != nil {
		return turn.Outcome{}, err
	}
	change := s.storedAccess(t, next)
	i := slices.IndexFunc(channels, func(c protocol.Channel) bool { return c.ID == req.ID })
	channels[i] = next.Channel
	channels[i].CategoryID = req.CategoryID
	categories, layout := s.planLayout(s.categories, channels)
	change.Categories, change.Moved = layout.Categories, layout.Moved
	caller := t.Caller // the later turn has none
	return turn.Await(func(ctx context.Context) error {
		return s.db.ChangeLayout(ctx, t.Lease, change)
	}, func(t turn.Turn) (turn.Outcome, error) {
		return s.accessChanged(t, []channelAccess{next}, func() (any, []protocol.Event) {
			events := s.layoutChanged(categories, change) // now, so that only those who still see the channel learn of its category
			return new(s.listedChannels(caller)), events
		})
	})
}

func (s *State) syncOverrides(t turn.Turn, req protocol.SyncOverrides) (turn.Outcome, error) {
	c, exists := s.channelByID(req.ID)
	if !exists {
		return turn.Outcome{}, errNoChannel
	}
	next, err := s.planSync(t.Caller, req, categoryOf(c))
	if err != nil {
		return turn.Outcome{}, err
	}
	return s.changeAccess(t, next)
}

// planSync gives a channel the overrides of a category, if the caller may do that.
func (s *State) planSync(caller protocol.Caller, req protocol.SyncOverrides, category protocol.CategoryID) (channelAccess, error) {
	k, exists := s.categoryByID(category)
	if !exists {
		return channelAccess{}, errSyncNeedsCategory
	}
	c, err := s.channelToManage(caller, req.ID, protocol.ActionManageChannelPermissions)
	if err != nil {
		return channelAccess{}, err
	}
	old := s.accessOf(c)
	wanted := accessRequest{channelAccess: old, includesView: req.IncludesView, keepAccess: req.KeepAccess, isSync: true}
	wanted.Preset, wanted.overrides = k.Preset, s.overridesOfCategory(k.ID)
	if req.IncludesView {
		wanted.IsPrivate = false
	} else if s.isHidden(c) {
		wanted.overrides = wanted.overrides.WithViewOf(old.overrides)
	}
	next, err := s.planAccess(caller, old, wanted)
	next.PermissionsSynced = s.isLikeCategory(inCategory(next.Channel, &category), next.overrides)
	if !next.PermissionsSynced {
		next.Preset = protocol.PresetCustom
	}
	return next, cmp.Or(s.checkMayChangePrivacy(caller, c, next.IsPrivate), err)
}

func (s *State) setCategoryOverrides(t turn.Turn, req protocol.SetCategoryOverrides) (turn.Outcome, error) {
	k, err := s.categoryToManage(t.Caller, req.ID, protocol.ActionManageChannelPermissions)
	if err != nil {
		return turn.Outcome{}, err
	}
	old := s.accessOf(protocol.Channel{ID: protocol.ChannelID(k.ID)}) // stands for all its channels, also future ones
	wanted := accessRequest{channelAccess: old, keepAccess: req.KeepAccess}
	if wanted.overrides, err = s.requestedOverrides(t.Caller, old.overrides, req.Preset, req.Overrides); err != nil {
		return turn.Outcome{}, err
	}
	next, err := s.planAccess(t.Caller, old, wanted)
	reply := categoryOverrides(k.ID, req.Preset, next.overrides)
	stored := categoryOverrides(k.ID, k.Preset, old.overrides).Revision
	if req.ExpectedRevision != nil && *req.ExpectedRevision != stored && reply.Revision != stored { // otherwise it is a retry
		return turn.Outcome{}, protocol.ErrEditConflict
	}
	if err != nil {
		return turn.Outcome{}, err
	}
	synced, err := s.planSyncedChannels(t.Caller, k.ID, req.Preset, next.overrides)
	if err != nil {
		return turn.Outcome{}, err
	}
	change := s.storedAccess(t, synced...)
	change.Overrides = append(change.Overrides, persistence.OverrideChange{Category: &k.ID, Preset: req.Preset, Overrides: reply.Overrides})
	k.Preset = req.Preset
	return turn.Await(func(ctx context.Context) error {
		return s.db.ChangeLayout(ctx, t.Lease, change)
	}, func(t turn.Turn) (turn.Outcome, error) {
		s.putOverrides(protocol.AnyID(k.ID), next.overrides)
		s.categories = slices.Clone(s.categories)
		s.categories[slices.IndexFunc(s.categories, func(o protocol.Category) bool { return o.ID == k.ID })] = k
		return s.accessChanged(t, synced, func() (any, []protocol.Event) {
			return reply, []protocol.Event{s.categoryEvent(protocol.EventCategoryUpdated, k)}
		})
	})
}

// planSyncedChannels gives a category's checked overrides to the channels that follow it.
func (s *State) planSyncedChannels(
	caller protocol.Caller, category protocol.CategoryID, preset string, overrides *rules.Overrides,
) (planned []channelAccess, err error) {
	channels := s.channelsWhere(func(c protocol.Channel) bool { return categoryOf(c) == category && c.PermissionsSynced })
	for _, c := range channels {
		next := channelAccess{Channel: c, overrides: overrides}
		next.Preset = preset
		if c.IsPrivate {
			next.overrides = overrides.WithViewOf(s.overridesOf(c.ID))
		}
		next.HiddenBy = s.hiderOf(caller, s.accessOf(c), next)
		planned = append(planned, next)
	}
	return planned, s.checkSight(caller, s.draft(caller, channels...), func(draft *State) { draft.putAccess(planned...) })
}

// planNewChannel returns the overrides that a channel starts with: those of the request, or else those of its category.
func (s *State) planNewChannel(caller protocol.Caller, c protocol.Channel, req protocol.CreateChannel) (next channelAccess, err error) {
	preset := protocol.ValueOr(req.Preset, protocol.PresetNormal)
	blank := channelAccess{Channel: c}
	if c.IsPrivate {
		blank.listed = []protocol.UserID{caller.UserID}
	}
	next = blank
	next.Preset = labelOf(preset)
	if preset != protocol.PresetNormal || req.Overrides != nil {
		// The view of a category or preset doesn't open a private channel.
		wanted := accessRequest{channelAccess: next, includesView: req.Overrides != nil}
		if wanted.overrides, err = s.requestedOverrides(caller, s.overridesOfCategory(categoryOf(c)), preset, req.Overrides); err != nil {
			return next, err
		}
		if next, err = s.planAccess(caller, blank, wanted); err != nil {
			return next, err
		}
		if c.IsPrivate && s.opensToRoleOf(next, caller.UserID) && !slices.Contains(next.listed[1:], caller.UserID) {
			next.unlisted = blank.listed
		}
	} else if k, exists := s.categoryByID(categoryOf(c)); exists {
		next.Preset, next.overrides = k.Preset, s.overridesOfCategory(k.ID)
	}
	next.PermissionsSynced = s.isLikeCategory(c, next.overrides)
	c.IsPrivate = false
	next.HiddenBy = s.hiderOf(caller, channelAccess{Channel: c}, next)
	return next, nil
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
