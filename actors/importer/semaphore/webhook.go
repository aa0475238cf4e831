package semaphore

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

var webhooks = table{name: "Webhook", kind: kindWebhook, into: importdb.Webhooks, order: oldestFirst, columns: []column{
	{"channelId", foreignKey}, {"name", webhookName}, {"avatarUrl", textUpTo(protocol.MaxEmbedURL)}, {"tokenHash", webhookTokenHash},
	{"createdBy", foreignKey}, {"createdAt", pastTime},
}}

func webhookName(v value) *string {
	given := protocol.ValueOr(v.text, "")
	name := cmp.Or(rules.FitExtra(protocol.MessageExtra{Name: given, Bot: true}).Name, "Webhook")
	if name != given {
		v.change("its name is not valid here: changed")
	}
	return &name
}

func webhookTokenHash(v value) *string {
	text := protocol.ValueOr(v.text, "")
	if hash, err := hex.DecodeString(text); err != nil || len(hash) != sha256.Size {
		v.refuse("the hash of its token is not valid")
	}
	return new(`\x` + text)
}

// selectWebhookName returns an SQL expression for a row of Message: the name of the webhook that has sent it, or NULL.
func (s *source) selectWebhookName() string {
	if !s.columns["Message"]["webhookId"] || !s.columns["Webhook"]["name"] {
		return "(NULL)"
	}
	return `(SELECT w.name FROM "Webhook" w WHERE w.id = t."webhookId")`
}
