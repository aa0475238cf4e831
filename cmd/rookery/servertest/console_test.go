package servertest

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// TestConsole kills a node while people write in channels on all nodes. The console of another node must show that the
// node failed, and that the others took over its channels.
func TestConsole(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	ctx, database := within(t), pgtest.URL(t)
	holm := joinCluster(t, database, nil, "--node-name", "Holm")
	skerry := joinCluster(t, database, []*node{holm}, "--node-name", "Skerry")
	islet := joinCluster(t, database, []*node{holm}, "--node-name", "Islet")
	for _, n := range []*node{holm, skerry, islet} {
		awaitMembers(t, n, 3)
	}
	owner, err := holm.api().Setup(ctx)
	if err != nil {
		t.Fatal(err)
	}
	api := holm.api().WithToken(owner.Token)
	read := func() (c protocol.Console) {
		if err := api.Call(ctx, http.MethodGet, "/api/instance/console", nil, &c); err != nil {
			t.Fatal(err)
		}
		return c
	}
	channelsOn := func(c protocol.Console, name string) int64 {
		for _, n := range c.Nodes {
			if n.Name == name {
				return n.Figures.Actors[string(protocol.KindChannel)]
			}
		}
		return 0
	}

	channels := []string{owner.General}
	write := func() {
		for _, c := range channels {
			if err := api.Call(ctx, http.MethodPost, "/api/messages", load.MessageBody(c, "hello"), nil); err != nil {
				t.Fatal(err)
			}
		}
	}
	await(t, "every node runs channels", func() bool { // which node gets a channel is random
		var created struct{ ID string }
		body := map[string]any{"name": fmt.Sprint("channel-", len(channels)), "communityId": owner.Community, "type": "TEXT", "isPrivate": false}
		if err := api.Call(ctx, http.MethodPost, "/api/channels", body, &created); err != nil {
			t.Fatal(err)
		}
		channels = append(channels, created.ID)
		write()
		c := read()
		return channelsOn(c, "Holm") > 0 && channelsOn(c, "Skerry") > 0 && channelsOn(c, "Islet") > 0
	})
	if c := read(); len(c.Channels) == 0 || c.Channels[0].PerMinute < 1 || c.Total.Actors["channel"] > int64(len(channels)) {
		t.Errorf("the busiest channels are %v, %d of %d channels run", c.Channels, c.Total.Actors["channel"], len(channels))
	}

	skerry.crash()
	await(t, "others run the channels of the node that failed", func() bool {
		write()
		c := read()
		failed, moved := false, false
		for _, e := range c.Events {
			failed = failed || e.Type == protocol.NodeFailed && e.Name == "Skerry"
			moved = moved || e.Type == protocol.ActorsMoved && e.FromName == "Skerry" && e.Actors["channel"] > 0 && e.Channel != nil
		}
		return failed && moved && len(c.Nodes) == 2 && c.Total.Actors["channel"] == int64(len(channels))
	})

	if err := islet.stop(); err != nil {
		t.Error(err)
	}
	await(t, "the console distinguishes a stopped node from one that failed", func() bool {
		for _, e := range read().Events {
			if e.Name == "Islet" && e.Type == protocol.NodeFailed {
				t.Fatal("the stopped node counts as failed")
			}
			if e.Name == "Islet" && e.Type == protocol.NodeStopped {
				return true
			}
		}
		return false
	})
}
