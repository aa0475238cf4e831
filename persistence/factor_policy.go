package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

const factorRequired = `EXISTS (SELECT FROM instance_settings WHERE two_factor_required)`

// lacksFactor is an SQL condition: protocol.FactorPolicy suspends the privileges of a user. For a bot, its owner's factor
// counts. Requests carry the result in protocol.Caller, and a statement that grants a privilege by itself must check it.
func lacksFactor(user string) string {
	return `(` + factorRequired + ` AND (SELECT factor.user_id FROM two_factor factor
		WHERE factor.user_id = coalesce((SELECT bot.owner_id FROM bot WHERE bot.user_id = ` + user + `), ` + user + `)) IS NULL)`
}

var (
	selectFactorPolicy = query(`SELECT ` + factorRequired)
	selectLacksFactor  = query(`SELECT ` + lacksFactor("$1"))
	setFactorPolicy    = query(`UPDATE instance_settings SET two_factor_required = $1`)

	selectMeetingFactorPolicy = query(`SELECT u.id FROM unnest($1::uuid[]) u (id) WHERE NOT ` + lacksFactor("u.id"))

	selectUserWithBots = query(`SELECT $1::uuid UNION ALL SELECT user_id FROM bot WHERE owner_id = $1`)

	selectHasPrivilegedRole = query(`
		SELECT u.role = 'OWNER' OR EXISTS (
			SELECT FROM role_assignment a JOIN role r ON r.id = a.role_id
			WHERE a.user_id = ANY (ARRAY (` + selectUserWithBots + `)) AND r.actions && $2::text[]
				AND (r.community_id IS NULL OR ` + isLiveCommunity("r.community_id") + `))
		FROM app_user u WHERE u.id = $1`)
)

// FactorPolicy reads the server's rule for second factors.
func (db *DB) FactorPolicy(ctx context.Context) (protocol.FactorPolicy, error) {
	return readRowOrZero(ctx, db, "read two-factor policy", scanStruct[protocol.FactorPolicy], selectFactorPolicy)
}

// SetFactorPolicy stores the server's rule for second factors.
func (db *DB) SetFactorPolicy(ctx context.Context, policy protocol.FactorPolicy) error {
	err := db.InTx(ctx, func(tx pgx.Tx) error {
		_, err := tx.Exec(ctx, setFactorPolicy, policy.Required)
		return err
	})
	return TranslateError(err, "store two-factor policy")
}

// LacksFactor returns protocol.Caller.LacksFactor for a user or bot who isn't the caller.
func (db *DB) LacksFactor(ctx context.Context, user protocol.UserID) (bool, error) {
	return readValueOrZero[bool](ctx, db, "check two-factor policy", selectLacksFactor, user)
}

// MeetingFactorPolicy returns those of the users and bots whose privileges the policy doesn't suspend.
func (db *DB) MeetingFactorPolicy(ctx context.Context, users []protocol.UserID) ([]protocol.UserID, error) {
	return listRows(ctx, db, "check two-factor policy", pgx.RowTo[protocol.UserID], selectMeetingFactorPolicy, users)
}

// UserWithBots lists a user and the bots that the user owns.
func (db *DB) UserWithBots(ctx context.Context, user protocol.UserID) ([]protocol.UserID, error) {
	return listRows(ctx, db, "list bots of user", pgx.RowTo[protocol.UserID], selectUserWithBots, user)
}

// HasPrivilegedRole reports whether a user or one of their bots has a role that the policy restricts. It only decides who
// is reminded to add a factor, and ignores overrides.
func (db *DB) HasPrivilegedRole(ctx context.Context, user protocol.UserID) (bool, error) {
	return readValueOrZero[bool](ctx, db, "look for privileged role", selectHasPrivilegedRole, user, protocol.ActionsNeedingFactor.Names())
}
