package persistence

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// surveyedFiles is how many files NewestFiles returns.
const surveyedFiles = 20

// selectNewestFiles skips files with 0 bytes, because an import creates those for files that its export lacks.
var selectNewestFiles = query(`
	SELECT id, storage_type, storage_path FROM file WHERE deleted_at IS NULL AND size > 0 ORDER BY uploaded_at DESC LIMIT $1`)

// BlobRef says where the bytes of a file are.
type BlobRef struct {
	File              protocol.FileID
	StorageType, Path string
}

// NewestFiles returns the files that blob.Store.Survey looks for.
func (db *DB) NewestFiles(ctx context.Context) ([]BlobRef, error) {
	return listByIndex(ctx, db, "list the newest files", scanStruct[BlobRef], selectNewestFiles, surveyedFiles)
}
