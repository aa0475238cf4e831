package persistence

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// Part is a stored piece of an upload, or of the export that an import reads.
type Part struct {
	Start, Size       int64 // bytes
	StorageType, Path string
}

// InsertPart ends a statement for RecordPart. The statement begins with the query "advanced", which returns the id $1
// if exactly $2 bytes were received, and then adds $3 to that number.
const InsertPart = `INSERT INTO upload_part (upload_id, start, size, storage_type, path) SELECT id, $2, $3, $4, $5 FROM advanced`

var (
	selectParts = query(`SELECT start, size, storage_type, path FROM upload_part WHERE upload_id = $1 ORDER BY start`)

	selectUnneededParts = query(`
		SELECT start, size, storage_type, path FROM upload_part p
		WHERE storage_type = $1 AND NOT EXISTS (SELECT FROM upload up WHERE up.id = p.upload_id AND up.file_id IS NULL)
			AND NOT EXISTS (SELECT FROM import_task t WHERE t.id = p.upload_id AND t.state NOT IN ('DONE', 'DELETED'))
		LIMIT $2`)

	deletePartRow = query(`DELETE FROM upload_part WHERE path = $1`)
)

// RecordPart runs a statement that ends with InsertPart. Of several parts with the same start, it records the first.
func (db *DB) RecordPart(ctx context.Context, sql string, id protocol.AnyID, p Part) (isRecorded bool, err error) {
	return db.execAndReportChange(ctx, "record uploaded part", sql, id, p.Start, p.Size, p.StorageType, p.Path)
}

// Parts lists the parts of an upload or an import in their order.
func (db *DB) Parts(ctx context.Context, id protocol.AnyID) ([]Part, error) {
	return listRows(ctx, db, "list uploaded parts", scanStruct[Part], selectParts, id)
}

// UnneededParts lists at most limit parts whose upload or import is finished or deleted.
func (db *DB) UnneededParts(ctx context.Context, storageType string, limit int) ([]Part, error) {
	return listRows(ctx, db, "list unneeded parts", scanStruct[Part], selectUnneededParts, storageType, limit)
}

// DeletePartRow deletes the row of a part. Delete its bytes first.
func (db *DB) DeletePartRow(ctx context.Context, path string) error {
	return db.exec(ctx, "delete row of uploaded part", deletePartRow, path)
}
