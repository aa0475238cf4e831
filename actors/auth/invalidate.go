package auth

import (
	"context"
	"log/slog"
	"slices"
	"sync"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

// ActorName names the actor that receives invalidations. Do not change it: nodes of the previous release use it.
const ActorName = "gate"

const acknowledgeTimeout = 2 * time.Second

// InvalidateAccounts drops accounts from the caches of all nodes. It waits for their acknowledgements, but at most for
// acknowledgeTimeout. It ignores a canceled ctx: the nodes must learn of the change even if the client has disconnected.
func InvalidateAccounts(ctx context.Context, node *cluster.Node, log *slog.Logger, users ...protocol.UserID) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), acknowledgeTimeout)
	defer cancel()
	var all sync.WaitGroup
	for _, user := range users {
		all.Go(func() {
			defer panics.Log(log, "invalidate an account")
			for _, answer := range node.AskAllNodes(ctx, ActorName, &protocol.AccountChanged{User: user}) {
				if answer.Err != nil {
					log.Warn("node did not acknowledge a changed account; it may accept the old rights for 10 s",
						"node", answer.Node.ID, "user", user.String(), "error", answer.Err)
				}
			}
		})
	}
	all.Wait()
}

// InvalidateAccount is InvalidateAccounts for one user. It first drops the account from this node's cache directly,
// so this node stops using the old account even if a message is lost.
func (a *Authenticator) InvalidateAccount(ctx context.Context, user protocol.UserID) {
	a.accounts.invalidate(user)
	InvalidateAccounts(ctx, a.cfg.Node, a.cfg.Log, user)
}

// actorProps describes the actor that drops data from the caches of this node at the request of any node.
func (a *Authenticator) actorProps() *actor.Props {
	return actor.PropsFromFunc(func(ctx actor.Context) {
		switch m := ctx.Message().(type) {
		case *protocol.AccountChanged:
			if m.User == protocol.Everybody { // a special id that stands for all users
				a.accounts.invalidateAll()
			} else {
				a.accounts.invalidate(m.User)
			}
			cluster.Reply(ctx, &protocol.Done{})
		case *protocol.DropCachedPages: // cached message lists; this actor handles it only because it runs on every node
			a.cfg.DB.DropCachedPages()
		}
	})
}

// handleDeadNode runs when another node has died, perhaps before it could announce a changed account or a logout. So it
// drops all cached accounts, and asks the instance actor, which manages accounts, to close the sockets of ended logins.
func (a *Authenticator) handleDeadNode() {
	a.accounts.invalidateAll()
	a.cfg.Node.Send(string(protocol.KindInstance), protocol.InstanceKey, &protocol.NodeLost{})
}

// whenMemberDies returns a callback for cluster.Node.OnView, which calls it with the members of the cluster after each
// change. The callback calls onDeath when a member disappeared that was not draining (shutting down gracefully).
func whenMemberDies(onDeath func()) func(cluster.View) {
	var before []cluster.Member
	return func(v cluster.View) {
		died := slices.ContainsFunc(before, func(m cluster.Member) bool {
			_, present := v.Member(m.ID)
			return !present && !m.Draining
		})
		before = v.Members
		if died {
			onDeath()
		}
	}
}
