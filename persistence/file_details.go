package persistence

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// fileDetailsText is the SQL expression for the optional members of attachmentText.
const fileDetailsText = `coalesce(',"memo":{"durationMs":' || (f.memo -> 'durationMs')::text || ',"waveform":' || (f.memo -> 'waveform')::text || '}', '')
	|| coalesce(',"description":' || to_json(nullif(f.description, '')), '')`

var updateFileDetails = query(`
	UPDATE file SET description = $2, memo = CASE WHEN file_type = 'AUDIO' THEN $3::jsonb END,
		filename = CASE WHEN $4 AND NOT starts_with(filename, $5) THEN $5 || right(filename, $6 - length($5)) ELSE filename END
	WHERE id = $1`)

// SetFileDetails completes a file. The file must not be attached yet, because AutoMod reads it then.
func (db *DB) SetFileDetails(ctx context.Context, id protocol.FileID, d protocol.FileDetails) error {
	return db.exec(ctx, "store details of file", updateFileDetails, id, d.Description, d.Memo, d.IsSpoiler, protocol.SpoilerPrefix, protocol.MaxFilename)
}
