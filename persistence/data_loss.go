package persistence

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// DataLoss describes the last time that the database went back to an earlier state. It is a row of instance_secret.
type DataLoss struct {
	Count int `json:"count"` // rises with each loss; 0: there was none
	// The changes between these times are lost. They are exact to about PulseInterval.
	From  time.Time `json:"from"`
	Until time.Time `json:"until"`
}

// NoticedDataLoss is what a process knows about a loss.
type NoticedDataLoss struct {
	ProcessTag  string
	KnownLosses int       // DataLoss.Count before this loss
	LastCommit  time.Time // its newest stamp
}

const (
	dataLossName = `'data-loss'`

	// epochsPerLoss is more than the activations of one actor that a database can lose.
	epochsPerLoss = 1_000_000
)

var (
	selectDataLoss = query(`SELECT coalesce((SELECT value FROM instance_secret WHERE name = ` + dataLossName + `), '{}')::json`)
	lockDataLoss   = query(`SELECT pg_advisory_xact_lock(hashtext(` + dataLossName + `), 0)`)
	upsertDataLoss = query(`
		INSERT INTO instance_secret (name, value) VALUES (` + dataLossName + `, $1::json::text)
		ON CONFLICT (name) DO UPDATE SET value = excluded.value`)

	// selectLastSurvivor finds the end of what the database still has. It may be from before the start of the process $1.
	selectLastSurvivor = query(`
		SELECT coalesce((SELECT max(stamp) FROM commit_stamp WHERE process_tag = $1 AND stamp <= $2),
			(SELECT max(stamp) FROM commit_stamp WHERE stamp <= $2), (SELECT max(taken_at) FROM actor_lease WHERE taken_at <= $2), $2)`)

	// lockLeases keeps raiseEpochs from deadlocking with transactions that check several leases.
	lockLeases  = query(`LOCK TABLE actor_lease IN EXCLUSIVE MODE`)
	raiseEpochs = query(`UPDATE actor_lease SET epoch = epoch + $1`)

	// putMembersOut locks the version first, as changeMembers does.
	putMembersOut = query(`
		WITH raised AS (UPDATE cluster_version SET version = version + 1 RETURNING version)
		UPDATE cluster_node SET member_since = NULL, problem = 'the database has lost changes' FROM raised WHERE member_since IS NOT NULL`)

	insertDataLossMessages = query(`
		INSERT INTO staff_message (user_id, kind, created_at, ends_at)
		SELECT id, '` + protocol.StaffDataLoss + `', $1, $2 FROM (` + selectOwnerIDs + `) AS owner`)
	extendDataLossMessages = query(`
		UPDATE staff_message SET ends_at = $2 WHERE kind = '` + protocol.StaffDataLoss + `' AND created_at = $1`)
)

// NoticedDataLoss describes the loss that WatchForDataLoss has reported.
func (db *DB) NoticedDataLoss() NoticedDataLoss {
	w := db.lossWatch.Load()
	committed, _ := w.state()
	return NoticedDataLoss{ProcessTag: db.processTag, KnownLosses: w.losses, LastCommit: slices.MaxFunc(committed, time.Time.Compare)}
}

// LastDataLoss returns the zero value if the database has never gone back.
func (db *DB) LastDataLoss(ctx context.Context) (DataLoss, error) {
	return readValueOrZero[DataLoss](ctx, db, "read the last data loss", selectDataLoss)
}

// RecordDataLoss is for the successor of a process that has noticed a loss. It ends that process's registration, and returns
// isNews if the owners need an email. If no other node has recorded the loss, it:
//
//   - makes the other nodes notice it.
//   - raises all epochs, so that none is reused, and no activation from before the loss can write.
//   - adds a message to the owners' inboxes.
func (db *DB) RecordDataLoss(ctx context.Context, noticed NoticedDataLoss) (loss DataLoss, isNews bool, err error) {
	err = db.InTx(ctx, func(tx pgx.Tx) error {
		var stored DataLoss
		var survivor time.Time
		b := &pgx.Batch{}
		b.Queue(lockDataLoss)
		b.Queue(deleteRegistration, noticed.ProcessTag)
		b.Queue(selectDataLoss).QueryRow(func(row pgx.Row) error { return row.Scan(&stored) })
		b.Queue(selectLastSurvivor, noticed.ProcessTag, noticed.LastCommit).QueryRow(func(row pgx.Row) error { return row.Scan(&survivor) })
		if err := tx.SendBatch(ctx, b).Close(); err != nil {
			return err
		}
		b = &pgx.Batch{}
		if loss = stored; stored.Count <= noticed.KnownLosses {
			loss = DataLoss{Count: noticed.KnownLosses + 1, From: survivor, Until: noticed.LastCommit}
			from, until := loss.wholeMinutes()
			b.Queue(putMembersOut)
			b.Queue(lockLeases)
			b.Queue(raiseEpochs, (loss.Count-stored.Count)*epochsPerLoss) // the records of earlier losses may be lost too
			b.Queue(insertDataLossMessages, from, until)
		} else if survivor.Before(noticed.LastCommit) && stored.Until.Before(noticed.LastCommit) { // it reached the old primary for longer
			loss.Until = noticed.LastCommit
			from, until := loss.wholeMinutes()
			b.Queue(extendDataLossMessages, from, until)
		}
		b.Queue(upsertDataLoss, loss)
		isNews = loss.Count != stored.Count || loss.Until.Sub(stored.Until) > time.Minute
		return tx.SendBatch(ctx, b).Close()
	})
	return loss, isNews && err == nil, TranslateError(err, "record a data loss")
}

// wholeMinutes widens the period, because emails and the inbox show no seconds.
func (l DataLoss) wholeMinutes() (from, until time.Time) {
	return l.From.UTC().Truncate(time.Minute), l.Until.UTC().Truncate(time.Minute).Add(time.Minute)
}

// EmailOwnersAboutLoss queues an EmailDataLoss for each owner.
func (db *DB) EmailOwnersAboutLoss(ctx context.Context, loss DataLoss) error {
	from, until := loss.wholeMinutes()
	return db.EmailOwners(ctx, EmailDataLoss, fmt.Sprintf("%s/%s", from.Format(time.RFC3339), until.Format(time.RFC3339)))
}

// LostPeriod reads the detail of an EmailDataLoss.
func (e *Email) LostPeriod() (from, until time.Time) {
	first, second, _ := strings.Cut(e.Detail, "/")
	from, _ = time.Parse(time.RFC3339, first) // only EmailOwnersAboutLoss writes it
	until, _ = time.Parse(time.RFC3339, second)
	return from, until
}
