package job

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

const maxLoadedActors = 1000 // actors in one call of LoadUnacknowledged

// LoadUnacknowledged loads those actors of this node that have an unacknowledged change. Nodes must acknowledge a change
// such as revoked access, but a node failure can prevent that. An actor publishes the change again when it is loaded.
// Every node calls this method periodically. Otherwise revoked access could last until somebody happens to use the actor.
func (w *Worker) LoadUnacknowledged(ctx context.Context) {
	list, err := w.DB.ActorsWithUnacknowledged(ctx, maxLoadedActors)
	if err != nil {
		w.Log.Debug("unacknowledged changes are published later: the list of their actors can't be read", "error", err)
		return
	}
	for _, a := range list {
		if _, runsOnThisNode := w.Node.Locate(string(a.Kind), a.ID); runsOnThisNode {
			w.Node.Send(string(a.Kind), a.ID, &protocol.Activate{})
		}
	}
}
