package community

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// restoreCategory changes no channel's overrides, so no one gains or loses access.
func (s *State) restoreCategory(t turn.Turn, item persistence.TrashItemRow) (turn.Outcome, error) {
	if len(s.categories) >= protocol.MaxCategories {
		return turn.Outcome{}, errTooManyCategories
	}
	return turn.AwaitResult(func(ctx context.Context) (persistence.TrashedCategory, error) {
		return s.db.TrashedCategory(ctx, item.ID)
	}, func(_ turn.Turn, trashed persistence.TrashedCategory) (turn.Outcome, error) {
		k := *trashed.Category
		overrides := s.remainingOverrides(trashed.Overrides)
		channels, err := s.returnChannels(t.Caller, trashed)
		if overrides != nil {
			err = cmp.Or(err, s.checkOverrideTargets(overrides, overrides.List()),
				s.checkRestoredAccess(t.Caller, channelAccess{}, channelAccess{overrides: overrides}))
		}
		if err != nil {
			return turn.Outcome{}, err
		}
		categories, change := s.planLayout(slices.Insert(slices.Clone(s.categories), min(k.Position, len(s.categories)), k), channels)
		change.Overrides = []persistence.OverrideChange{{Category: &k.ID, Preset: k.Preset, Overrides: overrides.List()}}
		for i, c := range change.Moved {
			if categoryOf(c) == k.ID {
				former, _ := find(trashed.Channels, func(f persistence.FormerChannel) bool { return f.ID == c.ID })
				change.Moved[i].PermissionsSynced = former.IsSynced && s.accessOf(c).follows(overrides)
			}
		}
		return turn.Await(func(ctx context.Context) error {
			return s.db.RestoreCategory(ctx, t.Lease, item, change)
		}, func(turn.Turn) (turn.Outcome, error) {
			s.putOverrides(item.Target, overrides)
			return restoredOutcome(s.layoutChanged(categories, change)...), nil
		})
	})
}

// remainingOverrides leaves out deleted roles, and what was allowed to former members.
func (s *State) remainingOverrides(lists []persistence.OverrideList) *rules.Overrides {
	var remaining []protocol.Override
	for _, list := range lists {
		for _, o := range list.Overrides {
			if o.UserID != nil && !s.roster.has(*o.UserID) {
				o.Allow = nil
			}
			if _, exists := s.roleByID(protocol.ValueOr(o.RoleID, protocol.RoleID{})); exists || o.RoleID == nil {
				remaining = append(remaining, o)
			}
		}
	}
	return rules.NewOverrides(remaining)
}

// returnChannels returns all channels, with those of a deleted category back in it unless they are in another.
func (s *State) returnChannels(caller protocol.Caller, trashed persistence.TrashedCategory) ([]protocol.Channel, error) {
	channels := slices.Clone(s.channels)
	for _, former := range trashed.Channels {
		i := slices.IndexFunc(channels, func(c protocol.Channel) bool { return c.ID == former.ID && c.CategoryID == nil })
		if i < 0 {
			continue
		}
		c, err := s.channelToManage(caller, former.ID, protocol.ActionUpdateChannel)
		if err != nil {
			return nil, err
		}
		if strings.TrimRight(c.Name, "0123456789") == former.Name+"-" { // see numberNamesakes
			c.Name = former.Name
		}
		channels = append(slices.Delete(channels, i, i+1), inCategory(c, &trashed.Category.ID))
	}
	return channels, nil
}
