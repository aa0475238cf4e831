package large

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence/embedded"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// Postgres is a server with the default settings of Postgres, and with pg_stat_statements. In a test, it has no autovacuum.
type Postgres struct {
	*embedded.Postgres
	// Admin is a connection of the superuser, whose statements don't count.
	Admin *pgx.Conn

	walPosition float64 // at the last Take
}

// StartPostgres starts a server in the folder "postgres" of dir. The caller must call Stop.
func StartPostgres(ctx context.Context, dir string) (*Postgres, error) {
	// The superuser has no password, so its socket is in the data directory, which other accounts can't enter.
	rules, data := filepath.Join(dir, "hba.conf"), filepath.Join(dir, "postgres", "pgdata")
	if err := os.WriteFile(rules, []byte("local all postgres trust\nhost all all 127.0.0.1/32 scram-sha-256\n"), 0o644); err != nil {
		return nil, err
	}
	settings := map[string]string{
		"hba_file": rules, "unix_socket_directories": data, "shared_preload_libraries": "pg_stat_statements",
		"jit": "on", "wal_compression": "off", "autovacuum_naptime": "1min", "max_connections": "400",
	}
	if testing.Testing() {
		settings = pgtest.WithoutAutovacuum(settings)
	}
	server, err := embedded.Start(ctx, embedded.Config{Dir: filepath.Dir(data), Settings: settings})
	if err != nil {
		return nil, err
	}
	p := &Postgres{Postgres: server}
	config, err := pgx.ParseConfig(server.URL())
	if err == nil {
		config.Host, config.User = data, "postgres"
		p.Admin, err = pgx.ConnectConfig(ctx, config)
	}
	if err == nil {
		_, err = p.Admin.Exec(ctx, `SET pg_stat_statements.track = none; SET jit = off;
			CREATE SCHEMA IF NOT EXISTS meter; CREATE EXTENSION IF NOT EXISTS pg_stat_statements SCHEMA meter`)
	}
	if err != nil {
		return nil, errors.Join(err, server.Stop(ctx))
	}
	return p, nil
}

// Statement is what all runs of one statement have cost, with their triggers.
type Statement struct {
	ID             int64 // stays the same, whereas SQL may have constants or placeholders
	SQL            string
	Calls, Buffers float64
}

// Cost is what Postgres has done. A buffer is one access to a page of 8 KB, in memory or not.
type Cost struct {
	Calls, Buffers, WALBytes float64
	Statements               []Statement // the one with the most buffers first
}

// Take returns the cost since the previous call.
func (p *Postgres) Take(ctx context.Context) (c Cost, err error) {
	rows, _ := p.Admin.Query(ctx, `SELECT queryid, regexp_replace(btrim(query), '\s+', ' ', 'g'), calls, shared_blks_hit + shared_blks_read
		FROM meter.pg_stat_statements ORDER BY 4 DESC`)
	if c.Statements, err = pgx.CollectRows(rows, pgx.RowToStructByPos[Statement]); err != nil {
		return c, fmt.Errorf("read the cost of statements: %w", err)
	}
	for _, s := range c.Statements {
		c.Calls, c.Buffers = c.Calls+s.Calls, c.Buffers+s.Buffers
	}
	before := p.walPosition
	err = p.Admin.QueryRow(ctx, `SELECT (pg_current_wal_insert_lsn() - '0/0')::float8 FROM meter.pg_stat_statements_reset()`).Scan(&p.walPosition)
	c.WALBytes = p.walPosition - before
	return c, err
}

// Settle waits until no statement runs, and all notifications are made, reviewed and sent.
func (p *Postgres) Settle(ctx context.Context) error {
	for quietPolls := 0; quietPolls < 3; quietPolls++ {
		time.Sleep(10 * time.Millisecond)
		var isBusy bool
		if err := p.Admin.QueryRow(ctx, `
			SELECT EXISTS (SELECT FROM notice) OR EXISTS (SELECT FROM notification_review) OR EXISTS (SELECT FROM notification_event)
				OR EXISTS (SELECT FROM pg_stat_activity WHERE backend_type = 'client backend' AND state <> 'idle' AND pid <> pg_backend_pid())`,
		).Scan(&isBusy); err != nil {
			return err
		}
		if isBusy {
			quietPolls = -1
		}
	}
	return nil
}

// PauseJobs keeps nodes that start from now on from running background jobs, whose cost would blur that of a request.
func (p *Postgres) PauseJobs(ctx context.Context) error {
	_, err := p.Admin.Exec(ctx, `UPDATE river.river_queue SET paused_at = now()`)
	return err
}
