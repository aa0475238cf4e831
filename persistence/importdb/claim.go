package importdb

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// ClaimTime is how long a worker's claim lasts unless it is extended. Afterwards another worker takes over.
const ClaimTime = 20 * time.Second

var (
	// claimImport gives the worker $1 the next import that no other worker carries out, for the interval $2.
	claimImport = query(`
		UPDATE import_task SET worker_id = $1, claimed_until = now() + $2::interval, attempts = attempts + 1
		WHERE id = (
			SELECT id FROM import_task WHERE state IN ('CHECKING', 'IMPORTING') AND (claimed_until IS NULL OR claimed_until <= now())
			ORDER BY changed_at, id LIMIT 1 FOR UPDATE SKIP LOCKED
		) RETURNING id, source, name, is_public, file_name, file_size, stored_parts, state, attempts, coalesce(database_url, '') AS database_url,
			coalesce(refresh_secret, '') AS refresh_secret, discord, encrypted_token, keeps_messages`)

	extendImportClaim = query(`
		UPDATE import_task SET progress = $3, claimed_until = now() + $4::interval
		WHERE id = $1 AND worker_id = $2 AND state IN ('CHECKING', 'IMPORTING')`)

	releaseImport = query(`
		UPDATE import_task SET claimed_until = now() + $3::interval, progress = NULL, attempts = attempts - 1 WHERE id = $1 AND worker_id = $2`)

	// finishImportTask keeps the URL and the secret only for a READY import, which still needs them.
	finishImportTask = query(`
		UPDATE import_task SET state = $3, found = coalesce($4, found), preview = coalesce($7, preview), result = $5, error = $6, progress = NULL, worker_id = NULL, claimed_until = NULL,
			attempts = 0, changed_at = now(), database_url = CASE WHEN $3 = 'READY' THEN database_url END,
			refresh_secret = CASE WHEN $3 = 'READY' THEN refresh_secret END, encrypted_token = CASE WHEN $3 = 'READY' THEN encrypted_token END
		WHERE id = $1 AND worker_id = $2 AND state IN ('CHECKING', 'IMPORTING')`)
)

// ClaimedTask is an import that a worker carries out.
type ClaimedTask struct {
	ID       protocol.AnyID
	Source   string
	Name     string
	Public   bool
	FileName string
	FileSize int64
	Parts    int    // how many numbered parts were uploaded
	State    string // CHECKING or IMPORTING
	Attempts int    // how often a worker has begun this work, including now

	// Semaphore only. Never put them into a log or an error, because the URL contains a password.
	DatabaseURL, RefreshSecret string

	Discord        *protocol.DiscordSource
	EncryptedToken []byte

	KeepsMessages bool // see Import
}

// Token returns the token of a Discord bot, or "".
func (t *ClaimedTask) Token(db *persistence.DB) (string, error) {
	if t.EncryptedToken == nil {
		return "", nil
	}
	token, err := db.Decrypt(tokenPurpose, t.ID.String(), t.EncryptedToken)
	return string(token), err
}

// ClaimTask gives a worker the next import to carry out; nil: there is none.
func ClaimTask(ctx context.Context, db *persistence.DB, worker protocol.AnyID) (*ClaimedTask, error) {
	list, err := persistence.Collect(ctx, db.Pool(), pgx.RowToStructByPos[ClaimedTask], claimImport, worker, ClaimTime)
	if err != nil || len(list) == 0 {
		return nil, persistence.TranslateError(err, "look for an import")
	}
	return &list[0], nil
}

// ExtendClaim stores the progress of an import. A worker must call it every few seconds. isOwn is false if
// somebody has deleted the import, or another worker has taken it: then the worker must stop.
func ExtendClaim(ctx context.Context, db *persistence.DB, id, worker protocol.AnyID, p protocol.ImportProgress) (isOwn bool, err error) {
	tag, err := db.Pool().Exec(ctx, extendImportClaim, id, worker, &p, ClaimTime)
	return tag.RowsAffected() > 0, persistence.TranslateError(err, "store progress of an import")
}

// ReleaseTask lets any worker continue an import after a delay. This attempt does not count, as if it had not begun.
func ReleaseTask(ctx context.Context, db *persistence.DB, id, worker protocol.AnyID, delay time.Duration) error {
	_, err := db.Pool().Exec(ctx, releaseImport, id, worker, delay)
	return persistence.TranslateError(err, "release import")
}

// TaskOutcome is how the work on an import has ended.
type TaskOutcome struct {
	State   string                  // protocol.ImportReady, ImportDone or ImportFailed
	Found   []protocol.ImportCount  // how many records of each kind the export has; nil keeps the stored counts
	Preview *protocol.ImportPreview // nil keeps the stored one
	Result  *protocol.ImportResult
	Error   *string
}

// FinishTask stores how the work of a worker has ended.
func FinishTask(ctx context.Context, db *persistence.DB, id, worker protocol.AnyID, o TaskOutcome) error {
	_, err := db.Pool().Exec(ctx, finishImportTask, id, worker, o.State, o.Found, o.Result, o.Error, o.Preview)
	return persistence.TranslateError(err, "finish import")
}
