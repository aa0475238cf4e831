package persistence

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// memoText is the SQL expression for the last member of attachmentText. It's empty unless the file f is a voice message.
const memoText = `coalesce(',"memo":{"durationMs":' || (f.memo -> 'durationMs')::text || ',"waveform":' || (f.memo -> 'waveform')::text || '}', '')`

var updateMemo = query(`UPDATE file SET memo = $2 WHERE id = $1 AND file_type = 'AUDIO'`)

// SetMemo makes a file that isn't attached yet a voice message. It ignores a file that isn't audio.
func (db *DB) SetMemo(ctx context.Context, id protocol.FileID, memo *protocol.Memo) error {
	return db.exec(ctx, "store waveform of file", updateMemo, id, memo)
}
