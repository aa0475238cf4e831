//go:build linux

package main

import (
	"context"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"time"

	client "github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/cmd/load/crowd"
	"github.com/rookery-chat/rookery/cmd/load/large"
	"github.com/rookery-chat/rookery/deploy/dev/freeport"
)

// crowdCluster is the cluster of the commands crowd, spread, page and sizes. Unlike in other measurements, bench runs
// Postgres itself, as the operator of a cluster would.
type crowdCluster struct {
	*setup
	postgres        *large.Postgres
	postgresPID     int
	nodes           []*server
	ownerToken      string
	channels, roles []string // see large.Added
}

// create creates the community. Call stop even if it fails.
func (c *crowdCluster) create(ctx context.Context, size large.Size) {
	progress("creating a community with %d members, %d channels and %d messages", size.Members, size.Channels, size.Messages)
	c.install(ctx)
	c.grow(ctx, size)
}

// install starts Postgres and one node, and creates the owner with an empty community.
func (c *crowdCluster) install(ctx context.Context) {
	c.createDirectories()
	dir := filepath.Join(c.dataDir, "external")
	check(os.Mkdir(dir, 0o711))
	c.postgres = must(large.StartPostgres(ctx, dir))
	c.postgresPID = must(postgresPID(filepath.Join(dir, "postgres")))
	c.startNodes(ctx, 1)
	owner := setUpServer(ctx, c.api(""))
	c.community, c.generalChannel, c.ownerToken = owner.Community, owner.General, owner.Token
}

// grow stops the nodes and fills the community.
func (c *crowdCluster) grow(ctx context.Context, size large.Size) {
	c.stopNodes()
	added := must(c.postgres.Grow(ctx, c.community, size))
	c.channels, c.roles = added.Channels, added.Roles
	for _, id := range added.Members[:min(size.Members, maxPeople+1)] {
		c.users = append(c.users, user{id: id})
	}
	c.writeTokens()
}

func (c *crowdCluster) api(token string) client.API {
	return client.API{Base: "http://" + c.nodes[0].addr, Token: token}
}

func (c *crowdCluster) newCrowd() *crowd.Crowd {
	var origins []string
	for _, node := range c.nodes {
		origins = append(origins, "http://"+node.addr)
	}
	return crowd.New(origins...)
}

// spreadEvenly returns a node for each person. It's the same in every run, and unrelated to the person's channel.
func spreadEvenly(people, nodes int) []int {
	chosen := rand.New(rand.NewPCG(1, 1)).Perm(people)
	for i := range chosen {
		chosen[i] %= nodes
	}
	return chosen
}

func (c *crowdCluster) startNodes(ctx context.Context, count int) {
	flags, firstClusterAddr := []string{"--database-url", c.postgres.URL()}, must(freeport.Addr())
	if count > 1 {
		flags = append(flags, "--cluster-listen", firstClusterAddr)
	}
	c.nodes = []*server{c.startServer(ctx, flags...)}
	c.joinNodes(ctx, &c.nodes, count, c.postgres.URL(), firstClusterAddr)
}

func (c *crowdCluster) stopNodes() {
	for _, node := range slices.Backward(c.nodes) {
		node.stop()
	}
	c.nodes = nil
}

func (c *crowdCluster) stop() {
	ctx, cancel := context.WithTimeout(context.Background(), startTimeout)
	defer cancel()
	c.stopNodes()
	if c.postgres != nil {
		_ = c.postgres.Stop(ctx) // its data is deleted anyway
	}
	_ = os.RemoveAll(c.dataDir)
}

// clusterTotals is what all nodes and Postgres have used since they started.
type clusterTotals struct {
	at                    time.Time
	cpu                   cpuUsage
	nodeBytes, nodeEvents float64 // that nodes have sent each other
}

func (c *crowdCluster) totals(ctx context.Context) clusterTotals {
	t := clusterTotals{at: time.Now(), cpu: cpuUsage{postgres: treeCPU(c.postgresPID)}}
	for _, node := range c.nodes {
		received := node.stats(ctx).Cluster.Received
		t.cpu.server += cpuOf(node.cmd.Process.Pid)
		t.nodeBytes += received.Bytes
		t.nodeEvents += received.Events
	}
	return t
}
