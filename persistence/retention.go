package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// The instance, a community and a channel can each have a retention period, after which messages are deleted. The shortest
// period applies. For direct messages, only that of the instance applies. Pins of channels are kept, and so is a message that
// still has replies. For files see file_retention.go.
//
// Jobs delete old messages in small steps. They store no progress in Postgres: the next messages to delete are the oldest
// of each conversation, which Postgres finds quickly by an index.

// ExpiringPlace is a conversation that may have messages older than its retention period.
type ExpiringPlace struct {
	protocol.Place
	Before *protocol.Instant // messages from before this time are too old; nil: there are none
}

// tooOldBefore returns an SQL expression for ExpiringPlace.Before: the current time $2 minus the retention period, or
// null if no message is older than that. days is an SQL expression for the period (null: unlimited). The
// conversation must have the table alias c. column is the column of the table message that refers to c.id.
func tooOldBefore(days, column string) string {
	return `(SELECT kept_since FROM (SELECT $2::timestamptz - make_interval(days => ` + days + `) AS kept_since) AS period
		WHERE kept_since IS NOT NULL AND (
			(SELECT min(m.sent_at) FROM message m WHERE ` + isBackdatedIn("c.id") + `) < kept_since
			OR EXISTS (SELECT FROM (SELECT m.sent_at FROM message m WHERE m.` + column + ` = c.id ORDER BY m.seq LIMIT 100) AS m
				WHERE m.sent_at < kept_since OR ` + isPostdated + `)))`
}

// isPostdated is an SQL condition: the message m was sent while a clock was ahead, so older messages may follow it. Once
// its date has come, it looks like any other. That's why retention also looks past the first messages that are new enough.
const isPostdated = `m.sent_at > now() + interval '1 minute'`

// isKeptPin is an SQL condition on the message m. Pins of direct messages expire, because anyone could evade retention with them.
// A pin in the trash counts too, or removing an old pinned message would be final.
const isKeptPin = `(m.channel_id IS NOT NULL AND (m.pinned OR m.deleted_at IS NOT NULL
	AND (SELECT true FROM trash_message pin WHERE pin.message_id = m.id AND pin.part = 'pin' LIMIT 1) IS NOT NULL))`

// outlivesRetention is an SQL condition: the message m is pinned or has replies. With a plain EXISTS in place of RowExists,
// Postgres would read the replies of all conversations.
var outlivesRetention = `(` + isKeptPin + ` OR ` + RowExists(`FROM message r WHERE r.parent_message_id = m.id`) + `)`

var (
	// selectRetentionCandidates returns the next $4 messages of the conversation $1 after the seq $2, old or not, as checkedMessage.
	// $3 is the cutoff time.
	selectRetentionCandidates = forChannelsAndGroups(func(column string) string {
		return query(`
			SELECT m.id, m.seq, m.sent_at < $3, ` + isPostdated + `, ` + outlivesRetention + `
			FROM message m WHERE m.` + column + ` = $1 AND m.seq > $2 ORDER BY m.seq LIMIT ` + hiddenCount("$4"))
	})

	// selectExpiredBackdated returns up to $4 backdated messages after the seq $2 that must be deleted. $1 and $3 are as above.
	selectExpiredBackdated = query(`
		SELECT m.id FROM message m WHERE ` + isBackdatedIn("$1") + ` AND m.seq > $2 AND m.sent_at < $3 AND NOT ` + outlivesRetention + `
		ORDER BY m.sent_at LIMIT $4`)

	// These two queries return the next $3 ExpiringPlaces after $1, at the time $2. Nothing expires in one that is being purged.
	selectExpiringChannels = query(`
		SELECT c.id, NULL::uuid, ` + tooOldBefore(`CASE WHEN `+isLiveOrTrashed+`
			THEN least(i.message_retention_days, co.message_retention_days, c.message_retention_days) END`, "channel_id") + `
		FROM channel c JOIN community co ON co.id = c.community_id CROSS JOIN instance_settings i
		WHERE c.id > coalesce($1, '00000000-0000-0000-0000-000000000000'::uuid) ORDER BY c.id LIMIT $3`)
	selectExpiringGroups = query(`
		SELECT NULL::uuid, c.id, ` + tooOldBefore(`CASE WHEN c.deleted_at IS NULL THEN i.message_retention_days END`, "direct_message_group_id") + `
		FROM direct_message_group c CROSS JOIN instance_settings i
		WHERE (SELECT message_retention_days FROM instance_settings) IS NOT NULL
			AND c.id > coalesce($1, '00000000-0000-0000-0000-000000000000'::uuid) ORDER BY c.id LIMIT $3`)

	// Each of deleteOldLogs deletes up to $2 entries that, at the time $1, are older than their log retention period.
	deleteOldLogs = []string{deleteOldCommunityLogs("moderation_log"), deleteOldCommunityLogs("audit_entry"), query(`
		DELETE FROM audit_entry WHERE id IN (
			SELECT id FROM audit_entry WHERE community_id IS NULL
				AND created_at < $1::timestamptz - make_interval(days => (SELECT log_retention_days FROM instance_settings))
			ORDER BY created_at LIMIT $2)`)}
)

func deleteOldCommunityLogs(table string) string {
	return query(`
		DELETE FROM ` + table + ` WHERE id IN (
			SELECT l.id FROM instance_settings i CROSS JOIN community co CROSS JOIN LATERAL (
				SELECT id FROM ` + table + ` WHERE community_id = co.id
					AND created_at < $1::timestamptz - make_interval(days => least(i.log_retention_days, co.log_retention_days))
				ORDER BY created_at LIMIT $2
			) AS l WHERE least(i.log_retention_days, co.log_retention_days) IS NOT NULL LIMIT $2)`)
}

// ExpiringPlaces lists a page of conversations, with or without old messages: first the channels, then the groups if they expire.
func (db *DB) ExpiringPlaces(ctx context.Context, now protocol.Instant, after protocol.Place, limit int) ([]ExpiringPlace, error) {
	if after.Group.IsZero() { // there may be more channels
		list, err := listRows(ctx, db, "look for channels with old messages", scanStruct[ExpiringPlace], selectExpiringChannels,
			after.Channel, now, limit)
		if len(list) > 0 || err != nil {
			return list, err
		}
	}
	return listRows(ctx, db, "look for groups with old messages", scanStruct[ExpiringPlace], selectExpiringGroups,
		after.Group, now, limit)
}

// ExpiredBatch is the result of ExpiredMessages.
type ExpiredBatch struct {
	Messages []protocol.MessageID // to delete
	Through  int64                // all messages up to this seq are checked
	More     bool                 // later messages may be too old
}

// ExpiredMessages checks the next limit messages whose seq is greater than after. It returns those that were sent before the
// cutoff, except messages that are pinned or have replies. When it finds only newer messages, it goes on with the backdated ones.
func (db *DB) ExpiredMessages(ctx context.Context, in protocol.Place, after int64, cutoff protocol.Instant, limit int) (ExpiredBatch, error) {
	list, err := listByIndex(ctx, db, "look for old messages in "+in.String(), scanStruct[checkedMessage], selectRetentionCandidates.forPlace(in),
		in.ID(), after, cutoff, limit)
	b := ExpiredBatch{Through: after}
	for _, m := range list {
		if m.IsOld || m.IsPostdated {
			b.Through, b.More = m.Seq, len(list) == limit
		}
		if m.IsOld && !m.Stays {
			b.Messages = append(b.Messages, m.ID)
		}
	}
	if b.More || len(list) < limit {
		return b, err
	}
	b.Messages, err = listByIndex(ctx, db, "look for old messages in "+in.String(), pgx.RowTo[protocol.MessageID], selectExpiredBackdated,
		in.ID(), after, cutoff, limit)
	b.More = len(b.Messages) == limit
	return b, err
}

// checkedMessage is a row of selectRetentionCandidates.
type checkedMessage struct {
	ID          protocol.MessageID
	Seq         int64
	IsOld       bool // too old
	IsPostdated bool
	Stays       bool // is pinned or has replies
}

// ExpireModerationLogs deletes up to limit old entries of each kind of log, audit logs included. more reports
// whether there may be others.
func (db *DB) ExpireModerationLogs(ctx context.Context, now protocol.Instant, limit int) (more bool, err error) {
	for _, statement := range deleteOldLogs {
		tag, err := db.pool.Exec(ctx, statement, now, limit)
		if err != nil {
			return false, TranslateError(err, "delete old log entries")
		}
		more = more || tag.RowsAffected() == int64(limit)
	}
	return more, nil
}

// ipCutoff returns an SQL expression for the time before which rows with users' IP addresses are deleted: the current time $1
// minus the given interval, or minus the instance's log retention period if that is shorter.
func ipCutoff(interval string) string {
	return `$1::timestamptz - least(interval '` + interval + `', make_interval(days => (SELECT log_retention_days FROM instance_settings)))`
}
