package persistence

import (
	"context"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// storableDetail shortens a text about a request, and removes what Postgres can't store.
func storableDetail(text string) string {
	const maxBytes = 500
	return strings.ReplaceAll(strings.ToValidUTF8(text[:min(len(text), maxBytes)], ""), "\x00", "")
}

var (
	// insertWebhookDelivery also deletes all earlier deliveries but the newest $9. It does nothing for a deleted webhook.
	insertWebhookDelivery = query(`
		WITH trimmed AS (
			DELETE FROM webhook_delivery WHERE webhook_id = $1 AND id IN (
				SELECT id FROM webhook_delivery WHERE webhook_id = $1 AND id IN (
					SELECT id FROM webhook_delivery WHERE webhook_id = $1 ORDER BY id DESC OFFSET $9) FOR UPDATE SKIP LOCKED)
		)
		INSERT INTO webhook_delivery (webhook_id, id, received_at, format, status, detail, message_id, sender_id)
		SELECT id, $2, $3, $4, $5, $6, $7, nullif($8, '') FROM webhook WHERE id = $1 FOR KEY SHARE`)

	selectWebhookDeliveries = query(`
		SELECT received_at, format, status, detail, message_id FROM webhook_delivery WHERE webhook_id = $1 ORDER BY id DESC LIMIT $2`)

	selectWasDelivered = query(`SELECT EXISTS (SELECT FROM webhook_delivery WHERE webhook_id = $1 AND sender_id = $2)`)

	sweepWebhookDeliveries = query(`
		DELETE FROM webhook_delivery WHERE (webhook_id, id) IN (
			SELECT webhook_id, id FROM webhook_delivery WHERE received_at < $1 LIMIT $2 FOR UPDATE SKIP LOCKED)`)
)

// RecordWebhookDelivery adds a delivery to the last ones of a webhook. senderID is what WasDelivered finds; it may be empty.
func (db *DB) RecordWebhookDelivery(ctx context.Context, webhook protocol.WebhookID, d protocol.WebhookDelivery, senderID string) error {
	return db.exec(ctx, "record delivery of webhook", insertWebhookDelivery, webhook, protocol.NewID[protocol.AnyID](),
		d.At, d.Format, d.Status, storableDetail(d.Detail), d.MessageID, senderID, protocol.MaxWebhookDeliveries-1)
}

// WebhookDeliveries lists the last deliveries of a webhook, the newest first.
func (db *DB) WebhookDeliveries(ctx context.Context, webhook protocol.WebhookID) ([]protocol.WebhookDelivery, error) {
	return listRows(ctx, db, "list deliveries of webhook", scanStruct[protocol.WebhookDelivery], selectWebhookDeliveries,
		webhook, protocol.MaxWebhookDeliveries)
}

// WasDelivered reports whether one of the last deliveries of a webhook was recorded with this ID of its sender.
func (db *DB) WasDelivered(ctx context.Context, webhook protocol.WebhookID, senderID string) (bool, error) {
	return readValueOrZero[bool](ctx, db, "look for a delivery of webhook", selectWasDelivered, webhook, senderID)
}

// SweepWebhookDeliveries deletes deliveries that are older than protocol.WebhookDeliveryTime. It returns true if there may be more.
func (db *DB) SweepWebhookDeliveries(ctx context.Context, now protocol.Instant) (more bool, err error) {
	tag, err := db.pool.Exec(ctx, sweepWebhookDeliveries, now-protocol.Instant(protocol.WebhookDeliveryTime/time.Millisecond), sweepBatch)
	return tag.RowsAffected() == sweepBatch, TranslateError(err, "sweep deliveries of webhooks")
}
