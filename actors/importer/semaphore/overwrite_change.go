package semaphore

import (
	"context"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

const accessBaseline = "the overwrites of a channel"

// channelAccess is what the old server had in a channel at the last import.
type channelAccess struct {
	IsPrivate  bool                `json:"isPrivate"`
	Overwrites []protocol.Override `json:"overwrites"`
}

// followOverwrites replaces the overrides of a channel if they have changed only on the old server. Otherwise ours stay, and
// take over only what hides the channel. The first overrides of a channel are left to storeOverwrites.
func (s *source) followOverwrites(ctx context.Context, to *importer.Store, c *channelOverwrites) error {
	if to.Import == nil || s.columns[overwriteTable] == nil { // a table that can't be read proves nothing
		return nil
	}
	id, a := s.idOf(c.sourceID), s.authority(to)
	var last channelAccess
	isRecorded, err := to.Import.Baseline(ctx, accessBaseline, id, &last)
	if err != nil || isRecorded && last.IsPrivate == c.isPrivate && areEqual(last.Overwrites, c.list) {
		return err
	}
	channel := protocol.ChannelID(id)
	err = to.Import.FollowOverrides(ctx, a, channel, func(tx pgx.Tx, ours importdb.StoredOverrides) error {
		if ours.WereImported || len(ours.List) > 0 {
			var baseline *channelAccess
			if isRecorded {
				baseline = &last
			}
			if err := s.changeOverrides(ctx, to, tx, *c, baseline, ours); err != nil {
				return err
			}
		}
		if a.IsDryRun || !a.IsCurrent && (isRecorded || ours.WereImported) {
			return nil
		}
		return to.Import.SetBaseline(ctx, tx, accessBaseline, id, channelAccess{c.isPrivate, c.list})
	})
	return s.tolerateOldSchema(to, err)
}

// changeOverrides gets nil as last if no import has recorded it.
func (s *source) changeOverrides(ctx context.Context, to *importer.Store, tx pgx.Tx, theirs channelOverwrites, last *channelAccess,
	ours importdb.StoredOverrides) error {
	channel := protocol.ChannelID(s.idOf(theirs.sourceID))
	before := channelOverwrites{list: ours.List} // so that every difference counts as the old server's change
	if last != nil {
		before.list = last.Overwrites
	} else if ours.IsViewChanged {
		before.list = nil // so that what is allowed here counts as on purpose
	}
	theirs.losses = nil // storeOverwrites reports them
	if !to.IsDryRun() { // which has stored no new roles
		for _, c := range []*channelOverwrites{&theirs, &before} {
			if err := c.keepExistingTargets(ctx, to, tx, channel); err != nil {
				return err
			}
		}
	}
	before.list = slices.DeleteFunc(slices.Clone(before.list), func(o protocol.Override) bool { // such as that of a member who has left
		return o.UserID != nil && !slices.ContainsFunc(ours.List, o.HasTargetOf) && !slices.ContainsFunc(theirs.list, o.HasTargetOf)
	})
	isReplaced := last != nil && s.whyWithheld == "" && (areEqual(ours.List, before.list) || areEqual(ours.List, theirs.list))
	change := persistence.OverrideChange{Channels: []protocol.ChannelID{channel}, Preset: theirs.validPreset(), ViewChanged: true}
	next, note := rules.NewOverrides(theirs.list), "they have changed on the old server: the same happens here"
	if !isReplaced {
		next, change.Preset = withHiding(before.list, ours.List, theirs.list), protocol.PresetCustom
		note = "they hide the channel on the old server: the same happens here"
	}
	change.Overrides = next.List()
	if !areEqual(change.Overrides, ours.List) {
		to.Repaired(locationOf("Channel", &theirs.name), kindOverwrite, note)
	} else if !isReplaced {
		return nil
	}
	if to.IsDryRun() {
		return nil
	}
	if err := to.Import.ReplaceOverrides(ctx, tx, change); err != nil || !isReplaced || !theirs.isPrivate || !s.opensPrivateChannels() {
		return err
	}
	return to.Import.OpenToAllowedRoles(ctx, tx, channel)
}

func areEqual(a, b []protocol.Override) bool {
	return rules.NewOverrides(a).Equal(rules.NewOverrides(b))
}

// withHiding returns ours, with the permissions to read that theirs have taken away since before, unless ours have given them since.
func withHiding(before, ours, theirs []protocol.Override) *rules.Overrides {
	var merged []protocol.Override
	for _, target := range rules.NewOverrides(slices.Concat(ours, theirs)).List() {
		old, own, their := entryFor(target, before), entryFor(target, ours), entryFor(target, theirs)
		for _, action := range []string{protocol.ActionReadChannel.String(), protocol.ActionReadMessage.String()} {
			wasAllowed := slices.Contains(old.Allow, action)
			if slices.Contains(own.Allow, action) && !wasAllowed {
				continue
			}
			if wasAllowed && !slices.Contains(their.Allow, action) {
				own.Allow = slices.DeleteFunc(slices.Clone(own.Allow), func(name string) bool { return name == action })
			}
			if slices.Contains(their.Deny, action) && !slices.Contains(old.Deny, action) {
				own.Deny = append(slices.Clip(own.Deny), action)
			}
		}
		merged = append(merged, own)
	}
	return rules.NewOverrides(merged)
}

func entryFor(target protocol.Override, list []protocol.Override) protocol.Override {
	if i := slices.IndexFunc(list, target.HasTargetOf); i >= 0 {
		return list[i]
	}
	return protocol.Override{TargetType: target.TargetType, RoleID: target.RoleID, UserID: target.UserID}
}
