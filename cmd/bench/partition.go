//go:build linux

package main

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"golang.org/x/sync/errgroup"

	client "github.com/rookery-chat/rookery/cmd/load"
)

// The statements below divide the table of messages into partitions, as deploy/docs/scaling.md describes. %[1]s is the
// boundary: the present table keeps all smaller ids, and a new table gets the others.
const (
	addBoundary      = `ALTER TABLE message ADD CONSTRAINT message_boundary CHECK (id < '%[1]s') NOT VALID`
	validateBoundary = `ALTER TABLE message VALIDATE CONSTRAINT message_boundary`

	// swapTables changes only the catalog, in one transaction:
	//
	//  1. It notes the foreign keys from and to the table message, and its triggers. In pg_constraint, conrelid is the
	//     table that has a key, and confrelid the table to which the key refers.
	//  2. It renames the table to message_1, and creates a new table message with the partitions message_1 and message_2.
	//  3. It copies the old table's foreign keys to message_2.
	//  4. It creates the foreign keys to messages and the triggers again. Their noted definitions name the table
	//     message, which is now the new table. The keys are NOT VALID, so that Postgres does not read the rows yet.
	swapTables = `
		CREATE TEMPORARY TABLE old_key ON COMMIT DROP AS
			SELECT conrelid::regclass::text AS of_table, conname, pg_get_constraintdef(oid) AS definition,
				confrelid = 'message'::regclass AS to_message
			FROM pg_constraint WHERE contype = 'f' AND 'message'::regclass IN (conrelid, confrelid);
		CREATE TEMPORARY TABLE old_trigger ON COMMIT DROP AS
			SELECT tgname, pg_get_triggerdef(oid) AS definition FROM pg_trigger WHERE tgrelid = 'message'::regclass AND NOT tgisinternal;
		ALTER TABLE message RENAME TO message_1;
		CREATE TABLE message_2 (LIKE message_1 INCLUDING ALL);
		ALTER TABLE message_2 DROP CONSTRAINT message_boundary;
		CREATE TABLE message (LIKE message_1 INCLUDING DEFAULTS, PRIMARY KEY (id)) PARTITION BY RANGE (id);
		ALTER TABLE message ATTACH PARTITION message_1 FOR VALUES FROM (MINVALUE) TO ('%[1]s');
		ALTER TABLE message ATTACH PARTITION message_2 FOR VALUES FROM ('%[1]s') TO (MAXVALUE);
		DO $$ DECLARE old record; BEGIN
			FOR old IN SELECT * FROM old_key LOOP
				IF old.of_table = 'message' THEN
					EXECUTE 'ALTER TABLE message_2 ADD CONSTRAINT ' || old.conname || ' ' || old.definition;
					old.of_table := 'message_1'; -- the table was renamed above
				END IF;
				IF old.to_message THEN
					EXECUTE 'ALTER TABLE ' || old.of_table || ' DROP CONSTRAINT ' || old.conname
						|| ', ADD CONSTRAINT ' || old.conname || ' ' || replace(old.definition, ' NOT VALID', '') || ' NOT VALID';
				END IF;
			END LOOP;
			FOR old IN SELECT * FROM old_trigger LOOP
				EXECUTE 'DROP TRIGGER ' || old.tgname || ' ON message_1';
				EXECUTE old.definition;
			END LOOP;
		END $$`

	// selectKeyValidations returns a statement for each foreign key that swapTables has pointed to the new table.
	selectKeyValidations = `
		SELECT 'ALTER TABLE ' || conrelid::regclass || ' VALIDATE CONSTRAINT ' || conname FROM pg_constraint
		WHERE contype = 'f' AND confrelid = 'message'::regclass AND NOT convalidated`
)

// lockAttempts is how many times execRetryingLocks tries a statement before it gives up.
const lockAttempts = 60

// measurePartitioning divides the table of messages while a user sends messages, and measures how long the sends wait.
// Afterwards it repeats the requests in messageSteps, such as reading a page, to check that they work with the divided table.
func (m *storedMessages) measurePartitioning(ctx context.Context) {
	server := m.startServer(ctx)
	defer server.stop()
	m.connectReader(ctx, server) // opens m.socket
	defer m.socket.Close()
	db := m.connectDatabase(ctx)
	defer db.Close(context.WithoutCancel(ctx))
	must(m.socket.SendMessage(ctx, m.generalChannel, "this message loads the channel"))

	sending, stopSending := context.WithCancel(ctx)
	defer stopSending()
	var latency client.Histogram
	var sender errgroup.Group
	sender.Go(func() error {
		for pause(sending, 10*time.Millisecond) == nil { // every 10 ms, until stopSending is called
			start := time.Now()
			if _, err := m.socket.SendMessage(ctx, m.generalChannel, "hello"); err != nil {
				return err
			}
			latency.Add(int64(time.Since(start)))
		}
		return nil
	})
	began := time.Now()
	partitionMessages(ctx, db)
	seconds := time.Since(began).Seconds()
	stopSending()
	check(sender.Wait())
	for _, step := range messageSteps {
		step.run(m, ctx, 0 /* first round */)
	}
	m.results.add(result{
		name: fmt.Sprintf("the table with %d messages is divided while the server runs: s", m.count), value: seconds,
		note: fmt.Sprintf("sends during that time: p50 %.0f ms, the slowest %.0f ms", latency.Quantile(0.5), latency.Quantile(1)),
	})
}

// partitionMessages makes the table of messages the first partition of a new table.
func partitionMessages(ctx context.Context, db *pgx.Conn) {
	// The id of a message has 32 hexadecimal digits, and the first 12 are its time.
	tomorrow := time.Now().Add(24 * time.Hour).UnixMilli()
	boundary := fmt.Sprintf("%012x", tomorrow) + strings.Repeat("0", 20) // the smallest id with that time

	must(db.Exec(ctx, "SET lock_timeout = '500ms'")) // short: the server's queries queue behind a waiting statement
	execRetryingLocks(ctx, db, fmt.Sprintf(addBoundary, boundary))
	execRetryingLocks(ctx, db, validateBoundary)
	execRetryingLocks(ctx, db, fmt.Sprintf(swapTables, boundary))
	rows := must(db.Query(ctx, selectKeyValidations))
	validations := must(pgx.CollectRows(rows, pgx.RowTo[string]))
	for _, validation := range validations {
		execRetryingLocks(ctx, db, validation)
	}
}

// execRetryingLocks runs a statement, and repeats it while it cannot get its locks.
func execRetryingLocks(ctx context.Context, db *pgx.Conn, sql string) {
	const lockNotAvailable, deadlockDetected = "55P03", "40P01"
	for attempt := 1; ; attempt++ {
		_, err := db.Exec(ctx, sql)
		pgErr, isPgErr := errors.AsType[*pgconn.PgError](err)
		isLockError := isPgErr && (pgErr.Code == lockNotAvailable || pgErr.Code == deadlockDetected)
		if !isLockError || attempt == lockAttempts {
			check(err)
			return
		}
		check(pause(ctx, time.Second))
	}
}
