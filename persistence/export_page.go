package persistence

import (
	"bytes"
	"context"
	"io"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

const (
	exportPageSize    = 500             // messages
	exportPageTimeout = time.Minute     // for one page
	exportListTimeout = 4 * time.Minute // for listing the messages; twice that must fit into the time of an export
)

// pagedExportPart is a large file of an export, which a replica can read. Lines that the client has received cannot be
// taken back. So the export first lists the messages (16 bytes of memory each), and then reads them in pages, each of
// which the primary can read again if a replica fails. No snapshot stays open while a slow client downloads.
type pagedExportPart struct {
	file string
	list string // selects IDs of messages; $1 is the user, who may read the channels $2 and the groups $3
	page string // selects the lines for the user $1 and the messages $2
}

var selectReadableConversations = query(withReadable + ` SELECT ARRAY (SELECT id FROM readable), ARRAY (` + ownGroups + `)`)

const inReadableConversation = `(m.channel_id IN (SELECT unnest($2::uuid[])) OR m.direct_message_group_id IN (SELECT unnest($3::uuid[])))`

var exportedReactions = pagedExportPart{
	file: "reactions.jsonl",
	list: query(`
		SELECT DISTINCT m.id FROM message_reaction r JOIN message m ON m.id = r.message_id
		WHERE r.user_id = $1 AND ` + inReadableConversation),
	page: query(`
		SELECT json_build_object('messageId', r.message_id, 'emoji', r.emoji, 'createdAt', ` + iso("r.created_at") + `)
		FROM message_reaction r JOIN message m ON m.id = r.message_id
		WHERE r.message_id = ANY ($2::uuid[]) AND r.user_id = $1 AND m.deleted_at IS NULL AND ` + threadVisible),
}

var exportedMessages = pagedExportPart{
	file: "messages.jsonl",
	list: query(`SELECT m.id FROM message m WHERE m.author_id = $1 AND ` + inReadableConversation),
	// With "=", Postgres could go through all messages of the author for each page.
	page: query(`
		SELECT json_build_object('id', m.id, 'channelId', m.channel_id, 'directMessageGroupId', m.direct_message_group_id,
			'parentMessageId', m.parent_message_id, 'sentAt', ` + iso("m.sent_at") + `, 'editedAt', ` + iso("m.edited_at") + `,
			'deletedAt', ` + iso("m.deleted_at") + `, 'spans', m.spans, 'extra', m.extra,
			'replyToId', m.reply_to_id, 'replyNotifies', m.reply_notifies,
			'channelName', ch.name, 'communityId', o.id, 'communityName', o.name,
			'fileIds', ARRAY (SELECT a.file_id FROM ` + filesOfMessage + `
				AND f.deleted_at IS NULL ORDER BY a.position))
		FROM message m LEFT JOIN channel ch ON ch.id = m.channel_id LEFT JOIN community o ON o.id = ch.community_id
		WHERE m.id = ANY ($2::uuid[]) AND m.author_id IS NOT DISTINCT FROM $1 AND m.deleted_at IS NULL AND ` + threadVisible),
}

// exportPages writes the lines of a part. The primary decides which conversations the user may read.
func (db *DB) exportPages(ctx context.Context, part pagedExportPart, user protocol.UserID, w io.Writer) error {
	var channels []protocol.ChannelID
	var groups []protocol.GroupID
	err := db.pool.QueryRow(ctx, selectReadableConversations, user).Scan(&channels, &groups)
	if err != nil {
		return err
	}
	var messages []protocol.MessageID
	err = db.readPreferringReplica(ctx, exportListTimeout, func(ctx context.Context, tx pgx.Tx) (err error) {
		messages, err = Collect(ctx, tx, pgx.RowTo[protocol.MessageID], part.list, user, channels, groups)
		return err
	})
	if err != nil {
		return err
	}
	var lines bytes.Buffer
	for page := range slices.Chunk(messages, exportPageSize) {
		err := db.readPreferringReplica(ctx, exportPageTimeout, func(ctx context.Context, tx pgx.Tx) error {
			lines.Reset()
			return exportRows(ctx, tx, &lines, part.page, user, page)
		})
		if err != nil {
			return err
		}
		if _, err := lines.WriteTo(w); err != nil {
			return err
		}
	}
	return nil
}
