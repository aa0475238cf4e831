package redistest

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/rookery-chat/rookery/deploy/dev/freeport"
)

// slotCount is the number of hash slots in every Redis cluster. Each key belongs to one slot, and each slot to one server.
const slotCount = 16384

// NewCluster starts a cluster of three servers without replicas, and waits until they accept commands. They end with
// the test.
func NewCluster(t testing.TB) []*Server {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	servers := make([]*Server, 3)
	var firstClusterPort string // each server has a second port, the cluster port, for the other servers
	for i := range servers {
		clusterAddr, err := freeport.Addr()
		if err != nil {
			t.Fatal(err)
		}
		_, clusterPort, _ := strings.Cut(clusterAddr, ":") // the address is like 127.0.0.1:20123
		servers[i] = start(t, "--cluster-enabled", "yes", "--cluster-port", clusterPort, "--dir", t.TempDir())
		c := servers[i].Client()
		firstSlot, lastSlot := i*slotCount/len(servers), (i+1)*slotCount/len(servers)-1
		if err := c.ClusterAddSlotsRange(ctx, firstSlot, lastSlot).Err(); err != nil {
			t.Fatal(err)
		}
		if i == 0 {
			firstClusterPort = clusterPort
			continue
		}
		// Connect the server with the first one, which then connects it with the others.
		host, port, _ := strings.Cut(servers[0].addr, ":")
		if err := c.Do(ctx, "CLUSTER", "MEET", host, port, firstClusterPort).Err(); err != nil {
			t.Fatal(err)
		}
	}
	for _, s := range servers {
		s.awaitCluster(ctx, len(servers))
	}
	return servers
}

// awaitCluster waits until the server knows the given number of servers with slots, and accepts commands.
func (s *Server) awaitCluster(ctx context.Context, servers int) {
	s.t.Helper()
	c := s.Client()
	for ; ; time.Sleep(20 * time.Millisecond) { // when ctx expires, ClusterInfo fails and ends the test
		info, err := c.ClusterInfo(ctx).Result()
		if err != nil {
			s.t.Fatalf("redis cluster does not form: %v", err)
		}
		if strings.Contains(info, fmt.Sprintf("cluster_size:%d\r", servers)) && isUp(ctx, c) { // \r ends the line
			return
		}
	}
}

// isUp reports whether the server accepts commands for keys. A redirect to another server counts as accepted.
func isUp(ctx context.Context, c *redis.Client) bool {
	for n := range 3 { // try a few keys in different slots
		if err := c.Get(ctx, strconv.Itoa(n)).Err(); err != nil && redis.HasErrorPrefix(err, "CLUSTERDOWN") {
			return false
		}
	}
	return true
}
