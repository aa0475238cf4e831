package persistence

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/rookery-chat/rookery/protocol"
)

// Referee keeps the members of the cluster in Postgres. It implements cluster.Referee, which describes its methods. It has
// a connection of its own, because a heartbeat that waits behind slow requests would put the node out.
type Referee struct {
	pool       *pgxpool.Pool
	processTag string
}

// Referee returns nil unless Config.IsClustered was set.
func (db *DB) Referee() *Referee { return db.referee }

func openReferee(ctx context.Context, shared *pgxpool.Config, processTag string) (*Referee, error) {
	const forever = 100 * 365 * 24 * time.Hour // Postgres might have no free connection to replace this one
	pc := shared.Copy()
	pc.MaxConns = 2 // the second one replaces a dead connection, which takes the pool 15 seconds to close
	pc.MinConns, pc.MinIdleConns, pc.MaxConnLifetime = 0, 0, forever
	pc.PrepareConn = nil
	pc.ShouldPing = func(context.Context, pgxpool.ShouldPingParams) bool { return false }
	pool, err := pgxpool.NewWithConfig(ctx, pc)
	return &Referee{pool, processTag}, err
}

func selectNodes(from string) string {
	return `
		SELECT coalesce((SELECT version FROM cluster_version), 0), id, name, gossip_address, address, member_since IS NOT NULL,
			is_draining, problem, unreachable, heartbeat_at, now() - heartbeat_at
		FROM ` + from + ` ORDER BY member_since, id`
}

var (
	// storeHeartbeat returns the table, and doesn't wait for the disk or a standby. An empty problem keeps the one that another node has
	// stored. Only the node's own row can be newer than the version, because the lock on it orders the statement with changeMembers.
	storeHeartbeat = query(`
		WITH own AS (
			INSERT INTO cluster_node AS n (id, name, gossip_address, address, is_draining, problem, unreachable, process_tag)
			SELECT $1, $2, $3, $4, $5, $6, coalesce($7::text[], '{}'), $8 FROM set_config('synchronous_commit', 'off', true)
			ON CONFLICT (id) DO UPDATE SET heartbeat_at = now(), is_draining = excluded.is_draining, unreachable = excluded.unreachable,
				problem = coalesce(nullif(excluded.problem, ''), n.problem)
			RETURNING *
		) ` + selectNodes(`(SELECT * FROM own UNION ALL SELECT * FROM cluster_node WHERE id <> $1) AS node`))

	selectNodeTable = query(selectNodes(`cluster_node`))

	// changeMembers takes effect if the version is $1. It also forgets the former members that are long gone.
	changeMembers = query(`
		WITH raised AS (
			INSERT INTO cluster_version AS v (version) VALUES ($1::bigint + 1)
			ON CONFLICT (is_only_row) DO UPDATE SET version = excluded.version WHERE v.version = $1 RETURNING version
		), changed AS (
			UPDATE cluster_node n SET member_since = CASE WHEN c.is_member THEN raised.version END, problem = c.problem
			FROM raised, unnest($2::text[], $3::boolean[], $4::text[]) AS c (id, is_member, problem) WHERE n.id = c.id
		), forgotten AS (
			DELETE FROM cluster_node USING raised WHERE member_since IS NULL AND heartbeat_at < now() - interval '10 minutes'
		)
		SELECT FROM raised`)

	// releaseFormerMembers applies to those of the nodes $1 that are out, unless their process has come back under another ID.
	releaseFormerMembers = releaseLocksOf(`
		SELECT process_tag FROM cluster_node n WHERE id = ANY ($1) AND member_since IS NULL AND process_tag <> $2
			AND NOT EXISTS (SELECT FROM cluster_node later WHERE later.process_tag = n.process_tag
				AND later.heartbeat_at > n.heartbeat_at)`)

	// deleteNode locks the version first, as changeMembers does.
	deleteNode = query(`
		WITH raised AS (UPDATE cluster_version SET version = version + 1 RETURNING version)
		DELETE FROM cluster_node WHERE id = $1 AND (SELECT count(*) FROM raised) >= 0`)
)

// Heartbeat writes and reads in one statement.
func (r *Referee) Heartbeat(ctx context.Context, self *protocol.NodeRecord) (protocol.NodeTable, error) {
	rows, _ := r.pool.Query(ctx, storeHeartbeat, // scanNodeTable returns the error
		self.ID, self.Name, self.GossipAddress, self.Address, self.IsDraining, self.Problem, self.Unreachable, r.processTag)
	table, err := scanNodeTable(rows)
	if err != nil {
		return table, OneLine(fmt.Errorf("store a heartbeat: %w", err))
	}
	return table, nil
}

// releaseLocksOf returns a statement that ends those sessions of some processes that hold a lock, as each transaction does.
// Postgres never notices a frozen process, whose kernel still answers keepalives.
func releaseLocksOf(processTags string) string {
	return query(`
		WITH holder AS MATERIALIZED (
			SELECT pid FROM pg_stat_activity WHERE usename = session_user AND pid IN (SELECT pid FROM pg_locks)
				AND substring(application_name FROM '/([0-9a-f]{12})-') IN (` + processTags + `)
		) SELECT pg_terminate_backend(pid) FROM holder`)
}

// ChangeMembers does nothing if the version has changed. It releases the locks of the nodes that it puts out.
func (r *Referee) ChangeMembers(ctx context.Context, version int64, changes []protocol.NodeRecord) error {
	var ids, problems []string
	var areMembers []bool
	for i := range changes {
		c := &changes[i]
		ids, areMembers, problems = append(ids, c.ID), append(areMembers, c.IsMember), append(problems, c.Problem)
	}
	changed, err := r.pool.Exec(ctx, changeMembers, version, ids, areMembers, problems)
	if changed.RowsAffected() > 0 && slices.Contains(areMembers, false) {
		_, err = r.pool.Exec(ctx, releaseFormerMembers, ids, r.processTag)
	}
	return TranslateError(err, "change the members of the cluster")
}

// Resign deletes a node that stops.
func (r *Referee) Resign(ctx context.Context, id string) error {
	_, err := r.pool.Exec(ctx, deleteNode, id)
	return TranslateError(err, "leave the cluster")
}

// NodeTable reads the table without taking part in the cluster.
func (db *DB) NodeTable(ctx context.Context) (m protocol.NodeTable, err error) {
	rows, err := db.pool.Query(ctx, selectNodeTable)
	if err == nil {
		m, err = scanNodeTable(rows)
	}
	return m, TranslateError(err, "read the members of the cluster")
}

func scanNodeTable(rows pgx.Rows) (m protocol.NodeTable, err error) {
	m.Nodes, err = pgx.CollectRows(rows, func(row pgx.CollectableRow) (n protocol.NodeRecord, err error) {
		err = row.Scan(&m.Version, &n.ID, &n.Name, &n.GossipAddress, &n.Address, &n.IsMember,
			&n.IsDraining, &n.Problem, &n.Unreachable, &n.HeartbeatAt, &n.Age)
		return n, err
	})
	return m, err
}
