package persistence

import (
	"context"
	"slices"
	"strconv"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

// The facts from which rules.Notification decides.

// audience has the users whom one message may notify.
type audience struct {
	Place   protocol.AnyID     `json:"place"`
	Users   []protocol.UserID  `json:"users"`
	Author  protocol.UserID    `json:"author,omitzero"` // zero: read all blocks
	Parent  protocol.MessageID `json:"parent,omitzero"`
	Roles   []protocol.RoleID  `json:"roles,omitempty"`
	Aliases []protocol.AnyID   `json:"aliases,omitempty"`
	MutedAt protocol.Instant   `json:"muted_at,omitzero"` // zero: now
	Message protocol.MessageID `json:"message,omitzero"`  // if set, those who have a notification about it are left out
}

const (
	// audiences is a FROM item: the list $1 as x, numbered by i.
	audiences = `ROWS FROM (json_to_recordset($1) AS (
			place uuid, users uuid[], author uuid, parent uuid, roles uuid[], aliases uuid[], muted_at timestamptz, message uuid
		)) WITH ORDINALITY AS x (place, users, author, parent, roles, aliases, muted_at, message, i)`

	// accountLevel is the level in the notification settings s, or null if the user follows the communities.
	accountLevel = `CASE WHEN s.default_channel_level <> 'mentions' OR s.overrides_communities THEN s.default_channel_level END`
)

// OFFSET 0 in a subquery makes Postgres do one index lookup for each user.
var (
	// usersOfAudience are FROM items: each user u of the audience x, with the notification settings s.
	usersOfAudience = `unnest(x.users) AS listed (id)
		CROSS JOIN LATERAL (SELECT id, banned, leaving_at, bot, placeholder FROM app_user WHERE id = listed.id
			AND NOT ` + RowExists(`FROM notification n WHERE n.message_id = x.message AND n.user_id = listed.id`) + ` OFFSET 0) AS u
		LEFT JOIN LATERAL (SELECT * FROM user_notification_settings WHERE user_id = u.id OFFSET 0) AS s ON true`

	// personColumns are the index of the audience and the first fields of a rules.Recipient.
	personColumns = `x.i - 1, u.id, NOT u.banned AND u.leaving_at IS NULL AND NOT u.bot, u.placeholder,
		ARRAY (SELECT blocked_id FROM user_block WHERE blocker_id = u.id AND coalesce(blocked_id = x.author, true))`

	selectRecipientsIn = byPlace[string]{
		group: query(`
			SELECT ` + personColumns + `, g.user_id IS NOT NULL, ` + follows("u.id", "x.parent") + `,
				coalesce(g.muted_until > now(), false), coalesce(NOT s.dm_notifications, false)
			FROM ` + audiences + `, ` + usersOfAudience + `
			LEFT JOIN LATERAL (SELECT user_id, muted_until FROM direct_message_group_member
				WHERE group_id = x.place AND user_id = u.id OFFSET 0) AS g ON true`),

		channel: query(`
			SELECT ` + personColumns + `,
				` + RowExists(`FROM channel_permission(u.id, 'READ_MESSAGE', c.community_id, c.id, c.is_gated, c.view_overridden)`) + `,
				` + follows("u.id", "x.parent") + `, coalesce(own.muted_until > coalesce(x.muted_at, now()), false), false,
				x.roles IS NOT NULL AND ` + RowExists(`FROM role_assignment a WHERE a.user_id = u.id AND a.role_id = ANY (x.roles)`) + `
					OR x.aliases IS NOT NULL
					AND ` + RowExists(`FROM alias_group_member g WHERE g.user_id = u.id AND g.alias_group_id = ANY (x.aliases)`) + `,
				coalesce(own.suppress_everyone, false), coalesce(own.suppress_roles, false),
				coalesce((SELECT level FROM channel_notification_override WHERE channel_id = c.id AND ` + byUserIndex("u.id") + `), ''),
				coalesce(own.notification_level, ''), coalesce(` + accountLevel + `, ''), c.default_level
			FROM ` + audiences + `,
			LATERAL (SELECT c.id, c.community_id, ` + isGated + ` AS is_gated, c.view_overridden, ` + defaultLevel + ` AS default_level
				FROM channel c WHERE c.id = x.place AND c.deleted_at IS NULL AND ` + isLiveCommunity("c.community_id") + ` OFFSET 0) AS c,
			` + usersOfAudience + `
			LEFT JOIN LATERAL (SELECT notification_level, suppress_everyone, suppress_roles, ` + mutedUntil("c.id") + ` AS muted_until
				FROM membership h WHERE h.user_id = u.id AND h.community_id = c.community_id OFFSET 0) AS own ON true`),
	}

	// defaultLevel is the notification level in the channel c for members who haven't chosen one.
	defaultLevel = `coalesce((SELECT 'all' FROM community home WHERE home.id = c.community_id AND home.default_notification_level = 'all'
		AND NOT ` + RowExists(`FROM membership crowd WHERE crowd.community_id = home.id
			ORDER BY crowd.user_id OFFSET `+hiddenCount(strconv.Itoa(protocol.MaxNotifiedByDefault))) + `), 'mentions')`
)

// readRecipients calls visit for each user of the audiences, with the index of the audience. Their places must be of the same kind
// as in. It leaves out deleted users and channels. visit must copy what it keeps.
func readRecipients(ctx context.Context, q querier, in protocol.Place, list []audience, visit func(int, *rules.Recipient)) error {
	if !slices.ContainsFunc(list, func(a audience) bool { return len(a.Users) > 0 }) {
		return nil
	}
	var i int
	var r rules.Recipient
	rows, _ := q.Query(ctx, selectRecipientsIn.forPlace(in), list) // ForEachRow returns the error
	columns := fieldPointers(&i, &r)[:len(rows.FieldDescriptions())]
	_, err := pgx.ForEachRow(rows, columns, func() error {
		visit(i, &r)
		return nil
	})
	return err
}

// notifiedAs says for each user of an audience whether a message without mentions has a certain result.
func (db *DB) notifiedAs(ctx context.Context, result string, in protocol.Place, a audience) (map[protocol.UserID]bool, error) {
	a.Place = in.ID()
	message := rules.SentMessage{Author: a.Author, IsDirect: !in.Group.IsZero()}
	users := map[protocol.UserID]bool{}
	err := db.InTx(ctx, func(tx pgx.Tx) error {
		if _, err := tx.Exec(ctx, useGenericIndexPlan); err != nil {
			return err
		}
		return readRecipients(ctx, tx, in, []audience{a}, func(_ int, r *rules.Recipient) {
			users[r.ID] = rules.Notification(&message, r) == result
		})
	})
	return users, TranslateError(err, "read recipients")
}

// levelOf returns an SQL expression: the notification level that a user has chosen for a channel, or "default".
func levelOf(user, channel string) string {
	return `coalesce((SELECT o.level FROM channel_notification_override o
			WHERE o.user_id = ` + user + ` AND o.channel_id = ` + channel + `),
		(SELECT coalesce(
			(SELECT own.notification_level FROM membership own WHERE own.community_id = place.community_id AND own.user_id = ` + user + `),
			(SELECT ` + accountLevel + ` FROM user_notification_settings s WHERE s.user_id = ` + user + `)
		) FROM channel place WHERE place.id = ` + channel + `), 'default')`
}

// byUserIndex ends a lookup of a user's row for one conversation. While the table is small, the index of the conversation alone
// looks as cheap as that of both columns, and a cached plan would read the rows of all users for each. The order breaks the tie.
func byUserIndex(user string) string { return `user_id = ANY (ARRAY [` + user + `]) ORDER BY user_id` }
