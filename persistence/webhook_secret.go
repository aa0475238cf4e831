package persistence

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

const webhookSecretPurpose = "webhook secret"

var (
	selectPlainWebhookSecrets = query(`SELECT id, signing_secret FROM webhook WHERE signing_secret IS NOT NULL`)
	replacePlainWebhookSecret = query(`UPDATE webhook SET signing_secret = NULL, encrypted_secret = $3 WHERE id = $1 AND signing_secret = $2`)
)

// WebhookSecret returns the secret with which GitHub signs its events. The webhook must have one.
func (db *DB) WebhookSecret(w *StoredWebhook) (string, error) {
	secret, err := db.Decrypt(webhookSecretPurpose, w.ID.String(), w.EncryptedSecret)
	return string(secret), err
}

func (db *DB) encryptWebhookSecret(id protocol.WebhookID, secret *string) ([]byte, error) {
	if secret == nil {
		return nil, nil
	}
	return db.Encrypt(webhookSecretPurpose, id.String(), []byte(*secret))
}

// encryptWebhookSecrets encrypts the secrets that earlier versions stored as plain text.
func (db *DB) encryptWebhookSecrets(ctx context.Context) error {
	secrets, err := CollectMap[protocol.WebhookID, string](ctx, db.pool, selectPlainWebhookSecrets)
	if err != nil {
		return TranslateError(err, "read webhook secrets")
	}
	for id, secret := range secrets {
		encrypted, err := db.encryptWebhookSecret(id, &secret)
		if err != nil {
			return err
		}
		if err := db.exec(ctx, "encrypt webhook secret", replacePlainWebhookSecret, id, secret, encrypted); err != nil {
			return err
		}
	}
	return nil
}
