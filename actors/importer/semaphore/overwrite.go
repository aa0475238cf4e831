package semaphore

import (
	"context"
	"fmt"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

// overwriteTable has the permissions that a channel adds to those of roles, or takes from them. Here they are called overrides.
const overwriteTable = "ChannelPermissionOverwrite"

// kindOverwrite counts channels, not their overwrites.
const kindOverwrite importer.Kind = "permissions of channels"

// maxNamedChannels is how many channels get a line of their own in the report.
const maxNamedChannels = 1000

// What can happen to the overwrites of a channel.
const (
	lossInvalid   = "an override is not valid here"
	lossTarget    = "the role or user of an override does not exist"
	lossModerates = "an override lets a self-assignable role moderate"
	lossDiffers   = "they differ from those on this server, which stay"
	lossNone      = "it has a preset, but no override was imported"
)

// channelOverwrites is a channel of the source with its overwrites.
type channelOverwrites struct {
	sourceID, name, title, preset string
	isPrivate                     bool
	list                          []protocol.Override
	losses                        []string
}

// opensPrivateChannels reports whether the source has the same rule as this server: roles that are allowed to see a private channel
// do, and so do its members despite a denial. The rule has no column of its own. This one is among the first that followed it.
func (s *source) opensPrivateChannels() bool { return s.columns["Role"]["hoist"] }

// copyOverwrites is the step that gives channels their overrides and presets. The report names each channel that does
// not get all of them, because it may be open to more users than on the old server.
func (s *source) copyOverwrites(ctx context.Context, to *importer.Store) error {
	var current *channelOverwrites
	named := 0
	finish := func() error {
		if current == nil {
			return nil
		}
		if err := s.followOverwrites(ctx, to, current); err != nil {
			return err
		}
		err := s.storeOverwrites(ctx, to, current)
		if len(current.losses) > 0 {
			if named++; named > maxNamedChannels {
				current.title = "more channels"
			}
		}
		for _, loss := range rules.Distinct(current.losses) {
			to.Repaired(locationOf("Channel", &current.sourceID), kindOverwrite, "check "+current.title+": "+loss)
		}
		return err
	}
	err := s.readBatches(ctx, s.selectOverwrites(), batchRows, func(rows [][]*string) error {
		for _, values := range rows {
			text := func(i int) string { return protocol.ValueOr(values[i], "") }
			if current == nil || current.sourceID != text(0) {
				if err := finish(); err != nil {
					return err
				}
				current = &channelOverwrites{sourceID: text(0), title: fmt.Sprintf("the channel %q of %q", text(1), text(2)), preset: text(3)}
				current.name = text(1)
				current.isPrivate = text(10) == "true"
			}
			if hasOverwrite := values[4] != nil; hasOverwrite {
				current.add(s.parseOverwrite(values[5:]))
			}
		}
		return nil
	})
	if err != nil {
		return err
	}
	if err := finish(); err != nil {
		return err
	}
	return to.SettleLists(ctx, importdb.Lists{DespiteOverride: s.opensPrivateChannels(), OfAllRuns: s.whyWithheld == ""})
}

// selectOverwrites returns a query for all channels, with a row for each overwrite. That
// for everyone comes first, then those of roles. If the user of the database may not read the overwrites, it still finds the presets.
func (s *source) selectOverwrites() string {
	overwrites, preset := `(SELECT NULL::text AS "channelId")`, `NULL::text`
	if s.columns[overwriteTable]["channelId"] {
		overwrites = quote(overwriteTable)
	}
	if s.columns["Channel"]["preset"] {
		preset = `left(c.preset::text, 100)`
	}
	isPrivate, community := `NULL::text`, `NULL::text`
	if s.columns["Channel"]["isPrivate"] {
		isPrivate = `c."isPrivate"::text`
	}
	if s.columns["Community"] != nil {
		community = `(SELECT left(g.name, 50) FROM "Community" g WHERE g.id = c."communityId")`
	}
	return `SELECT c.id::text, left(c.name, 50), ` + community + `, ` + preset + `, ` +
		s.columnList(overwriteTable, "channelId", "targetType", "roleId", "userId", "allow", "deny") + `, ` + isPrivate + `
		FROM "Channel" c LEFT JOIN ` + overwrites + ` t ON t."channelId" = c.id
		ORDER BY 1, 8 NULLS FIRST, 7 NULLS FIRST`
}

// parseOverwrite converts the columns targetType, roleId, userId, allow and deny.
func (s *source) parseOverwrite(values []*string) protocol.Override {
	o := protocol.Override{TargetType: protocol.ValueOr(values[0], ""), Allow: parseList(values[3]), Deny: parseList(values[4])}
	if role := values[1]; role != nil {
		o.RoleID = new(protocol.RoleID(s.idOf(*role)))
	}
	if user := values[2]; user != nil {
		o.UserID = new(protocol.UserID(s.idOf(*user)))
	}
	return o
}

// targetOf returns the role or user of an override. It is zero for everyone.
func targetOf(o protocol.Override) (id protocol.AnyID) {
	switch {
	case o.RoleID != nil:
		return protocol.AnyID(*o.RoleID)
	case o.UserID != nil:
		return protocol.AnyID(*o.UserID)
	}
	return id
}

// add adds what is valid of an overwrite. An action in both lists is denied.
func (c *channelOverwrites) add(given protocol.Override) {
	o := protocol.Override{TargetType: given.TargetType, RoleID: given.RoleID, UserID: given.UserID}
	isRepeated := len(c.list) > 0 && targetOf(c.list[len(c.list)-1]) == targetOf(o)
	isValid := func() bool { return rules.CheckOverrides([]protocol.Override{o}) == nil }
	if isRepeated || len(c.list) == protocol.MaxOverrides || !isValid() {
		c.losses = append(c.losses, lossInvalid)
		return
	}
	keepValid := func(kept *[]string, actions []string) {
		for _, action := range rules.Distinct(actions) {
			if *kept = append(*kept, action); !isValid() {
				*kept, c.losses = (*kept)[:len(*kept)-1], append(rules.Distinct(c.losses), lossInvalid)
			}
		}
	}
	keepValid(&o.Deny, given.Deny)
	keepValid(&o.Allow, given.Allow)
	c.list = append(c.list, o)
}

func (c *channelOverwrites) validPreset() string {
	known := []string{protocol.PresetNormal, protocol.PresetReadOnly, protocol.PresetAnnouncement, protocol.PresetModsOnly}
	switch {
	case rules.NewOverrides(c.list) == nil:
		return protocol.PresetNormal
	case slices.Contains(known, c.preset):
		return c.preset
	}
	return protocol.PresetCustom
}

// storeOverwrites stores the overrides of a channel, unless an earlier import or a user has given it some. It adds to c.losses.
func (s *source) storeOverwrites(ctx context.Context, to *importer.Store, c *channelOverwrites) error {
	if rules.NewOverrides(c.list) == nil {
		if c.preset == protocol.PresetReadOnly || c.preset == protocol.PresetAnnouncement {
			c.losses = append(c.losses, lossNone)
		}
		return nil
	}
	c.preset = c.validPreset()
	channel := protocol.ChannelID(s.idOf(c.sourceID))
	row := &importer.Row{Location: locationOf("Channel", &c.sourceID), Kind: kindOverwrite}
	row.Values = []*string{new(channel.String()), &c.preset}
	rows := importer.Rows{Table: importdb.Presets, Rows: []*importer.Row{row}}
	return to.Do(ctx, func(tx pgx.Tx) error {
		if err := to.InsertIn(ctx, tx, rows); err != nil {
			return err
		}
		if err := c.keepExistingTargets(ctx, to, tx, channel); err != nil {
			return err
		}
		wanted := rules.NewOverrides(c.list)
		if row.Outcome == importdb.Added {
			err := to.Import.StoreOverrides(ctx, tx, persistence.OverrideChange{
				Channels: []protocol.ChannelID{channel}, Preset: c.preset, Overrides: wanted.List(), ViewChanged: wanted.NameView(),
			})
			if err != nil || !c.isPrivate || !s.opensPrivateChannels() {
				return err
			}
			return to.Import.OpenToAllowedRoles(ctx, tx, channel)
		}
		stored, err := to.Import.Overrides(ctx, tx, channel)
		if !wanted.Equal(rules.NewOverrides(stored)) {
			c.losses = append(c.losses, lossDiffers)
		}
		return err
	}, rows)
}

// keepExistingTargets removes the overrides of roles and users that this server lacks, and what a role must not be allowed.
func (c *channelOverwrites) keepExistingTargets(ctx context.Context, to *importer.Store, tx pgx.Tx, channel protocol.ChannelID) error {
	var ids []protocol.AnyID
	for _, o := range c.list {
		ids = append(ids, targetOf(o))
	}
	targets, err := to.Import.OverrideTargets(ctx, tx, channel, ids)
	var kept []protocol.Override
	for _, o := range c.list {
		isSelfAssignable, exists := targets[targetOf(o)]
		if !exists && o.TargetType != protocol.TargetEveryone {
			c.losses = append(c.losses, lossTarget)
			continue
		}
		allowed := protocol.ParseActionSet(o.Allow)
		if moderating := allowed.Without(rules.SelfAssignableActions()); isSelfAssignable && !moderating.IsEmpty() {
			o.Allow, c.losses = allowed.Without(moderating).Names(), append(c.losses, lossModerates)
		}
		kept = append(kept, o)
	}
	c.list = kept
	return err
}
