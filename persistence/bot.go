package persistence

import (
	"bytes"
	"context"
	"fmt"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// botsWhere returns the query for the bots b that meet an SQL condition, except those that are being deleted.
func botsWhere(condition string) string {
	return query(`
		SELECT ` + publicUserColumns + `, b.owner_id, b.is_public, u.created_at, b.token_used_at, u.banned,
			(SELECT count(*) FROM membership m JOIN community c ON c.id = m.community_id WHERE m.user_id = u.id AND c.deleted_at IS NULL)
		FROM bot b JOIN app_user u ON u.id = b.user_id
		WHERE ` + condition + ` AND u.leaving_at IS NULL AND u.erasing_at IS NULL ORDER BY u.created_at, u.id`)
}

var (
	selectBot    = botsWhere(`b.user_id = $1`)
	selectBotsOf = botsWhere(`b.owner_id = $1`)

	// selectOfferedBot finds the bot $1 if the user $2 may add it to communities.
	selectOfferedBot = botsWhere(`b.user_id = $1 AND (b.is_public OR b.owner_id = $2) AND NOT u.banned
		AND EXISTS (SELECT FROM app_user o WHERE o.id = b.owner_id AND NOT o.banned)`)

	selectBotIDsOf    = query(`SELECT user_id FROM bot WHERE owner_id = $1`)
	selectIsBanned    = query(`SELECT banned FROM app_user WHERE id = $1`)
	selectAnyIsBot    = query(`SELECT EXISTS (SELECT FROM app_user WHERE id = ANY ($1) AND bot)`)
	insertBotSettings = query(`INSERT INTO bot (user_id, owner_id) VALUES ($1, $2)`)

	// insertBotUser gives the bot the storage quota of its owner $4.
	insertBotUser = query(`
		INSERT INTO app_user (id, username, display_name, password_hash, storage_quota_bytes, created_at, bot)
		SELECT $1, $2, $3, '', storage_quota_bytes, $5, true FROM app_user WHERE id = $4
		ON CONFLICT (username) DO NOTHING`)

	updateBotIsPublic = query(`UPDATE bot SET is_public = $2 WHERE user_id = $1`)
	lockBotToken      = query(`SELECT token_hash FROM bot WHERE user_id = $1 FOR NO KEY UPDATE`)
	updateBotToken    = query(`UPDATE bot SET token_hash = $2, token_used_at = NULL WHERE user_id = $1`)

	updateBotTokenUse = query(`
		UPDATE bot SET token_used_at = $3 WHERE user_id = $1 AND token_hash = $2
			AND (token_used_at IS NULL OR token_used_at < $3::timestamptz - interval '1 minute')`)

	selectCommunityBots = query(`
		SELECT ` + publicUserColumns + `, b.owner_id, r.id, r.created_at
		FROM role r JOIN bot b ON b.user_id = r.bot_id JOIN app_user u ON u.id = b.user_id
		WHERE r.community_id = $1 ORDER BY r.created_at, r.id`)

	deleteBotRole = query(`DELETE FROM role WHERE community_id = $1 AND bot_id = ANY ($2)`)
)

var errTooManyBots = protocol.Conflict(protocol.ReasonTooManyBots, fmt.Sprintf("A user can have at most %d bots", protocol.MaxBotsOfUser))

// NewBot describes a bot that a user creates.
type NewBot struct {
	ID        protocol.UserID
	Owner     protocol.UserID
	Name      string
	Usernames []string // the bot gets the first that is free
	At        protocol.Instant
}

// CreateBot stores a bot that has no token yet.
func (db *DB) CreateBot(ctx context.Context, n NewBot) error {
	return TranslateError(db.InTx(ctx, func(tx pgx.Tx) error {
		if _, err := tx.Exec(ctx, lockAccount, n.Owner); err != nil {
			return err
		}
		// The owner's deletion may have begun since the request was authenticated, and would miss this bot.
		if err := refuseIf(ctx, tx, protocol.ErrForbidden, selectIsBanned, n.Owner); err != nil {
			return err
		}
		others, err := Collect(ctx, tx, scanStruct[protocol.Bot], selectBotsOf, n.Owner)
		if err != nil {
			return err
		}
		if len(others) >= protocol.MaxBotsOfUser {
			return errTooManyBots
		}
		if err := storeBotUser(ctx, tx, n); err != nil {
			return err
		}
		if _, err := tx.Exec(ctx, insertBotSettings, n.ID, n.Owner); err != nil {
			return err
		}
		return storeFoldedNamesOf(ctx, tx, n.ID)
	}), "create bot")
}

func storeBotUser(ctx context.Context, tx pgx.Tx, n NewBot) error {
	for _, username := range n.Usernames {
		var isReserved bool
		if err := tx.QueryRow(ctx, selectUsernameReserved, username, n.At).Scan(&isReserved); err != nil {
			return err
		}
		if isReserved {
			continue
		}
		if done, err := tx.Exec(ctx, insertBotUser, n.ID, username, n.Name, n.Owner, n.At); err != nil || done.RowsAffected() > 0 {
			return err
		}
	}
	return violations["app_user_username_key"]
}

// Bot reads a bot. It returns NotFound if there is none.
func (db *DB) Bot(ctx context.Context, id protocol.UserID) (protocol.Bot, error) {
	return readRowOrError(ctx, db, "read bot", protocol.ErrBotNotFound, scanStruct[protocol.Bot], selectBot, id)
}

// OwnBot is Bot, but also returns NotFound for the bots of others.
func (db *DB) OwnBot(ctx context.Context, id, owner protocol.UserID) (protocol.Bot, error) {
	bot, err := db.Bot(ctx, id)
	if err == nil && (bot.OwnerID == nil || *bot.OwnerID != owner) {
		return protocol.Bot{}, protocol.ErrBotNotFound
	}
	return bot, err
}

// OfferedBot is Bot, but also returns NotFound if a user may not add the bot to communities: it is someone else's and not
// public, or it or its owner is banned.
func (db *DB) OfferedBot(ctx context.Context, id, user protocol.UserID) (protocol.Bot, error) {
	return readRowOrError(ctx, db, "read bot", protocol.ErrBotNotFound, scanStruct[protocol.Bot], selectOfferedBot, id, user)
}

// BotsOf lists the bots of a user, the oldest first.
func (db *DB) BotsOf(ctx context.Context, owner protocol.UserID) ([]protocol.Bot, error) {
	return listRows(ctx, db, "list bots", scanStruct[protocol.Bot], selectBotsOf, owner)
}

// BotIDsOf lists the bots of a user, also those that are being deleted.
func (db *DB) BotIDsOf(ctx context.Context, owner protocol.UserID) ([]protocol.UserID, error) {
	return listRows(ctx, db, "list bots", pgx.RowTo[protocol.UserID], selectBotIDsOf, owner)
}

// CommunityBots lists the bots of a community in the order in which they were added.
func (db *DB) CommunityBots(ctx context.Context, community protocol.CommunityID) ([]protocol.CommunityBot, error) {
	return listRows(ctx, db, "list bots of community", scanStruct[protocol.CommunityBot], selectCommunityBots, community)
}

// SetBotIsPublic sets whether others may add a bot to communities.
func (db *DB) SetBotIsPublic(ctx context.Context, bot protocol.UserID, isPublic bool) error {
	return db.exec(ctx, "change bot", updateBotIsPublic, bot, isPublic)
}

// SetBotToken replaces a bot's token. It lists the old one among the ended logins, see SessionsEndedSince.
func (db *DB) SetBotToken(ctx context.Context, bot protocol.UserID, hash protocol.BotTokenHash, now protocol.Instant) error {
	return TranslateError(db.InTx(ctx, func(tx pgx.Tx) error { return replaceBotToken(ctx, tx, bot, hash[:], now) }), "set token of bot")
}

// replaceBotToken leaves the bot without a token if hash is nil.
func replaceBotToken(ctx context.Context, tx pgx.Tx, bot protocol.UserID, hash []byte, now protocol.Instant) error {
	if _, err := tx.Exec(ctx, lockAccount, bot); err != nil {
		return err
	}
	var old []byte
	if err := tx.QueryRow(ctx, lockBotToken, bot).Scan(&old); err != nil {
		return replaceNoRows(err, protocol.ErrBotNotFound)
	}
	b := &pgx.Batch{}
	if old != nil && !bytes.Equal(old, hash) { // equal: the request is a retry
		queueSessionEnd(b, bot, []protocol.SessionID{protocol.BotTokenHash(old).Session()}, now)
	}
	b.Queue(updateBotToken, bot, hash)
	return tx.SendBatch(ctx, b).Close()
}

// RecordBotTokenUse stores when a bot has used its token, unless the stored time is less than a minute ago.
func (db *DB) RecordBotTokenUse(ctx context.Context, bot protocol.UserID, hash protocol.BotTokenHash, now protocol.Instant) error {
	return db.exec(ctx, "record use of bot token", updateBotTokenUse, bot, hash[:], now)
}

// refuseBots returns ErrTargetIsBot if one of the users is a bot.
func refuseBots(ctx context.Context, tx pgx.Tx, users ...protocol.UserID) error {
	return refuseIf(ctx, tx, protocol.ErrTargetIsBot, selectAnyIsBot, users)
}

// queueBotRole adds statements to a batch that store the role of a new member who is a bot.
func queueBotRole(b *pgx.Batch, n NewMember) {
	m := n.Membership
	for _, r := range n.MovedRoles {
		b.Queue(updateRole, roleArgs(m.CommunityID, r)...)
	}
	b.Queue(insertRole, roleArgs(m.CommunityID, *n.BotRole)...)
	b.Queue(insertAssignment, protocol.NewRandomID[protocol.AnyID](), m.UserID, m.CommunityID, n.BotRole.ID)
}
