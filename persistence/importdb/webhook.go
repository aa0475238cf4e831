package importdb

import "github.com/rookery-chat/rookery/protocol"

// Webhooks are those of Semaphore Chat. They keep their IDs and the hashes of their tokens, and so their URLs.
var Webhooks = newCheckedTable("webhook", nil, []rowCheck{
	atMost(protocol.MaxWebhooks, "webhook", "its channel has too many", "channel_id"),
}, reference("channel_id", "channel", mustBeImported), column("name", "text"), column("avatar_url", "text"), column("token_hash", "bytea"),
	reference("created_by", "app_user", mayBeMissing), column("created_at", "timestamptz"), computed("style", `'`+protocol.WebhookSemaphore+`'`))
