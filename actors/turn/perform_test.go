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
	a := &activation[int]{env: &Env{Node: node}, kind: &Kind[int]{EventNodes: func(*int, protocol.Instant) []string {
		steps = append(steps, "publish")
		return nil
	}}}
	a.perform(Outcome{MoveSockets: []protocol.MoveSockets{{}}}, nil, hot, func(any, error) { steps = append(steps, "reply") })
	if !slices.Equal(steps, []string{"publish", "reply"}) {
		t.Errorf("steps: %v", steps)
	}
}
