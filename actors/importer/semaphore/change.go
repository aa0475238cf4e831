package semaphore

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

// A repeated import follows what was changed or deleted on the old server: see persistence/importdb/follow.go and gone.go.

func (s *source) authority(to *importer.Store) importdb.Authority {
	return importdb.Authority{
		IsDryRun: to.IsDryRun(), IsCurrent: s.whyWithheld == "", AddsOwners: !s.hasOtherOwners, ChangesUsedAccounts: !s.cfg.WithoutStaff,
	}
}

// follow applies the changes in rows that earlier imports have stored. It must precede the insertion of the others.
func (s *source) follow(ctx context.Context, to *importer.Store, tbl table, rows []*importer.Row) error {
	if to.Import == nil {
		return nil
	}
	list := make([]*importdb.Row, len(rows))
	for i, r := range rows {
		list[i] = &r.Row
		if slices.Contains(r.Changes, ownerDemoted) { // that is no change on the old server
			list[i] = &importdb.Row{Values: slices.Clone(r.Values)}
			list[i].Values[slices.Index(tbl.into.Columns(), "role")] = new(protocol.RoleOwner)
		}
	}
	found, err := to.Import.Follow(ctx, tbl.into, list, s.authority(to))
	for _, d := range found {
		s.reportDifference(to, tbl, d)
	}
	return s.tolerateOldSchema(to, err)
}

// tolerateOldSchema lets a dry run go on without comparing.
func (s *source) tolerateOldSchema(to *importer.Store, err error) error {
	if !errors.Is(err, importdb.ErrOldSchema) {
		return err
	}
	if s.isRepeated && !s.hasOldSchema {
		to.LeaveOut("this server", "warnings", "this dry run can't list all changes since the last import: start this release once first")
	}
	s.hasOldSchema = true
	return nil
}

func (s *source) reportDifference(to *importer.Store, tbl table, d importdb.Difference) {
	if !s.isRepeated {
		return
	}
	what := "it was deleted on the old server"
	if d.Field != "" {
		what = "its " + d.Field + " has changed on the old server"
	}
	switch d.Verdict {
	case importdb.Applied:
		what += ": the same happens here"
	case importdb.AppliedAsSafe:
		what = "its " + d.Field + " differs, and no earlier import has recorded it: the old server's is safer, and replaces ours"
	case importdb.KeptUnknown:
		what = "its " + d.Field + " differs, and no earlier import has recorded it: ours stays"
	case importdb.KeptOurs:
		what += ", but it was changed or used here: ours stays"
	case importdb.KeptDeleted:
		what += ", but it was deleted here: it stays deleted"
	case importdb.Impossible:
		what += ", but this server doesn't allow that: ours stays"
	case importdb.Withheld:
		what += ", but " + s.whyWithheld + ": ours stays"
	}
	to.Repaired(locationOf(tbl.name, new(cmp.Or(d.Name, d.ID))), tbl.kind, what)
}

// destination returns the table that gets the rows. A database that is named in the browser may be forged.
func (s *source) destination(tbl table) *importdb.Table {
	if s.cfg.WithoutStaff || s.whyWithheld != "" {
		return tbl.into
	}
	switch tbl.into {
	case importdb.GroupMembers:
		return importdb.LaterGroupMembers
	case importdb.Identities:
		return importdb.LaterIdentities
	}
	return tbl.into
}

// followOnly returns the step for columns that another step has stored.
func (s *source) followOnly(tbl table) func(context.Context, *importer.Store) error {
	return func(ctx context.Context, to *importer.Store) error {
		if err := s.readOwners(ctx, to); err != nil {
			return err
		}
		return s.readBatches(ctx, s.selectTable(tbl)+` WHERE t.id IS NOT NULL`, batchRows, func(rows [][]*string) error {
			batch := make([]*importer.Row, len(rows))
			for i, values := range rows {
				batch[i] = s.checkRow(tbl, to, values) // these checks refuse nothing
			}
			return s.follow(ctx, to, tbl, batch)
		})
	}
}

// Tables for followOnly.
var (
	followedSettings = table{name: settingsTable.name, kind: kindSettings, into: importdb.InstanceSettings, columns: []column{
		settingsTable.column("name"), settingsTable.column("description"), settingsTable.column("registrationMode"),
		settingsTable.column("defaultStorageQuotaBytes"), settingsTable.column("maxFileSizeBytes"), {"passwordSignIn", isOff},
	}}
	userPictures = table{name: "User", kind: importer.KindUser, into: importdb.UserPictures, columns: []column{
		{"avatarUrl", foreignKey}, {"bannerUrl", foreignKey},
	}}
	communityPictures = table{name: "Community", kind: importer.KindCommunity, into: importdb.CommunityPictures, columns: []column{
		{"avatar", foreignKey}, {"banner", foreignKey},
	}}
)

func (t table) column(from string) column {
	return t.columns[slices.IndexFunc(t.columns, func(c column) bool { return c.from == from })]
}

// isOff is the check that negates a switch which is on by default.
func isOff(v value) *string {
	if protocol.ValueOr(v.text, "") == "false" {
		return new("true")
	}
	return new("false")
}

// pins repeats what messages come with, so that it is known later which pins are the old server's.
func (s *source) pins() table {
	return table{
		name: "Message", kind: importer.KindPin, into: importdb.Pins, columns: []column{{"pinnedAt", pastTime}, {"pinnedBy", foreignKey}},
		where: s.isSet("Message", "pinned") + ` AND ` + s.isUndeleted("Message") + ` AND NOT ` + s.isEncrypted("t"),
	}
}

func (s *source) isSet(table, column string) string {
	if !s.columns[table][column] {
		return `false`
	}
	return `t.` + quote(column)
}

func (s *source) isUndeleted(table string) string {
	if !s.columns[table]["deletedAt"] {
		return `true`
	}
	return `t."deletedAt" IS NULL`
}

// removeDeleted is the step that removes what the old server no longer has. It precedes the new rows, which may take the place
// of old ones: a member who has left and joined again has another row.
func (s *source) removeDeleted(ctx context.Context, to *importer.Store) error {
	if !s.isRepeated {
		return nil
	}
	type removal struct {
		*importdb.Removal
		from    table
		present string // an SQL condition for the rows that count as present
	}
	var list []removal
	add := func(tables ...table) {
		for _, t := range tables {
			list = append(list, removal{importdb.RemovalOf(t.into), t, `true`})
		}
	}
	add(slices.Concat(people, communities, invites, conversations)...)
	messages := table{name: "Message", kind: importer.KindMessage}
	list = append(list, removal{importdb.DeletedMessages, messages, `true`},
		removal{importdb.RemovedMessages, messages, s.isUndeleted("Message")},
		removal{importdb.RemovalOf(importdb.Pins), s.pins(), s.isSet("Message", "pinned")})
	add(aboutMessages...)
	add(customEmoji, sounds, webhooks, logins, pushSubscriptions, identities)
	list = append(list, removal{importdb.RemovalOf(importdb.Files), fileTable, s.isUndeleted(fileTable.name)})
	for _, r := range list {
		if r.Removal == nil || !s.columns[r.from.name]["id"] { // a table that can't be read proves nothing
			continue
		}
		report := func(d importdb.Difference) { s.reportDifference(to, r.from, d) }
		err := to.Import.RemoveGone(ctx, r.Removal, s.authority(to), s.listIDs(ctx, r.from.name, r.present), report)
		if err := s.tolerateOldSchema(to, err); err != nil {
			return err
		}
	}
	return nil
}

func (s *source) listIDs(ctx context.Context, table, condition string) importdb.IDList {
	const batchIDs = 20_000
	sql := `SELECT ` + s.columnList(table, "id") + ` FROM ` + quote(table) + ` t WHERE t.id IS NOT NULL AND ` + condition
	return func(add func([]protocol.AnyID) error) error {
		return s.readBatches(ctx, sql, batchIDs, func(rows [][]*string) error {
			ids := make([]protocol.AnyID, len(rows))
			for i, row := range rows {
				ids[i] = s.idOf(*row[0])
			}
			return add(ids)
		})
	}
}

// reload is the step before the messages. No node may show these to users who have just lost their access.
func (s *source) reload(ctx context.Context, to *importer.Store) error {
	if !s.isRepeated || to.IsDryRun() {
		return nil
	}
	return to.Reload(ctx)
}
