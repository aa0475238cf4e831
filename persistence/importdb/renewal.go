package importdb

import (
	"context"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// A community that was purged is imported anew. The entries of its rows in import_row would prevent that, but they don't
// name their community, and those of other communities, DMs and users must stay. So Renew only records the run with
// which the community begins again. When a source later offers a row for it, Forget deletes the entry of any earlier run.

// renewal is the kind of an import_row that has this run.
const renewal = "renewal of a community"

// purgeRows is the size of a step of a purge.
const purgeRows = 1000

// relatedRuns is a query: the runs of the same origin as the run $1. For Discord, these are the runs of exports and of the guild
// that has become the community $2.
const relatedRuns = `
	SELECT other.id FROM import_run own, import_row c, import_run other WHERE own.id = $1 AND c.kind = 'community' AND c.id = $2
		AND other.origin IN (own.origin, split_part(own.origin, '/', 1), own.origin || '/' || c.foreign_id)`

var (
	selectHasRenewals  = query(`SELECT EXISTS (SELECT FROM import_row WHERE kind = '` + renewal + `')`)
	selectHasCommunity = query(`SELECT EXISTS (SELECT FROM community WHERE id = $1)`)

	// abandonRuns ends interrupted runs, which would skip the steps that they have completed.
	abandonRuns = query(`
		WITH ended AS (
			UPDATE import_run SET finished_at = now() WHERE finished_at IS NULL AND id IN (` + relatedRuns + `) RETURNING id
		), unlisted AS (DELETE FROM import_listing WHERE run_id IN (SELECT id FROM ended))
		DELETE FROM import_message WHERE run_id IN (SELECT id FROM ended)`)

	// deleteStates relies on the fact that an origin with states has only one community.
	deleteStates = query(`
		DELETE FROM import_row WHERE kind LIKE 'state: %' AND run_id IN (` + relatedRuns + `)
			OR kind IN ('roles in ' || $2::uuid, 'arrival in ' || $2::uuid)`)

	// presumeErased is for users who were imported before schema 136, which began to record erasures. Any of them whose
	// account is deleted may have asked for one.
	presumeErased = query(`
		INSERT INTO import_row (kind, id, run_id) SELECT '` + persistence.ErasedAuthor + `', account.id, 0
		FROM import_row r JOIN import_run run ON run.id = r.run_id
		LEFT JOIN import_row claim ON claim.kind = '` + persistence.ClaimedPlaceholder + `' AND claim.id = r.id,
			LATERAL (SELECT coalesce(claim.foreign_id::uuid, r.id) AS id) AS account
		WHERE r.kind = 'app_user' AND run.id IN (` + relatedRuns + `)
			AND run.started_at < (SELECT max(tstamp) FROM schema_migration WHERE version_id = 136)
			AND NOT EXISTS (SELECT FROM app_user u WHERE u.id = account.id)
		ON CONFLICT DO NOTHING`)

	recordRenewals = query(`
		INSERT INTO import_row (kind, id, run_id) SELECT '` + renewal + `', unnest($2::uuid[]), $1::integer
		ON CONFLICT (kind, id) DO UPDATE SET run_id = excluded.run_id`)
)

// Renew completes the purge of communities, and begins a new run that imports them anew. Call it right after Start.
func (i *Import) Renew(ctx context.Context, origin string, communities []protocol.CommunityID) error {
	b := &pgx.Batch{}
	for _, id := range communities {
		if err := i.completePurge(ctx, id); err != nil {
			return persistence.TranslateError(err, "purge community "+id.String())
		}
		b.Queue(abandonRuns, i.run, id)
		b.Queue(deleteStates, i.run, id)
		b.Queue(presumeErased, i.run, id)
	}
	b.Queue(startRun, origin).QueryRow(func(row pgx.Row) error { return row.Scan(&i.run, &i.Started) })
	err := i.conn.SendBatch(ctx, b).Close()
	if err == nil {
		_, err = i.conn.Exec(ctx, recordRenewals, i.run, communities)
	}
	i.Continued = false
	i.hasRenewals = true
	return persistence.TranslateError(err, "forget purged communities")
}

func (i *Import) completePurge(ctx context.Context, id protocol.CommunityID) error {
	for {
		var exists bool
		if err := i.conn.QueryRow(ctx, selectHasCommunity, id).Scan(&exists); err != nil || !exists {
			return err
		}
		if more, err := i.db.PurgeDeleted(ctx, purgeRows); !more {
			return err
		}
	}
}

// HasRenewals reports whether Forget can have any effect. It is false in a dry run, where i may be nil.
func (i *Import) HasRenewals() bool { return i != nil && i.hasRenewals }

// Offer is a row that a source wants to store. Its Parent is a community, or a stored channel, message, alias group or event.
type Offer struct{ ID, Parent protocol.AnyID }

// detailKinds has, by table, the other kinds of import_row that share the IDs of its rows. newSetting adds to it.
var detailKinds = map[string][]string{"message": {importedText}, "channel": {importedForum}}

// Forget lets rows of a table be stored again if they were imported before the renewal of their community. table must
// not come from an export.
func (i *Import) Forget(ctx context.Context, table string, offers ...Offer) error {
	if !i.HasRenewals() || len(offers) == 0 {
		return nil
	}
	_, err := i.conn.Exec(ctx, forgetSQL(table), append(persistence.Columns(offers), detailKinds[table])...)
	return persistence.TranslateError(err, "forget purged rows of table "+table)
}

// forgetSQL also clears away what background jobs have yet to delete under the same IDs.
func forgetSQL(table string) string {
	exists, cleanup := persistence.RowExists(`FROM `+table+` t WHERE t.id = o.id`), ""
	switch table {
	case "event_interest": // its rows have no IDs
		exists = "false"
	case "channel":
		for _, index := range []string{"search_shard", "search_segment", "search_changed", "search_state"} {
			cleanup += `, old_` + index + ` AS (DELETE FROM ` + index + ` WHERE context_id IN (SELECT id FROM forgotten))`
		}
	case "file": // blob.Sweeper finds the old bytes under another ID. The new file takes over the paths of thumbnails.
		const columns = `filename, mime_type, file_type, size, checksum, deleted_at, resource_type, storage_type, storage_path`
		exists = persistence.RowExists(`FROM file t WHERE t.id = o.id AND t.deleted_at IS NULL`)
		cleanup = `, unswept AS (DELETE FROM file WHERE id IN (SELECT id FROM forgotten) RETURNING *),
			moved AS (INSERT INTO file (id, ` + columns + `) SELECT gen_random_uuid(), ` + columns + ` FROM unswept)`
	}
	return `
		WITH outdated AS MATERIALIZED (
			SELECT o.id FROM unnest($1::uuid[], $2::uuid[]) AS o (id, parent)
			WHERE NOT ` + exists + ` AND (SELECT r.run_id FROM import_row r WHERE r.kind = '` + table + `' AND r.id = o.id) < (
				SELECT r.run_id FROM import_row r WHERE r.kind = '` + renewal + `' AND r.id = coalesce(
					(SELECT c.community_id FROM channel c WHERE c.id = o.parent),
					(SELECT c.community_id FROM message m JOIN channel c ON c.id = m.channel_id WHERE m.id = o.parent),
					(SELECT g.community_id FROM alias_group g WHERE g.id = o.parent),
					(SELECT e.community_id FROM scheduled_event e WHERE e.id = o.parent), o.parent))
		), forgotten AS (
			DELETE FROM import_row WHERE kind = '` + table + `' AND id = ANY (ARRAY (SELECT id FROM outdated)) RETURNING id
		)` + cleanup + `
		DELETE FROM import_row WHERE kind = ANY ($3::text[]) AND id = ANY (ARRAY (SELECT id FROM forgotten))`
}

var parentTables = []string{"community", "channel", "message", "alias_group"}

// forgetRows finds the parents of rows in their references. Settings have none: they are forgotten with their rows.
func (i *Import) forgetRows(ctx context.Context, t *Table, rows []*Row) error {
	if !i.hasRenewals {
		return nil
	}
	var offers []Offer
	for n, c := range t.columns {
		isParent := n > 0 && c.reference != mayBeMissing && slices.Contains(parentTables, c.refTable)
		if isParent || n == 0 && t == Communities {
			for _, r := range rows {
				id, errID := protocol.ParseID[protocol.AnyID](*r.Values[0])
				parent, errParent := protocol.ParseID[protocol.AnyID](protocol.ValueOr(r.Values[n], ""))
				if errID == nil && errParent == nil {
					offers = append(offers, Offer{id, parent})
				}
			}
		}
	}
	return i.Forget(ctx, t.name, offers...)
}
