package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"
)

// sessionSettings sets what the statements depend on, whatever the server's defaults are. PgBouncer would refuse these
// settings as startup parameters. It also selects the Postgres process ID, because PgBouncer gives pgx a fake one.
//
//   - JIT compilation takes many times longer than the queries that it speeds up.
//   - If this node is unreachable or a transaction stays idle, Postgres releases its locks within a minute.
//   - An idle session can hold an advisory lock.
var sessionSettings = query(`
	SELECT pg_backend_pid(), count(set_config(name, value, false)) FROM (VALUES
		('jit', 'off'), ('plan_cache_mode', 'auto'),
		('default_transaction_isolation', 'read committed'), ('standard_conforming_strings', 'on'), ('datestyle', 'ISO, MDY'),
		('tcp_keepalives_idle', '20'), ('tcp_keepalives_interval', '5'), ('tcp_keepalives_count', '4'),
		('idle_in_transaction_session_timeout', '60s'), ('idle_session_timeout', '0')
	) AS setting (name, value)`)

// applySessionSettings prepares a new connection to the primary or a replica, in one round trip.
func applySessionSettings(ctx context.Context, c *pgx.Conn) error {
	var process int32
	err := c.QueryRow(ctx, sessionSettings, pgx.QueryExecModeExec).Scan(&process, nil)
	c.PgConn().CustomData()[serverProcessKey] = process
	return err
}
