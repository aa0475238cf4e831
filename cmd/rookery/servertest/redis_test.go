package servertest

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/persistence/redistest"
)

// TestRedisOutage kills and restarts the Redis that two nodes share, while clients send requests. Without
// Redis the requests still succeed, each node applies its own rate limits, and both refuse revoked tokens.
// Afterwards the nodes share their counters again.
func TestRedisOutage(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	r := redistest.New(t)
	nodes := startCluster(t, pgtest.URL(t), 2, "--rate-limits", "on", "--redis-url", r.URL())
	ctx := within(t)
	owner, err := nodes[0].api().Setup(ctx)
	if err != nil {
		t.Fatal(err)
	}
	c := &anonymousClients{t: t, nodes: nodes, done: make(chan struct{})}
	await(t, "the nodes share their counters", func() bool { return c.countedRequests() == 2 })

	c.start(4)
	c.awaitRequests(100)
	r.Kill()
	await(t, "each node has its own counters", func() bool { return c.countedRequests() == 1 })
	c.awaitRequests(100)
	first, second := nodes[0].api().WithToken(owner.Token), nodes[1].api().WithToken(owner.Token)
	if err := second.Call(ctx, "GET", "/api/users/profile", nil, nil); err != nil {
		t.Errorf("a request without Redis fails: %v", err)
	}
	if err := first.Call(ctx, "POST", "/api/auth/logout", nil, nil); err != nil {
		t.Errorf("logout without Redis fails: %v", err)
	}
	if err := second.Call(ctx, "GET", "/api/users/profile", nil, nil); status(err) != 401 {
		t.Errorf("a request with a token that the other node revoked: %v, want 401", err)
	}
	r.Start()
	await(t, "the nodes share their counters again", func() bool { return c.countedRequests() == 2 })
	c.awaitRequests(100)
	close(c.done)
	c.running.Wait()
	t.Logf("%d requests, the slowest took %v", c.requests.Load(), time.Duration(c.slowest.Load()))
	for _, n := range nodes {
		if err := n.stop(); err != nil {
			t.Errorf("%s ended with %v", n.addr, err)
		}
	}
	expectCleanLogs(t, nodes...)
}

// anonymousClients send requests to all nodes, each from an address of its own that has not used any of its
// rate limits.
type anonymousClients struct {
	t           *testing.T
	nodes       []*node
	lastAddress atomic.Uint32 // number of the last address in use
	requests    atomic.Int64
	slowest     atomic.Int64  // nanoseconds
	done        chan struct{} // closed to stop the clients
	running     sync.WaitGroup
}

// requestsPerMinute is the rate limit of an address.
const requestsPerMinute = 2000

// countedRequests sends one request to each node from a new address, and returns how many of them the last
// node has counted.
func (c *anonymousClients) countedRequests() int {
	remaining, err := c.requestFromAllNodes()
	if err != nil {
		c.t.Errorf("request: %v", err)
	}
	return requestsPerMinute - remaining
}

// start runs n clients until done is closed.
func (c *anonymousClients) start(n int) {
	for range n {
		c.running.Go(func() {
			for {
				select {
				case <-c.done:
					return
				default:
				}
				if _, err := c.requestFromAllNodes(); err != nil {
					c.t.Errorf("request: %v", err)
					return
				}
			}
		})
	}
}

// awaitRequests waits until that many more requests have succeeded.
func (c *anonymousClients) awaitRequests(more int64) {
	c.t.Helper()
	want := c.requests.Load() + more
	await(c.t, "requests succeed", func() bool { return c.requests.Load() >= want })
}

// requestFromAllNodes sends one request to each node from a new address. It returns how many requests the
// address has left in this minute at the last node.
func (c *anonymousClients) requestFromAllNodes() (remaining int, err error) {
	n := c.lastAddress.Add(1)
	dialer := net.Dialer{LocalAddr: &net.TCPAddr{IP: net.IPv4(127, byte(1+n>>16), byte(n>>8), byte(n))}}
	transport := &http.Transport{DialContext: dialer.DialContext}
	defer transport.CloseIdleConnections()
	for _, node := range c.nodes {
		start := time.Now()
		if remaining, err = getPublicSettings(&http.Client{Transport: transport, Timeout: testTimeout}, node); err != nil {
			return 0, err
		}
		c.recordDuration(time.Since(start))
	}
	return remaining, nil
}

func (c *anonymousClients) recordDuration(duration time.Duration) {
	c.requests.Add(1)
	for {
		slowest := c.slowest.Load()
		if int64(duration) <= slowest || c.slowest.CompareAndSwap(slowest, int64(duration)) {
			return
		}
	}
}

// getPublicSettings sends a request that needs no login. It returns how many requests the rate limit still
// allows in this minute.
func getPublicSettings(client *http.Client, n *node) (remaining int, err error) {
	req, err := http.NewRequestWithContext(context.Background(), "GET", n.url()+"/api/instance/settings/public", nil)
	if err != nil {
		return 0, err
	}
	res, err := client.Do(req)
	if err != nil {
		return 0, err
	}
	defer res.Body.Close()
	body, err := io.ReadAll(res.Body)
	if err != nil {
		return 0, err
	}
	if res.StatusCode != http.StatusOK {
		return 0, fmt.Errorf("status %d: %s", res.StatusCode, body)
	}
	_, err = fmt.Sscan(res.Header.Get("X-RateLimit-Remaining-Long"), &remaining)
	return remaining, err
}
