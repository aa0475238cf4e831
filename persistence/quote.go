package persistence

import (
	"encoding/json"
	"fmt"

	"github.com/rookery-chat/rookery/protocol"
)

// originalColumn selects the original of the inline reply m as the JSON of a storedOriginal. It is null if m is no
// reply, and {} if the original was deleted. Deleted are also the messages that only wait for PurgeDeleted, and the
// replies in a thread whose first message was deleted or removed.
const originalColumn = `CASE WHEN m.reply_to_id IS NOT NULL THEN coalesce((
		SELECT json_build_object('id', o.id, 'authorId', o.author_id, 'parentMessageId', o.parent_message_id,
			'sentAt', to_char(o.sent_at AT TIME ZONE 'UTC', ` + isoFormat + `),
			'deletedAt', to_char(o.deleted_at AT TIME ZONE 'UTC', ` + isoFormat + `),
			'spans', CASE WHEN o.deleted_at IS NULL THEN o.spans END, 'extra', json_build_object('name', o.extra -> 'name'),
			'seqs', array_remove(ARRAY [o.seq, thread.seq], NULL))
		FROM message o LEFT JOIN message thread ON thread.id = o.parent_message_id
		WHERE o.id = m.reply_to_id AND thread.deleted_at IS NULL
			AND (o.channel_id = m.channel_id OR o.direct_message_group_id = m.direct_message_group_id)
			AND (o.deleted_at IS NULL OR NOT EXISTS (SELECT FROM buried_thread b WHERE b.message_id = o.id))
	), '{}') END`

// storedOriginal has the fields of a message that protocol.QuoteOf needs.
type storedOriginal struct {
	protocol.Message
	Seqs []int64 `json:"seqs"` // of the messages on which the quote depends: the original and the first one of its thread
}

// resolveQuote sets the quote of the scanned message, and r.quotedSeqs.
func (r *messageScan) resolveQuote() error {
	r.m.ReplyToID, r.m.ReplyTo, r.m.ReplyToDeleted, r.quotedSeqs = nil, nil, false, nil // of the previous row
	if len(r.original) == 0 {
		return nil
	}
	var original storedOriginal
	if err := json.Unmarshal(r.original, &original); err != nil {
		return fmt.Errorf("read the original of message %s: %w", r.m.ID, err)
	}
	var quote *protocol.Quote
	if !original.ID.IsZero() {
		quote = protocol.QuoteOf(&original.Message)
	}
	r.m.SetQuote(quote)
	r.quotedSeqs = original.Seqs
	return nil
}

// repliedUser is an SQL expression: the user whom the message m notifies as an inline reply, or null.
const repliedUser = `CASE WHEN m.reply_notifies THEN (SELECT o.author_id FROM message o WHERE o.id = m.reply_to_id) END`
