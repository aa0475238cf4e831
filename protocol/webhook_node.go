package protocol

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
)

// WebhookGrant lets the edge read the webhooks of some channels.
type WebhookGrant struct {
	Community CommunityID `json:"c"`
	Channels  []ChannelID `json:"h"`
}

// WebhookToken is a new token of a webhook. The edge creates it.
type WebhookToken struct {
	Text string `json:"-" cbor:"-"` // stays on the edge's node
	Hash []byte `json:"h"`
	Salt []byte `json:"s"` // from which the server can derive Text again; nil: it can't
}

// DeriveWebhookToken returns the token that follows from the server's key and a WebhookToken.Salt.
func DeriveWebhookToken(key, salt []byte) string {
	mac := hmac.New(sha256.New, key)
	mac.Write(salt)
	return WebhookTokenPrefix + hex.EncodeToString(mac.Sum(nil))
}

// HashWebhookToken returns what is stored of a token. Semaphore Chat has the same hash, so imported URLs keep working.
func HashWebhookToken(token string) []byte {
	sum := sha256.Sum256([]byte(token))
	return sum[:]
}

// WebhookAuthor is a webhook as the caller of an operation.
type WebhookAuthor struct {
	ID               WebhookID `json:"i"`
	Channel          ChannelID `json:"c"`
	Name             string    `json:"n"` // a request can choose another one for its message
	AvatarID         *FileID   `json:"a"`
	MentionsEveryone bool      `json:"e"`
	Bot              *UserID   `json:"b,omitempty"` // that has created the token
}

// Caller returns the caller with which the webhook runs operations. No user has its UserID.
func (w *Webhook) Caller() Caller {
	return Caller{UserID: UserID(w.ID), Webhook: &WebhookAuthor{
		ID: w.ID, Channel: w.ChannelID, Name: w.Name, AvatarID: w.AvatarID, MentionsEveryone: w.MentionsEveryone,
	}}
}

// webhookOperations are all that the caller of a webhook may run. The edge lets it name only its own messages, and itself.
var webhookOperations = map[string]bool{
	MessageSend.Name: true, ThreadReply.Name: true, PostCreate.Name: true, MessageFind.Name: true, MessageEdit.Name: true, MessageDelete.Name: true,
	FileUpload.Name: true, FileGet.Name: true, WebhookUpdate.Name: true, WebhookDelete.Name: true,
}

// AllowsWebhooks reports whether the caller of a webhook may run the operation.
func (o *Operation) AllowsWebhooks() bool { return webhookOperations[o.Name] }

// IsFromWebhook reports whether a webhook has sent the message.
func (m *Message) IsFromWebhook(id WebhookID) bool {
	return m.Extra != nil && m.Extra.WebhookID != nil && *m.Extra.WebhookID == id
}

// Webhook returns the webhook that has sent the message, or nil. e may be nil.
func (e *MessageExtra) Webhook() *MessageWebhook {
	if e == nil || e.WebhookID == nil {
		return nil
	}
	w := &MessageWebhook{ID: *e.WebhookID, Name: e.Name}
	if e.AvatarID != nil {
		w.AvatarURL = new("/api/file/" + e.AvatarID.String())
	}
	return w
}
