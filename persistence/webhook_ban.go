package persistence

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// A webhook's URL is shown only to the user who has created or last reset it, which is its created_by. Whether a ban stops it follows
// from the bans themselves, so no way to ban, unban, undo or restore has to change a webhook.

// urlHolders is an SQL expression: the creator of the URL of the webhook w, and their owner if that is a bot.
const urlHolders = `ARRAY[w.created_by, (SELECT owner_id FROM bot WHERE user_id = w.created_by)]`

// isHolderDeleted is an SQL condition on the webhook w. An account that is being deleted is marked as banned, but that stops nothing.
const isHolderDeleted = `(w.created_by IS NULL OR EXISTS (
	SELECT FROM app_user u WHERE u.id = ANY (` + urlHolders + `) AND num_nonnulls(u.leaving_at, u.erasing_at) > 0))`

// isHolderBanned is an SQL condition on the webhook w in the channel c. A community's ban of a bot's owner doesn't count while the bot
// is a member: it has outranked the moderator, or staff have added it again. Placeholders are marked as banned.
const isHolderBanned = `(EXISTS (SELECT FROM community_ban b WHERE b.community_id = c.community_id AND b.user_id = ANY (` + urlHolders + `)
		AND (b.user_id = w.created_by OR NOT EXISTS (SELECT FROM membership WHERE community_id = b.community_id AND user_id = w.created_by))
		AND b.active AND coalesce(b.expires_at > now(), true) AND b.created_at >= ` + bansStopWebhooksSince + `)
	OR EXISTS (SELECT FROM app_user u WHERE u.id = ANY (` + urlHolders + `)
		AND u.banned AND NOT u.placeholder AND u.banned_at >= ` + bansStopWebhooksSince + `))`

const (
	bansStopWebhooksSince = `(SELECT min(bans_stop_webhooks_since) FROM instance_settings)`
	isWebhookStopped      = `CASE WHEN ` + isHolderDeleted + ` THEN w.stopped_at_deletion ELSE ` + isHolderBanned + ` END`
)

func summariesOfWebhooks(condition string) string {
	return query(`
		SELECT w.id, w.name, c.name, w.created_by FROM webhook w JOIN channel c ON c.id = w.channel_id
		WHERE c.deleted_at IS NULL AND w.created_by IS NOT NULL AND ` + condition + ` ORDER BY w.created_at, w.id`)
}

var (
	// recordStoppedWebhooks must run before the deletion of the account $1 begins. Otherwise a banned user could restart their
	// webhooks by deleting it.
	recordStoppedWebhooks = query(`
		UPDATE webhook w SET stopped_at_deletion = NOT stopped_at_deletion FROM channel c
		WHERE c.id = w.channel_id AND w.created_by = ANY ($1::uuid || ARRAY (SELECT user_id FROM bot WHERE owner_id = $1))
			AND w.stopped_at_deletion <> ` + isWebhookStopped)

	selectWebhooksForBan       = summariesOfWebhooks(`c.id = ANY ($1)`)
	selectWebhooksForServerBan = summariesOfWebhooks(`
		w.created_by = ANY ($1::uuid[] || ARRAY (SELECT user_id FROM bot WHERE owner_id = ANY ($1)))
		AND ($3 OR ` + readsChannel("$2", "c.id") + `)`)
)

// WebhooksForBan lists the webhooks of some channels that a ban can stop, the oldest first.
func (db *DB) WebhooksForBan(ctx context.Context, channels []protocol.ChannelID) ([]protocol.WebhookSummary, error) {
	return listRows(ctx, db, "list webhooks for a ban", scanStruct[protocol.WebhookSummary], selectWebhooksForBan, channels)
}

// WebhooksForServerBan lists the webhooks of some users and their bots in the channels that the caller can read, the oldest first.
func (db *DB) WebhooksForServerBan(ctx context.Context, by protocol.Caller, users []protocol.UserID) ([]protocol.WebhookSummary, error) {
	return listRows(ctx, db, "list webhooks for a server ban", scanStruct[protocol.WebhookSummary], selectWebhooksForServerBan,
		users, by.UserID, by.Owner)
}
