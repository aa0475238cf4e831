package persistence

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// An account that claims a placeholder takes over its traces: its messages, its reactions and so on. There can
// be millions, so this has three steps. BeginMerge moves the memberships and marks the placeholder. MoveTraces moves the
// traces in small batches. FinishMerge marks the placeholder for deletion (account_deletion.go).

var (
	markMerging = query(`UPDATE app_user SET merging_into = $2 WHERE id = $1`)

	// recordClaim records that the account $2 (foreign_id) has claimed the placeholder $1. A later import then gives
	// new messages of the placeholder to the account. run_id is 0, because the row belongs to no import.
	recordClaim = query(`
		INSERT INTO import_row (kind, id, run_id, foreign_id) VALUES ('` + ClaimedPlaceholder + `', $1, 0, $2::uuid::text) ON CONFLICT DO NOTHING`)

	selectMerges = query(`SELECT id, merging_into FROM app_user WHERE merging_into IS NOT NULL AND leaving_at IS NULL ORDER BY id`)

	// selectIsMerging returns whether traces are being moved from or to the user $1.
	selectIsMerging = query(`SELECT EXISTS (SELECT FROM app_user WHERE merging_into = $1 OR (id = $1 AND merging_into IS NOT NULL))`)

	// awaitUnmoved returns a row if a message still refers to the placeholder $1. If another transaction has locked
	// that message, the statement waits. This cannot cause a deadlock, because it locks only one row.
	awaitUnmoved = query(`
		SELECT id FROM message WHERE id = ANY (ARRAY (
			SELECT id FROM message WHERE author_id = $1
			UNION ALL SELECT id FROM message WHERE pinned_by = $1
			UNION ALL SELECT message_id FROM message_mention WHERE user_id = $1
			UNION ALL SELECT message_id FROM thread_listing WHERE creator_id = $1
			LIMIT 1
		)) FOR NO KEY UPDATE`)

	// finishMerge sets the same columns as the first step of the deletion of an account (markLeaving).
	finishMerge = query(`
		UPDATE app_user SET merging_into = NULL, banned = true, banned_at = $2, leaving_at = $2
		WHERE id = $1 AND merging_into IS NOT NULL`)

	// moveMemberships makes the user $2 a member of the communities of the placeholder $1, at the time $3, with the role
	// Member. It leaves out communities that have banned the user. Where the user is a member already, nothing changes.
	// It also copies the interest in events, which ends with the placeholder's memberships.
	moveMemberships = query(`
		WITH former AS (
			DELETE FROM membership WHERE user_id = $1 RETURNING community_id, nickname, folded_nickname, pending
		), joined AS (
			INSERT INTO membership (id, joined_at, user_id, community_id, nickname, folded_nickname, pending)
			SELECT gen_random_uuid(), $3, $2, f.community_id, f.nickname, f.folded_nickname, f.pending FROM former f
			WHERE NOT EXISTS (SELECT FROM community_ban b
				WHERE b.community_id = f.community_id AND b.user_id = $2 AND b.active AND (b.expires_at IS NULL OR b.expires_at > $3))
			ON CONFLICT (user_id, community_id) DO NOTHING RETURNING community_id
		), interest AS (
			INSERT INTO event_interest (event_id, user_id)
			SELECT i.event_id, $2 FROM event_interest i JOIN scheduled_event e ON e.id = i.event_id WHERE i.user_id = $1
				AND e.community_id = ANY (ARRAY (SELECT community_id FROM joined
					UNION SELECT community_id FROM membership WHERE user_id = $2))
			ON CONFLICT DO NOTHING
		)
		INSERT INTO role_assignment (id, user_id, community_id, role_id)
		SELECT gen_random_uuid(), $2, j.community_id, r.id FROM joined j JOIN role r ON r.community_id = j.community_id AND ` + hasKind(protocol.RoleMember) + `
		ON CONFLICT (user_id, community_id, role_id) WHERE community_id IS NOT NULL DO NOTHING`)

	// moveChannelMemberships and moveAliasMemberships must run after moveMemberships, because they leave out
	// communities of which the user $2 is no member.
	moveChannelMemberships = query(`
		WITH former AS (DELETE FROM channel_membership WHERE user_id = $1 RETURNING channel_id, follows_roles)
		INSERT INTO channel_membership (id, joined_at, user_id, channel_id, follows_roles)
		SELECT gen_random_uuid(), $3, $2, c.id, f.follows_roles
		FROM former f JOIN channel c ON c.id = f.channel_id JOIN membership m ON m.community_id = c.community_id AND m.user_id = $2
		ON CONFLICT (user_id, channel_id) DO NOTHING`)

	moveAliasMemberships = query(`
		WITH former AS (DELETE FROM alias_group_member WHERE user_id = $1 RETURNING alias_group_id)
		INSERT INTO alias_group_member (id, alias_group_id, user_id)
		SELECT gen_random_uuid(), g.id, $2
		FROM former f JOIN alias_group g ON g.id = f.alias_group_id JOIN membership m ON m.community_id = g.community_id AND m.user_id = $2
		ON CONFLICT (alias_group_id, user_id) DO NOTHING`)

	moveGroupMemberships = query(`
		WITH former AS (DELETE FROM direct_message_group_member WHERE user_id = $1 RETURNING group_id)
		INSERT INTO direct_message_group_member (id, group_id, user_id, joined_at)
		SELECT gen_random_uuid(), f.group_id, $2, $3 FROM former f
		ON CONFLICT (group_id, user_id) DO NOTHING`)

	// movePairs gives the one-to-one conversations of the placeholder $1 to the user $2. Such a conversation has its two
	// users in pair_low and pair_high, sorted by ID. It becomes an ordinary group (both columns null) if the other person is
	// the user $2, or already has a one-to-one conversation with the user $2.
	movePairs = query(`
		WITH former AS (
			SELECT id, CASE WHEN pair_low = $1 THEN pair_high ELSE pair_low END AS other
			FROM direct_message_group WHERE pair_low = $1 OR pair_high = $1
		), decided AS (
			SELECT f.id, f.other <> $2::uuid AND NOT EXISTS (SELECT FROM direct_message_group o
				WHERE o.pair_low = least(f.other, $2) AND o.pair_high = greatest(f.other, $2)) AS is_pair, f.other
			FROM former f
		)
		UPDATE direct_message_group g SET pair_low = CASE WHEN d.is_pair THEN least(d.other, $2) END,
			pair_high = CASE WHEN d.is_pair THEN greatest(d.other, $2) END
		FROM decided d WHERE g.id = d.id`)
)

// These move up to $2 rows from the placeholder $1 to the user $3.
var (
	// The search index has the author of each message, so search_changed lists the messages to be indexed again. DO UPDATE
	// only locks an existing entry. Without that lock, an indexing job could read the old author and delete the entry.
	moveAuthor = query(`
		WITH moved AS (
			UPDATE message SET author_id = $3
			WHERE id = ANY (ARRAY (SELECT id FROM message WHERE author_id = $1 LIMIT $2 FOR NO KEY UPDATE SKIP LOCKED))
			RETURNING coalesce(channel_id, direct_message_group_id) AS context_id, id, seq, search_text
		), changed AS (
			INSERT INTO search_changed (context_id, seq) SELECT context_id, seq FROM moved m WHERE ` + mayBeIndexed + `
			ON CONFLICT (context_id, seq) DO UPDATE SET at = search_changed.at
		)
		SELECT seq FROM moved`)
	moveVotes = query(`
		UPDATE poll_vote SET user_id = $3 WHERE user_id = $1 AND message_id = ANY (ARRAY (
			SELECT message_id FROM poll_vote v WHERE v.user_id = $1
				AND NOT EXISTS (SELECT FROM poll_vote own WHERE own.message_id = v.message_id AND own.user_id = $3)
			LIMIT $2 FOR UPDATE SKIP LOCKED))`)
	// A mention is stored twice: in the JSON of the message's spans, and in message_mention.
	moveMentions = query(`
		WITH mentioning AS (
			SELECT id FROM message WHERE id = ANY (ARRAY (SELECT message_id FROM message_mention WHERE user_id = $1 LIMIT $2))
			FOR NO KEY UPDATE SKIP LOCKED
		), changed AS (
			UPDATE message m SET spans = replace(m.spans::text, '"userId":"' || $1::uuid || '"', '"userId":"' || $3::uuid || '"')::json
			FROM mentioning WHERE m.id = mentioning.id RETURNING m.id
		)
		UPDATE message_mention x SET user_id = $3 FROM changed WHERE x.message_id = changed.id AND x.user_id = $1`)
	// If the user $3 has made the same reaction, the placeholder's reaction is deleted instead of moved.
	moveReactions = query(`
		WITH found AS (
			SELECT r.id, EXISTS (SELECT FROM message_reaction o WHERE o.message_id = r.message_id AND o.emoji = r.emoji AND o.user_id = $3) AS doubled
			FROM message_reaction r WHERE r.id = ANY (ARRAY (SELECT id FROM message_reaction WHERE user_id = $1 LIMIT $2)) FOR UPDATE SKIP LOCKED
		), deleted AS (
			DELETE FROM message_reaction r USING found WHERE r.id = found.id AND found.doubled
		), moved AS (
			UPDATE message_reaction r SET user_id = $3 FROM found WHERE r.id = found.id AND NOT found.doubled
		)
		SELECT id FROM found`)
)

// moveRows returns a statement that replaces the user in a column.
func moveRows(table, column string) string {
	return query(`UPDATE ` + table + ` SET ` + column + ` = $3
		WHERE id = ANY (ARRAY (SELECT id FROM ` + table + ` WHERE ` + column + ` = $1 LIMIT $2 FOR NO KEY UPDATE SKIP LOCKED))`)
}

// Merge is a placeholder whose traces move to the account of the person who has claimed it.
type Merge struct{ Placeholder, Into protocol.UserID }

// BegunMerge has the communities and groups to which the placeholder belonged before BeginMerge.
type BegunMerge struct {
	Merge
	FormerMemberships
}

// BeginMerge lets an account claim a placeholder with the token of a claim link, and moves the memberships. It is safe to
// retry. owner is the actor of the instance.
func (db *DB) BeginMerge(
	ctx context.Context, lease Lease, token string, account protocol.UserID, now protocol.Instant,
) (begun BegunMerge, err error) {
	var used *linkEvent // nil for a retry
	err = db.fencedTx(ctx, lease, "claim placeholder", func(tx pgx.Tx) error {
		claim, err := findClaim(ctx, tx, token, now) // nil if the link is not valid
		if err != nil {
			return err
		}
		if claim == nil || (!claim.MergingInto.IsZero() && claim.MergingInto != account) { // invalid, or used by someone else
			return errBadClaim
		}
		begun.Merge = Merge{Placeholder: claim.Placeholder, Into: account}
		if _, err := tx.Exec(ctx, lockUsers, []protocol.UserID{claim.Placeholder, account}); err != nil {
			return err
		}
		// This statement serves as a check: it finds no row if the account is being deleted.
		if err := execExpectingChange(ctx, tx, errNoUser, lockFutureMembers, []protocol.UserID{account}); err != nil {
			return err
		}
		if claim.MergingInto.IsZero() {
			used = claim.usedBy(account, now)
			if err := used.store(ctx, tx); err != nil {
				return err
			}
		}
		b := &pgx.Batch{}
		prepareClaim(b, claim) // removes the roles that the link must not pass on
		return begun.store(ctx, tx, b, now)
	})
	if err == nil && used != nil {
		db.logLinkEvent(used)
	}
	return begun, err
}

// store sends b with the statements that begin the merge, and sets m.FormerMemberships.
func (m *BegunMerge) store(ctx context.Context, tx pgx.Tx, b *pgx.Batch, now protocol.Instant) error {
	queueList(b, &m.Communities, pgx.RowTo[protocol.CommunityID], selectCommunityIDs, m.Placeholder)
	queueList(b, &m.Groups, pgx.RowTo[protocol.GroupID], selectGroupIDs, m.Placeholder)
	b.Queue(addDenials, m.Placeholder, m.Into)
	b.Queue(moveOverrides, m.Placeholder, m.Into) // first, because the end of a membership drops what they allow
	sanctionedIn, err := queueSanctions(ctx, tx, b, m.Merge)
	if err != nil {
		return err
	}
	b.Queue(releaseClaimant, m.Placeholder, m.Into)
	b.Queue(moveMemberships, m.Placeholder, m.Into, now)
	b.Queue(moveRoles, m.Placeholder, m.Into)
	b.Queue(moveOwnership, m.Placeholder, m.Into)
	b.Queue(moveChannelMemberships, m.Placeholder, m.Into, now)
	b.Queue(moveAliasMemberships, m.Placeholder, m.Into)
	b.Queue(moveGroupMemberships, m.Placeholder, m.Into, now)
	b.Queue(movePairs, m.Placeholder, m.Into)
	b.Queue(moveProbations, m.Placeholder, m.Into)
	b.Queue(moveLinkEvents, m.Placeholder, m.Into)
	b.Queue(supersedeSnowflake, m.Placeholder, m.Into)
	b.Queue(moveSnowflake, m.Placeholder, m.Into)
	b.Queue(markMerging, m.Placeholder, m.Into)
	b.Queue(recordClaim, m.Placeholder, m.Into)
	if err := tx.SendBatch(ctx, b).Close(); err != nil {
		return err
	}
	if _, err := giveWaitingHoldings(ctx, tx, m.Into, m.Communities...); err != nil {
		return err
	}
	m.Communities = append(m.Communities, sanctionedIn...)
	_, err = tx.Exec(ctx, insertUnacknowledgedGroups, m.Groups) // each group's actor must announce its new member
	return err
}

// UnfinishedMerges lists the placeholders whose traces are being moved.
func (db *DB) UnfinishedMerges(ctx context.Context) ([]Merge, error) {
	return listRows(ctx, db, "list unfinished merges", scanStruct[Merge], selectMerges)
}

// MoveTraces moves messages, pins, mentions, reactions and files of a placeholder to the account m.Into, in batches. It stops
// when roughly the time limit has passed. If more is true, there may be rows left, so call it again.
func (db *DB) MoveTraces(ctx context.Context, m Merge, limit time.Duration) (more bool, err error) {
	more, err = db.changeInBatches(ctx, limit, moveStatements, m.Placeholder, rowsPerBatch, m.Into) // $1, $2, $3
	if err == nil && !more {
		// Check for locked messages that were skipped: they would lose their author when the placeholder is deleted.
		var unmoved int64
		unmoved, err = db.execByIndex(ctx, awaitUnmoved, m.Placeholder)
		more = unmoved > 0
	}
	return more, TranslateError(err, "move messages of placeholder "+m.Placeholder.String())
}

// FinishMerge marks the placeholder for deletion. Call it after MoveTraces has moved everything.
func (db *DB) FinishMerge(ctx context.Context, lease Lease, m Merge, now protocol.Instant) error {
	return db.fencedExec(ctx, lease, "finish merge of placeholder", finishMerge, m.Placeholder, now)
}
