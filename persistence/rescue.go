package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	deleteResetsMadeBy = query(`DELETE FROM password_reset WHERE created_by = $1 AND used_at IS NULL AND NOT from_command_line`)
	deleteClaimsMadeBy = query(`
		DELETE FROM placeholder_claim c USING app_user u WHERE c.created_by = $1 AND u.id = c.user_id AND u.placeholder`)
	deleteIdentitiesOf = query(`DELETE FROM sso_identity WHERE user_id = $1`)
)

// RescueAccount removes everything with which someone could log in to an account or act through it: the password, second
// factors, the email address, linked accounts, sessions, the tokens of its bots, and the links that it has made for others.
// A user who must use single sign-on keeps their linked accounts, because they can't get a reset link. It returns the bots.
func (db *DB) RescueAccount(ctx context.Context, user protocol.UserID, now protocol.Instant) (bots []protocol.UserID, err error) {
	err = db.InTx(ctx, func(tx pgx.Tx) error {
		if err := execExpectingChange(ctx, tx, errNoUser, lockAccount, user); err != nil {
			return err
		}
		if err := refuseBots(ctx, tx, user); err != nil {
			return err
		}
		var mustUseSSO bool
		if err := tx.QueryRow(ctx, selectMustUseSSO, user).Scan(&mustUseSSO); err != nil {
			return err
		}
		b := &pgx.Batch{}
		b.Queue(setPassword, user, "") // which no password matches
		b.Queue(disableTwoFactor, user)
		b.Queue(deleteResetsMadeBy, user)
		b.Queue(deleteClaimsMadeBy, user)
		if !mustUseSSO {
			b.Queue(deleteIdentitiesOf, user)
		}
		queueList(b, &bots, pgx.RowTo[protocol.UserID], selectBotIDsOf, user)
		if err := tx.SendBatch(ctx, b).Close(); err != nil {
			return err
		}
		for _, bot := range bots {
			if err := replaceBotToken(ctx, tx, bot, nil, now); err != nil {
				return err
			}
		}
		if err := db.removeEmail(ctx, tx, user); err != nil {
			return err
		}
		return revokeOldAccess(ctx, tx, PasswordChange{User: user, At: now})
	})
	return bots, TranslateError(err, "rescue account")
}
