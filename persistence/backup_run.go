package persistence

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// BackupHistory is for how many runs the database remembers a backup that it can't find.
const BackupHistory = 100

// backupLocations is BackupState.Locations, for a row of backup_series.
const backupLocations = `(former_locations || coalesce(
	(SELECT jsonb_build_object(location, jsonb_agg(name ORDER BY id)) FROM backup_run WHERE is_stored HAVING count(*) > 0), '{}'))`

var (
	ensureBackupSeries = query(`INSERT INTO backup_series DEFAULT VALUES ON CONFLICT DO NOTHING`)
	// The OIDs give a database that was copied with pg_dump or CREATE DATABASE another series.
	selectBackupState = query(`
		SELECT left(encode(sha256(convert_to(concat_ws('/', s.id, s.tableoid, d.oid), 'UTF8')), 'hex'), 12), s.location, s.other_series,
			coalesce((SELECT backs_up_to_data_folder FROM instance_settings), true),
			now(), s.created_at, (SELECT min(created_at) FROM app_user WHERE role = 'OWNER'),
			coalesce((SELECT ended_at FROM backup_run WHERE kind = 'SCHEDULED' ORDER BY id DESC LIMIT 1), now()), ` + keyID + `,
			` + backupLocations + `, encode(sha256(uuid_send(s.id)), 'hex'), ` + backupKeys + ` <> ''
		FROM backup_series s JOIN pg_database d ON d.datname = current_database()`)
	selectBackupRuns = query(`
		SELECT kind, name, started_at, is_running, error, files, missing_files, is_stored, is_encrypted,
			checked_files, repaired_files, damaged_files, is_unconfirmed
		FROM backup_run ORDER BY id DESC`)

	// insertBackupRun also forgets old runs of its kind, unless a destination may still have their backups.
	insertBackupRun = query(`
		WITH forgotten AS (
			DELETE FROM backup_run r WHERE kind = $1 AND NOT is_stored
				AND greatest(id, last_seen_run) <= (SELECT id FROM backup_run WHERE kind = $1 ORDER BY id DESC OFFSET $8 LIMIT 1)
				AND NOT EXISTS (SELECT FROM backup_series, jsonb_each(former_locations) f WHERE f.value ? r.name))
		INSERT INTO backup_run (kind, name, is_running, files, missing_files, is_unconfirmed, is_encrypted)
		VALUES ($1, $2, $3, $4, $5, $6, $7)`)
	endBackupRun = query(`
		UPDATE backup_run SET is_running = false, ended_at = now(), error = $1, files = $2, missing_files = $3,
			checked_files = $4, repaired_files = $5, damaged_files = $6
		WHERE is_running`)

	updateStoredBackups = query(`
		WITH series AS (UPDATE backup_series SET other_series = $2, location = $3, former_locations = ` + backupLocations + ` - $3::text)
		UPDATE backup_run SET is_stored = coalesce(name = ANY ($1::text[]), false),
			last_seen_run = CASE WHEN is_stored THEN (SELECT max(id) FROM backup_run) ELSE last_seen_run END`)
	forgetBackupLocation = query(`
		WITH series AS (UPDATE backup_series SET former_locations = former_locations - $1::text)
		UPDATE backup_run SET is_stored = false WHERE (SELECT location FROM backup_series) = $1`)
	replaceBackupSeries     = query(`UPDATE backup_series SET id = DEFAULT`)
	updateDataFolderBackups = query(`UPDATE instance_settings SET backs_up_to_data_folder = $1`)

	lockBackupSeries   = query(`SELECT pg_try_advisory_lock($1::integer, 1) FROM set_config('idle_session_timeout', '0', false)`)
	unlockBackupSeries = query(`SELECT pg_advisory_unlock($1::integer, 1)`)
)

// BackupState is what the database knows about its backups.
type BackupState struct {
	Series              string // identifies this database's folder in a destination
	ChecksumKey         string // a secret of the series, which only its encrypted backups contain
	Location            string // where the runs that are marked as stored were found
	OtherSeries         int
	BacksUpToDataFolder bool
	KeyID               string // see KeyState
	HasPublicKeys       bool   // see DB.BackupKeys

	Now        time.Time  // by the clock of Postgres, like the other times
	FirstStart time.Time  // since the server was created, restored, or upgraded to a release with scheduled backups
	SetUpAt    *time.Time // nil: the server has no owner yet
	LastEnd    time.Time  // of the newest scheduled run, if it has ended

	Runs []protocol.Backup // newest first
	// Locations has the names of the backups, oldest first, in Location and in each earlier one that hasn't been forgotten.
	Locations map[string][]string
}

// BackupState reads the BackupState.
func (db *DB) BackupState(ctx context.Context) (s BackupState, err error) {
	b := &pgx.Batch{}
	b.Queue(ensureBackupSeries)
	b.Queue(selectBackupState).QueryRow(func(row pgx.Row) error {
		return row.Scan(&s.Series, &s.Location, &s.OtherSeries, &s.BacksUpToDataFolder, &s.Now, &s.FirstStart, &s.SetUpAt, &s.LastEnd,
			&s.KeyID, &s.Locations, &s.ChecksumKey, &s.HasPublicKeys)
	})
	queueList(b, &s.Runs, scanStruct[protocol.Backup], selectBackupRuns)
	err = db.pool.SendBatch(ctx, b).Close()
	return s, TranslateError(err, "read the state of backups")
}

// RecordBackup records a backup that begins, or one that has succeeded outside the destination.
func (db *DB) RecordBackup(ctx context.Context, b protocol.Backup) error {
	return db.exec(ctx, "record backup", insertBackupRun, b.Kind, b.Name, b.IsRunning, b.Files, b.MissingFiles, b.IsUnconfirmed,
		b.IsEncrypted, BackupHistory)
}

// SetBacksUpToDataFolder sets that field of the BackupState.
func (db *DB) SetBacksUpToDataFolder(ctx context.Context, isEnabled bool) error {
	return TranslateError(db.InTx(ctx, func(tx pgx.Tx) error {
		_, err := tx.Exec(ctx, updateDataFolderBackups, isEnabled)
		return err
	}), "schedule backups")
}

// BackupLock lets one node of a cluster change the destination. It ends with its connection, and then all methods fail.
type BackupLock struct{ conn *pgx.Conn }

// LockBackups returns the lock, or protocol.ErrBackupRunning. It marks the run of a holder that has died as failed.
func (db *DB) LockBackups(ctx context.Context) (*BackupLock, error) {
	pooled, err := db.pool.Acquire(ctx)
	if err != nil {
		return nil, TranslateError(err, "lock backups")
	}
	lock, isLocked := &BackupLock{pooled.Hijack()}, false
	if err = lock.conn.QueryRow(ctx, lockBackupSeries, backupLock).Scan(&isLocked); isLocked {
		err = lock.EndRun(ctx, protocol.Backup{Error: "the server or its database stopped during the backup"})
	} else if err == nil {
		err = protocol.ErrBackupRunning
	}
	if err != nil {
		_ = lock.conn.Close(ctx)
		return nil, TranslateError(err, "lock backups")
	}
	return lock, nil
}

// Release ends the lock.
func (l *BackupLock) Release() {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	_ = l.exec(ctx, unlockBackupSeries, backupLock) // Close doesn't wait until Postgres has released it
	_ = l.conn.Close(ctx)
}

// Check returns an error if the lock is lost.
func (l *BackupLock) Check(ctx context.Context) error { return l.conn.Ping(ctx) }

// EndRun records the result of the running backup.
func (l *BackupLock) EndRun(ctx context.Context, result protocol.Backup) error {
	return l.exec(ctx, endBackupRun, result.Error, result.Files, result.MissingFiles,
		result.CheckedFiles, result.RepairedFiles, result.DamagedFiles)
}

// SetStored records what the destination contains, so that showing it takes no request to a bucket.
func (l *BackupLock) SetStored(ctx context.Context, location string, stored []protocol.Backup, otherSeries int) error {
	names := make([]string, len(stored))
	for i, b := range stored {
		names[i] = b.Name
	}
	return l.exec(ctx, updateStoredBackups, names, otherSeries, location)
}

// Forget removes one of BackupState.Locations.
func (l *BackupLock) Forget(ctx context.Context, location string) error {
	return l.exec(ctx, forgetBackupLocation, location)
}

// ReplaceSeries gives the database a new BackupState.Series.
func (l *BackupLock) ReplaceSeries(ctx context.Context) error {
	return l.exec(ctx, replaceBackupSeries)
}

func (l *BackupLock) exec(ctx context.Context, sql string, args ...any) error {
	_, err := l.conn.Exec(ctx, sql, args...)
	return TranslateError(err, "record backup")
}
