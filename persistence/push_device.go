package persistence

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	deleteOwnSubscription = query(`DELETE FROM push_subscription WHERE id = $1 AND user_id = $2`)
	selectSubscriber      = query(`SELECT user_id FROM push_subscription WHERE id = $1`)

	errNoSubscription = protocol.NotFound(protocol.ReasonNotFound, "Push subscription not found")
)

// RemovePushSubscription deletes a subscription. It returns NotFound if the user has no such subscription.
func (db *DB) RemovePushSubscription(ctx context.Context, user protocol.UserID, id protocol.AnyID) error {
	return TranslateError(execExpectingChange(ctx, db.pool, errNoSubscription, deleteOwnSubscription, id, user), "delete push subscription")
}

// PushSubscriber returns the user of a subscription, or zero if there is no such subscription.
func (db *DB) PushSubscriber(ctx context.Context, subscription protocol.AnyID) (protocol.UserID, error) {
	return readValueOrZero[protocol.UserID](ctx, db, "find push subscription", selectSubscriber, subscription)
}
