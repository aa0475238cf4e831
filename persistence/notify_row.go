package persistence

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// MaxNotifiedAtOnce keeps short the transactions that senders wait for.
const MaxNotifiedAtOnce = 20

// NotifyRow makes the notifications of a message in the transaction that stores it. It finds the members of a group, the followers
// of a thread and directly mentioned users; other mentions in a channel need a NoticeRow. If they are too many, it stores one.
type NotifyRow struct {
	Message   protocol.MessageID
	In        protocol.Place
	Listeners *Listeners // of the channel; nil: unknown
	IsRepeat  bool       // only read the notifications that exist
	IsPlainDM bool       // in a small group, without mentions or a parent; the caller sets Result.Notice

	Result Notified // set before the commit
}

// Notified is the result of a NotifyRow.
type Notified struct {
	Notice     Notice
	IsDeferred bool     // NotifyStep does everything, including alerts
	Queues     []string // for AnnounceJobs
	stored     []storedNotification
}

type storedNotification struct {
	protocol.AddedNotification
	Message  protocol.MessageID `json:"m"`
	IsUnread bool               `json:"r"`
}

// notifyAtOnce returns one row for each message. The first one has the notifications of all, including those that an earlier
// attempt has stored.
var notifyAtOnce = forChannelsAndGroups(func(column string) *Statement {
	isGroup, limit := strconv.FormatBool(column != "channel_id"), strconv.Itoa(MaxNotifiedAtOnce)
	decide := arguments{
		"$1": "x.message_id", "$3": "x.direct_message_group_id", "$4": "x.parent_message_id", "$5": "x.author_id",
		"$8": "x.mentioned", "$19": "x.mentioned", "$14": "x.sent_at", "$15": "x.seq",
	}.fill(decideTypes(`unnest(x.candidates) AS batch (user_id)`, isGroup))
	return newStatement(Statement{
		Name:  "notify by " + column,
		Stage: 5, // after messages, and after the followers that a reply adds
		SQL: `
	WITH x AS MATERIALIZED (
		SELECT asked.i - 1 AS i, about.has_level_all OR cardinality(found.users) > ` + limit + ` AS is_deferred,
			NOT asked.is_repeat AND NOT about.deleted AS is_due, asked.may_push, found.users AS candidates, about.*
		FROM unnest($1::uuid[], $2::boolean[], $3::boolean[], $4::boolean[], $5::text[]) WITH ORDINALITY
			AS asked (message_id, is_repeat, lacks_chosen, may_push, chosen, i),
		LATERAL (` + selectNotice(`(SELECT asked.message_id, NULL::uuid AS after_user, 0::smallint AS broadcast_pass) AS n`,
			`NOT `+isGroup+` AND asked.lacks_chosen AND `+hasChosenAll) + ` OFFSET 0) AS about,
		LATERAL (SELECT ARRAY (
			SELECT unnest(about.mentioned || asked.chosen::uuid[])
			UNION SELECT user_id FROM direct_message_group_member WHERE ` + isGroup + ` AND group_id = about.direct_message_group_id
			UNION (SELECT user_id FROM thread_subscriber WHERE NOT ` + isGroup + ` AND parent_message_id = about.parent_message_id
				ORDER BY user_id LIMIT ` + limit + ` + 1)
		) AS users OFFSET 0) AS found
	), deferred AS (
		INSERT INTO notice (message_id) SELECT message_id FROM x WHERE is_due AND is_deferred ON CONFLICT (message_id) DO NOTHING
	), decided AS (
		SELECT d.* FROM x, LATERAL (` + decide + `) AS d WHERE x.is_due AND NOT x.is_deferred
	), ` + storeDecided(`SELECT message_id FROM x
		WHERE NOT `+isGroup+` AND is_due AND NOT is_deferred AND may_push AND parent_message_id IS NULL AND `+alertsMayPush) + `
	SELECT CASE WHEN row_number() OVER () = 1 THEN (
		SELECT json_agg(json_build_object('m', message_id, 'n', id, 'u', user_id, 't', type, 'r', NOT is_read)) FROM (
			SELECT message_id, id, user_id, type, read AS is_read FROM added
			UNION ALL SELECT n.* FROM x, LATERAL (
				SELECT message_id, id, user_id, type, read OR dismissed FROM notification WHERE message_id = x.message_id
				LIMIT ` + strconv.Itoa(protocol.MaxNotifiedByDefault) + `) AS n
		) AS stored) END, ARRAY (SELECT DISTINCT queue FROM pushed), x.*
	FROM x`,
		Args: notifyArgs,
		Scan: scanNotified,
	})
})

// notifyPlainDM does what notifyAtOnce does if the Notice is known. Postgres takes longer to start that large plan than to run it.
var notifyPlainDM = newStatement(Statement{
	Name:  "notify of a plain DM",
	Stage: 5,
	SQL: `
	WITH decided AS (
		SELECT d.* FROM unnest($1::uuid[]) AS asked (id) JOIN ` + messageByID("asked.id") + `, LATERAL (` + arguments{
		"$1": "m.id", "$2": "NULL", "$3": "m.direct_message_group_id", "$5": "m.author_id", "$6": "NULL", "$7": "NULL", "$14": "m.sent_at",
		"$15": "m.seq", "$16": "NULL",
	}.fill(decideTypes(`(SELECT user_id FROM direct_message_group_member WHERE group_id = $3) AS batch`, "true")) + `) AS d
		WHERE m.deleted_at IS NULL
	), ` + storeDecided(`SELECT NULL::uuid AS message_id WHERE false`) + `
	SELECT *, ARRAY (SELECT DISTINCT queue FROM pushed) FROM (
		SELECT message_id, id, user_id, type, NOT read FROM added
		UNION ALL SELECT message_id, id, user_id, type, NOT (read OR dismissed) FROM notification WHERE message_id = ANY ($1)
	) AS stored`,
	Args: func(rows []Row) []any { return notifyArgs(rows)[:1] },
	Scan: func(rows []Row, result pgx.Rows) error {
		var n storedNotification
		var queues []string
		byMessage := map[protocol.MessageID][]storedNotification{}
		_, err := pgx.ForEachRow(result, []any{&n.Message, &n.ID, &n.User, &n.Type, &n.IsUnread, &queues}, func() error {
			byMessage[n.Message] = append(byMessage[n.Message], n)
			return nil
		})
		for _, row := range rows {
			r := row.(*NotifyRow)
			r.Result.stored, r.Result.Queues, queues = byMessage[r.Message], queues, nil
		}
		return err
	},
})

func notifyArgs(rows []Row) []any {
	return []any{
		Column(rows, func(r *NotifyRow) protocol.MessageID { return r.Message }),
		Column(rows, func(r *NotifyRow) bool { return r.IsRepeat }),
		Column(rows, func(r *NotifyRow) bool { return r.Listeners == nil || r.Listeners.IsIncomplete }),
		Column(rows, func(r *NotifyRow) bool { return r.Listeners == nil || r.Listeners.MayPush }),
		Column(rows, func(r *NotifyRow) string {
			var chosen []string
			for _, user := range protocol.ValueOr(r.Listeners, Listeners{}).Chosen {
				chosen = append(chosen, user.String())
			}
			return "{" + strings.Join(chosen, ",") + "}"
		}),
	}
}

func scanNotified(rows []Row, result pgx.Rows) error {
	byMessage := map[protocol.MessageID][]storedNotification{}
	for result.Next() {
		var all []storedNotification
		var i int
		var n Notified
		if err := result.Scan(append([]any{&all, &n.Queues, &i, &n.IsDeferred, nil, nil, nil},
			fieldPointers(&n.Notice)...)...); err != nil {
			return err
		}
		for _, stored := range all {
			byMessage[stored.Message] = append(byMessage[stored.Message], stored)
		}
		n.stored = byMessage[n.Notice.Message]
		rows[i].(*NotifyRow).Result = n
	}
	return result.Err()
}

// Statement implements Row.
func (r *NotifyRow) Statement() *Statement {
	if r.IsPlainDM {
		return notifyPlainDM
	}
	return notifyAtOnce.forPlace(r.In)
}

// Items returns the unread notifications, and an alert for each other listener. listeners may be nil.
func (n *Notified) Items(listeners *Listeners) []protocol.AddedNotification {
	if n.IsDeferred || n.Notice.Deleted || n.Notice.Message.IsZero() {
		return nil
	}
	var alerted []Listener
	if listeners != nil {
		alerted = listeners.Alerted
	}
	items := make([]protocol.AddedNotification, 0, len(n.stored)+len(alerted))
	for _, stored := range n.stored {
		if stored.IsUnread {
			items = append(items, stored.AddedNotification)
		}
	}
	author := protocol.ValueOr(n.Notice.Author, protocol.UserID{})
	for _, l := range alerted {
		hasRow := slices.ContainsFunc(n.stored, func(stored storedNotification) bool { return stored.User == l.User })
		if !hasRow && l.User != author && !slices.Contains(l.Blocked, author) {
			id := protocol.AlertID(n.Notice.Message, l.User)
			items = append(items, protocol.AddedNotification{User: l.User, ID: id, Type: protocol.NoticeChannelMessage})
		}
	}
	return items
}

// selectLatelyNotifying finds the notifications by the time in their IDs; see newNotificationID.
var selectLatelyNotifying = query(`
	SELECT DISTINCT CASE WHEN channel_id IS NULL THEN 'dm' ELSE 'channel' END, coalesce(channel_id, direct_message_group_id)::text
	FROM notification, (SELECT extract(epoch FROM now())::bigint AS now, repeat('0', 24) AS zeros) AS t
	WHERE id BETWEEN (to_hex(now - 30) || zeros)::uuid AND (to_hex(now + 1) || zeros)::uuid AND message_id IS NOT NULL AND NOT read`)

// LatelyNotifying lists the conversations that have made unread notifications in the last half minute.
func (db *DB) LatelyNotifying(ctx context.Context) ([]protocol.Origin, error) {
	return listByIndex(ctx, db, "list conversations with new notifications", scanStruct[protocol.Origin], selectLatelyNotifying)
}
