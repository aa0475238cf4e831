package servertest

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/gobwas/ws"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// TestAdmission connects many clients at the same time while rate limits are on. Most of them share
// one address, as clients in an office do. The server must refuse surplus clients at the websocket
// upgrade, because clients retry then. It must refuse none after CONNECT, because clients do not
// retry then. Then the node is drained and all clients connect to the other node.
func TestAdmission(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	const office, others = 560, 90 // the limit is 500 attempts per second and address
	db := pgtest.URL(t)
	nodes := startCluster(t, db, 2, "--rate-limits", "on")
	stage := newStage(t, db, nodes...)
	ids := make([]protocol.AnyID, office+others)
	for i := range ids {
		ids[i] = newID()
	}
	if _, err := stage.db.Exec(within(t), `INSERT INTO app_user (id, username, display_name, password_hash)
		SELECT id, 'storm-' || id, 'Storm', $2 FROM unnest($1::uuid[]) AS id`, ids, stage.hash); err != nil {
		t.Fatal(err)
	}
	storm := &connectionStorm{t: t, ctx: within(t)}
	clients := make([]*stormClient, len(ids))
	for i, id := range ids {
		clients[i] = &stormClient{storm: storm, token: stage.token(t, id, newID()), from: "127.0.0.9"}
		if i >= office {
			clients[i].from = fmt.Sprintf("127.0.1.%d", i-office+1)
		}
	}
	storm.connectAll(clients, nodes[0])
	t.Logf("%d clients connected after %d refusals at the upgrade", len(clients), storm.refused.Swap(0))
	if err := nodes[0].stop(); err != nil {
		t.Errorf("the drained node exited with %v", err)
	}
	for _, c := range clients {
		select {
		case <-c.socket.Done():
		case <-storm.ctx.Done():
			t.Fatal("the drained node did not close a socket")
		}
	}
	storm.connectAll(clients, nodes[1])
	t.Logf("%d clients connected to the other node after %d refusals at the upgrade", len(clients), storm.refused.Load())
	for _, c := range clients {
		c.socket.Close()
	}
}

// connectionStorm is the context of clients that connect at the same time.
type connectionStorm struct {
	t       *testing.T
	ctx     context.Context
	refused atomic.Int64 // by the server at the upgrade
}

// stormClient is one of the clients.
type stormClient struct {
	storm       *connectionStorm
	token, from string
	socket      *load.Socket
}

// connectAll connects all clients to a node and waits for them.
func (s *connectionStorm) connectAll(clients []*stormClient, n *node) {
	s.t.Helper()
	var wg sync.WaitGroup
	for _, c := range clients {
		wg.Go(func() { c.connect(n) })
	}
	wg.Wait()
	if s.t.Failed() {
		s.t.FailNow()
	}
}

// connect dials the node and retries while the node refuses the upgrade with 429.
func (c *stormClient) connect(n *node) {
	for {
		socket, err := load.Dial(c.storm.ctx, n.addr, load.Options{Token: c.token, SourceIP: c.from, OnEvent: func(name string, data json.RawMessage) {
			if name == "exception" && strings.Contains(string(data), "RATE_LIMITED") {
				c.storm.t.Errorf("got %s after CONNECT, want no rate limit there", data)
			}
		}})
		var status ws.StatusError
		switch {
		case err == nil:
			c.socket = socket
			return
		case !errors.As(err, &status) || int(status) != http.StatusTooManyRequests:
			c.storm.t.Errorf("connection from %s: got error %v, want 429", c.from, err)
			return
		}
		c.storm.refused.Add(1)
		select {
		case <-time.After(time.Second): // the smallest Retry-After
		case <-c.storm.ctx.Done():
			c.storm.t.Error("a client did not connect before the deadline")
			return
		}
	}
}
