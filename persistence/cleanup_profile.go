package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// isRestoring is an SQL condition for the item $1. It's false after an unban that restores only the established profile.
const isRestoring = `EXISTS (SELECT FROM trash_item WHERE id = $1 AND restoring)`

// In these statements, $1 is the item of a server ban, and $2 its user. Each kept row is deleted with the one user whom it
// names. So a friend request is kept under its recipient, without its sender.
var (
	trashProfile = query(`
		WITH old AS (
			SELECT display_name, bio, described_at, status, status_updated_at, status_expires_at, avatar_file_id, banner_file_id
			FROM app_user
			WHERE id = $2 AND (display_name <> username OR num_nonnulls(bio, status, avatar_file_id, banner_file_id) > 0)
		), kept AS (
			INSERT INTO trash_row (item_id, source, user_id, content) SELECT $1, 'profile', $2, to_jsonb(old) FROM old
		), images AS (
			UPDATE file f SET deleted_at = now(), trash_id = $1 FROM old
			WHERE f.id IN (old.avatar_file_id, old.banner_file_id) AND f.deleted_at IS NULL
				AND f.resource_type IN ('USER_AVATAR', 'USER_BANNER')
		)
		UPDATE app_user SET display_name = username, bio = NULL, status = NULL, status_expires_at = NULL,
			avatar_file_id = NULL, banner_file_id = NULL
		WHERE id = $2 AND EXISTS (TABLE old)`)

	// restoreProfile keeps what the user has entered in the meantime. Unless isRestoring, it also leaves out what was set in the
	// week before the ban, perhaps by a thief, and marks the row, so that a later unban doesn't bring back what the user has deleted.
	restoreProfile = query(`
		WITH taken AS (
			DELETE FROM trash_row WHERE item_id = $1 AND source = 'profile' AND ` + isRestoring + `
		), marked AS (
			UPDATE trash_row SET content = content || '{"unbanned": true}'
			WHERE item_id = $1 AND source = 'profile' AND NOT ` + isRestoring + `
		), old AS (
			SELECT was.*, set_before, coalesce(was.described_at, u.created_at) < set_before AS restores_description
			FROM trash_row r JOIN trash_item i ON i.id = r.item_id JOIN app_user u ON u.id = $2,
				jsonb_populate_record(NULL::app_user, r.content) AS was,
				LATERAL (SELECT CASE WHEN i.restoring THEN 'infinity' ELSE i.deleted_at - interval '7 days' END) AS since (set_before)
			WHERE i.id = $1 AND r.source = 'profile' LIMIT 1
		), images AS (
			UPDATE file f SET deleted_at = NULL, untold_after = NULL FROM old, app_user u WHERE u.id = $2 AND f.trash_id = $1
				AND (f.id = old.avatar_file_id AND u.avatar_file_id IS NULL OR f.id = old.banner_file_id AND u.banner_file_id IS NULL)
				AND f.uploaded_at < set_before AND NOT ` + isQuarantined + `
			RETURNING f.id
		)
		UPDATE app_user u SET
			display_name = CASE WHEN u.display_name = u.username AND restores_description THEN old.display_name ELSE u.display_name END,
			bio = coalesce(u.bio, CASE WHEN restores_description THEN old.bio END),
			status = coalesce(u.status, CASE WHEN coalesce(old.status_updated_at, '-infinity') < set_before THEN old.status END),
			status_expires_at = CASE WHEN u.status IS NULL THEN old.status_expires_at ELSE u.status_expires_at END,
			avatar_file_id = coalesce(u.avatar_file_id, (SELECT id FROM images WHERE id = old.avatar_file_id)),
			banner_file_id = coalesce(u.banner_file_id, (SELECT id FROM images WHERE id = old.banner_file_id))
		FROM old WHERE u.id = $2`)

	trashNicknames = query(`
		WITH old AS (
			SELECT community_id, nickname, folded_nickname FROM membership WHERE user_id = $2 AND nickname IS NOT NULL
		), kept AS (
			INSERT INTO trash_row (item_id, source, user_id, content) SELECT $1, 'nickname', $2, to_jsonb(old) FROM old
		)
		UPDATE membership SET nickname = NULL, folded_nickname = NULL WHERE user_id = $2 AND nickname IS NOT NULL RETURNING community_id`)

	restoreCleanedNicknames = query(`
		WITH taken AS (DELETE FROM trash_row WHERE item_id = $1 AND source = 'nickname' AND ` + isRestoring + ` RETURNING content)
		UPDATE membership m SET nickname = was.nickname, folded_nickname = was.folded_nickname
		FROM taken, jsonb_populate_record(NULL::membership, content) AS was
		WHERE m.user_id = $2 AND m.community_id = was.community_id AND m.nickname IS NULL RETURNING m.community_id`)

	trashFriendRequests = query(`
		WITH gone AS (
			DELETE FROM friendship WHERE user_a_id = $2 AND status = 'PENDING' RETURNING *
		), kept AS (
			INSERT INTO trash_row (item_id, source, user_id, content)
			SELECT $1, 'friend_request', user_b_id, jsonb_build_object('id', id, 'created_at', created_at) FROM gone
		)
		SELECT id, user_a_id, user_b_id FROM gone`)

	restoreFriendRequests = query(`
		WITH taken AS (
			DELETE FROM trash_row WHERE item_id = $1 AND source = 'friend_request' AND ` + isRestoring + ` RETURNING user_id, content
		)
		INSERT INTO friendship (id, user_a_id, user_b_id, created_at)
		SELECT (content ->> 'id')::uuid, $2, user_id, (content ->> 'created_at')::timestamptz FROM taken
		WHERE NOT EXISTS (SELECT FROM user_block WHERE (blocker_id, blocked_id) IN (($2, taken.user_id), (taken.user_id, $2)))
		ON CONFLICT DO NOTHING RETURNING id, user_a_id, user_b_id`)
)

// CleanedProfile is what a cleanup or its restoration has changed about a user.
type CleanedProfile struct {
	Profile
	Renamed        []protocol.CommunityID // where the nickname has changed
	FriendRequests []protocol.Friendship
}

// CleanUpProfile moves a banned user's profile, nicknames and sent friend requests to the trash. It returns nil if the ban has ended.
func (db *DB) CleanUpProfile(ctx context.Context, act protocol.AnyID) (p *CleanedProfile, err error) {
	err = db.InTx(ctx, func(tx pgx.Tx) error {
		user, isBanned, err := beginServerCleanupStep(ctx, tx, act)
		if err != nil || !isBanned {
			return replaceNoRows(err, nil)
		}
		p, err = moveProfile(ctx, tx, act, user, trashProfile, trashNicknames, trashFriendRequests)
		return err
	})
	return p, TranslateError(err, "clean up a profile")
}

// RestoreProfile is the reverse of CleanUpProfile.
func (db *DB) RestoreProfile(ctx context.Context, item protocol.AnyID, user protocol.UserID) (p *CleanedProfile, err error) {
	err = db.InTx(ctx, func(tx pgx.Tx) (err error) {
		p, err = moveProfile(ctx, tx, item, user, restoreProfile, restoreCleanedNicknames, restoreFriendRequests)
		return err
	})
	return p, TranslateError(err, "restore a profile")
}

func moveProfile(ctx context.Context, tx pgx.Tx, item protocol.AnyID, user protocol.UserID,
	profileSQL, nicknamesSQL, requestsSQL string) (*CleanedProfile, error) {
	p := &CleanedProfile{}
	scanRequest := func(row pgx.CollectableRow) (protocol.Friendship, error) {
		f := protocol.Friendship{Status: protocol.FriendPending}
		err := row.Scan(&f.ID, &f.UserAID, &f.UserBID)
		return f, err
	}
	b := &pgx.Batch{}
	b.Queue(profileSQL, item, user)
	queueList(b, &p.Renamed, pgx.RowTo[protocol.CommunityID], nicknamesSQL, item, user)
	queueList(b, &p.FriendRequests, scanRequest, requestsSQL, item, user)
	b.Queue(lockProfile, user).QueryRow(func(row pgx.Row) error { return row.Scan(fieldPointers(&p.User, new(*protocol.Instant))...) })
	p.queueAudience(b, user)
	if err := tx.SendBatch(ctx, b).Close(); err != nil {
		return nil, err
	}
	return p, storeFoldedNamesOf(ctx, tx, user)
}
