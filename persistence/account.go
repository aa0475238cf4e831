package persistence

import (
	"context"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	// selectLoginByName takes both forms of an address, like selectResetRecipient.
	selectLoginByName = query(`SELECT ` + loginColumns + ` FROM app_user WHERE id = coalesce(
		(SELECT id FROM app_user WHERE username = $1),
		(SELECT user_id FROM confirmed_email WHERE folded_address IN ($1, $2) ORDER BY folded_address = $1 DESC LIMIT 1))`)
	selectLoginByID = query(`SELECT ` + loginColumns + ` FROM app_user WHERE id = $1`)

	// selectAccountStates reads the account of each user $1[i], with its revoked tokens that expire after the time $2[i].
	// Both arrays are wrapped in subqueries (usersArg wraps $1). That hides their length, so Postgres reuses one plan.
	selectAccountStates = query(`
		SELECT k.user_id, k.now, u.username, u.display_name, u.avatar_file_id, u.role, u.banned, ` + instanceActions("u.id") + `,
			ARRAY (SELECT t.id FROM revoked_token t WHERE t.user_id = u.id AND t.expires_at > k.now), b.owner_id, b.token_hash,
			` + lacksFactor("u.id") + `, ` + isApplicant + `
		FROM unnest(` + usersArg + `, (SELECT $2::timestamptz[])) AS k (user_id, now) JOIN app_user u ON u.id = k.user_id
		LEFT JOIN bot b ON b.user_id = u.id`)

	// lockAccount makes new logins and other changes of the account wait until the transaction ends. Transactions that
	// change how much storage the user uses run it before they lock files: another order could cause a deadlock.
	lockAccount = query(`SELECT role FROM app_user WHERE id = $1 FOR NO KEY UPDATE`)
)

// instanceActions is an SQL expression: an array of the actions that a user's instance roles allow. userID is an SQL
// expression for the ID of the user, such as u.id.
func instanceActions(userID string) string {
	return `ARRAY (
			SELECT DISTINCT action FROM role_assignment a JOIN role r ON r.id = a.role_id, unnest(r.actions) AS action
			WHERE a.user_id = ` + userID + ` AND a.community_id IS NULL)`
}

// LoginRow is what the server needs to check a login.
type LoginRow struct {
	ID       protocol.UserID
	Username string
	Hash     string // of the password
	Role     string // protocol.RoleOwner or protocol.RoleUser
	Banned   bool
}

const loginColumns = `id, username, password_hash, role, banned`

// LoginByUsername finds an account by its lower-case name or confirmed email address. It returns NotFound if there is none.
// Do not send this error to clients, because it reveals which accounts exist.
func (db *DB) LoginByUsername(ctx context.Context, username string) (LoginRow, error) {
	const maxAddress = 1024 // bytes; Punycode takes quadratic time
	address := username
	if len(address) <= maxAddress {
		address = foldAddress(address)
	}
	return readRowOrError(ctx, db, "read account for login", errNoUser, scanStruct[LoginRow], selectLoginByName, username, address)
}

// LoginByID finds an account by its ID. It returns NotFound if there is none.
func (db *DB) LoginByID(ctx context.Context, user protocol.UserID) (LoginRow, error) {
	return readRowOrError(ctx, db, "read account for login", errNoUser, scanStruct[LoginRow], selectLoginByID, user)
}

// AccountState is what the server needs to check an access token: whether it is still accepted, and what it allows.
type AccountState struct {
	Username string
	Role     string // as in LoginRow
	Banned   bool
	Actions  protocol.ActionSet // what the user's instance roles allow; these roles are unrelated to the field Role
	Revoked  []protocol.AnyID   // access tokens (jti) and sessions (sid) that were ended and have not expired yet

	Profile     *protocol.SenderProfile
	LacksFactor bool // see lacksFactor
	IsApplicant bool

	BotOwner     protocol.UserID // zero for people
	BotTokenHash []byte          // a protocol.BotTokenHash; nil: none
}

// Outranks reports whether the account has a permission on the server that the caller lacks.
func (s *AccountState) Outranks(caller protocol.Caller) bool {
	return !caller.Owner && (s.Role == protocol.RoleOwner || !s.Actions.Without(caller.Actions).IsEmpty())
}

// accountAt is a request to DB.accounts, which batches concurrent reads. now decides which revoked tokens have expired.
type accountAt struct {
	user protocol.UserID
	now  protocol.Instant
}

// AccountState reads the state of an account. It returns NotFound if there is no such account.
func (db *DB) AccountState(ctx context.Context, user protocol.UserID, now protocol.Instant) (AccountState, error) {
	s, found, err := db.accounts(ctx, accountAt{user, now})
	if err == nil && !found {
		err = errNoUser
	}
	return s, TranslateError(err, "read account "+user.String())
}

// readAccountStates reads the accounts for several calls of AccountState.
func (db *DB) readAccountStates(ctx context.Context, keys []accountAt) (map[accountAt]AccountState, error) {
	users, times := make([]protocol.UserID, len(keys)), make([]protocol.Instant, len(keys))
	for i, k := range keys {
		users[i], times[i] = k.user, k.now
	}
	states := make(map[accountAt]AccountState, len(keys))
	var key accountAt
	var s AccountState
	var actions []string
	var author protocol.Author
	columns := []any{
		&key.user, &key.now, &s.Username, &author.DisplayName, &author.AvatarID, &s.Role, &s.Banned, &actions, &s.Revoked,
		&s.BotOwner, &s.BotTokenHash, &s.LacksFactor, &s.IsApplicant,
	}
	err := db.forEachBatchedRow(ctx, selectAccountStates, []any{users, times}, columns, func() { // runs after each row is scanned
		s.Actions = protocol.ParseActionSet(actions)
		author.ID, author.Username = key.user, s.Username
		s.Profile = &protocol.SenderProfile{Author: author, Role: s.Role, Bot: !s.BotOwner.IsZero()}
		states[key] = s
		s.Revoked, s.BotTokenHash = nil, nil // so that the next row gets its own arrays
	})
	return states, err
}

// adminUserColumns are the columns of a protocol.AdminUser.
const adminUserColumns = publicUserColumns + `, u.email, u.verified, u.created_at, u.status_updated_at,
	u.banned, u.banned_at, u.banned_by, u.storage_quota_bytes, u.storage_used_bytes, coalesce(u.erasing_at, u.leaving_at),
	u.ban_reason, (SELECT max(ban.kept_until) ` + serverBanItems + ` AND NOT ban.restoring), ` + formerUsernames + `,
	u.password_hash <> '', EXISTS (SELECT FROM sso_identity i WHERE i.user_id = u.id)`

var (
	selectAdminUser = query(`SELECT ` + adminUserColumns + ` FROM app_user u WHERE u.id = $1`)

	// selectAdminUsers returns up to $4 accounts after the account $5, filtered by ban ($6), role ($7) and a search text:
	//   - $1 is a regular expression for the folded text, or empty. $3 is a LIKE pattern with the text in lower case.
	//   - $2 has hashes of pieces of the text, for the index on name_parts. Accounts without folded_name are not in it.
	selectAdminUsers = query(`
		SELECT ` + adminUserColumns + ` FROM app_user u
		WHERE ($5::uuid IS NULL OR (u.created_at, u.id) < (SELECT created_at, id FROM app_user WHERE id = $5))
			AND ($6::boolean IS NULL OR u.banned = $6) AND ($7 = '' OR u.role = $7)
			AND ($1 = '' OR ` + nameContains + `
				OR ((` + hasNamePieces + ` OR u.folded_name IS NULL) AND lower(u.email) LIKE $3)
				OR u.id = ANY (ARRAY (SELECT user_id FROM former_username WHERE username LIKE $3 AND expires_at > now())))
		ORDER BY u.created_at DESC, u.id DESC LIMIT $4`)

	// lockOwners locks and returns the account $1 and all owners of the instance. If the last two owners are demoted at
	// the same time, the second transaction waits and then finds that only one is left.
	lockOwners = query(`SELECT id, role, banned FROM app_user WHERE role = 'OWNER' OR id = $1 ORDER BY id FOR NO KEY UPDATE`)

	setUserRole = query(`
		UPDATE app_user u SET role = $2, applicant_until = CASE WHEN $2 <> 'OWNER' THEN applicant_until END
		WHERE u.id = $1 RETURNING ` + adminUserColumns)
)

// AdminUser reads an account as administrators see it. It returns NotFound if there is no such account.
func (db *DB) AdminUser(ctx context.Context, id protocol.UserID) (protocol.AdminUser, error) {
	return readRowOrError(ctx, db, "read account "+id.String(), errNoUser, scanStruct[protocol.AdminUser], selectAdminUser, id)
}

// AccountFilter says which accounts AdminUsers lists. A zero field means all.
type AccountFilter struct {
	After  protocol.UserID // the last account of the previous page
	Banned *bool
	Role   string
	Part   string // a text in the username, a former one, the display name or the e-mail address
}

// AdminUsers lists at most limit accounts, newest first.
func (db *DB) AdminUsers(ctx context.Context, f AccountFilter, limit int) (protocol.AccountPage, error) {
	args := append(nameArgs(f.Part), limit+1, f.After, f.Banned, f.Role) // nameArgs makes $1 to $3
	list, err := listRows(ctx, db, "list accounts", scanStruct[protocol.AdminUser], selectAdminUsers, args...)
	p := protocol.AccountPage{Users: list}
	if len(list) > limit { // there is a next page
		p.Users, p.ContinuationToken = list[:limit], &list[limit-1].ID
	}
	return p, err
}

// SetUserRole makes the user id an instance owner or an ordinary user. The user caller must be an instance owner,
// unless the role stays the same (a repeated request). At least one instance owner who is not banned must remain.
func (db *DB) SetUserRole(ctx context.Context, lease Lease, caller, id protocol.UserID, role string) (protocol.AdminUser, error) {
	var u protocol.AdminUser
	err := db.fencedTx(ctx, lease, "set role of user", func(tx pgx.Tx) error {
		if err := checkRoleChange(ctx, tx, caller, id, role); err != nil {
			return err
		}
		return tx.QueryRow(ctx, setUserRole, id, role).Scan(fieldPointers(&u)...)
	})
	return u, err
}

// checkRoleChange locks the accounts and returns an error unless the caller is allowed to set this role.
func checkRoleChange(ctx context.Context, tx pgx.Tx, caller, id protocol.UserID, role string) error {
	oldRole, otherOwners, err := lockWithInstanceOwners(ctx, tx, id)
	if err != nil {
		return err
	}
	wasOwner := oldRole == protocol.RoleOwner
	callerIsOwner := slices.Contains(otherOwners, caller) || (caller == id && wasOwner) // otherOwners never contains id
	switch {
	case oldRole == role:
		return nil
	case !callerIsOwner:
		return protocol.ErrForbidden
	case wasOwner && len(otherOwners) == 0:
		return protocol.Forbidden(protocol.ReasonLastOwner, "Cannot demote the last owner. Promote another user first.")
	}
	return nil
}

// lockWithInstanceOwners locks an account and all owners of the instance. It returns the role of the account, and the
// other owners who are not banned. It returns NotFound if there is no such account.
func lockWithInstanceOwners(ctx context.Context, tx pgx.Tx, id protocol.UserID) (role string, otherOwners []protocol.UserID, err error) {
	rows, _ := tx.Query(ctx, lockOwners, id) // ForEachRow returns the error
	var row LoginRow
	_, err = pgx.ForEachRow(rows, []any{&row.ID, &row.Role, &row.Banned}, func() error {
		if row.ID == id {
			role = row.Role
		} else if !row.Banned {
			otherOwners = append(otherOwners, row.ID)
		}
		return nil
	})
	if err == nil && role == "" {
		err = errNoUser
	}
	return role, otherOwners, err
}
