package metrics

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

// actorName is the name of the actor on each node that answers protocol.AskStatistics.
const actorName = "statistics"

// nodeTimeout limits the wait for a node's reply. A node that has just failed never replies.
const nodeTimeout = 2 * time.Second

// Share lets the other nodes read the figures of this one. It calls read for each request to get the present figures.
func Share(n *cluster.Node, read func() Stats) error {
	_, err := n.Spawn(actorName, actor.PropsFromFunc(func(ctx actor.Context) {
		if _, ok := ctx.Message().(*protocol.AskStatistics); !ok {
			return
		}
		reply := cluster.Replier(ctx) // a function that answers this request, even after the handler has returned
		go func() {                   // reading the figures is slow, and must not block the actor
			defer panics.Log(nil, "read the statistics of this node")
			text, err := json.Marshal(read())
			reply(&protocol.Statistics{JSON: text}, err)
		}()
	}))
	return err
}

// NodeStats are the figures of one node, or the reason why they are missing.
type NodeStats struct {
	Node  string // id
	Stats *Stats `json:",omitempty"`
	Error string `json:",omitempty"`
}

// OfAllNodes returns the figures of all nodes, this one included, ordered by their ids. It takes at most two seconds.
func OfAllNodes(ctx context.Context, n *cluster.Node) []NodeStats {
	ctx, cancel := context.WithTimeout(ctx, nodeTimeout)
	defer cancel()
	var list []NodeStats
	for _, answer := range n.AskAllNodes(ctx, actorName, &protocol.AskStatistics{}) {
		stats, err := decodeStats(answer)
		node := NodeStats{Node: answer.Node.ID, Stats: stats}
		if err != nil {
			node.Error = err.Error()
		}
		list = append(list, node)
	}
	return list
}

func decodeStats(answer cluster.NodeAnswer) (*Stats, error) {
	reply, err := cluster.ReplyAs[protocol.Statistics](answer.Reply, answer.Err)
	if err != nil {
		return nil, fmt.Errorf("read statistics: %w", err)
	}
	stats := &Stats{}
	if err := json.Unmarshal(reply.JSON, stats); err != nil {
		return nil, fmt.Errorf("decode statistics: %w", err)
	}
	return stats, nil
}
