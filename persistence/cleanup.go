package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// A cleanup moves what sanctioned users have recently written to the trash. The sanction's transaction stores it, and job.Cleanups
// carries it out. It also takes messages that were on their way at that time, so it ends only when the user can write again.

// isCleanedUp returns an SQL condition: the cleanup k takes what its user has added to the channel c at a time.
func isCleanedUp(at string) string {
	return `k.act_id = $1 AND ` + at + ` >= k.sent_since AND ` + at + ` < k.sent_before AND ` + isLiveOrTrashed + `
		AND (k.community_id IS NULL OR c.community_id = k.community_id) AND (k.channel_ids IS NULL OR c.id = ANY (k.channel_ids))`
}

// isBannedFrom returns an SQL condition: a user is banned from the server or from a community.
func isBannedFrom(user, community string) string {
	return `(` + RowExists(`FROM app_user u WHERE u.id = `+user+` AND u.banned AND u.leaving_at IS NULL`) + ` OR ` +
		RowExists(`FROM community_ban b WHERE b.user_id = `+user+` AND b.community_id = `+community+`
			AND b.active AND coalesce(b.expires_at > now(), true)`) + `)`
}

// isForCleaner is an SQL condition: the cleanup k is the server's, or its moderator reviews the report r.
var isForCleaner = `(k.community_id IS NULL OR ` + seesInCommunity("k.moderator_id") + ` AND (` + isOwner("k.moderator_id") + `
	OR r.community_id IN (` + permittedCommunities("k.moderator_id", protocol.ActionReviewReports) + `)))`

var (
	insertCleanup = query(`
		INSERT INTO cleanup (act_id, user_id, community_id, channel_ids, moderator_id, reason, created_at, sent_since)
		SELECT $1, target, $3, $4, $5, $6, $7, $8 FROM unnest($2::uuid[]) AS target ON CONFLICT DO NOTHING`)

	// limitCleanups spares what the user $2 writes in the community $1 from the time $3. A trigger does that when they rejoin.
	limitCleanups = query(`
		UPDATE cleanup SET sent_before = $3 WHERE community_id IS NOT DISTINCT FROM $1 AND user_id = $2 AND sent_before > $3`)

	// adoptBanCleanups takes over the cleanups that release 1.0.0 has stored with their bans.
	adoptBanCleanups = query(`
		WITH old AS (
			SELECT * FROM community_ban WHERE delete_messages_since IS NOT NULL FOR NO KEY UPDATE SKIP LOCKED
		), taken AS (
			UPDATE community_ban SET delete_messages_since = NULL, cleanup_act_id = NULL WHERE id = ANY (ARRAY (SELECT id FROM old))
		)
		INSERT INTO cleanup (act_id, user_id, community_id, moderator_id, reason, created_at, sent_since, sent_before)
		SELECT coalesce(b.cleanup_act_id, md5(b.community_id::text || extract(epoch FROM b.created_at))::uuid), b.user_id, b.community_id,
			b.moderator_id, b.reason, b.created_at, b.delete_messages_since, coalesce(m.joined_at, 'infinity')
		FROM old b LEFT JOIN membership m USING (community_id, user_id) ON CONFLICT DO NOTHING`)

	selectCleanups = query(`
		SELECT act_id, community_id, array_agg(user_id), moderator_id, reason, created_at FROM cleanup
		WHERE $2::uuid[] IS NULL OR user_id = ANY ($2) AND community_id IS NOT DISTINCT FROM $3
		GROUP BY act_id, community_id, moderator_id, reason, created_at ORDER BY created_at LIMIT $1`)

	selectMessagesToClean = query(`
		SELECT m.id, m.channel_id, m.direct_message_group_id
		FROM message m JOIN cleanup k ON k.user_id = m.author_id JOIN channel c ON c.id = m.channel_id
		WHERE m.author_id = ANY ($2) AND m.deleted_at IS NULL AND ` + isCleanedUp("m.sent_at") + `
		ORDER BY m.sent_at DESC LIMIT $3`)

	selectAdditionsToClean = query(`
		SELECT a.channel_id, a.id, a.user_id, a.emoji FROM (
			SELECT m.channel_id, m.id, ` + threadNamer + ` AS user_id, '' AS emoji, ` + threadNamedAt + ` AS at
			FROM message m WHERE ` + isNamedBy(`ANY ($2)`) + `
			UNION ALL SELECT m.channel_id, m.id, r.user_id, r.emoji, r.created_at
			FROM message_reaction r JOIN message m ON m.id = r.message_id WHERE r.user_id = ANY ($2)
		) AS a JOIN cleanup k ON k.user_id = a.user_id JOIN channel c ON c.id = a.channel_id
		WHERE ` + isCleanedUp("a.at") + ` LIMIT $3`)

	// closeReportsOfCleanup dismisses the reports that the users of the cleanup $1 have filed, if only banned users have, and resolves
	// the community's alerts about them. It leaves what accuses staff, may be illegal, or the moderator couldn't close by hand.
	closeReportsOfCleanup = query(`
		WITH found AS (
			SELECT r.id, k.moderator_id, 'dismissed' AS status FROM cleanup k
			JOIN report_complaint own ON own.reporter_id = k.user_id AND own.created_at >= k.sent_since
				JOIN report r ON r.id = own.report_id
			WHERE k.act_id = $1 AND r.status = 'open' AND r.kind IN ('message', 'user') AND r.user_id IS DISTINCT FROM k.moderator_id
				AND (k.community_id IS NULL OR r.community_id = k.community_id AND NOT r.on_server)
				AND r.user_id NOT IN (` + serverAdmins + `) AND NOT ` + isStaffOf("r.user_id", "r.community_id") + `
					AND ` + isForCleaner + `
				AND NOT EXISTS (SELECT FROM report_complaint c WHERE c.report_id = r.id
					AND (c.category = 'illegal' OR NOT ` + isBannedFrom("c.reporter_id", "r.community_id") + `))
			UNION SELECT r.id, k.moderator_id, 'resolved' FROM cleanup k JOIN report r ON r.user_id = k.user_id
			WHERE k.act_id = $1 AND r.status = 'open' AND r.kind IN ('automod', 'contacts') AND NOT r.on_server
				AND r.community_id = coalesce(k.community_id, r.community_id) AND ` + isBannedFrom("k.user_id", "r.community_id") + `
				AND ` + isForCleaner + `
		)
		UPDATE report r SET status = found.status, closed_by = found.moderator_id, updated_at = now() FROM found
		WHERE r.id = found.id RETURNING r.id`)

	deleteCleanup = query(`DELETE FROM cleanup WHERE act_id = $1`)
	stopCleanups  = query(`DELETE FROM cleanup WHERE act_id = ANY ($1) AND user_id <> $2`)
)

// CleanupTerms say what a sanction removes.
type CleanupTerms struct {
	Since    protocol.Instant     // older messages stay; 0: all stay
	Channels []protocol.ChannelID // nil: all
}

// Cleanup is an unfinished cleanup.
type Cleanup struct {
	Act       protocol.AnyID       // the ID of the sanction's entry in the audit log
	Community protocol.CommunityID // zero for a server ban, which has one user
	Users     []protocol.UserID
	Moderator protocol.UserID // zero if the account was deleted
	Reason    *string
	At        protocol.Instant
}

// queueCleanup stores the cleanup of a sanction, if it has one.
func queueCleanup(ctx context.Context, b *pgx.Batch, act ModerationAct, users ...protocol.UserID) {
	if act.Cleanup.Since == 0 {
		return
	}
	b.Queue(insertCleanup, actOf(ctx), users, act.Community, act.Cleanup.Channels, act.Moderator, act.Reason, act.At, act.Cleanup.Since)
}

// Cleanups lists at most limit unfinished cleanups, the oldest first.
func (db *DB) Cleanups(ctx context.Context, limit int) ([]Cleanup, error) {
	return db.cleanups(ctx, limit, nil, protocol.CommunityID{})
}

// CleanupsOf lists the cleanups of some users in a community, or those of their server bans if it is zero.
func (db *DB) CleanupsOf(ctx context.Context, in protocol.CommunityID, users []protocol.UserID) ([]Cleanup, error) {
	if len(users) == 0 {
		return nil, nil
	}
	return db.cleanups(ctx, protocol.MaxBannedAtOnce, users, in)
}

func (db *DB) cleanups(ctx context.Context, limit int, users []protocol.UserID, in protocol.CommunityID) (list []Cleanup, err error) {
	b := &pgx.Batch{}
	b.Queue(adoptBanCleanups)
	queueList(b, &list, scanStruct[Cleanup], selectCleanups, limit, users, in)
	err = db.pool.SendBatch(ctx, b).Close()
	return list, TranslateError(err, "list cleanups")
}

// MessagesToClean lists at most limit messages and thread replies that a cleanup has yet to remove, the newest first.
func (db *DB) MessagesToClean(ctx context.Context, c Cleanup, limit int) ([]PlacedMessage, error) {
	return listByIndex(ctx, db, "list messages to clean up", scanStruct[PlacedMessage], selectMessagesToClean, c.Act, c.Users, limit)
}

// AdditionsToClean lists at most limit thread names and reactions that a cleanup has yet to remove.
func (db *DB) AdditionsToClean(ctx context.Context, c Cleanup, limit int) ([]PlacedAddition, error) {
	return listByIndex(ctx, db, "list thread names and reactions to clean up", scanStruct[PlacedAddition], selectAdditionsToClean,
		c.Act, c.Users, limit)
}

// CleanUpReports closes the entries that a ban has made pointless, and returns them.
func (db *DB) CleanUpReports(ctx context.Context, c Cleanup) ([]protocol.AnyID, error) {
	return listRows(ctx, db, "clean up reports", pgx.RowTo[protocol.AnyID], closeReportsOfCleanup, c.Act)
}

// FinishCleanup records that a cleanup has nothing left to remove.
func (db *DB) FinishCleanup(ctx context.Context, c Cleanup) error {
	return db.exec(ctx, "finish a cleanup", deleteCleanup, c.Act)
}

// StopCleanups ends the cleanups of some acts, except those of the caller's own messages.
func (db *DB) StopCleanups(ctx context.Context, acts []protocol.AnyID, caller protocol.UserID) error {
	return db.exec(ctx, "stop cleanups", stopCleanups, acts, caller)
}
