package persistence

import (
	"context"
	"crypto/rand"

	"github.com/jackc/pgx/v5"
)

// RestoreOptions say how a restored server differs from its original.
type RestoreOptions struct {
	EndsSessions bool
	IsCopy       bool // a test copy, which must not affect its original or contact its users

	Settings map[string]string // replace those of the original in DB.RememberedSettings
}

// KeySalts are appended to keys, which a restore can't replace: they may be settings, and webhook tokens depend on them.
type KeySalts struct {
	Access  string // for access tokens
	Cluster string // only a test copy has one
}

// The salts are rows of instance_secret, because a restore writes them into the schema of any release.
const (
	accessSalt = "access-token-salt"
	copySalt   = "test-copy"
)

// CopySendsNoEmail is the result of each email of a test copy.
const CopySendsNoEmail = "This server is a test copy, so it sends no email"

// loginTables have the sessions, and the links and codes that lead to one or replace one.
var loginTables = []string{
	"refresh_token", "replaced_session", "reauthentication", "push_subscription",
	"password_reset", "placeholder_claim", "login_challenge", "desktop_code", "calendar_feed",
}

var (
	upsertSalt  = query(`INSERT INTO instance_secret (name, value) VALUES ($1, $2) ON CONFLICT (name) DO UPDATE SET value = $2`)
	deleteSalt  = query(`DELETE FROM instance_secret WHERE name = $1`)
	selectSalts = query(`SELECT name, value FROM instance_secret WHERE name IN ($1, $2)`)

	deleteAllSubscriptions = query(`DELETE FROM push_subscription`)
	selectExistingTables   = query(`SELECT name FROM unnest($1::text[]) AS name WHERE to_regclass(name) IS NOT NULL`)
)

// Apply changes the rows of a restore, which may have the schema of any release.
func (o RestoreOptions) Apply(ctx context.Context, tx pgx.Tx) error {
	b := &pgx.Batch{}
	b.Queue(deleteSalt, copySalt)
	if len(o.Settings) > 0 {
		b.Queue(mergeRememberedSettings, o.Settings, o.Settings)
	}
	if o.IsCopy {
		b.Queue(upsertSalt, copySalt, rand.Text())
		b.Queue(deleteAllSubscriptions)
	}
	if o.IsCopy || o.EndsSessions { // the original must not accept the access tokens of a copy
		b.Queue(upsertSalt, accessSalt, rand.Text())
	}
	if o.EndsSessions {
		tables, err := Collect(ctx, tx, pgx.RowTo[string], selectExistingTables, loginTables)
		if err != nil {
			return err
		}
		for _, table := range tables {
			b.Queue(`DELETE FROM ` + table)
		}
	}
	return tx.SendBatch(ctx, b).Close()
}

// LoadRestoreOptions reads what RestoreOptions.Apply has stored. ReplaceKeys also changes KeySalts.Access.
func (db *DB) LoadRestoreOptions(ctx context.Context) (KeySalts, error) {
	salts, err := CollectMap[string, string](ctx, db.pool, selectSalts, accessSalt, copySalt)
	db.isCopy.Store(salts[copySalt] != "")
	return KeySalts{Access: salts[accessSalt], Cluster: salts[copySalt]}, TranslateError(err, "read the options of a restore")
}

// IsCopy reports whether LoadRestoreOptions has found a test copy.
func (db *DB) IsCopy() bool { return db.isCopy.Load() }

// EndCopy makes a test copy a real server at its next start.
func (db *DB) EndCopy(ctx context.Context) (wasCopy bool, err error) {
	return db.execAndReportChange(ctx, "end test copy", deleteSalt, copySalt)
}
