package persistence

import (
	"cmp"
	"context"
	"crypto/rand"
	"strconv"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// SQL conditions about the user u.
const (
	// hasSSOLogin: the account is linked to an enabled provider.
	hasSSOLogin = `EXISTS (SELECT FROM sso_identity i JOIN sso_provider p ON p.issuer = i.issuer AND p.enabled WHERE i.user_id = u.id)`

	// mustUseSSO: passwords and passkeys don't log the user in. Owners are exempt, so that they can repair a provider.
	mustUseSSO = `(u.role <> 'OWNER' AND EXISTS (SELECT FROM instance_settings WHERE sso_required))`
)

var (
	selectMustUseSSO = query(`SELECT ` + mustUseSSO + ` FROM app_user u WHERE u.id = $1`)

	selectIdentities = query(`
		SELECT i.id, CASE WHEN p.enabled THEN p.id END, coalesce(p.name, i.issuer), i.account_name, i.created_at
		FROM sso_identity i LEFT JOIN sso_provider p ON p.issuer = i.issuer WHERE i.user_id = $1 ORDER BY i.created_at, i.id`)

	touchIdentity = query(`UPDATE sso_identity SET account_name = $3 WHERE issuer = $1 AND subject = $2 RETURNING id, user_id`)

	insertIdentity = query(`
		INSERT INTO sso_identity (id, user_id, issuer, subject, account_name, created_at) VALUES ($1, $2, $3, $4, $5, $6)`)

	deleteIdentity = query(`
		DELETE FROM sso_identity i WHERE i.id = $1 AND i.user_id = $2
		RETURNING coalesce((SELECT p.name FROM sso_provider p WHERE p.issuer = i.issuer), i.issuer)`)

	// selectFreeUsername returns the first of the names $1 that is free at the time $2. The name of a placeholder is free for
	// the holder of its claim link, whose token has the hash $3.
	selectFreeUsername = query(`
		SELECT n.name FROM unnest($1::text[]) WITH ORDINALITY AS n (name, position)
		WHERE NOT EXISTS (SELECT FROM app_user u WHERE u.username = n.name
				AND NOT EXISTS (SELECT FROM placeholder_claim c WHERE c.user_id = u.id AND c.token_hash = $3))
			AND NOT ` + isReservedUsername("n.name", "$2") + `
		ORDER BY n.position LIMIT 1`)

	selectEmailInUse = query(`
		SELECT EXISTS (SELECT FROM confirmed_email WHERE folded_address = $2), EXISTS (SELECT FROM app_user WHERE email IN ($1, $2))`)

	setSSODisplayName = query(`
		UPDATE app_user u SET display_name = coalesce(nullif($2, ''), display_name)
		WHERE u.id = $1 RETURNING ` + publicUserColumns)

	exportIdentities = query(`
		SELECT json_build_object('issuer', issuer, 'subject', subject, 'accountName', account_name, 'roleIds', role_ids,
			'createdAt', ` + iso("created_at") + `)
		FROM sso_identity WHERE user_id = $1 ORDER BY created_at, id`)
)

var (
	errNoIdentity    = protocol.NotFound(protocol.ReasonNotFound, "Linked account not found")
	errAccountExists = protocol.Conflict(protocol.ReasonSSOAccountExists,
		"An account with your email address exists. Log in to it, and link the identity provider in its settings")
)

// CheckLocalLogin returns ErrSSORequired if a user may not log in with a password or passkey.
func (db *DB) CheckLocalLogin(ctx context.Context, user protocol.UserID) error {
	mustUse, err := readValueOrZero[bool](ctx, db, "check whether single sign-on is required", selectMustUseSSO, user)
	if mustUse {
		return protocol.ErrSSORequired
	}
	return err
}

// Identity names a link between an account and an account at an identity provider.
type Identity struct {
	ID   protocol.AnyID
	User protocol.UserID
}

// SSOIdentities lists the identities of a user, oldest first.
func (db *DB) SSOIdentities(ctx context.Context, user protocol.UserID) ([]protocol.SSOIdentity, error) {
	return listRows(ctx, db, "list linked accounts", scanStruct[protocol.SSOIdentity], selectIdentities, user)
}

// UseIdentity finds the identity of a profile and updates its account name. It returns the zero Identity if there is none.
func (db *DB) UseIdentity(ctx context.Context, p protocol.SSOProfile) (Identity, error) {
	return readRowOrZero(ctx, db, "find linked account", scanStruct[Identity], touchIdentity, p.Issuer, p.Subject, p.AccountName)
}

// LinkIdentity stores an identity. It returns Conflict if the profile is linked already, or the user has one of its issuer.
func (db *DB) LinkIdentity(ctx context.Context, i Identity, p protocol.SSOProfile, at protocol.Instant) error {
	return db.exec(ctx, "link account", insertIdentity, i.ID, i.User, p.Issuer, p.Subject, p.AccountName, at)
}

// UnlinkIdentity deletes an identity, unless it is the user's last way to log in. It returns the name of its provider.
func (db *DB) UnlinkIdentity(ctx context.Context, i Identity, passkeyDomain string) (providerName string, err error) {
	err = db.InTx(ctx, func(tx pgx.Tx) error { return unlinkIdentity(ctx, tx, i, passkeyDomain, &providerName) })
	return providerName, TranslateError(err, "unlink account")
}

// CheckUnlink returns the error that UnlinkIdentity would return, and changes nothing.
func (db *DB) CheckUnlink(ctx context.Context, i Identity, passkeyDomain string) error {
	tx, err := db.pool.Begin(ctx)
	if err == nil {
		err = unlinkIdentity(ctx, tx, i, passkeyDomain, new(string))
		_ = tx.Rollback(ctx) // a failure closes the connection, which rolls back too
	}
	return TranslateError(err, "check linked account")
}

func unlinkIdentity(ctx context.Context, tx pgx.Tx, i Identity, passkeyDomain string, providerName *string) error {
	if _, err := tx.Exec(ctx, lockAccount, i.User); err != nil {
		return err
	}
	if err := tx.QueryRow(ctx, deleteIdentity, i.ID, i.User).Scan(providerName); err != nil {
		return replaceNoRows(err, errNoIdentity)
	}
	return keepWayIn(ctx, tx, i.User, passkeyDomain)
}

// prepareRegistration sets the username and email address of a registration by single sign-on. It refuses other
// registrations if single sign-on is required.
func prepareRegistration(ctx context.Context, tx pgx.Tx, n *NewUser) error {
	if n.SSO == nil {
		return refuseIf(ctx, tx, protocol.ErrSSORequired, selectSSORequired)
	}
	err := tx.QueryRow(ctx, selectFreeUsername, usernameCandidates(n.SSO.Username), n.At, hashToken(n.InviteCode)).Scan(&n.Username)
	address := cmp.Or(n.SSO.Email, n.SSO.UnverifiedEmail)
	if err != nil || address == "" {
		return err
	}
	var isConfirmed, isTaken bool
	err = tx.QueryRow(ctx, selectEmailInUse, address, foldAddress(address)).Scan(&isConfirmed, &isTaken)
	if isConfirmed && n.SSO.Email != "" { // anyone can enter an unconfirmed address, so that must not keep its owner out
		return errAccountExists
	}
	if !isTaken && !isConfirmed {
		n.Email = &address
	}
	return err
}

func usernameCandidates(wanted string) []string {
	names := []string{wanted}
	for i := 2; i < 10; i++ {
		names = append(names, wanted+"_"+strconv.Itoa(i))
	}
	return append(names, wanted+"_"+strings.ToLower(rand.Text()[:6]))
}

// linkNewAccount completes the account *u, which a registration by single sign-on has just stored.
func linkNewAccount(ctx context.Context, tx pgx.Tx, n NewUser, u *protocol.PublicUser) error {
	b := &pgx.Batch{}
	b.Queue(insertIdentity, protocol.NewID[protocol.AnyID](), u.ID, n.SSO.Issuer, n.SSO.Subject, n.SSO.AccountName, n.At)
	queueRowOrZero(b, u, setSSODisplayName, u.ID, n.SSO.DisplayName)
	if err := tx.SendBatch(ctx, b).Close(); err != nil {
		return err
	}
	return storeFoldedNamesOf(ctx, tx, u.ID)
}
