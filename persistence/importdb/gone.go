package importdb

import (
	"context"
	"errors"
	"fmt"
	"math"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// A row is gone if an import from the origin has stored it, and the origin no longer has it. Two temporary tables of the
// import's connection find such rows without memory that grows with them: import_present has the origin's IDs of one
// table, and import_gone the results for all tables so far.

// Removal says how the gone rows of a table are removed. In its SQL, t is our row.
type Removal struct {
	kind, table string // in import_row, and where the rows are
	label       string // in import_gone; empty: kind

	skipIf []string // the row is left to the removal of another, so that what goes to the trash is complete
	keepIf []string // it was changed here, besides its followed fields

	fields       *Table // whose followed fields count as changes; may be nil
	isRestorable bool   // a row that is here again after its removal stays
	remove       removeFunc
}

// isGone is an SQL condition on an ID.
func isGone(label, id string) string {
	return persistence.RowExists(`FROM import_gone parent WHERE parent.label = '` + label + `' AND parent.id = ` + id)
}

// removalOf returns the usual Removal of a table: its rows are deleted, unless they go with their community, channel or user.
func removalOf(t *Table) *Removal {
	r := &Removal{kind: t.name, table: t.name, fields: t, remove: removeBy(`DELETE FROM ` + t.name + ` WHERE id = ANY ($1)`)}
	for _, c := range t.columns {
		switch {
		case c.reference == mayBeMissing:
		case c.refTable == "app_user":
			r.skipIf = append(r.skipIf, persistence.RowExists(`FROM app_user u WHERE u.id = t.`+c.name+` AND u.leaving_at IS NOT NULL`))
		case c.refTable == "community" || c.refTable == "channel" || c.refTable == "message" || c.refTable == "direct_message_group":
			r.skipIf = append(r.skipIf, isGone(c.refTable, "t."+c.name))
		}
	}
	return r
}

type removeFunc = func(ctx context.Context, i *Import, tx pgx.Tx, ids []protocol.AnyID, now protocol.Instant) error

func removeBy(statement string) removeFunc {
	query(statement)
	return func(ctx context.Context, _ *Import, tx pgx.Tx, ids []protocol.AnyID, _ protocol.Instant) error {
		_, err := tx.Exec(ctx, statement, ids)
		return err
	}
}

func removeEach[ID ~[16]byte](remove func(context.Context, pgx.Tx, ID, protocol.Instant) error) removeFunc {
	return func(ctx context.Context, _ *Import, tx pgx.Tx, ids []protocol.AnyID, now protocol.Instant) error {
		for _, id := range ids {
			if err := remove(ctx, tx, ID(id), now); err != nil {
				return err
			}
		}
		return nil
	}
}

// hasOwn is an SQL condition: a table has a row o that meets a condition and wasn't imported.
func hasOwn(table, condition string) string {
	return persistence.RowExists(`FROM ` + table + ` o WHERE ` + condition + ` AND NOT ` + persistence.IsImported(table, "o.id"))
}

var (
	removals = map[*Table]*Removal{}

	// DeletedMessages is for messages of which the origin has no row.
	DeletedMessages = messageRemoval("message", func(id protocol.MessageID, at protocol.Instant) persistence.Row {
		return &persistence.DeleteMessageRow{ID: id, At: at}
	})
	// RemovedMessages is for those that it hides.
	RemovedMessages = messageRemoval("removed message", func(id protocol.MessageID, at protocol.Instant) persistence.Row {
		return &persistence.HideMessageRow{ID: id, At: at}
	})
)

// RemovalOf returns nil for a table whose rows stay, such as a log.
func RemovalOf(t *Table) *Removal { return removals[t] }

func init() {
	for _, t := range []*Table{
		Users, Blocks, Friendships, Communities, Members, Roles, RoleAssignments, Channels, ChannelMembers, ChannelOverrides, AliasGroups,
		AliasMembers, Bans, Timeouts, Invites, InviteCommunities, Groups, GroupMembers, Files, Emoji, Sounds, Webhooks, Attachments,
		Reactions, Subscribers, Notifications, Clips, Logins, PushSubscriptions, Identities,
	} {
		removals[t] = removalOf(t)
	}
	trash := func(t *Table, remove removeFunc, keepIf ...string) {
		r := removals[t]
		r.remove, r.keepIf, r.isRestorable = remove, keepIf, true
	}
	trash(Users, removeEach(persistence.TrashAccountIn), `NOT `+importedUnused("t.id"),
		`t.role = 'OWNER' AND NOT EXISTS (
			SELECT FROM app_user o WHERE o.role = 'OWNER' AND NOT o.banned AND NOT `+isGone("app_user", "o.id")+`)`)
	removals[Users].fields = nil // an import may have changed the username or the role
	trash(Communities, removeEach(persistence.TrashCommunityIn), hasOwn("channel", `o.community_id = t.id`),
		hasOwn("message", `o.channel_id IN (SELECT id FROM channel WHERE community_id = t.id) AND o.deleted_at IS NULL`))
	trash(Channels, removeEach(persistence.TrashChannelIn), hasOwn("message", `o.channel_id = t.id AND o.deleted_at IS NULL`))

	removals[Members].remove = removeMembers
	removals[Roles].keepIf = []string{
		hasOwn("role_assignment", `o.role_id = t.id`),
		persistence.RowExists(`FROM permission_override o
			WHERE o.role_id = t.id AND NOT ` + persistence.IsImported("channel", "o.channel_id")),
	}
	removals[Groups].keepIf = []string{hasOwn("message", `o.direct_message_group_id = t.id AND o.deleted_at IS NULL`)}
	removals[Groups].remove = func(ctx context.Context, _ *Import, tx pgx.Tx, ids []protocol.AnyID, now protocol.Instant) error {
		return persistence.RemoveGroupMembersIn(ctx, tx, nil /* memberships */, ids, now)
	}
	removals[GroupMembers].remove = func(ctx context.Context, _ *Import, tx pgx.Tx, ids []protocol.AnyID, now protocol.Instant) error {
		return persistence.RemoveGroupMembersIn(ctx, tx, ids, nil /* groups */, now)
	}
	removals[Attachments].remove = removeAttachments

	files := removals[Files]
	files.skipIf = append(files.skipIf,
		persistence.RowExists(`FROM message_attachment a WHERE a.file_id = t.id AND `+isGone("message", "a.message_id")))
	files.keepIf = []string{hasOwn("message_attachment", `o.file_id = t.id`)}
	files.remove = removeBy(`
		WITH users AS (` + clearPictures("app_user") + `), communities AS (` + clearPictures("community") + `)
		UPDATE file SET deleted_at = now() WHERE id = ANY ($1)`)

	removals[Pins] = &Removal{kind: Pins.name, table: "message", skipIf: []string{`NOT t.pinned`, isGone("message", "t.id")}}
	removals[Pins].remove = removeBy(`
		WITH forgotten AS (DELETE FROM import_row WHERE kind = '` + Pins.name + `' AND id = ANY ($1))
		UPDATE message SET pinned = false, pinned_at = NULL, pinned_by = NULL WHERE id = ANY ($1)`)
}

// clearPictures returns a statement that takes the files $1 from the rows of a table.
func clearPictures(table string) string {
	return `UPDATE ` + table + ` SET avatar_file_id = CASE WHEN avatar_file_id <> ALL ($1) THEN avatar_file_id END,
		banner_file_id = CASE WHEN banner_file_id <> ALL ($1) THEN banner_file_id END
		WHERE avatar_file_id = ANY ($1) OR banner_file_id = ANY ($1)`
}

var (
	selectLeavingMembers = query(`SELECT community_id, array_agg(user_id) FROM membership WHERE id = ANY ($1) GROUP BY 1`)
	selectAttached       = query(`SELECT message_id, file_id FROM message_attachment WHERE id = ANY ($1)`)
	selectPlaces         = query(`SELECT DISTINCT channel_id, direct_message_group_id FROM message WHERE id = ANY ($1)`)
	selectGroupEnd       = query(`
		SELECT m.seq, ` + persistence.PositionTime + ` FROM message m WHERE m.direct_message_group_id = $1 ORDER BY m.seq DESC LIMIT 1`)

	recordRemovals = query(`
		INSERT INTO import_row (kind, id, run_id) SELECT 'removal of ' || $1, unnest($2::uuid[]), $3::integer ON CONFLICT DO NOTHING`)
)

func removeMembers(ctx context.Context, _ *Import, tx pgx.Tx, ids []protocol.AnyID, _ protocol.Instant) error {
	leaving, err := persistence.CollectMap[protocol.CommunityID, []protocol.UserID](ctx, tx, selectLeavingMembers, ids)
	for community, users := range leaving {
		if err == nil {
			err = persistence.RemoveMembersIn(ctx, tx, community, users...)
		}
	}
	return err
}

func removeAttachments(ctx context.Context, _ *Import, tx pgx.Tx, ids []protocol.AnyID, now protocol.Instant) error {
	rows, err := persistence.Collect(ctx, tx, func(row pgx.CollectableRow) (persistence.Row, error) {
		detached := &persistence.DetachedRow{At: now}
		return detached, row.Scan(&detached.Message, &detached.File)
	}, selectAttached, ids)
	if err != nil {
		return err
	}
	return writeRows(ctx, tx, rows)
}

func messageRemoval(label string, rowFor func(protocol.MessageID, protocol.Instant) persistence.Row) *Removal {
	r := &Removal{kind: "message", table: "message", label: label}
	r.skipIf = []string{
		isGone("channel", "t.channel_id"), isGone("direct_message_group", "t.direct_message_group_id"),
		isGone("message", "t.parent_message_id"),
	}
	r.keepIf = []string{persistence.RowExists(`
		FROM import_row stored JOIN import_run run ON run.id = stored.run_id
		LEFT JOIN import_row replaced ON replaced.kind = '` + importedText + `' AND replaced.id = stored.id
		WHERE stored.kind = 'message' AND stored.id = t.id AND t.edited_at > run.started_at
			AND t.edited_at IS DISTINCT FROM replaced.foreign_id::timestamptz`)}
	if label == "message" { // its replies would be deleted with it
		r.keepIf = append(r.keepIf, persistence.RowExists(`FROM message o WHERE o.parent_message_id = t.id AND NOT `+isGone(label, "o.id")))
	} else {
		r.skipIf = append(r.skipIf, isGone("message", "t.id"))
	}
	r.remove = func(ctx context.Context, i *Import, tx pgx.Tx, ids []protocol.AnyID, now protocol.Instant) error {
		keptSeqs, err := i.lockEnds(ctx, tx, ids)
		if err != nil {
			return err
		}
		rows := make([]persistence.Row, len(ids))
		for n, id := range ids {
			rows[n] = rowFor(protocol.MessageID(id), now)
		}
		return writeRows(ctx, tx, rows, keptSeqs)
	}
	return r
}

// lockEnds takes the leases of the places that have the messages, and returns the rows that keep their last seqs in use.
func (i *Import) lockEnds(ctx context.Context, tx pgx.Tx, ids []protocol.AnyID) (keptSeqs []persistence.Row, err error) {
	places, err := persistence.Collect(ctx, tx, func(row pgx.CollectableRow) (*Message, error) {
		in := &Message{}
		return in, row.Scan(&in.ChannelID, &in.DirectMessageGroupID)
	}, selectPlaces, ids)
	if err == nil {
		err = i.takeLeases(ctx, tx, places, map[protocol.Place]persistence.Lease{})
	}
	if err != nil {
		return nil, err
	}
	for _, in := range places {
		sql, args := selectGroupEnd, []any{in.DirectMessageGroupID}
		if in.ChannelID != nil {
			sql, args = selectEnds, []any{in.ChannelID, []int64{ReservedSeqs, math.MaxInt64}}
		}
		ends, err := persistence.Collect(ctx, tx, func(row pgx.CollectableRow) (persistence.Row, error) {
			kept := &persistence.KeepSeqRow{ID: protocol.NewID[protocol.MessageID](), In: in.Place()}
			return kept, row.Scan(&kept.Seq, &kept.At)
		}, sql, args...)
		if err != nil {
			return nil, err
		}
		keptSeqs = append(keptSeqs, ends...)
	}
	return keptSeqs, nil
}

const (
	goneRows        = 500 // that are removed in one transaction
	maxGoneAttempts = 20  // an attempt fails if an actor takes its lease back
)

// pageSQL returns a query for the gone rows of the label $1 after the ID $2: whether each is to be removed or kept, and its name.
func (r *Removal) pageSQL() string {
	keepIf := append([]string{"false"}, r.keepIf...)
	if r.isRestorable {
		keepIf = append(keepIf, persistence.RowExists(`FROM import_row r WHERE r.kind = 'removal of `+r.kind+`' AND r.id = t.id`))
	}
	if f := followedTables[r.fields]; f != nil {
		for _, e := range f.fields {
			if !e.isMinor {
				keepIf = append(keepIf, persistence.RowExists(`FROM import_row b WHERE b.kind = '`+f.baselineKind()+`' AND b.id = t.id
					AND b.foreign_id::jsonb ->> '`+e.name+`' <> `+f.digestSQL(e, "t")))
			}
		}
	}
	return fmt.Sprintf(`
		SELECT g.id, coalesce(t.verdict, ''), coalesce(t.name, '')
		FROM (SELECT id FROM import_gone WHERE label = $1 AND id > $2 ORDER BY id LIMIT %d) AS g LEFT JOIN LATERAL (
			SELECT CASE WHEN (%s) THEN '' WHEN (%s) THEN 'keep' ELSE 'remove' END AS verdict, %s AS name
			FROM %s t WHERE t.id = g.id AND %s OFFSET 0) AS t ON true ORDER BY g.id`,
		goneRows, strings.Join(append([]string{"false"}, r.skipIf...), ") OR ("), strings.Join(keepIf, ") OR ("), nameOf(r.table),
		r.table, isLive(r.table))
}

// IDList passes all IDs that the origin has in a table to add, in batches.
type IDList func(add func([]protocol.AnyID) error) error

// RemoveGone removes the rows that are gone, and calls report for each. Call it once for each Removal, parents first.
func (i *Import) RemoveGone(ctx context.Context, r *Removal, a Authority, present IDList, report func(Difference)) error {
	label := r.label
	if label == "" {
		label = r.kind
	}
	err := i.findGone(ctx, r.kind, label, present)
	after := "00000000-0000-0000-0000-000000000000"
	for attempt := 1; err == nil && after != ""; attempt++ {
		var found []Difference
		var next string
		err = i.inTransaction(ctx, a, func(tx pgx.Tx) (err error) {
			found, next, err = i.removePage(ctx, tx, r, a, label, after)
			return err
		})
		if errors.Is(err, persistence.ErrFenced) && attempt < maxGoneAttempts {
			err = nil
		} else if err == nil {
			for _, d := range found {
				report(d)
			}
			after, attempt = next, 0
		}
	}
	if err != nil {
		return fmt.Errorf("remove deleted rows of table %s: %w", r.table, err)
	}
	return nil
}

func (i *Import) findGone(ctx context.Context, kind, label string, present IDList) error {
	_, err := i.conn.Exec(ctx, `
		CREATE TEMPORARY TABLE IF NOT EXISTS import_gone (label text COLLATE "C", id uuid, PRIMARY KEY (label, id));
		CREATE TEMPORARY TABLE import_present (id uuid)`)
	if err != nil {
		return err
	}
	err = present(func(ids []protocol.AnyID) error {
		rows := pgx.CopyFromSlice(len(ids), func(n int) ([]any, error) { return []any{ids[n]}, nil })
		_, err := i.conn.CopyFrom(ctx, pgx.Identifier{"import_present"}, []string{"id"}, rows)
		return err
	})
	if err == nil {
		_, err = i.conn.Exec(ctx, `INSERT INTO import_gone SELECT $3, id FROM (
			SELECT r.id FROM import_row r WHERE r.kind = $2 AND `+isOfOrigin+` EXCEPT SELECT id FROM import_present) AS gone`,
			i.origin, kind, label)
	}
	_, errDrop := i.conn.Exec(ctx, `DROP TABLE import_present; ANALYZE import_gone`)
	return errors.Join(err, errDrop)
}

// removePage returns the last ID of the page as next, or "" if it is the last page.
func (i *Import) removePage(ctx context.Context, tx pgx.Tx, r *Removal, a Authority, label, after string) (
	found []Difference, next string, err error) {
	type goneRow struct {
		ID            protocol.AnyID
		Verdict, Name string
	}
	rows, err := persistence.Collect(ctx, tx, pgx.RowToStructByPos[goneRow], r.pageSQL(), label, after)
	if err != nil {
		return nil, "", err
	}
	if len(rows) == goneRows {
		next = rows[goneRows-1].ID.String()
	}
	var ids []protocol.AnyID
	for _, row := range rows {
		d := Difference{ID: row.ID.String(), Name: row.Name}
		switch {
		case row.Verdict == "":
			continue
		case !a.IsCurrent:
			d.Verdict = Withheld
		case row.Verdict == "keep":
			d.Verdict = KeptOurs
		default:
			ids = append(ids, row.ID)
		}
		found = append(found, d)
	}
	if a.IsDryRun || len(ids) == 0 {
		return found, next, nil
	}
	err = r.remove(ctx, i, tx, ids, protocol.InstantOf(time.Now()))
	if err == nil && r.isRestorable {
		_, err = tx.Exec(ctx, recordRemovals, r.kind, ids, i.run)
	}
	return found, next, err
}
