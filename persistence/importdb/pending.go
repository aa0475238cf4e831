package importdb

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// What an import hasn't fetched from a running server waits for the next one from the same origin. It is deleted with its
// message or file.

var (
	insertDownload = query(`
		INSERT INTO import_download (file_id, origin, path) SELECT id, $2, $3 FROM file WHERE id = $1 FOR KEY SHARE
		ON CONFLICT (file_id) DO UPDATE SET path = excluded.path`)
	selectDownloads = query(`
		SELECT f.id, f.filename, f.resource_type, d.path FROM import_download d JOIN file f ON f.id = d.file_id
		WHERE d.origin = $1 AND d.file_id > $2 ORDER BY d.file_id LIMIT $3`)
	deleteDownload = query(`DELETE FROM import_download WHERE file_id = $1`)

	insertPendingReactions = query(`
		INSERT INTO import_reaction (message_id, origin, data) SELECT id, $2, $3 FROM message WHERE id = $1 FOR KEY SHARE
		ON CONFLICT (message_id) DO UPDATE SET data = excluded.data`)
	selectPendingReactions = query(`
		SELECT message_id, origin, data FROM import_reaction WHERE origin = $1 AND message_id > $2 ORDER BY message_id LIMIT $3`)
	deletePendingReactions = query(`DELETE FROM import_reaction WHERE message_id = ANY ($1)`)

	countPending = query(`
		SELECT (SELECT count(*) FROM import_reaction WHERE origin = $1), (SELECT count(*) FROM import_download WHERE origin = $1)`)
)

// Download says where the content of an empty file is.
type Download struct {
	File         protocol.AnyID
	Origin, Path string
}

// Store must follow the file.
func (d Download) Store(ctx context.Context, tx pgx.Tx) error {
	_, err := tx.Exec(ctx, insertDownload, d.File, d.Origin, d.Path)
	return persistence.TranslateError(err, "postpone a download")
}

// EndedDownload is a file that has its content, or will never get it.
type EndedDownload protocol.AnyID

// Store deletes its Download.
func (d EndedDownload) Store(ctx context.Context, tx pgx.Tx) error {
	_, err := tx.Exec(ctx, deleteDownload, protocol.AnyID(d))
	return persistence.TranslateError(err, "end a download")
}

// EmptyFile is a file with a Download.
type EmptyFile struct {
	ID                   protocol.AnyID
	Name, Resource, Path string
}

// EmptyFiles returns a page of them, sorted by ID.
func (i *Import) EmptyFiles(ctx context.Context, origin string, after protocol.AnyID, limit int) ([]EmptyFile, error) {
	list, err := persistence.Collect(ctx, i.conn, pgx.RowToStructByPos[EmptyFile], selectDownloads, origin, [16]byte(after), limit)
	return list, persistence.TranslateError(err, "list postponed downloads")
}

// PendingReactions says how to fetch the reactions to a message.
type PendingReactions struct {
	Message protocol.MessageID
	Origin  string
	Data    []byte // JSON, in a format that the caller chooses
}

// Store must follow the message.
func (p PendingReactions) Store(ctx context.Context, tx pgx.Tx) error {
	_, err := tx.Exec(ctx, insertPendingReactions, p.Message, p.Origin, p.Data)
	return persistence.TranslateError(err, "postpone reactions")
}

// PendingReactions returns a page of them, sorted by the message's ID.
func (i *Import) PendingReactions(ctx context.Context, origin string, after protocol.AnyID, limit int) ([]PendingReactions, error) {
	list, err := persistence.Collect(ctx, i.conn, pgx.RowToStructByPos[PendingReactions], selectPendingReactions,
		origin, [16]byte(after), limit)
	return list, persistence.TranslateError(err, "list postponed reactions")
}

// EndReactions deletes the PendingReactions of messages.
func EndReactions(ctx context.Context, tx pgx.Tx, messages []protocol.MessageID) error {
	_, err := tx.Exec(ctx, deletePendingReactions, messages)
	return persistence.TranslateError(err, "end postponed reactions")
}

// CountPending counts the PendingReactions and the Downloads.
func (i *Import) CountPending(ctx context.Context, origin string) (reactions, downloads int64, err error) {
	err = i.conn.QueryRow(ctx, countPending, origin).Scan(&reactions, &downloads)
	return reactions, downloads, persistence.TranslateError(err, "count postponed work")
}
