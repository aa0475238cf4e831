package persistence

import (
	"context"
	"time"
)

// selectDiagnosis has a column for each field of Diagnosis, in the same order. A connection limit of -1 means none.
var selectDiagnosis = query(`
	SELECT current_setting('server_version'), current_setting('server_version_num')::int / 10000,
		to_regclass('actor_lease') IS NOT NULL,
		(SELECT count(*) FROM pg_tables
			WHERE schemaname IN (current_schema(), '` + JobSchema + `') AND NOT pg_has_role(tableowner, 'MEMBER')),
		least(current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int,
			(SELECT nullif(rolconnlimit, -1) FROM pg_roles WHERE rolname = current_user),
			(SELECT nullif(datconnlimit, -1) FROM pg_database WHERE datname = current_database())),
		(SELECT count(*) FROM pg_stat_activity WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()),
		lower('É') = 'é',
		clock_timestamp()`)

// Diagnosis has facts about the Postgres server that help an operator to find configuration problems.
type Diagnosis struct {
	Version        string
	MajorVersion   int
	HasTables      bool          // a server has migrated the database
	TablesOfOthers int           // tables that migrations cannot change, because they belong to another role
	MaxConnections int           // how many this role could open if nobody else had any
	Connections    int           // how many are open, not counting the connection of this query
	FoldsCase      bool          // lower() also converts letters with accents
	ClockAhead     time.Duration // Postgres's clock minus this machine's; too low by the travel time of the response
}

var selectClock = query(`SELECT clock_timestamp()`)

// ClockAhead returns Postgres's clock minus this machine's, without the part that a slow response can explain.
func (db *DB) ClockAhead(ctx context.Context) (time.Duration, error) {
	sentAt := time.Now()
	clock, err := readValueOrZero[time.Time](ctx, db, "read the Postgres clock", selectClock)
	if clock.Before(sentAt) {
		return clock.Sub(sentAt), err
	}
	return max(0, time.Until(clock)), err
}

// Diagnose examines the server and the database. It changes nothing, and needs no tables.
func (db *DB) Diagnose(ctx context.Context) (Diagnosis, error) {
	var d Diagnosis
	var clock time.Time
	row := db.pool.QueryRow(ctx, selectDiagnosis)
	err := row.Scan(&d.Version, &d.MajorVersion, &d.HasTables, &d.TablesOfOthers, &d.MaxConnections, &d.Connections, &d.FoldsCase, &clock)
	d.ClockAhead = time.Until(clock)
	return d, TranslateError(err, "examine the database")
}
