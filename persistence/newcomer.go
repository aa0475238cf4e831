package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// isTrusted and heldUntil repeat holdOf of package community for the newcomer n with the account u. TestHolds compares them.
var (
	isTrusted = `(n.released OR u.role = 'OWNER' OR n.community_id IN (` + permittedCommunities("u.id", protocol.ActionKickUser) + `
		UNION ALL ` + permittedCommunities("u.id", protocol.ActionUpdateCommunity) + `))`

	// heldUntil is null or in the past if there is no hold.
	heldUntil = `(SELECT greatest(CASE WHEN n.joined_at >= p.hold_since THEN p.hold_until END,
			u.created_at + make_interval(secs => nullif(p.min_account_seconds, 0)),
			n.joined_at + make_interval(secs => nullif(p.min_member_seconds, 0)),
			CASE WHEN p.hold_reported THEN ` + reportedUntil + ` END)
		FROM raid_protection p WHERE p.community_id = n.community_id AND NOT ` + isTrusted + `)`
)

const (
	newcomerRows = `SELECT n.user_id, n.joined_at, u.created_at, n.released, n.answers, ` + reportedUntil + `
		FROM newcomer n JOIN app_user u ON u.id = n.user_id`
)

// flooders ends a query for the users with an open AutoMod report in the community $1 that says that their flood was removed, or that
// they kept pushing against a sending limit.
const flooders = `user_id FROM report WHERE community_id = $1 AND status = 'open' AND kind = 'automod'
	AND 'true' IN (automod ->> 'removedCopies', automod ->> 'pushing')`

// unbannedNewcomers are those of the community $1 at the time $2 who have joined since $3, or flooded the channels $4. (SELECT $1)
// hides the community from the planner, which would read all bans for each newcomer if its statistics have none.
const unbannedNewcomers = `FROM (
		SELECT community_id, user_id, joined_at, released FROM newcomer WHERE community_id = $1 AND joined_at >= $3
		UNION ALL SELECT community_id, user_id, joined_at, false FROM membership WHERE community_id = $1 AND joined_at < $3
			AND user_id = ANY (ARRAY (SELECT ` + flooders + ` AND updated_at >= $3 AND channel_id = ANY ($4)))
	) AS n WHERE NOT EXISTS (SELECT FROM community_ban b WHERE b.community_id = (SELECT $1) AND b.user_id = n.user_id
		AND ` + isCurrentBan + `)`

var (
	// putNewcomer records that the user $1 has joined the community $2, or all of their communities if that is null.
	putNewcomer = query(`
		INSERT INTO newcomer (community_id, user_id, joined_at)
		SELECT community_id, user_id, joined_at FROM membership WHERE user_id = $1 AND community_id = coalesce($2, community_id)
		ON CONFLICT (user_id, community_id) DO UPDATE SET joined_at = excluded.joined_at,
			released = newcomer.released AND newcomer.joined_at = excluded.joined_at,
			answers = CASE WHEN newcomer.joined_at = excluded.joined_at THEN newcomer.answers ELSE 0 END`)

	raiseAnswers = query(`UPDATE newcomer SET answers = $3 WHERE community_id = $1 AND user_id = $2 AND answers < $3`)

	selectNewcomer  = query(newcomerRows + ` WHERE n.community_id = $1 AND n.user_id = $2`)
	selectNewcomers = query(newcomerRows + ` JOIN membership m USING (community_id, user_id)
		WHERE n.community_id = $1 AND n.joined_at >= $2 ORDER BY n.joined_at`)

	// releaseNewcomers uses up the complaints, which would otherwise hold a member who joins again.
	releaseNewcomers = query(`
		WITH complaints AS (
			UPDATE report_complaint SET holds_until = 'epoch'
			WHERE report_id IN (SELECT id FROM report WHERE community_id = $1 AND user_id = ANY ($2)))
		UPDATE newcomer SET released = true WHERE community_id = $1 AND user_id = ANY ($2)`)

	// releaseClaimant makes the user $2 no newcomer where the placeholder $1 is a member, even if they have joined before the claim.
	releaseClaimant = query(`
		UPDATE newcomer SET released = true
		WHERE user_id = $2 AND community_id IN (SELECT community_id FROM membership WHERE user_id = $1)`)

	sweepNewcomers = query(`
		DELETE FROM newcomer WHERE (user_id, community_id) IN (
			SELECT user_id, community_id FROM newcomer WHERE joined_at < $1 LIMIT $2 FOR UPDATE SKIP LOCKED)`)

	countNewcomers = query(`SELECT count(*) ` + unbannedNewcomers)

	// selectNewcomerReview looks at the messages and thread names in the channels $4. The text of a flood comes first.
	selectNewcomerReview = query(`
		SELECT ` + publicUserColumns + `, u.created_at, n.joined_at,
			NOT EXISTS (SELECT FROM membership WHERE community_id = $1 AND user_id = u.id), ` + isTrusted + `,
			nullif(greatest(` + heldUntil + `, $2), $2), coalesce(latest.total, 0),
			left(coalesce((SELECT automod ->> 'text' FROM (SELECT automod, channel_id, ` + flooders + `) AS flood
				WHERE user_id = u.id AND channel_id = ANY ($4) LIMIT 1), latest.text), 200),
			(SELECT ` + shortenedCode("j.invite_code") + ` FROM member_join j WHERE j.community_id = $1 AND j.user_id = u.id)
		FROM (SELECT * ` + unbannedNewcomers + ` ORDER BY n.joined_at, n.user_id LIMIT $5 OFFSET $6) AS n
		JOIN app_user u ON u.id = n.user_id
		LEFT JOIN LATERAL (
			SELECT written.text, count(*) OVER () AS total FROM (
				SELECT ` + ownSearchText + `, m.sent_at FROM message m
				WHERE m.author_id = u.id AND m.channel_id = ANY ($4) AND m.sent_at >= $3 AND m.deleted_at IS NULL AND ` + threadVisible + `
					AND m.extra->'announces' IS NULL
				UNION ALL SELECT lower(m.extra -> 'thread' ->> 'name'), ` + threadNamedAt + ` FROM message m
				WHERE ` + isNamedBy("u.id") + ` AND ` + hasForeignThreadName + ` AND m.channel_id = ANY ($4) AND ` + threadNamedAt + ` >= $3
			) AS written (text, at) ORDER BY written.at DESC LIMIT 1
		) AS latest ON true ORDER BY n.joined_at, n.user_id`)
)

// Newcomer is a person who has joined a community in the last protocol.NewcomerDays.
type Newcomer struct {
	User             protocol.UserID
	JoinedAt         protocol.Instant
	AccountCreatedAt protocol.Instant
	Released         bool
	Answers          int              // how many established members have answered them
	ReportedUntil    protocol.Instant // the end of the hold that reports have caused; may be in the past
}

// ReleaseNewcomers exempts members from holds.
func (db *DB) ReleaseNewcomers(ctx context.Context, lease Lease, community protocol.CommunityID, users []protocol.UserID) error {
	return db.fencedExec(ctx, lease, "release newcomers", releaseNewcomers, community, users)
}

// StoreAnswers sets Newcomer.Answers, but never lowers it.
func (db *DB) StoreAnswers(ctx context.Context, community protocol.CommunityID, user protocol.UserID, answers int) error {
	_, err := db.pool.Exec(ctx, raiseAnswers, community, user, answers)
	return TranslateError(err, "store the answers to a newcomer")
}

// ReviewNewcomers reads a page of the answer to protocol.ReviewNewcomers.
func (db *DB) ReviewNewcomers(
	ctx context.Context, community protocol.CommunityID, g *protocol.NewcomersGrant, offset int,
) (protocol.NewcomerReview, error) {
	review := protocol.NewcomerReview{Since: g.Since}
	b := &pgx.Batch{}
	queueRowOrZero(b, &review.Total, countNewcomers, community, g.Now, g.Since, g.Channels)
	queueList(b, &review.Newcomers, scanStruct[protocol.Newcomer], selectNewcomerReview, community, g.Now, g.Since, g.Channels,
		protocol.MaxRaidAccounts, offset)
	err := db.pool.SendBatch(ctx, b).Close()
	return review, TranslateError(err, "review newcomers of "+community.String())
}

// SweepNewcomers deletes a batch of the rows that are too old. more reports whether there may be others.
func (db *DB) SweepNewcomers(ctx context.Context, now protocol.Instant) (more bool, err error) {
	tag, err := db.pool.Exec(ctx, sweepNewcomers, protocol.NewcomersSince(now), sweepBatch)
	return tag.RowsAffected() == sweepBatch, TranslateError(err, "sweep newcomers")
}
