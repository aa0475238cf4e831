package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var selectLockedOut = query(`
	SELECT NOT ` + hasSSOLogin + `
		AND (` + mustUseSSO + ` OR u.password_hash = '' AND NOT EXISTS (SELECT FROM passkey WHERE user_id = u.id AND domain = $2))
	FROM app_user u WHERE u.id = $1`)

var errLastWayIn = protocol.Conflict(protocol.ReasonLastLoginMethod, "This is your only way to log in. Add another one first.")

// keepWayIn fails if a transaction has removed a user's last way to log in. The transaction must have run lockAccount, or two
// of them could each remove one of the last two. Passkeys count only if they belong to the server's current domain.
func keepWayIn(ctx context.Context, tx pgx.Tx, user protocol.UserID, passkeyDomain string) error {
	return refuseIf(ctx, tx, errLastWayIn, selectLockedOut, user, passkeyDomain)
}
