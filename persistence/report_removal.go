package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// EmailManyRemovals tells owners of a new protocol.RemovalAlert. Its detail is the path of the queue in the web client.
const EmailManyRemovals EmailKind = "MANY_REMOVALS"

// removalWindow is an SQL expression: the beginning of the time in which removals add up, at the time $1.
const removalWindow = `$1::timestamptz - interval '1 hour'`

// removalThresholds has how many removals of one unit raise an alert. Fractions of them add up.
const removalThresholds = `(VALUES ('messages', 300), ('members', 20), ('roles', 5), ('channels', 5), ('expressions', 20),
	('timeouts', 20), ('warnings', 20), ('accounts', 5), ('communities', 3)) AS threshold (unit, count)`

// removals leaves out the temporary channels and roles of bots.
const removals = `(
	SELECT community_id, deleter_id, deleted_at, CASE
			WHEN kind IN ('MESSAGES', 'THREAD') THEN 'messages'
			WHEN kind IN ('KICK', 'BAN') THEN 'members'
			WHEN kind IN ('EMOJI', 'STICKER', 'SOUND') THEN 'expressions'
			WHEN kind = 'ROLE' AND (count > 1 OR NOT EXISTS (SELECT FROM bot WHERE bot.user_id = deleter_id)) THEN 'roles' END,
		CASE kind WHEN 'ROLE' THEN 1 ELSE count END FROM trash_item
	UNION ALL SELECT community_id, deleter_id, deleted_at, 'channels', 1 FROM channel WHERE deleter_id IS DISTINCT FROM created_by_bot
	UNION ALL SELECT NULL, deleter_id, deleted_at, 'communities', 1 FROM community WHERE deleter_id IS DISTINCT FROM owner_id
	UNION ALL SELECT NULL, actor_id, date_trunc('milliseconds', created_at), 'accounts', 1 FROM audit_entry
		WHERE community_id IS NULL AND kind IN ('user.delete', 'user.erase') AND created_at > ` + removalWindow + `
	UNION ALL SELECT community_id, actor_id, date_trunc('milliseconds', created_at),
			CASE kind WHEN 'moderation.warn' THEN 'warnings' ELSE 'timeouts' END, 1 FROM audit_entry
		WHERE kind IN ('moderation.timeout', 'moderation.warn') AND created_at > ` + removalWindow + `
	UNION ALL SELECT NULL, banned_by, banned_at, 'members', 1 FROM app_user WHERE banned
	UNION ALL SELECT NULL, id, deleted_at, 'accounts', 1 FROM trash_account WHERE id = deleter_id
) AS removal (community_id, remover_id, at, unit, count)`

var (
	// selectRemovalBursts counts only what follows the last change of an earlier alert. One delayed erasure is unusual enough,
	// and so is an account that deletes itself on probation, which takes it off the owners' list.
	selectRemovalBursts = query(`
		WITH counted AS (
			SELECT community_id, remover_id, unit, sum(count) AS count, min(at) AS first, max(at) AS last FROM ` + removals + `
			WHERE at > ` + removalWindow + ` AND count > 0 AND NOT EXISTS (SELECT FROM report r
				WHERE r.subject = ` + removalSubject("removal") + ` AND r.kind = 'removals' AND r.updated_at >= at)
			GROUP BY 1, 2, 3
		), burst AS (
			SELECT community_id, remover_id, json_object_agg(unit, counted.count) AS counts, min(first) AS first, max(last) AS last,
				sum(counted.count::numeric / threshold.count) >= 1 OR community_id IS NULL AND EXISTS (
					SELECT FROM trash_account a WHERE a.deleter_id = remover_id AND (a.erases_messages OR a.id = remover_id)
						AND a.decision IS NULL) AS is_unusual
			FROM counted JOIN ` + removalThresholds + ` USING (unit) WHERE remover_id IS NOT NULL GROUP BY 1, 2
		)
		SELECT ` + removalSubject("b") + `, b.community_id, b.remover_id, b.counts, b.first, b.last, r.removals,
			coalesce(r.updated_at > ` + removalWindow + `, false)
		FROM burst b LEFT JOIN report r ON r.subject = ` + removalSubject("b") + ` AND r.status = 'open'
		WHERE (b.is_unusual OR r.updated_at > ` + removalWindow + `)
			AND b.remover_id IS DISTINCT FROM (SELECT owner_id FROM community WHERE id = b.community_id)`)

	putRemovalAlert = query(`
		INSERT INTO report (id, kind, subject, community_id, user_id, removals, created_at, updated_at)
		VALUES ($1, 'removals', $2, $3, (SELECT id FROM app_user WHERE id = $4), $5, $6, $6)
		ON CONFLICT (subject) WHERE ` + isMergeable + ` DO UPDATE SET removals = $5, updated_at = $6 RETURNING id`)
)

// removalSubject returns an SQL expression for the subject of the alert about a row's remover and community.
func removalSubject(row string) string {
	return `concat_ws(' ', 'removals', ` + row + `.community_id, ` + row + `.remover_id)`
}

// removalBurst is what someone has removed in a community, or on the server, and no alert has counted yet.
type removalBurst struct {
	Subject     string
	Community   protocol.CommunityID
	Remover     protocol.UserID
	Counts      map[string]int
	First, Last protocol.Instant
	OpenAlert   *protocol.RemovalAlert
	IsOngoing   bool // OpenAlert is recent, so the owners aren't notified again
}

// AlertToRemovals opens or updates an alert about everyone who has removed unusually much, and emails the owners about new ones.
// An alert that no community's owner can see goes to the server's owners.
func (db *DB) AlertToRemovals(ctx context.Context, now protocol.Instant) (changes protocol.AnnounceReports, err error) {
	err = db.InTx(ctx, func(tx pgx.Tx) error {
		bursts, err := Collect(ctx, tx, scanStruct[removalBurst], selectRemovalBursts, now)
		for i := 0; err == nil && i < len(bursts); i++ {
			err = bursts[i].store(ctx, tx, &changes)
		}
		return err
	})
	if err != nil || len(changes.Opened) == 0 {
		return changes, TranslateError(err, "alert to removals")
	}
	audiences, err := db.ReportAudiences(ctx, protocol.AnnounceReports{Opened: changes.Opened})
	for _, a := range audiences {
		path := "/instance/reports"
		if a.CommunityID != nil {
			path = "/c/" + a.CommunityID.String() + "/settings/reports"
		}
		for _, owner := range a.Users {
			db.QueueSecurityNotice(ctx, owner, EmailManyRemovals, path)
		}
	}
	return changes, err
}

func (b removalBurst) store(ctx context.Context, tx pgx.Tx, changes *protocol.AnnounceReports) error {
	alert := protocol.ValueOr(b.OpenAlert, protocol.RemovalAlert{Since: b.First, Counts: map[string]int{}})
	for unit, count := range b.Counts {
		alert.Counts[unit] += count
	}
	id := protocol.NewID[protocol.AnyID]()
	if err := tx.QueryRow(ctx, putRemovalAlert, id, b.Subject, b.Community, b.Remover, alert, b.Last).Scan(&id); err != nil {
		return err
	}
	if b.IsOngoing {
		changes.Changed = append(changes.Changed, id)
	} else {
		changes.Opened = append(changes.Opened, id)
	}
	_, err := tx.Exec(ctx, escalateReports, []protocol.AnyID{id})
	return err
}
