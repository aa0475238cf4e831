package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// A repeated import changes and deletes rows behind the back of their actors, which must reload afterwards.

// BaselineOf begins the kind of an import_row that has digests of what the origin last had in a row. The table's name follows.
const BaselineOf = "baseline of "

// RenewedHash is a key in the baseline of an account. It has the SHA-256 of the hash with which a login replaced the imported one.
const RenewedHash = "renewed hash"

var (
	forgetAccountBaseline = query(`DELETE FROM import_row WHERE kind = '` + BaselineOf + `app_user' AND id = $1`)

	// recordRenewedHash tells later imports that the hash $3 is of the same password as the imported bcrypt hash $2.
	recordRenewedHash = query(`
		UPDATE import_row SET foreign_id = (foreign_id::jsonb
			|| jsonb_build_object('` + RenewedHash + `', encode(sha256(convert_to($3::text, 'UTF8')), 'hex')))::text
		WHERE kind = '` + BaselineOf + `app_user' AND id = $1 AND starts_with($2::text, '$2')`)

	selectReadersToKeep = query(`
		SELECT jsonb_build_object('newMembers', NOT c.is_private, 'deniedRoles', ARRAY (SELECT o.role_id FROM permission_override o
			WHERE o.channel_id = c.id AND o.role_id IS NOT NULL AND 'READ_CHANNEL' = ANY (o.deny)))
		FROM channel c WHERE c.id = $1`)

	selectChannelIDsOf = query(`SELECT id FROM channel WHERE community_id = $1`)

	deleteImportedGroupMembers = query(`
		DELETE FROM direct_message_group_member WHERE id = ANY ($1) OR group_id = ANY ($2) RETURNING group_id`)
)

// RevokeAccessIn ends the sessions of an account, and whatever else a new password ends.
func RevokeAccessIn(ctx context.Context, tx pgx.Tx, user protocol.UserID, at protocol.Instant) error {
	return revokeOldAccess(ctx, tx, PasswordChange{User: user, At: at})
}

// TrashAccountIn begins the deletion of an account without its messages. A running server completes it.
func TrashAccountIn(ctx context.Context, tx pgx.Tx, user protocol.UserID, at protocol.Instant) error {
	b := &pgx.Batch{}
	b.Queue(recordOrphanedPosts, user)
	b.Queue(recordStoppedWebhooks, user)
	b.Queue(trashAccounts, user, at, user /* the origin names no deleter */, false /* erases later */)
	b.Queue(markLeaving, user, at)
	if err := tx.SendBatch(ctx, b).Close(); err != nil {
		return err
	}
	return RevokeAccessIn(ctx, tx, user, at)
}

// TrashChannelIn moves a channel to the trash.
func TrashChannelIn(ctx context.Context, tx pgx.Tx, id protocol.ChannelID, at protocol.Instant) error {
	var readers Readers
	if err := tx.QueryRow(ctx, selectReadersToKeep, id).Scan(&readers); err != nil {
		return err
	}
	b := &pgx.Batch{}
	queueChannelDeletion(b, id, readers, protocol.UserID{}, at)
	return tx.SendBatch(ctx, b).Close()
}

// TrashCommunityIn moves a community to the trash.
func TrashCommunityIn(ctx context.Context, tx pgx.Tx, id protocol.CommunityID, at protocol.Instant) error {
	channels, err := Collect(ctx, tx, pgx.RowTo[protocol.ChannelID], selectChannelIDsOf, id)
	if err != nil {
		return err
	}
	b := &pgx.Batch{}
	b.Queue(trashCommunity, id, at, false /* by the server's staff */, nil /* deleter */)
	queueCommunityDeletion(b, id, channels, at)
	return tx.SendBatch(ctx, b).Close()
}

// RemoveGroupMembersIn ends memberships of DMs, and all those of some groups. A group without members is deleted.
func RemoveGroupMembersIn(ctx context.Context, tx pgx.Tx, memberships, groups []protocol.AnyID, at protocol.Instant) error {
	left, err := Collect(ctx, tx, pgx.RowTo[protocol.AnyID], deleteImportedGroupMembers, memberships, groups)
	if err == nil {
		_, err = tx.Exec(ctx, markEmptyGroupsDeleted, append(left, groups...), at)
	}
	return err
}
