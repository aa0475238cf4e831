package persistence

import (
	"cmp"
	"context"
	"fmt"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	lockProfile = query(`
		SELECT ` + publicUserColumns + `, u.status_updated_at FROM app_user u WHERE u.id = $1 FOR NO KEY UPDATE`)

	updateProfile = query(`
		UPDATE app_user SET display_name = $2, avatar_file_id = $3, banner_file_id = $4, bio = $5, status = $6, status_updated_at = $7,
			status_expires_at = $8, described_at = CASE WHEN (display_name, bio) IS DISTINCT FROM ($2, $5) THEN now() ELSE described_at END
		WHERE id = $1`)

	// markProfileImagesDeleted marks the files $1 as deleted if they were uploaded for a profile, by or for the user $2.
	markProfileImagesDeleted = query(`
		UPDATE file SET deleted_at = $3
		WHERE id = ANY ($1) AND $2 IN (uploaded_by, user_id) AND resource_type IN ('USER_AVATAR', 'USER_BANNER') AND deleted_at IS NULL`)

	giveFileToUser = query(`UPDATE file SET user_id = $2 WHERE id = $1`)

	selectGroupIDs = query(`SELECT group_id FROM direct_message_group_member WHERE user_id = $1 ORDER BY group_id`)

	selectFriendIDs = query(`SELECT f.friend FROM ` + friendshipsOf("$1") + ` LIMIT $2`)

	selectGroupMates = query(groupMatesOf("$1"))
)

// groupMatesOf returns a query for the members of the groups of a user, who is among them.
func groupMatesOf(user string) string {
	return `SELECT DISTINCT mate.user_id FROM direct_message_group_member own
		JOIN direct_message_group_member mate ON mate.group_id = own.group_id WHERE own.user_id = ` + user
}

// ProfileChange has the new values of a profile. A field changes only if its patch is Given. A given patch with a nil
// Value clears the field. A cleared display name is replaced by the username.
type ProfileChange struct {
	DisplayName protocol.Patch[string]
	Avatar      protocol.Patch[protocol.FileID]
	Banner      protocol.Patch[protocol.FileID]
	Bio         protocol.Patch[string]
	Status      protocol.Patch[string]
	BotOwner    protocol.UserID // who changes the profile of their bot, and has uploaded the pictures; zero: the user does
	At          protocol.Instant

	StatusExpiresAt protocol.Patch[protocol.Instant] // if it is not given, only an unchanged status keeps its expiry
}

// Profile is a changed profile, with the communities, groups and friends of the user, to which the change is published.
type Profile struct {
	User         protocol.PublicUser
	Communities  []protocol.CommunityID
	Groups       []protocol.GroupID // of direct messages
	GroupMembers []protocol.UserID  // of all these groups
	Friends      []protocol.UserID
}

// queueAudience adds the queries for all fields but User.
func (p *Profile) queueAudience(b *pgx.Batch, user protocol.UserID) {
	queueList(b, &p.Communities, pgx.RowTo[protocol.CommunityID], selectCommunityIDs, user)
	queueList(b, &p.Groups, pgx.RowTo[protocol.GroupID], selectGroupIDs, user)
	queueList(b, &p.GroupMembers, pgx.RowTo[protocol.UserID], selectGroupMates, user)
	queueList(b, &p.Friends, pgx.RowTo[protocol.UserID], selectFriendIDs, user, protocol.MaxFriends)
}

// ChangeProfile changes a profile and marks replaced pictures as deleted, in one transaction. It returns NotFound if
// there is no such user, or if the user has not uploaded the new picture.
func (db *DB) ChangeProfile(ctx context.Context, id protocol.UserID, c ProfileChange) (p Profile, err error) {
	err = db.InTx(ctx, func(tx pgx.Tx) error {
		var statusAt *protocol.Instant
		if err := tx.QueryRow(ctx, lockProfile, id).Scan(fieldPointers(&p.User, &statusAt)...); err != nil {
			return replaceNoRows(err, errNoUser)
		}
		replaced, err := applyProfile(ctx, tx, &p.User, c)
		if err != nil {
			return err
		}
		if c.Status.Given {
			statusAt = &c.At
		}
		u := &p.User
		b := &pgx.Batch{}
		b.Queue(updateProfile, id, u.DisplayName, u.AvatarID, u.BannerID, u.Bio, u.Status, statusAt, u.StatusExpiresAt)
		if len(replaced) > 0 {
			b.Queue(markProfileImagesDeleted, replaced, id, c.At)
		}
		p.queueAudience(b, id)
		if err := tx.SendBatch(ctx, b).Close(); err != nil {
			return err
		}
		return storeFoldedNamesOf(ctx, tx, id) // so that the user search finds the new display name
	})
	return p, TranslateError(err, "change profile")
}

// applyProfile makes the changes c in u, without storing them, and returns the pictures that were replaced. It returns
// NotFound if the user has not uploaded one of the new pictures for a profile.
func applyProfile(ctx context.Context, tx pgx.Tx, u *protocol.PublicUser, c ProfileChange) (replaced []protocol.FileID, err error) {
	u.DisplayName = c.DisplayName.Or(u.DisplayName) // Or keeps the old value if no new one is given
	if c.DisplayName.Given && c.DisplayName.Value == nil {
		u.DisplayName = &u.Username
	}
	u.Bio = c.Bio.Or(u.Bio)
	applyStatus(u, c)
	changeImage := func(purpose string, before, after *protocol.FileID) error { // a nil ID means no picture
		if sameFile(before, after) {
			return nil
		}
		if before != nil {
			replaced = append(replaced, *before)
		}
		err := checkAvatarOrBanner(ctx, tx, after, cmp.Or(c.BotOwner, u.ID), purpose, protocol.CommunityID{} /* for no community */)
		if err == nil && !c.BotOwner.IsZero() { // so that it is deleted with the bot
			_, err = tx.Exec(ctx, giveFileToUser, after, u.ID)
		}
		return err
	}
	avatar, banner := c.Avatar.Or(u.AvatarID), c.Banner.Or(u.BannerID)
	if err := changeImage(protocol.FileUserAvatar, u.AvatarID, avatar); err != nil {
		return nil, err
	}
	if err := changeImage(protocol.FileUserBanner, u.BannerID, banner); err != nil {
		return nil, err
	}
	u.AvatarID, u.BannerID = avatar, banner
	return replaced, nil
}

// ensureSettings returns a query for the columns of the row s of the user $2. It writes only if there is none, and then inserts
// one with the ID $1 at the time $3. The update changes nothing, but DO NOTHING would not return a concurrent call's row.
func ensureSettings(table, columns string) string {
	return query(`WITH ` + ensuredSettings(table) + ` SELECT ` + columns + ` FROM own_` + table + ` AS s`)
}

// ensuredSettings is the WITH list of ensureSettings. It names the row "own_" and the table.
func ensuredSettings(table string) string {
	return fmt.Sprintf(`found_%[1]s AS (SELECT * FROM %[1]s WHERE user_id = $2), new_%[1]s AS (
		INSERT INTO %[1]s AS s (id, user_id, created_at, updated_at) SELECT $1, $2, $3, $3 WHERE NOT EXISTS (SELECT FROM found_%[1]s)
		ON CONFLICT (user_id) DO UPDATE SET updated_at = s.updated_at RETURNING *
	), own_%[1]s AS (TABLE found_%[1]s UNION ALL TABLE new_%[1]s)`, table)
}
