//go:build linux

package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	client "github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/persistence/embedded"
	"github.com/rookery-chat/rookery/persistence/freeport"
)

// crowdCluster is the cluster of the command crowd, with one community. Unlike in other measurements, bench runs Postgres
// itself, so that all nodes connect through the statementCounter.
type crowdCluster struct {
	*setup
	postgres    *embedded.Postgres
	postgresPID int
	db          *pgx.Conn // bypasses the counter
	statements  *statementCounter
	nodes       []*server
	channels    []string // ids, without the general channel
}

// start creates the community and starts the nodes. Call stop even if it fails.
func (c *crowdCluster) start(ctx context.Context, nodes, members, channels int) {
	c.createDirectories()
	postgresDir := filepath.Join(c.dataDir, "crowd-postgres")
	c.postgres = must(embedded.Start(ctx, embedded.Config{Dir: postgresDir}))
	c.postgresPID = must(postgresPID(postgresDir))
	c.db = must(pgx.Connect(ctx, c.postgres.URL()))
	c.statements = countStatements(ctx, c.postgres.URL())
	c.createCommunity(ctx, members, channels)

	firstClusterAddr := must(freeport.Addr())
	c.nodes = []*server{c.startServer(ctx, "--database-url", c.statements.url, "--cluster-listen", firstClusterAddr)}
	c.joinNodes(ctx, &c.nodes, nodes, c.statements.url, firstClusterAddr)
	progress("%d nodes serve a community with %d members and %d channels", nodes, members, channels)
}

// createCommunity uses a server of its own, because a running server would not see the members that SQL adds.
func (c *crowdCluster) createCommunity(ctx context.Context, members, channels int) {
	server := c.startServer(ctx, "--database-url", c.postgres.URL())
	defer server.stop()
	api := client.API{Base: "http://" + server.addr}
	owner := must(api.Setup(ctx))
	c.community, c.generalChannel = owner.Community, owner.General
	for i := range channels {
		var channel struct{ ID string }
		body := map[string]any{"communityId": c.community, "name": fmt.Sprint("channel", i), "type": "TEXT", "isPrivate": false}
		check(api.WithToken(owner.Token).Call(ctx, "POST", "/api/channels", body, &channel))
		c.channels = append(c.channels, channel.ID)
	}
	c.insertMembers(ctx, c.db, members)
	progress("waiting until the server has indexed the names of the members")
	for isIndexed := false; !isIndexed; check(pause(ctx, time.Second)) {
		check(c.db.QueryRow(ctx, "SELECT NOT EXISTS (SELECT FROM app_user WHERE folded_name IS NULL)").Scan(&isIndexed))
	}
	must(c.db.Exec(ctx, "ANALYZE app_user, membership, role_assignment, channel"))
	c.writeTokens()
}

func (c *crowdCluster) stop() {
	ctx, cancel := context.WithTimeout(context.Background(), startTimeout)
	defer cancel()
	for _, node := range slices.Backward(c.nodes) {
		node.stop()
	}
	if c.statements != nil {
		c.statements.close()
	}
	if c.db != nil {
		_ = c.db.Close(ctx)
	}
	if c.postgres != nil {
		_ = c.postgres.Stop(ctx) // its data is deleted anyway
	}
	_ = os.RemoveAll(c.dataDir)
}

// clusterTotals is what all nodes and Postgres have used since they started.
type clusterTotals struct {
	at                    time.Time
	cpu                   cpuUsage
	walBytes              float64
	nodeBytes, nodeEvents float64 // that nodes have sent each other
}

func (c *crowdCluster) totals(ctx context.Context) clusterTotals {
	t := clusterTotals{at: time.Now(), cpu: cpuUsage{postgres: treeCPU(c.postgresPID)}}
	check(c.db.QueryRow(ctx, "SELECT (pg_current_wal_insert_lsn() - '0/0')::float8").Scan(&t.walBytes))
	for _, node := range c.nodes {
		received := node.stats(ctx).Cluster.Received
		t.cpu.server += cpuOf(node.cmd.Process.Pid)
		t.nodeBytes += received.Bytes
		t.nodeEvents += received.Events
	}
	return t
}
