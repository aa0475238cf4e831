package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/rookery-chat/rookery/protocol"
)

const keptBanReason = `CASE WHEN ` + isCurrentBan + ` AND b.reason <> '' THEN b.reason ELSE excluded.reason END`

var (
	// putBans keeps the reason of a current ban. The moderator and the time are those of the last ban that changed anything,
	// or that had a cleanup ($7).
	putBans = query(`
		INSERT INTO community_ban AS b (id, community_id, user_id, moderator_id, reason, created_at, expires_at, active)
		SELECT gen_random_uuid(), $1, target, $4, $5, $2, $6, true FROM unnest($3::uuid[]) AS target
		ON CONFLICT (community_id, user_id) DO UPDATE SET active = true, moderator_id = excluded.moderator_id,
			reason = ` + keptBanReason + `, created_at = excluded.created_at, expires_at = excluded.expires_at
		WHERE (b.active, b.expires_at, b.reason) IS DISTINCT FROM (true, excluded.expires_at, ` + keptBanReason + `) OR $7`)

	selectIsBannedAt = query(`SELECT EXISTS (SELECT FROM community_ban b WHERE b.community_id = $1 AND b.user_id = $3 AND ` + isCurrentBan + `)`)

	// selectBotsOfBanned leaves out the bots that are among the banned users $2 themselves.
	selectBotsOfBanned = query(`SELECT user_id FROM bot WHERE user_id = ANY ($1) AND owner_id = ANY ($2) AND user_id <> ALL ($2)`)

	selectNoSuchUser = query(`SELECT NOT EXISTS (SELECT FROM app_user WHERE id = $1 AND leaving_at IS NULL)`)

	endBan = query(`UPDATE community_ban SET active = false WHERE community_id = $1 AND user_id = $2 AND active`)

	putTimeout = query(`
		INSERT INTO community_timeout AS t (id, community_id, user_id, moderator_id, reason, created_at, expires_at)
		VALUES ($1, $2, $3, $4, $5, $6, $7)
		ON CONFLICT (community_id, user_id) DO UPDATE SET moderator_id = excluded.moderator_id,
			reason = CASE WHEN excluded.reason <> '' OR t.expires_at <= $6 THEN excluded.reason ELSE t.reason END,
			created_at = excluded.created_at, expires_at = excluded.expires_at`)

	deleteTimeout = query(`WITH limited AS (` + limitCleanups + `) DELETE FROM community_timeout WHERE community_id = $1 AND user_id = $2`)
)

// ModerationAct is what a moderator does to a user. Its ID and its entry in the logs come from the record of WithAudit.
type ModerationAct struct {
	Community protocol.CommunityID
	Moderator protocol.UserID
	Target    protocol.UserID
	Action    string // such as BAN_USER
	Reason    *string
	At        protocol.Instant
	Cleanup   CleanupTerms // of a ban, kick or timeout

	LowerBots []protocol.UserID // the members who are bots and whom the moderator outranks. A ban kicks those that its target owns
	Limit     RankLimit         // for the sanction that the act ends or replaces

	ErrIfOwner     error // returned if the target is an instance owner; nil: instance owners are treated like other users
	ErrIfUnchanged error // returned if there is no ban or timeout to end, or a mute is already as requested
	ErrIfNoUser    error // returned if the target has no account; nil: not checked
}

// moderate runs the statements of b in one transaction.
func (db *DB) moderate(ctx context.Context, lease Lease, act ModerationAct, b *pgx.Batch) error {
	return db.fencedTx(ctx, lease, "moderate "+act.Action, func(tx pgx.Tx) error {
		if err := refuseIf(ctx, tx, act.ErrIfOwner, selectIsInstanceOwner, act.Target); err != nil { // only if ErrIfOwner is set
			return err
		}
		if err := refuseIf(ctx, tx, act.ErrIfNoUser, selectNoSuchUser, act.Target); err != nil {
			return err
		}
		return tx.SendBatch(ctx, b).Close()
	})
}

// BanTerms are the choices of the moderator who bans a user.
type BanTerms struct {
	Until        protocol.Instant // 0: forever
	ErrIfShorter error            // returned if a current ban ends after Until; nil: that ban is shortened
}

// BanMember stores a ban and ends the membership, if there is one. lost lists the user's former alias groups.
func (db *DB) BanMember(ctx context.Context, lease Lease, act ModerationAct, terms BanTerms) (lost LostAccess, err error) {
	b := act.Limit.batch(selectBanHasRank, act.At, act.Community, act.Target)
	if lost.Bots, err = queueBotKickLog(ctx, db.pool, b, act, act.Target); err != nil {
		return lost, TranslateError(err, "list bots of a banned user")
	}
	if terms.Until != 0 {
		queueRefusal(b, terms.ErrIfShorter, selectIsBannedAt, act.Community, terms.Until, act.Target)
	}
	queueTrashMembers(ctx, b, act, terms.Until, act.Target)
	b.Queue(putBans, act.Community, act.At, []protocol.UserID{act.Target}, act.Moderator, act.Reason, terms.Until, act.Cleanup.Since != 0)
	queueCleanup(ctx, b, act, act.Target)
	queueRemoval(b, act.Community, &lost, append([]protocol.UserID{act.Target}, lost.Bots...)...)
	if err := queueSanctionMessages(ctx, db.pool, b, act, terms.Until, act.Target); err != nil {
		return lost, err
	}
	err = db.moderate(ctx, lease, act, b)
	return lost, err
}

// queueBotKickLog returns the bots that a ban of some users kicks, and adds their entries in the logs to a batch.
func queueBotKickLog(ctx context.Context, q querier, b *pgx.Batch, ban ModerationAct, users ...protocol.UserID) ([]protocol.UserID, error) {
	if len(ban.LowerBots) == 0 {
		return nil, nil
	}
	bots, err := Collect(ctx, q, pgx.RowTo[protocol.UserID], selectBotsOfBanned, ban.LowerBots, users)
	queueActParts(ctx, b, &protocol.AuditRecord{Kind: protocol.ModerationKick.Name, Community: ban.Community, Actor: ban.Moderator}, bots)
	return bots, err
}

// KickMember ends a membership. The user may join the community again.
func (db *DB) KickMember(ctx context.Context, lease Lease, act ModerationAct) (lost LostAccess, err error) {
	b := &pgx.Batch{}
	queueTrashMembers(ctx, b, act, 0 /* until */, act.Target)
	queueRemoval(b, act.Community, &lost, act.Target)
	queueCleanup(ctx, b, act, act.Target)
	b.Queue(preventArrival, act.Community, act.Target)
	if err := queueSanctionMessages(ctx, db.pool, b, act, 0 /* until */, act.Target); err != nil {
		return lost, err
	}
	err = db.moderate(ctx, lease, act, b)
	return lost, err
}

// UnbanMember ends a ban, even an expired one. The user does not become a member again.
func (db *DB) UnbanMember(ctx context.Context, lease Lease, act ModerationAct) error {
	b := act.Limit.batch(selectBanHasRank, act.At, act.Community, act.Target)
	queueChange(b, act.ErrIfUnchanged, endBan, act.Community, act.Target)
	b.Queue(followBans, act.Community, []protocol.UserID{act.Target})
	return db.moderate(ctx, lease, act, b)
}

// RemoveTimeout ends a timeout. It also succeeds for an expired one, whose row still exists.
func (db *DB) RemoveTimeout(ctx context.Context, lease Lease, act ModerationAct) error {
	b := act.Limit.batch(selectTimeoutHasRank, act.At, act.Community, act.Target)
	queueChange(b, act.ErrIfUnchanged, deleteTimeout, act.Community, act.Target, act.At)
	b.Queue(liftTimeout, act.Community, act.Target, act.At)
	return db.moderate(ctx, lease, act, b)
}

// queueChange adds a statement that fails with errIfUnchanged if it affects no row.
func queueChange(b *pgx.Batch, errIfUnchanged error, statement string, args ...any) {
	b.Queue(statement, args...).Exec(func(done pgconn.CommandTag) error {
		if done.RowsAffected() == 0 {
			return errIfUnchanged
		}
		return nil
	})
}

// TimeoutMember prevents a member from writing until a time. It replaces an earlier timeout.
func (db *DB) TimeoutMember(ctx context.Context, lease Lease, act ModerationAct, until protocol.Instant) error {
	b := act.Limit.batch(selectTimeoutHasRank, act.At, act.Community, act.Target)
	b.Queue(putTimeout, protocol.NewRandomID[protocol.AnyID](), act.Community, act.Target, act.Moderator, act.Reason, act.At, until)
	queueCleanup(ctx, b, act, act.Target)
	b.Queue(limitCleanups, act.Community, act.Target, until)
	if err := queueSanctionMessages(ctx, db.pool, b, act, until, act.Target); err != nil {
		return err
	}
	return db.moderate(ctx, lease, act, b)
}

// IsInstanceOwner reports whether a user is an owner of the instance.
func (db *DB) IsInstanceOwner(ctx context.Context, user protocol.UserID) (bool, error) {
	return readValueOrZero[bool](ctx, db, "read role of "+user.String(), selectIsInstanceOwner, user)
}

// SanctionPage selects a page of the current bans, timeouts or mutes of a community, newest first.
type SanctionPage struct {
	Community protocol.CommunityID
	Now       protocol.Instant
	After     protocol.AnyID   // the last row of the previous page; zero: none
	AfterTime protocol.Instant // when that row was created; 0: read it from the row
	Limit     int
	Search    string // part of the user's names or of the reason
}

// args returns $1 to $8 for a sanctionListQuery.
func (p SanctionPage) args() []any {
	return append(nameArgs(p.Search), p.Community, p.Now, p.After, p.AfterTime, p.Limit)
}

// sanctionQuery selects from the bans, timeouts or mutes b. u is the target user, and o the moderator.
// Each of the columns must end with a comma.
func sanctionQuery(table, columns, condition string) string {
	return query(`
		SELECT b.id, b.community_id, b.user_id, b.moderator_id, b.created_at, ` + columns + userAndModerator + `
		FROM ` + table + ` b LEFT JOIN app_user u ON u.id = b.user_id LEFT JOIN app_user o ON o.id = b.moderator_id
		WHERE ` + condition)
}

// sanctionListQuery is the sanctionQuery for a SanctionPage. reason is an SQL expression. Reasons and names are searched
// separately: for an OR of both, Postgres would read the account of every row instead of using the index of names.
func sanctionListQuery(table, columns, reason, condition string) string {
	const newestFirst = ` ORDER BY b.created_at DESC, b.id DESC LIMIT $8`
	pageWhere := func(matches string) string {
		return `(SELECT b.id FROM ` + table + ` b WHERE b.community_id = $4 AND ` + condition + ` AND (` + matches + `)
			AND (b.created_at, b.id) < (
				CASE WHEN $6::uuid IS NULL THEN 'infinity' ELSE coalesce($7, (SELECT created_at FROM ` + table + ` WHERE id = $6)) END,
				coalesce($6, '00000000-0000-0000-0000-000000000000'))` + newestFirst + `)`
	}
	return sanctionQuery(table, columns, `b.id IN (`+pageWhere(`$1 = '' OR `+reason+` ILIKE $3`)+`
		UNION `+pageWhere(`$1 <> '' AND b.user_id IN (SELECT u.id FROM app_user u WHERE `+nameContains+`)`)+`)`+newestFirst)
}

// isCurrentBan is an SQL condition: the ban b applies at the time $2.
const isCurrentBan = `b.active AND (b.expires_at IS NULL OR b.expires_at > $2)`

const reasonAndEnd = `b.reason, b.expires_at, `

var (
	selectBanList       = sanctionListQuery("community_ban", reasonAndEnd, "b.reason", `b.active AND coalesce(b.expires_at > $5, true)`)
	selectBan           = sanctionQuery("community_ban", reasonAndEnd, `b.community_id = $1 AND b.user_id = $3 AND `+isCurrentBan)
	selectTimeoutList   = sanctionListQuery("community_timeout", reasonAndEnd, "b.reason", `b.expires_at > $5`)
	selectTimeoutReason = query(`SELECT reason FROM community_timeout WHERE community_id = $1 AND user_id = $2`)

	userAndModerator = joinedUserColumns("u") + `, ` + joinedUserColumns("o")
)

// joinedUserColumns is publicUserColumns for a LEFT JOIN, which gives nulls for a missing user. Some Go fields can't hold null.
func joinedUserColumns(u string) string {
	return u + `.id, coalesce(` + u + `.username, ''), coalesce(` + u + `.role, ''), ` + u + `.avatar_file_id, ` + u + `.banner_file_id, ` +
		u + `.last_seen, ` + u + `.display_name, ` + u + `.bio, CASE WHEN ` + u + `.status_expires_at <= now() THEN NULL ELSE ` +
		u + `.status END, ` + u + `.status_expires_at, ` + u + `.placeholder IS TRUE, ` + u + `.bot IS TRUE`
}

// scanWithUsers scans a row whose columns are in the order: fields, user, moderator. A missing user or moderator stays nil.
func scanWithUsers(row pgx.CollectableRow, user, moderator **protocol.PublicUser, fields ...any) error {
	var u, mod protocol.PublicUser
	err := row.Scan(fieldPointers(append(fields, &u, &mod)...)...)
	if !u.ID.IsZero() {
		*user = &u
	}
	if !mod.ID.IsZero() {
		*moderator = &mod
	}
	return err
}

func scanBan(row pgx.CollectableRow) (protocol.Ban, error) {
	b := protocol.Ban{Active: true} // selectBanList returns only active bans
	err := scanWithUsers(row, &b.User, &b.Moderator, &b.ID, &b.CommunityID, &b.UserID, &b.ModeratorID, &b.CreatedAt, &b.Reason, &b.ExpiresAt)
	return b, err
}

func scanTimeout(row pgx.CollectableRow) (t protocol.Timeout, err error) {
	err = scanWithUsers(row, &t.User, &t.Moderator, &t.ID, &t.CommunityID, &t.UserID, &t.ModeratorID, &t.CreatedAt, &t.Reason, &t.ExpiresAt)
	return t, err
}

// Bans lists a page of bans.
func (db *DB) Bans(ctx context.Context, page SanctionPage) ([]protocol.Ban, error) {
	return listRows(ctx, db, "list bans", scanBan, selectBanList, page.args()...)
}

// Ban returns the ban of a user, or nil if there is none or it has expired.
func (db *DB) Ban(ctx context.Context, community protocol.CommunityID, user protocol.UserID, now protocol.Instant) (*protocol.Ban, error) {
	return readRowOrNil(ctx, db, "read a ban", scanBan, selectBan, community, now, user)
}

// Timeouts lists a page of timeouts.
func (db *DB) Timeouts(ctx context.Context, page SanctionPage) ([]protocol.Timeout, error) {
	return listRows(ctx, db, "list timeouts", scanTimeout, selectTimeoutList, page.args()...)
}

// TimeoutReason returns why a member is timed out. It returns nil if no reason was given or there is no timeout.
func (db *DB) TimeoutReason(ctx context.Context, community protocol.CommunityID, user protocol.UserID) (*string, error) {
	return readValueOrZero[*string](ctx, db, "read the reason of a timeout", selectTimeoutReason, community, user)
}
