package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	// ensurePlaceholder creates the placeholder $1 of the Discord user $2 if no import has, so that later ones find it.
	ensurePlaceholder = query(`
		WITH recorded AS (
			INSERT INTO import_row (kind, id, run_id, foreign_id) SELECT 'app_user', $1, coalesce(max(r.run_id), 0), $2 FROM ` + movedCommunities + `
			ON CONFLICT DO NOTHING RETURNING id
		)
		INSERT INTO app_user (id, username, password_hash, placeholder) SELECT id, replace(id::text, '-', ''), '', true FROM recorded`)

	// selectHolder returns the placeholder $1 itself, or the account that has claimed it.
	selectHolder = query(`
		SELECT id, placeholder, banned FROM app_user WHERE leaving_at IS NULL AND erasing_at IS NULL
			AND id = coalesce((SELECT foreign_id::uuid FROM import_row WHERE kind = '` + ClaimedPlaceholder + `' AND id = $1), $1)`)
)

func placeholderOf(discordUser string) protocol.UserID {
	return protocol.UserID(ImportedID(discordOrigin, "app_user", discordUser))
}

// holder is the user who has the messages of a Discord user.
type holder struct {
	ID                      protocol.UserID
	IsPlaceholder, IsBanned bool
}

// lockHolder returns nil if the holder was deleted. It also locks account, which may be zero.
func lockHolder(ctx context.Context, tx pgx.Tx, discordUser string, account protocol.UserID) (*holder, error) {
	placeholder, b := placeholderOf(discordUser), &pgx.Batch{}
	b.Queue(ensurePlaceholder, placeholder, discordUser)
	b.Queue(lockUsers, []protocol.UserID{placeholder, account})
	if err := tx.SendBatch(ctx, b).Close(); err != nil {
		return nil, err
	}
	return firstRowOrNil(ctx, tx, scanStruct[holder], selectHolder, placeholder)
}

// EraseDiscordUser is BeginAccountErasure for the placeholder of a Discord user, which has no sessions to end.
func (db *DB) EraseDiscordUser(ctx context.Context, discordUser string, now protocol.Instant) error {
	err := db.InTx(ctx, func(tx pgx.Tx) error {
		h, err := lockHolder(ctx, tx, discordUser, protocol.UserID{})
		switch {
		case err != nil:
			return err
		case h == nil:
			return execExpectingChange(ctx, tx, protocol.ErrDiscordErased, decideToPurge, placeholderOf(discordUser), true /* erase */)
		case !h.IsPlaceholder:
			return protocol.ErrDiscordClaimed
		}
		b := &pgx.Batch{}
		b.Queue(markErasing, h.ID, now)
		b.Queue(recordErasedAuthor, h.ID)
		return tx.SendBatch(ctx, b).Close()
	})
	return TranslateError(err, "erase imported user")
}

// selectBannedForInvite says whether the placeholder $1 is banned from the server, or from a community of the invite $2.
var selectBannedForInvite = query(`
	SELECT EXISTS (SELECT FROM app_user WHERE id = $1 AND banned AND leaving_at IS NULL AND erasing_at IS NULL) OR EXISTS (
		SELECT FROM instance_invite i JOIN instance_invite_default_community d ON d.invite_id = i.id
		JOIN community_ban b ON b.community_id = d.community_id AND b.user_id = $1
		WHERE i.code = $2 AND b.active AND coalesce(b.expires_at > now(), true))`)

// CheckInvitedDiscordUser refuses a person who would evade a ban with an invite.
func (db *DB) CheckInvitedDiscordUser(ctx context.Context, discordUser, inviteCode string) error {
	var isBanned bool
	err := db.pool.QueryRow(ctx, selectBannedForInvite, placeholderOf(discordUser), inviteCode).Scan(&isBanned)
	if isBanned {
		return protocol.ErrNotDiscordMember
	}
	return TranslateError(err, "look for bans of a Discord user")
}
