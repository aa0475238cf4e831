package turn

import (
	"context"
	"log/slog"
	"slices"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
)

// The relays get the changes of topics before the caller gets the reply. Otherwise a user who has just left a topic could
// still receive events of the caller's next request.
func TestPublishBeforeReply(t *testing.T) {
	t.Parallel()
	node, err := cluster.Start(t.Context(), cluster.Config{Log: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
		defer cancel()
		if err := node.Stop(ctx); err != nil {
			t.Error(err)
		}
	})
	var steps []string
	a := &activation[int]{env: &Env{Node: node}, kind: &Kind[int]{Readers: func(*int) []cluster.Key {
		steps = append(steps, "publish")
		return nil
	}}}
	a.perform(Outcome{MoveSockets: []protocol.MoveSockets{{}}}, nil, hot, func(any, error) { steps = append(steps, "reply") })
	if !slices.Equal(steps, []string{"publish", "reply"}) {
		t.Errorf("steps: %v", steps)
	}
}

func TestKeysOfEvent(t *testing.T) {
	t.Parallel()
	user, community, reader := cluster.Key{1}, cluster.Key{2}, cluster.Key{3}
	toUser, toCommunity, toChannel := protocol.UserTopic(user), protocol.CommunityTopic(community), protocol.ChannelTopic(cluster.Key{4})
	for name, row := range map[string]struct {
		topics        []protocol.Topic
		readers, want []cluster.Key
	}{
		"users and communities need no readers": {[]protocol.Topic{toUser, toCommunity}, []cluster.Key{reader}, []cluster.Key{user, community}},
		"a channel has its readers":             {[]protocol.Topic{toChannel, toUser}, []cluster.Key{reader}, []cluster.Key{reader, user}},
		"without readers, all nodes get it":     {[]protocol.Topic{toChannel, toUser}, nil, nil},
	} {
		if got := keysOf(row.topics, row.readers); !slices.Equal(got, row.want) {
			t.Errorf("%s: %x, want %x", name, got, row.want)
		}
	}
}
