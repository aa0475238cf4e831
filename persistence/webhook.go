package persistence

import (
	"context"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// liveWebhooks selects the fields of StoredWebhook, of the webhooks whose channel exists. It ends in a WHERE clause.
const liveWebhooks = `
	SELECT w.id, w.channel_id, c.community_id, w.name, w.avatar_file_id, w.avatar_url, w.style, w.created_by, w.created_at,
		w.mentions_everyone, num_nonnulls(w.signing_secret, w.encrypted_secret) > 0, ` + isWebhookStopped + `,
		'', '', w.token_hash, w.token_salt, w.encrypted_secret
	FROM webhook w JOIN channel c ON c.id = w.channel_id JOIN community co ON co.id = c.community_id
	WHERE c.deleted_at IS NULL AND co.deleted_at IS NULL`

var (
	selectWebhook        = query(liveWebhooks + ` AND w.id = $1`)
	selectWebhookByToken = query(liveWebhooks + ` AND w.token_hash = $1`)
	selectWebhooks       = query(liveWebhooks + ` AND w.channel_id = ANY ($1) ORDER BY w.created_at, w.id`)

	// lockWebhookChannel keeps two changes from filling the last free place of a channel together.
	lockWebhookChannel   = query(`SELECT type = 'VOICE' FROM channel WHERE id = $1 AND community_id = $2 AND deleted_at IS NULL FOR NO KEY UPDATE`)
	selectHasMaxWebhooks = query(`SELECT count(*) >= $3 FROM webhook WHERE channel_id = $1 AND id <> $2`)
	lockWebhookAvatar    = query(`
		SELECT resource_type = 'MESSAGE_AVATAR' AND community_id IS NOT DISTINCT FROM $2 FROM file WHERE id = $1 AND deleted_at IS NULL FOR SHARE`)

	insertWebhook = query(`
		INSERT INTO webhook (id, channel_id, name, avatar_file_id, avatar_url, style, created_by, created_at, token_hash, token_salt)
		VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10) ON CONFLICT (id) DO NOTHING`)
	updateWebhook = query(`
		UPDATE webhook SET name = coalesce($3, name), avatar_file_id = CASE WHEN $4 THEN $5 ELSE avatar_file_id END,
			mentions_everyone = coalesce($6, mentions_everyone), encrypted_secret = CASE WHEN $7 THEN $8 ELSE encrypted_secret END,
			channel_id = coalesce($9, channel_id)
		WHERE id = $1 AND channel_id = $2`)
	renewWebhook = query(`
		UPDATE webhook SET token_hash = $3, token_salt = $4, created_by = $5, mentions_everyone = mentions_everyone AND $6
		WHERE id = $1 AND channel_id = $2`)
	lockIsBotsOwnWebhook = query(`
		SELECT EXISTS (SELECT FROM bot WHERE user_id = $3 AND user_id = w.created_by)
		FROM webhook w WHERE id = $1 AND channel_id = $2 FOR UPDATE`)
)

var (
	errTooManyWebhooks = protocol.Conflict(protocol.ReasonTooManyWebhooks, fmt.Sprintf("A channel can have at most %d webhooks", protocol.MaxWebhooks))
	errVoiceWebhook    = protocol.BadRequest(protocol.ReasonBadRequest, "A voice channel can't have webhooks")
	errNoWebhookAvatar = protocol.BadRequest(protocol.ReasonUploadTargetNotAllowed, "The file was not uploaded as an avatar in this community")
)

// StoredWebhook is a webhook with what only the server may know.
type StoredWebhook struct {
	protocol.Webhook
	TokenHash, TokenSalt []byte
	EncryptedSecret      []byte // see DB.WebhookSecret
}

// Webhook reads a webhook. It returns protocol.ErrWebhookNotFound also if its channel was deleted.
func (db *DB) Webhook(ctx context.Context, id protocol.WebhookID) (StoredWebhook, error) {
	return readRowOrError(ctx, db, "read webhook", protocol.ErrWebhookNotFound, scanStruct[StoredWebhook], selectWebhook, id)
}

// WebhookWithToken is Webhook for the webhook that has a token.
func (db *DB) WebhookWithToken(ctx context.Context, token string) (StoredWebhook, error) {
	return readRowOrError(ctx, db, "read webhook", protocol.ErrWebhookNotFound, scanStruct[StoredWebhook], selectWebhookByToken,
		protocol.HashWebhookToken(token))
}

// Webhooks lists the webhooks of some channels, the oldest first.
func (db *DB) Webhooks(ctx context.Context, channels []protocol.ChannelID) ([]StoredWebhook, error) {
	return listRows(ctx, db, "list webhooks", scanStruct[StoredWebhook], selectWebhooks, channels)
}

// CreateWebhook stores a webhook, unless an earlier attempt has.
func (db *DB) CreateWebhook(ctx context.Context, lease Lease, w protocol.Webhook, token protocol.WebhookToken) (protocol.Webhook, error) {
	return db.changeWebhook(ctx, lease, "create webhook", w.ID, func(tx pgx.Tx) error {
		if _, err := tx.Exec(ctx, lockAccountShared, w.CreatedBy); err != nil { // before the file, to avoid a deadlock
			return err
		}
		if err := checkWebhookChannel(ctx, tx, w.ID, w.CommunityID, w.ChannelID); err != nil {
			return err
		}
		if err := checkWebhookAvatar(ctx, tx, w.CommunityID, w.AvatarID); err != nil {
			return err
		}
		_, err := tx.Exec(ctx, insertWebhook, w.ID, w.ChannelID, w.Name, w.AvatarID, w.AvatarURL, w.Style, w.CreatedBy, w.CreatedAt, token.Hash, token.Salt)
		return err
	})
}

// UpdateWebhook changes a webhook of a channel in a community.
func (db *DB) UpdateWebhook(ctx context.Context, lease Lease, community protocol.CommunityID, u protocol.UpdateWebhook) (protocol.Webhook, error) {
	return db.changeWebhook(ctx, lease, "update webhook", u.WebhookID, func(tx pgx.Tx) error {
		if u.NewChannelID != nil {
			if err := checkWebhookChannel(ctx, tx, u.WebhookID, community, *u.NewChannelID); err != nil {
				return err
			}
		}
		if err := checkWebhookAvatar(ctx, tx, community, u.AvatarID.Value); err != nil {
			return err
		}
		secret, err := db.encryptWebhookSecret(u.WebhookID, u.Secret.Value)
		if err != nil {
			return err
		}
		return execOnWebhook(ctx, tx, updateWebhook, u.WebhookID, u.ChannelID, u.Name, u.AvatarID.Given, u.AvatarID.Value,
			u.MentionsEveryone, u.Secret.Given, secret, u.NewChannelID)
	})
}

// RenewWebhook replaces the token of a webhook with one that a user has created. The webhook goes on mentioning everyone
// only if that user may.
func (db *DB) RenewWebhook(ctx context.Context, lease Lease, r protocol.RenewWebhook, by protocol.UserID, mayMentionEveryone bool) (protocol.Webhook, error) {
	return db.changeWebhook(ctx, lease, "renew webhook", r.WebhookID, func(tx pgx.Tx) error {
		return execOnWebhook(ctx, tx, renewWebhook, r.WebhookID, r.ChannelID, r.Token.Hash, r.Token.Salt, by, mayMentionEveryone)
	})
}

// DeleteWebhook moves the target of an item to the trash, without its deliveries. Its avatar stays, because its messages show it.
// What a bot deletes of its own is final.
func (db *DB) DeleteWebhook(ctx context.Context, lease Lease, item *TrashItemRow) error {
	return db.fencedTx(ctx, lease, "delete webhook", func(tx pgx.Tx) error {
		var isFinal bool
		if err := tx.QueryRow(ctx, lockIsBotsOwnWebhook, item.Target, item.Channel, item.By).Scan(&isFinal); err != nil {
			return replaceNoRows(err, protocol.ErrWebhookNotFound)
		}
		b := &pgx.Batch{}
		if isFinal {
			b.Queue(trashObjects[item.Kind].remove, item.Target)
		} else {
			queueTrashObject(b, item)
		}
		return tx.SendBatch(ctx, b).Close()
	})
}

// changeWebhook runs change in a transaction, and returns the webhook as it is then.
func (db *DB) changeWebhook(ctx context.Context, lease Lease, operation string, id protocol.WebhookID, change func(pgx.Tx) error) (protocol.Webhook, error) {
	var w StoredWebhook
	err := db.fencedTx(ctx, lease, operation, func(tx pgx.Tx) error {
		if err := change(tx); err != nil {
			return err
		}
		return replaceNoRows(tx.QueryRow(ctx, selectWebhook, id).Scan(fieldPointers(&w)...), protocol.ErrWebhookNotFound)
	})
	return w.Webhook, err
}

func execOnWebhook(ctx context.Context, tx pgx.Tx, sql string, args ...any) error {
	tag, err := tx.Exec(ctx, sql, args...)
	if err == nil && tag.RowsAffected() == 0 {
		return protocol.ErrWebhookNotFound
	}
	return err
}

// checkWebhookChannel returns an error unless a channel of the community can take the webhook.
func checkWebhookChannel(ctx context.Context, tx pgx.Tx, id protocol.WebhookID, community protocol.CommunityID, channel protocol.ChannelID) error {
	var isVoice bool
	if err := tx.QueryRow(ctx, lockWebhookChannel, channel, community).Scan(&isVoice); err != nil {
		return replaceNoRows(err, protocol.NotFound(protocol.ReasonChannelNotFound, "Channel not found"))
	}
	if isVoice {
		return errVoiceWebhook
	}
	return refuseIf(ctx, tx, errTooManyWebhooks, selectHasMaxWebhooks, channel, id, protocol.MaxWebhooks)
}

func checkWebhookAvatar(ctx context.Context, tx pgx.Tx, community protocol.CommunityID, avatar *protocol.FileID) error {
	if avatar == nil {
		return nil
	}
	var isAvatar bool
	if err := tx.QueryRow(ctx, lockWebhookAvatar, avatar, community).Scan(&isAvatar); err != nil {
		return replaceNoRows(err, protocol.ErrFileNotFound)
	}
	if !isAvatar {
		return errNoWebhookAvatar
	}
	return nil
}

// senderOf returns an SQL subquery with the columns id, username, display_name and avatar_file_id: of a user, or, if that is
// null, of the webhook that has sent a message. It has no row for the message of a deleted account.
func senderOf(user, message string) string {
	return `(SELECT id, username, display_name, avatar_file_id FROM app_user WHERE id = ` + user + `
		UNION ALL SELECT (extra ->> 'webhookId')::uuid, coalesce(extra ->> 'name', ''), NULL, (extra ->> 'avatarId')::uuid FROM message
		WHERE ` + user + ` IS NULL AND id = ` + message + ` AND extra ->> 'webhookId' IS NOT NULL)`
}

// The files that a webhook uploads have no uploader, and belong to its community. Those of a community share one quota,
// which is that of a new user.

// webhookCommunity returns an SQL expression: the community of a webhook, or null.
func webhookCommunity(id string) string {
	return `(SELECT c.community_id FROM webhook w JOIN channel c ON c.id = w.channel_id WHERE w.id = ` + id + `)`
}

// webhookQuotaLeft is an SQL expression: how many more bytes the webhooks of the community home.id may store.
const webhookQuotaLeft = `coalesce((SELECT max(default_storage_quota_bytes) FROM instance_settings), 53687091200)
	- (SELECT coalesce(sum(size), 0)::bigint FROM file WHERE community_id = home.id AND uploaded_by IS NULL AND deleted_at IS NULL)`

// insertWebhookFile is insertFile for the webhook $7. Simultaneous uploads can exceed the quota together.
var insertWebhookFile = query(`
	INSERT INTO file (id, filename, mime_type, file_type, size, checksum, uploaded_at, resource_type, community_id,
		storage_type, storage_path, width, height)
	SELECT $1, $2, $3, $4, $5, $6, $8, $9, home.id, $10, $11, $12, $13
	FROM (SELECT ` + webhookCommunity("$7") + ` AS id) AS home WHERE home.id IS NOT NULL AND $5 <= ` + webhookQuotaLeft + `
		AND NOT EXISTS (SELECT FROM quarantine_checksum WHERE checksum = $6)
	ON CONFLICT (id) DO NOTHING`)

// StoreFetchedAvatar stores the row of an image whose bytes are at path, unless another node has or the quota is used up.
func (db *DB) StoreFetchedAvatar(ctx context.Context, webhook protocol.WebhookID, f protocol.File, path string) (exists bool, err error) {
	err = db.exec(ctx, "store avatar of webhook", insertWebhookFile, f.ID, f.Filename, f.MimeType, "IMAGE", f.Size, f.Checksum, webhook,
		time.Now(), protocol.FileMessageAvatar, f.StorageType, path, f.Width, f.Height)
	if err != nil {
		return false, err
	}
	stored, err := db.FileSummary(ctx, f.ID)
	return !stored.ID.IsZero(), err
}
