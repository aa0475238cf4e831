package community

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Every request that changes a channel's overrides or privacy goes through planAccess, storedAccess and accessChanged.

// channelAccess is a channel with its overrides, as it is or as a request would leave it.
type channelAccess struct {
	protocol.Channel
	overrides *rules.Overrides
	listed    []protocol.UserID // added to its list, which is empty when it becomes private
	unlisted  []protocol.UserID
}

func (s *State) accessOf(c protocol.Channel) channelAccess {
	return channelAccess{Channel: c, overrides: s.overridesOf(c.ID)}
}

func (a channelAccess) facts() rules.Channel { return factsOf(a.Channel, a.overrides, rules.NotListed) }

func (a channelAccess) changesList() bool { return len(a.listed)+len(a.unlisted) > 0 }

// follows reports whether a channel has the overrides of a category. A private channel has its own view.
func (a channelAccess) follows(ofCategory *rules.Overrides) bool {
	return a.overrides.Equal(ofCategory) || a.IsPrivate && a.overrides.Equal(ofCategory.WithViewOf(a.overrides))
}

// accessRequest is what a request asks for.
type accessRequest struct {
	channelAccess
	includesView     bool // see protocol.SetOverrides
	keepAccess       bool
	isSync           bool
	restoresAudience bool // see protocol.UpdateChannel
}

// planAccess returns what a request makes of a channel, or why the caller may not do that.
func (s *State) planAccess(caller protocol.Caller, old channelAccess, req accessRequest) (next channelAccess, err error) {
	next = req.channelAccess
	if !old.overrides.Equal(next.overrides) {
		if err := s.checkOverrideTargets(old.overrides, next.overrides.List()); err != nil {
			return next, err
		}
	}
	if (old.IsPrivate || next.IsPrivate) && !req.includesView {
		next.overrides = next.overrides.NarrowingViewOf(old.overrides)
	}
	next.overrides = s.spareSuperiors(caller, old.overrides, next.overrides, req.isSync)
	if next.IsPrivate && !old.IsPrivate && !req.restoresAudience {
		next.OpenRoles = nil
	}
	if next.IsPrivate && req.includesView {
		var audience rules.Audience
		audience, next.overrides = rules.SplitAudience(next.overrides, old.facts())
		next.OpenRoles, next.listed = audience.Roles, append(next.listed, audience.Members...)
	}
	if next.IsPrivate && !old.IsPrivate {
		if next.listed, err = s.firstMembers(caller, old.Channel, next); err != nil {
			return next, err
		}
	}
	if len(next.overrides.List()) > protocol.MaxOverrides {
		return next, errTooManyOverrides
	}
	errEdit := s.checkOverrideEdit(caller, old, next)
	ofCategory := s.overridesOfCategory(categoryOf(old.Channel))
	if old.IsPrivate && !next.IsPrivate && !req.includesView && old.PermissionsSynced && ofCategory.Hide() {
		next.overrides = next.overrides.NarrowingViewOf(ofCategory) // it applies again
	}
	next.HiddenBy = s.hiderOf(caller, old, next)
	return next, cmp.Or(errEdit, s.checkViewEdit(caller, old, next, req.keepAccess))
}

// maxKeptSuperiors limits how many members a channel gets by becoming private.
const maxKeptSuperiors = 1000

// firstMembers returns the list of a channel that the caller makes private. It includes the caller and their superiors, if they would
// lose the channel. A refusal would leave no way to do it, because a public channel can't be given members first.
func (s *State) firstMembers(caller protocol.Caller, public protocol.Channel, private channelAccess) ([]protocol.UserID, error) {
	var kept []protocol.UserID
	if !s.decidesSight(caller) {
		after := s.draft(caller, public)
		after.putAccess(private)
		kept = s.superiorsLosingSight(caller, s.draft(caller, public), after)
	}
	if len(kept) > maxKeptSuperiors {
		return nil, errHidesFromSuperior
	}
	if s.canRead(public, caller.UserID) && !s.opensToRoleOf(private, caller.UserID) {
		kept = append(kept, caller.UserID)
	}
	return append(kept, private.listed...), nil
}

// opensToRoleOf reports whether a member reads a private channel without being listed. Listing them would outlast their role.
func (s *State) opensToRoleOf(a channelAccess, user protocol.UserID) bool {
	return sightOf(s.member(user), a.facts())&reads != 0
}

// hiderOf returns HiddenBy after a change. Making a hidden channel private can only raise it.
func (s *State) hiderOf(caller protocol.Caller, old, next channelAccess) protocol.RoleID {
	isClosed := func(a channelAccess) bool {
		draft := s.draft(caller, a.Channel)
		draft.putAccess(a)
		return draft.isClosed(a.Channel)
	}
	switch {
	case !isClosed(next):
		return protocol.RoleID{}
	case isClosed(old) && (old.IsPrivate || !next.IsPrivate || !s.hasRankOfHider(caller)(old.Channel)):
		return old.HiddenBy
	}
	return s.highestRoleOf(caller)
}

func (s *State) highestRoleOf(caller protocol.Caller) protocol.RoleID {
	if caller.Owner {
		return s.highestOf(slices.Collect(maps.Keys(s.roster.rights)))
	}
	return s.highestOf(s.roster.rolesOf(caller.UserID))
}

func (s *State) highestOf(roles []protocol.RoleID) protocol.RoleID {
	if len(roles) == 0 {
		return protocol.RoleID{}
	}
	return slices.MaxFunc(roles, func(a, b protocol.RoleID) int { return cmp.Compare(s.roster.rights[a].rank, s.roster.rights[b].rank) })
}

// checkRestoredAccess checks overrides that return from the trash.
func (s *State) checkRestoredAccess(caller protocol.Caller, old, next channelAccess) error {
	return cmp.Or(s.checkOverrideEdit(caller, old, next), s.checkViewEdit(caller, old, next, false /* keepAccess */))
}

func (s *State) checkOverrideEdit(caller protocol.Caller, old, next channelAccess) error {
	switch {
	case caller.Owner || old.overrides.Equal(next.overrides):
		return nil
	case s.callerActions(caller).Has(protocol.ActionManageChannelPermissions):
		editor := s.overrideEditor(caller, old.Channel)
		editor.InPrivate = old.IsPrivate || next.IsPrivate
		return editor.CheckChange(old.overrides, next.overrides)
	case caller.Bot:
		return errBotOverrides
	}
	return protocol.ErrForbidden
}

// checkViewEdit takes a channel without a type for a category.
func (s *State) checkViewEdit(caller protocol.Caller, old, next channelAccess, keepAccess bool) error {
	err := s.checkSightWithAccess(caller, old, next, keepAccess)
	if err == nil && old.Type == "" && s.readingNeedsJoining(old.Channel) {
		old.Type = protocol.ChannelVoice
		next.Type = protocol.ChannelVoice
		return s.checkSightWithAccess(caller, old, next, keepAccess)
	}
	return err
}

// changesView reports whether somebody may gain or lose sight of a channel.
func (s *State) changesView(old, next channelAccess) bool {
	return old.IsPrivate != next.IsPrivate || next.changesList() || s.changesOverriddenView(old, next)
}

func (s *State) changesOverriddenView(old, next channelAccess) bool {
	changesRoles := next.IsPrivate && !slices.Equal(old.OpenRoles, next.OpenRoles)
	return changesRoles || !old.overrides.EqualView(next.overrides, s.readingNeedsJoining(old.Channel))
}

// storedAccess returns the part of a layout that stores planned changes of existing channels.
func (s *State) storedAccess(t turn.Turn, planned ...channelAccess) (change persistence.LayoutChange) {
	var viewChanged []protocol.Channel
	indexOf := map[*rules.Overrides]int{}
	for _, next := range planned {
		c, _ := s.channelByID(next.ID)
		old := s.accessOf(c)
		if s.changesView(old, next) {
			viewChanged = append(viewChanged, c)
		}
		change.Privacy = append(change.Privacy, privacyChange(t, c, next)...)
		stored := overrideChange(next, s.changesOverriddenView(old, next))
		if i, isShared := indexOf[next.overrides]; isShared { // such as by the synced channels of a category
			change.Overrides[i].Channels = append(change.Overrides[i].Channels, next.ID)
			change.Overrides[i].ViewChanged = change.Overrides[i].ViewChanged || stored.ViewChanged
		} else {
			indexOf[next.overrides] = len(change.Overrides)
			change.Overrides = append(change.Overrides, stored)
		}
	}
	if len(viewChanged) > 0 {
		change.Lost = s.lostSight(viewChanged, func(draft *State) { draft.putAccess(planned...) })
	}
	return change
}

func overrideChange(a channelAccess, viewChanged bool) persistence.OverrideChange {
	return persistence.OverrideChange{
		Channels: []protocol.ChannelID{a.ID}, Preset: a.Preset, Overrides: a.overrides.List(), Synced: a.PermissionsSynced,
		ViewChanged: viewChanged,
	}
}

// privacyChange returns at most one change.
func privacyChange(t turn.Turn, old protocol.Channel, next channelAccess) []persistence.PrivacyChange {
	isSame := old.IsPrivate == next.IsPrivate && old.HiddenBy == next.HiddenBy && slices.Equal(old.OpenRoles, next.OpenRoles)
	if isSame && !next.changesList() {
		return nil
	}
	return []persistence.PrivacyChange{{
		Channel: next.Channel, Listed: next.listed, Unlisted: next.unlisted, ReplacesList: next.IsPrivate && !old.IsPrivate,
		By: t.Caller.UserID, At: t.Now,
	}}
}

// putAccess applies changes to the state or to a draft.
func (s *State) putAccess(changes ...channelAccess) {
	channels := make([]protocol.Channel, len(changes))
	for i, a := range changes {
		if old, _ := s.channelByID(a.ID); old.IsPrivate != a.IsPrivate {
			delete(s.privateMembers, a.ID)
		}
		if a.changesList() {
			s.privateMembers[a.ID] = maps.Clone(s.privateMembers[a.ID]) // see draft
		}
		for _, user := range a.listed {
			s.recordListed(persistence.ListEntry{Channel: a.ID, User: user})
		}
		for _, user := range a.unlisted {
			delete(s.privateMembers[a.ID], user)
		}
		s.putOverrides(protocol.AnyID(a.ID), s.sharedOverrides(a.Channel, a.overrides))
		channels[i] = a.Channel
	}
	s.replaceChannels(channels...)
}

// changeAccess stores and publishes a planned change, and replies with the channel's overrides.
func (s *State) changeAccess(t turn.Turn, next channelAccess) (turn.Outcome, error) {
	change := s.storedAccess(t, next)
	return turn.Await(func(ctx context.Context) error {
		return s.db.ChangeLayout(ctx, t.Lease, change)
	}, func(t turn.Turn) (turn.Outcome, error) {
		return s.accessChanged(t, []channelAccess{next}, func() (any, []protocol.Event) { return new(channelOverrides(next)), nil })
	})
}

// accessChanged applies and publishes stored changes, and replies when the channels enforce them. then runs when the state has
// changed, and returns the reply and the events that come first.
func (s *State) accessChanged(t turn.Turn, changes []channelAccess, then func() (any, []protocol.Event)) (turn.Outcome, error) {
	ids := make([]protocol.ChannelID, len(changes))
	for i, a := range changes {
		ids[i] = a.ID
	}
	sightChange := s.watchSight(ids...)
	s.putAccess(changes...)
	reply, events := then()
	for _, id := range ids {
		c, _ := s.channelByID(id)
		events = append(events, s.overridesChangedEvents(c)...)
	}
	out, err := s.invalidateAccessIn(t, ids, allUsers, replyIfAcknowledged(turn.Outcome{Reply: reply}), events...)
	return s.publishSight(out, sightChange()), err
}

func (s *State) permissionsUpdatedEvent(channel protocol.ChannelID) protocol.Event {
	return protocol.EventChannelPermissionsUpdated.With(protocol.ChannelPermissionsUpdated{CommunityID: s.id, ChannelID: channel})
}

func (s *State) overridesChangedEvents(c protocol.Channel) []protocol.Event {
	updated := s.channelEvent(protocol.EventChannelUpdated, c) // for the privacy, the preset and the sync
	return []protocol.Event{updated, s.permissionsUpdatedEvent(c.ID).To(updated.Topics...)}
}
