package persistence

import (
	"context"
	"strconv"

	"github.com/rookery-chat/rookery/protocol"
)

// decision says that a user gets a notification.
type decision struct {
	Message protocol.MessageID
	User    protocol.UserID
	Type    string
	At      protocol.Instant
}

// decisions are the arguments of storeDecisions.
type decisions struct {
	list     []decision           // $1 to $4
	isLate   bool                 // $5: users may have read the messages by now
	isQuiet  bool                 // $6: send no pushes
	alerting []protocol.MessageID // $7: their alerts need a job for pushes
	deferred []protocol.MessageID // $8: they get a notice
	repeated []protocol.MessageID // $9: also return the notifications that an earlier attempt has stored
}

func (d *decisions) args() []any {
	return append(Columns(d.list), d.isLate, d.isQuiet, d.alerting, d.deferred, d.repeated)
}

// storedDecisions is the result of storeDecisions.
type storedDecisions struct {
	Unread []storedNotification
	Queues []string // for AnnounceJobs
}

type storedNotification struct {
	protocol.AddedNotification
	Message protocol.MessageID `json:"m"`
}

// storeDecisions adds notifications and their pushes. Their IDs are random, but begin with the time. So those of one message
// share the pages of two indexes, each of which would otherwise go to the WAL whole. Read receipts don't cover threads.
var storeDecisions = query(`
	WITH added AS (
		INSERT INTO notification
			(id, user_id, type, message_id, channel_id, direct_message_group_id, author_id, parent_message_id, created_at, read)
		SELECT overlay(gen_random_uuid()::text PLACING to_hex(extract(epoch FROM now())::bigint) FROM 1)::uuid,
			d.user_id, d.type, m.id, m.channel_id, m.direct_message_group_id, m.author_id, m.parent_message_id, d.at,
			$5::boolean AND m.parent_message_id IS NULL AND m.seq <= coalesce(
				(SELECT last_read_seq FROM read_receipt WHERE channel_id = m.channel_id AND ` + byUserIndex("d.user_id") + `),
				(SELECT last_read_seq FROM read_receipt
					WHERE direct_message_group_id = m.direct_message_group_id AND ` + byUserIndex("d.user_id") + `), 0)
		FROM unnest($1::uuid[], $2::uuid[], $3::text[], $4::timestamptz[]) AS d (message_id, user_id, type, at)
		JOIN ` + messageByID("d.message_id") + ` WHERE m.deleted_at IS NULL
		ON CONFLICT (message_id, user_id, type) WHERE message_id IS NOT NULL DO NOTHING
		RETURNING message_id, id, user_id, type, read
	), deferred AS (
		INSERT INTO notice (message_id) SELECT m.id FROM unnest($8::uuid[]) AS d (id) JOIN ` + messageByID("d.id") + `
		ON CONFLICT (message_id) DO NOTHING
	), pushed AS MATERIALIZED (
		` + enqueuePushes(`(SELECT * FROM added WHERE NOT $6::boolean)`) + `
		UNION ALL SELECT enqueue_push('` + AlertQueue + `', '` + AlertKind + `', jsonb_build_object('m', id)) FROM unnest($7::uuid[]) AS id
	)
	SELECT json_agg(json_build_object('m', message_id, 'n', id, 'u', user_id, 't', type)), ARRAY (SELECT DISTINCT queue FROM pushed)
	FROM (
		TABLE added
		UNION ALL SELECT n.* FROM unnest($9::uuid[]) AS repeated (id), LATERAL (
			SELECT message_id, id, user_id, type, read OR dismissed FROM notification WHERE message_id = repeated.id
			LIMIT ` + strconv.Itoa(protocol.MaxSpans) + `) AS n
	) AS stored WHERE NOT read`)

func (d *decisions) store(ctx context.Context, q querier) (stored storedDecisions, err error) {
	if len(d.list)+len(d.alerting) > 0 {
		err = q.QueryRow(ctx, storeDecisions, d.args()...).Scan(fieldPointers(&stored)...)
	}
	return stored, err
}

// selectLatelyNotifying finds the notifications by the time in their IDs; see storeDecisions.
var selectLatelyNotifying = query(`
	SELECT DISTINCT CASE WHEN channel_id IS NULL THEN 'dm' ELSE 'channel' END, coalesce(channel_id, direct_message_group_id)::text
	FROM notification, (SELECT extract(epoch FROM now())::bigint AS now, repeat('0', 24) AS zeros) AS t
	WHERE id BETWEEN (to_hex(now - 30) || zeros)::uuid AND (to_hex(now + 1) || zeros)::uuid AND message_id IS NOT NULL AND NOT read`)

// LatelyNotifying lists the conversations that have made unread notifications in the last half minute.
func (db *DB) LatelyNotifying(ctx context.Context) ([]protocol.Origin, error) {
	return listByIndex(ctx, db, "list conversations with new notifications", scanStruct[protocol.Origin], selectLatelyNotifying)
}
