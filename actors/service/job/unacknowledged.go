package job

import (
	"context"
	"time"

	"github.com/rookery-chat/rookery/persistence"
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
	w.activate(list)
}

// RepeatNotifications makes up for a node that has died between storing notifications and publishing them.
func (w *Worker) RepeatNotifications() {
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()
	w.DB.AnnounceJobs(persistence.PushQueue, persistence.AlertQueue)
	list, _ := w.DB.LatelyNotifying(ctx) // the server reports an outage
	w.activate(list)
}

// activate loads those of the actors that belong on this node.
func (w *Worker) activate(actors []protocol.Origin) {
	for _, a := range actors {
		if _, runsOnThisNode := w.Node.Locate(string(a.Kind), a.ID); runsOnThisNode {
			w.Node.Send(string(a.Kind), a.ID, &protocol.Activate{})
		}
	}
}
