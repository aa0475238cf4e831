package persistence

import (
	"context"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/rookery-chat/rookery/protocol"
)

// Referee keeps the members of the cluster in Postgres. It implements cluster.Referee, which describes its methods. It has
// a connection of its own, because a heartbeat that waits behind slow requests would put the node out.
type Referee struct{ pool *pgxpool.Pool }

// Referee returns nil unless Config.IsClustered was set.
func (db *DB) Referee() *Referee { return db.referee }

func openReferee(ctx context.Context, shared *pgxpool.Config) (*Referee, error) {
	const forever = 100 * 365 * 24 * time.Hour // Postgres might have no free connection to replace this one
	pc := shared.Copy()
	pc.MaxConns = 2 // the second one replaces a dead connection, which takes the pool 15 seconds to close
	pc.MinConns, pc.MinIdleConns, pc.MaxConnLifetime = 0, 0, forever
	pc.ShouldPing = func(context.Context, pgxpool.ShouldPingParams) bool { return false }
	pool, err := pgxpool.NewWithConfig(ctx, pc)
	return &Referee{pool}, err
}

var (
	// storeHeartbeat doesn't wait for the disk or a standby. An empty problem keeps the one that another node has stored.
	storeHeartbeat = query(`
		INSERT INTO cluster_node AS n (id, name, gossip_address, address, is_draining, problem, unreachable)
		SELECT $1, $2, $3, $4, $5, $6, coalesce($7::text[], '{}') FROM set_config('synchronous_commit', 'off', true)
		ON CONFLICT (id) DO UPDATE SET heartbeat_at = now(), is_draining = excluded.is_draining, unreachable = excluded.unreachable,
			problem = coalesce(nullif(excluded.problem, ''), n.problem)`)

	selectNodeTable = query(`
		SELECT coalesce((SELECT version FROM cluster_version), 0), id, name, gossip_address, address, member_since IS NOT NULL,
			is_draining, problem, unreachable, heartbeat_at, now() - heartbeat_at
		FROM cluster_node ORDER BY member_since, id`)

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

	// deleteNode locks the version first, as changeMembers does.
	deleteNode = query(`
		WITH raised AS (UPDATE cluster_version SET version = version + 1 RETURNING version)
		DELETE FROM cluster_node WHERE id = $1 AND (SELECT count(*) FROM raised) >= 0`)
)

// Heartbeat writes and reads in one transaction, whose lock on the node's row orders it with ChangeMembers.
func (r *Referee) Heartbeat(ctx context.Context, self *protocol.NodeRecord) (m protocol.NodeTable, err error) {
	b := &pgx.Batch{}
	b.Queue(storeHeartbeat, self.ID, self.Name, self.GossipAddress, self.Address, self.IsDraining, self.Problem, self.Unreachable)
	b.Queue(selectNodeTable).Query(func(rows pgx.Rows) (err error) {
		m, err = scanNodeTable(rows)
		return err
	})
	if err := r.pool.SendBatch(ctx, b).Close(); err != nil {
		return m, OneLine(fmt.Errorf("store a heartbeat: %w", err))
	}
	return m, nil
}

// ChangeMembers does nothing if the version has changed.
func (r *Referee) ChangeMembers(ctx context.Context, version int64, changes []protocol.NodeRecord) error {
	var ids, problems []string
	var areMembers []bool
	for i := range changes {
		c := &changes[i]
		ids, areMembers, problems = append(ids, c.ID), append(areMembers, c.IsMember), append(problems, c.Problem)
	}
	_, err := r.pool.Exec(ctx, changeMembers, version, ids, areMembers, problems)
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
