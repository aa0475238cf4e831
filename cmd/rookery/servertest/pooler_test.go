package servertest

import (
	"fmt"
	"net/http"
	"sync"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/bouncertest"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestPoolerRestart kills the PgBouncer between the server and Postgres while clients send messages. The
// server reports that it is not ready. After the restart every channel accepts messages again. The server
// has the fewest connections that it accepts.
func TestPoolerRestart(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	ctx := within(t)
	database := pgtest.URL(t)
	pooler := bouncertest.New(t, database, "session")
	n := startNode(t, "--database-url", pooler.URL()+"&pool_max_conns=5")
	setup, err := n.api().Setup(ctx)
	if err != nil {
		t.Fatal(err)
	}
	api := n.api().WithToken(setup.Token)
	channels := make([]string, 6)
	for i := range channels {
		var created struct{ ID string }
		if err := api.Call(ctx, "POST", "/api/channels", map[string]any{
			"name": fmt.Sprintf("c%d", i), "communityId": setup.Community, "type": "TEXT", "isPrivate": false,
		}, &created); err != nil {
			t.Fatal(err)
		}
		channels[i] = created.ID
	}
	send := func(channel string) error {
		return api.Call(ctx, "POST", "/api/messages", load.MessageBody(channel, "hello"), nil)
	}
	ready := func() int { return getStatus(ctx, t, n.url()+"/readyz") }
	var senders sync.WaitGroup

	restarted := make(chan struct{})
	for _, channel := range channels {
		if err := send(channel); err != nil {
			t.Fatal(err)
		}
		senders.Go(func() { // so that sends are in progress during the outage
			for {
				select {
				case <-restarted:
					return
				default:
					_ = send(channel)
				}
			}
		})
	}
	pooler.Kill()
	await(t, "the server reports that it is not ready", func() bool { return ready() == http.StatusServiceUnavailable })
	pooler.Start()
	close(restarted)
	senders.Wait()
	for _, channel := range channels {
		await(t, "the channel accepts messages", func() bool { return send(channel) == nil })
	}
	await(t, "the server reports that it is ready", func() bool { return ready() == http.StatusOK })
}
