package persistence

import (
	"context"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// messageColumns select a whole message from messageTable, with its reactions and attachments, as one row. So a single
// statement reads a page, and all parts of a message are consistent. The attachments are one text: {"id":…},{"id":…}.
const messageColumns = `
	m.id, m.channel_id, m.direct_message_group_id, m.author_id, m.sent_at, m.edited_at, m.deleted_at,
	m.pending_attachments, m.search_text, m.pinned, m.pinned_at, m.pinned_by, m.deleted_by, m.deleted_by_reason,
	m.parent_message_id, m.reply_count, m.last_reply_at, m.seq, coalesce(m.nonce, ''),
	m.spans,
	r.emoji, r.users,
	(SELECT string_agg(` + attachmentText + `, ',' ORDER BY a.position, a.id)
		FROM ` + attachedFiles + `),
	m.extra, m.reply_notifies, ` + originalColumn

// messageTable is the FROM for messageColumns. The reactions are in the order in which they were made.
const messageTable = ` FROM message m LEFT JOIN LATERAL (
		SELECT array_agg(made.emoji) AS emoji, array_agg(made.user_id) AS users
		FROM (SELECT emoji, user_id FROM message_reaction WHERE message_id = m.id ORDER BY created_at, id) AS made
	) AS r ON true`

// attachmentText is an SQL expression. It writes the file f as the JSON of a protocol.Attachment: {"id":"…", …}.
const attachmentText = `'{"id":"' || f.id || '","filename":' || to_json(f.filename) || ',"mimeType":' || to_json(f.mime_type)
	|| ',"fileType":"' || f.file_type || '","size":' || f.size || ',"hasThumbnail":'
	|| ` + hasThumbnail + `::text
	|| ',"width":' || coalesce(nullif(f.width, 0)::text, 'null') || ',"height":' || coalesce(nullif(f.height, 0)::text, 'null')
	|| ` + fileDetailsText + ` || '}'`

// filesOfMessage is what follows FROM to select the attachments a and files f of the message m. With a plain join and without
// statistics, Postgres reads all files for each message.
const filesOfMessage = `message_attachment a, LATERAL (SELECT * FROM file WHERE id = a.file_id OFFSET 0) AS f WHERE a.message_id = m.id`

// attachmentList is an SQL expression: the attachments of the message m as a JSON array, or null if it has none.
const attachmentList = `(SELECT json_agg((` + attachmentText + `)::json ORDER BY a.position, a.id) FROM ` + attachedFiles + `)`

// logQueries has the queries for a Log and for pages of messages. $1 is the ID of the channel or group.
type logQueries struct {
	// Pages with at most $2 messages.
	recent        string // the newest messages
	older, newer  string // the messages just before or just after the seq $3
	before, after string // the messages just before or just after the message with the ID $3

	around      string // the page around a message, for MessagesAround
	lastSeq     string // the largest seq that was ever used
	recentSends string // the newest $2 messages, without those sent before the time $3
	removed     string // whether the message $2 is marked as deleted
}

var messageQueries = forChannelsAndGroups(func(column string) *logQueries {
	// history selects the messages of the conversation $1, except for thread replies and deleted messages.
	history := `SELECT ` + messageColumns + messageTable + `
		WHERE m.` + column + ` = $1 AND m.parent_message_id IS NULL AND m.deleted_at IS NULL`
	// The seq is null if the message $3 is in another conversation. Then the page is empty.
	seqOfMessage := `(SELECT t.seq FROM message t WHERE t.id = $3 AND t.` + column + ` = $1)`
	return &logQueries{
		recent: query(history + ` ORDER BY m.seq DESC LIMIT $2`),
		older:  query(history + ` AND m.seq < $3::bigint ORDER BY m.seq DESC LIMIT $2`),
		newer:  query(history + ` AND m.seq > $3::bigint ORDER BY m.seq LIMIT $2`),
		before: query(history + ` AND m.seq < ` + seqOfMessage + ` ORDER BY m.seq DESC LIMIT $2`),
		after:  query(history + ` AND m.seq > ` + seqOfMessage + ` ORDER BY m.seq LIMIT $2`),

		// Here $2 is a message and $3 a count. The anchor is that message or, for a reply, the first message of its thread.
		// $3 = 10 selects the anchor and up to 11 messages on each side. The 11th only shows that this side has more than 10.
		around: query(`WITH anchor AS (SELECT t.seq FROM message t
				WHERE t.id = coalesce((SELECT r.parent_message_id FROM message r WHERE r.id = $2 AND r.deleted_at IS NULL), $2)
					AND t.` + column + ` = $1 AND t.parent_message_id IS NULL AND t.deleted_at IS NULL)
			(` + history + ` AND m.seq <= (SELECT seq FROM anchor) ORDER BY m.seq DESC LIMIT $3 + 2)
			UNION ALL
			(` + history + ` AND m.seq > (SELECT seq FROM anchor) ORDER BY m.seq LIMIT $3 + 1)`),

		// See KeepSeqRow, and importdb.ReservedSeqs.
		lastSeq: query(`SELECT greatest(max(seq), (SELECT reserved_seqs FROM channel WHERE id = $1), 0)
			FROM message WHERE ` + column + ` = $1`),

		recentSends: query(`
			SELECT id, author_id, coalesce(nonce, ''), sent_at FROM (
				SELECT id, author_id, nonce, sent_at, seq FROM message WHERE ` + column + ` = $1 ORDER BY seq DESC LIMIT $2
			) AS newest WHERE sent_at >= $3
				AND (SELECT coalesce(position_at, sent_at) FROM message WHERE ` + column + ` = $1 ORDER BY seq DESC LIMIT 1) >= $3
			ORDER BY seq`),

		removed: query(`SELECT EXISTS (SELECT FROM message WHERE id = $2 AND ` + column + ` = $1 AND deleted_at IS NOT NULL)`),
	}
})

// threadVisible is an SQL condition: the message m is not a reply, or the message to which it replies was not deleted.
const threadVisible = `(m.parent_message_id IS NULL
	OR EXISTS (SELECT FROM message p WHERE p.id = m.parent_message_id AND p.deleted_at IS NULL))`

var (
	selectMessage        = query(`SELECT ` + messageColumns + messageTable + ` WHERE m.id = $1 AND m.deleted_at IS NULL AND ` + threadVisible)
	selectMessages       = query(`SELECT ` + messageColumns + messageTable + ` WHERE m.id = ANY ($1) AND m.deleted_at IS NULL AND ` + threadVisible)
	selectPlaceOfMessage = query(`SELECT channel_id, direct_message_group_id FROM message WHERE id = $1`)

	// selectChannelSettings returns a protocol.ChannelSettings. The column "false" fills its field NotFound.
	selectChannelSettings = query(`
		SELECT community_id, slowmode_seconds, ` + isGated + `, false, type = 'VOICE', archived_at IS NOT NULL, forum - 'guidelines',
			EXISTS (SELECT FROM role r WHERE r.community_id = c.community_id AND r.bot_id IS NOT NULL), user_limit, slowmode_in_threads
		FROM channel c WHERE id = $1 AND deleted_at IS NULL`)

	// In a channel with slow mode, a user must wait between two messages.
	// selectLastSends returns the users who must wait in the channel $1 at the time $3, and when each last sent a message.
	// It reads only the newest $2 messages, so it may miss users in a very busy channel.
	selectLastSends = query(`
		SELECT newest.author_id, max(newest.sent_at) FROM channel c, LATERAL (
			SELECT m.author_id, m.sent_at, m.parent_message_id FROM message m WHERE m.channel_id = c.id ORDER BY m.seq DESC LIMIT $2
		) AS newest
		WHERE c.id = $1 AND c.slowmode_seconds > 0 AND newest.author_id IS NOT NULL AND (newest.parent_message_id IS NULL OR c.slowmode_in_threads)
			AND newest.sent_at > $3::timestamptz - make_interval(secs => c.slowmode_seconds)
		GROUP BY newest.author_id`)
)

// MessageWithReactions is a message with each user's reactions, in the order in which they were made.
type MessageWithReactions struct {
	protocol.Message
	UserReactions []protocol.Reacted
}

// RecentSend identifies a message that was sent a short time ago. If a client sends it again, it has the same nonce.
type RecentSend struct {
	ID     protocol.MessageID
	Author protocol.UserID // zero: the account was deleted
	Nonce  string          // chosen by the client; may be empty
	SentAt protocol.Instant
}

// LastSend says when a user last sent a message into a channel with slow mode.
type LastSend struct {
	User protocol.UserID
	At   protocol.Instant
}

// Log is what the actor of a conversation keeps in memory about the messages.
type Log struct {
	Messages         []MessageWithReactions // the newest messages of the history, oldest first
	HasOlderMessages bool                   // the database has older messages
	LastSeq          int64                  // the largest seq that was ever used; 0: none
	RecentSends      []RecentSend           // oldest first
	LastSends        []LastSend             // only for channels with slow mode
	Mark             ChangeMark             // identifies the last stored change, such as an edit; may be zero
}

// LogScope limits how much of a conversation is loaded into a Log.
type LogScope struct {
	MaxMessages, MaxRecentSends int              // the largest numbers of Log.Messages and Log.RecentSends
	RecentSendsSince            protocol.Instant // older messages are left out of Log.RecentSends
	Now                         protocol.Instant // for slow mode
}

// queue adds queries to a batch. When the batch runs, they store the log in *l.
func (l *Log) queue(b *pgx.Batch, in protocol.Place, scope LogScope) {
	q := messageQueries.forPlace(in)
	oneMore := scope.MaxMessages + 1 // to see whether there are older messages
	b.Queue(q.recent, in.ID(), oneMore).Query(func(rows pgx.Rows) error {
		newestFirst, err := pgx.CollectRows(rows, scanMessage)
		l.HasOlderMessages = len(newestFirst) == oneMore
		l.Messages = newestFirst[:min(len(newestFirst), scope.MaxMessages)]
		slices.Reverse(l.Messages)
		return err
	})
	queueRowOrZero(b, &l.LastSeq, q.lastSeq, in.ID())
	queueList(b, &l.RecentSends, scanStruct[RecentSend], q.recentSends, in.ID(), scope.MaxRecentSends, scope.RecentSendsSince)
	queueRowOrZero(b, &l.Mark, selectChangeMark, string(in.Kind()), in.ID().String())
}

// ChannelLog reads the settings and the newest messages of a channel in one round trip.
func (db *DB) ChannelLog(ctx context.Context, channel protocol.ChannelID, scope LogScope) (protocol.ChannelSettings, *Log, error) {
	settings, log := protocol.ChannelSettings{NotFound: true}, &Log{} // NotFound stays true if there is no such channel
	b := &pgx.Batch{}
	queueRowOrZero(b, &settings, selectChannelSettings, channel)
	log.queue(b, protocol.InChannel(channel), scope)
	const maxScanned = 5000 // of the newest messages, to find the users who must wait in slow mode
	queueList(b, &log.LastSends, scanStruct[LastSend], selectLastSends, channel, maxScanned, scope.Now)
	if err := db.pool.SendBatch(ctx, b).Close(); err != nil {
		return settings, nil, TranslateError(err, "load channel "+channel.String())
	}
	return settings, log, nil
}

// FindMessages reads those of the given messages that exist, in any order.
func (db *DB) FindMessages(ctx context.Context, ids []protocol.MessageID) ([]MessageWithReactions, error) {
	return listRows(ctx, db, "read messages", scanMessage, selectMessages, ids)
}

var errNoMessage = protocol.NotFound(protocol.ReasonMessageNotFound, "Message not found")

// Message reads one message. It returns NotFound if there is none or it was deleted.
func (db *DB) Message(ctx context.Context, id protocol.MessageID) (*protocol.Message, error) {
	m, err := readRowOrError(ctx, db, "read message "+id.String(), errNoMessage, scanMessage, selectMessage, id)
	return &m.Message, err
}

// PlaceOfMessage finds the conversation of a message, which never changes. It returns NotFound if there is none.
func (db *DB) PlaceOfMessage(ctx context.Context, id protocol.MessageID) (protocol.Place, error) {
	return readRowOrError(ctx, db, "find place of message "+id.String(), errNoMessage, scanStruct[protocol.Place], selectPlaceOfMessage, id)
}
