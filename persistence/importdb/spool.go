package importdb

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Exports do not have messages in the order in which they must be stored. So the messages wait in the table
// import_message until the whole export is read. The database sorts them there, and the import needs little memory.

var (
	insertSpooled = query(`
		INSERT INTO import_message (id, run_id, place_id, sent_at, position, data)
		SELECT u.id, $1, u.place_id, coalesce(u.sent_at, 'epoch'), u.position, u.data -- a zero SentAt arrives as NULL
		FROM unnest($2::uuid[], $3::uuid[], $4::timestamptz[], $5::bigint[], $6::json[]) AS u (id, place_id, sent_at, position, data)
		ON CONFLICT (id) DO NOTHING`)

	selectSpooledData = query(`SELECT id, data FROM import_message WHERE id = ANY ($1)`)

	selectSpooled = query(`
		SELECT id, place_id, sent_at, position, data FROM import_message
		WHERE run_id = $1 AND (place_id, sent_at, position, id) > ($2, coalesce($3::timestamptz, 'epoch'), $4, $5)
		ORDER BY place_id, sent_at, position, id LIMIT $6`)

	deleteSpooled = query(`DELETE FROM import_message WHERE id = ANY ($1)`)
	countSpooled  = query(`SELECT count(*) FROM import_message WHERE run_id = $1`)

	// sweepSpool deletes messages that a run has fetched from Discord and never stored, unless an import is running. Without
	// its cursors, the next import fetches them again.
	sweepSpool = query(`
		WITH abandoned AS (
			SELECT id FROM import_run run WHERE CASE WHEN finished_at IS NULL AND origin LIKE '` + protocol.DiscordOrigin + `/%'
				AND started_at < $1::timestamptz - make_interval(days => $2) AND EXISTS (SELECT FROM import_message WHERE run_id = run.id)
				THEN pg_try_advisory_xact_lock($3::integer, 0) END
		), rewound AS (
			DELETE FROM import_row r USING abandoned WHERE r.kind = 'state: cursor' AND r.run_id = abandoned.id
		)
		DELETE FROM import_message WHERE id = ANY (ARRAY (SELECT id FROM import_message WHERE run_id = ANY (ARRAY (SELECT id FROM abandoned)) LIMIT 5000))`)

	// deleteAbandoned makes room for the run $1. An unfinished run may have read the same messages from another source.
	deleteAbandoned = query(`DELETE FROM import_message WHERE id = ANY ($2) AND run_id <> $1`)
)

// SpooledMessage is a message that waits until the whole export is read.
type SpooledMessage struct {
	ID       protocol.MessageID
	Place    protocol.AnyID
	SentAt   protocol.Instant // 0: as early as possible
	Position int64            // decides between messages of the same time
	Data     []byte           // the message as JSON, in a format that the caller chooses
}

// Spool stores messages in the table import_message. If a message is there already, it stays as it is, and kept has the
// Data that the table now has for each message of the list. Otherwise kept is empty.
func (i *Import) Spool(ctx context.Context, tx pgx.Tx, list []SpooledMessage) (kept map[protocol.MessageID][]byte, err error) {
	columns := persistence.Columns(list)
	if _, err := tx.Exec(ctx, deleteAbandoned, i.run, columns[0] /* IDs */); err != nil {
		return nil, persistence.TranslateError(err, "delete messages of another import")
	}
	tag, err := tx.Exec(ctx, insertSpooled, append([]any{i.run}, columns...)...)
	if err == nil && tag.RowsAffected() < int64(len(list)) {
		kept, err = persistence.CollectMap[protocol.MessageID, []byte](ctx, tx, selectSpooledData, columns[0] /* IDs */)
	}
	return kept, persistence.TranslateError(err, "keep messages until the export is read")
}

// Spooled returns a page of at most limit messages from import_message, sorted by channel or group and then by time.
func (i *Import) Spooled(ctx context.Context, after SpooledMessage, limit int) ([]SpooledMessage, error) {
	list, err := persistence.Collect(ctx, i.conn, pgx.RowToStructByPos[SpooledMessage], selectSpooled,
		i.run, [16]byte(after.Place), after.SentAt, after.Position, [16]byte(after.ID), limit) // a zero ID would be NULL
	return list, persistence.TranslateError(err, "read messages")
}

// Unspool deletes messages from import_message after the import has stored them as messages of their channel or group.
func (i *Import) Unspool(ctx context.Context, tx pgx.Tx, list []SpooledMessage) error {
	ids := make([]protocol.MessageID, len(list))
	for n, m := range list {
		ids[n] = m.ID
	}
	_, err := tx.Exec(ctx, deleteSpooled, ids)
	return persistence.TranslateError(err, "delete messages")
}

// CountSpooled returns how many messages are waiting.
func (i *Import) CountSpooled(ctx context.Context) (n int64, err error) {
	err = i.conn.QueryRow(ctx, countSpooled, i.run).Scan(&n)
	return n, persistence.TranslateError(err, "count messages")
}
