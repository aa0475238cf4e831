package persistence

import (
	"context"
	"fmt"
	"io"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgtype"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	// claimExport claims an account for one export, unless another claim is still valid at $3 (now). run is the export's ID.
	claimExport = query(`
		INSERT INTO account_export (user_id, run, until) VALUES ($1, $2, $4)
		ON CONFLICT (user_id) DO UPDATE SET run = excluded.run, until = excluded.until WHERE account_export.until < $3`)
	releaseExport = query(`DELETE FROM account_export WHERE user_id = $1 AND run = $2`)
)

// exportPart is one file of an export, which is a download of a user's own data. The file has a JSON object per row.
type exportPart struct {
	file string
	sql  string // $1 is the user
}

// iso is an SQL expression: the time in a column as ISO 8601, as clients get it.
func iso(column string) string {
	return `to_char(` + column + ` AT TIME ZONE 'UTC', ` + isoFormat + `)`
}

const isoFormat = `'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'`

// muteFields returns arguments for json_build_object. membership is the alias of a table with the column muted_until.
func muteFields(membership string) string {
	until := membership + `.muted_until`
	return `'muted', coalesce(` + until + ` > now(), false), 'mutedUntil', ` + iso(`nullif(`+until+`, 'infinity')`)
}

// An export has only what its user may read now. Otherwise it would be a way around a ban or a private channel, for the
// user and for whoever gets the account with a link.

// withReadable begins a query. It defines "readable": the channels that the user $1 may read, with their communities.
// Instance owners may read all.
var withReadable = `
	WITH readable AS MATERIALIZED (
		SELECT ch.id, ch.name, o.id AS community_id, o.name AS community_name FROM channel ch JOIN community o ON o.id = ch.community_id
		WHERE ch.id IN (SELECT id FROM readable_channels($1)
			UNION ALL SELECT id FROM channel WHERE deleted_at IS NULL AND ` + isInstanceOwner + ` AND NOT ` + lacksFactor("$1") + `) AND o.deleted_at IS NULL)`

const (
	// ownGroups is a query: the direct message groups of the user $1.
	ownGroups = `SELECT group_id FROM direct_message_group_member WHERE user_id = $1`

	// messageReadable is an SQL condition for queries that begin with withReadable: the user $1 may read the message m.
	messageReadable = `m.deleted_at IS NULL AND ` + threadVisible + `
		AND (m.channel_id IN (SELECT id FROM readable) OR m.direct_message_group_id IN (` + ownGroups + `))`

	// channelNames are arguments for json_build_object in a query that joins "readable".
	channelNames = `'channelName', readable.name, 'communityId', readable.community_id, 'communityName', readable.community_name`
)

// ClaimExport prevents other exports of an account while the caller writes one. export is a random ID for that export.
// The claim ends with ReleaseExport, or when ttl has passed. claimed is false if another export has a claim.
func (db *DB) ClaimExport(ctx context.Context, user protocol.UserID, export protocol.AnyID, now protocol.Instant,
	ttl time.Duration) (claimed bool, err error) {
	return db.execAndReportChange(ctx, "claim export", claimExport, user, export, now, protocol.InstantOf(now.Time().Add(ttl)))
}

// ReleaseExport ends the claim of an export, so that another one of the account can begin.
func (db *DB) ReleaseExport(ctx context.Context, user protocol.UserID, export protocol.AnyID) error {
	return db.exec(ctx, "release export", releaseExport, user, export)
}

// ExportAccount writes the data of a user (see userReferences) as lines of JSON. It calls create for each
// file of the export, and then writes the rows as they arrive from Postgres, so that a large export needs little memory.
func (db *DB) ExportAccount(ctx context.Context, user protocol.UserID,
	create func(file string) (io.Writer, error)) error {
	if err := db.catchUp(ctx, user); err != nil {
		return err
	}
	for _, part := range exportParts {
		w, err := create(part.file)
		if err != nil {
			return err
		}
		if err := exportRows(ctx, db.pool, w, part.sql, user); err != nil {
			return OneLine(fmt.Errorf("export %s of user %s: %w", part.file, user, err))
		}
	}
	for _, part := range pagedExportParts {
		w, err := create(part.file)
		if err != nil {
			return err
		}
		if err := db.exportPages(ctx, part, user, w); err != nil {
			return OneLine(fmt.Errorf("export %s of user %s: %w", part.file, user, err))
		}
	}
	return nil
}

// exportRows writes a line for each row. The statement returns the rows as JSON objects, which need not be decoded.
func exportRows(ctx context.Context, q querier, w io.Writer, sql string, args ...any) error {
	rows, _ := q.Query(ctx, sql, args...) // ForEachRow returns the error
	var object pgtype.DriverBytes
	var line []byte
	_, err := pgx.ForEachRow(rows, []any{&object}, func() error {
		line = append(append(line[:0], object...), '\n')
		_, err := w.Write(line)
		return err
	})
	return err
}
