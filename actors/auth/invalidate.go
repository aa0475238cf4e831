package auth

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
)

// actorName names the actor that receives invalidations. Nodes of the previous release send to this name, too.
const actorName = "gate"

// acknowledgeTimeout bounds the wait for the acknowledgements of other nodes.
const acknowledgeTimeout = 2 * time.Second

// InvalidateAccount drops a user's account from the caches of all nodes. It waits for their acknowledgements, at most
// acknowledgeTimeout. It ignores a canceled ctx: the nodes must learn of the change even if the client has gone.
func (a *Authenticator) InvalidateAccount(ctx context.Context, user protocol.UserID) {
	a.accounts.invalidate(user)
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), acknowledgeTimeout)
	defer cancel()
	var nodes sync.WaitGroup
	for _, m := range a.cfg.Node.View().Members {
		if m.ID == a.cfg.Node.ID() {
			continue
		}
		nodes.Go(func() {
			changed := &protocol.AccountChanged{User: user, From: a.cfg.Node.ID()} // nodes of the previous release read From
			if _, err := a.cfg.Node.AskNode(ctx, m.ID, actorName, changed); err != nil {
				a.cfg.Log.Warn("node did not acknowledge a changed account; it may accept the old rights for 10 s",
					"node", m.ID, "user", user.String(), "error", err)
			}
		})
	}
	nodes.Wait()
}

// actorProps describes the actor that drops data from the caches of this node at the request of any node.
func (a *Authenticator) actorProps() *actor.Props {
	return actor.PropsFromFunc(func(ctx actor.Context) {
		switch m := ctx.Message().(type) {
		case *protocol.AccountChanged:
			if m.User == protocol.Everybody {
				a.accounts.invalidateAll()
			} else {
				a.accounts.invalidate(m.User)
			}
			cluster.Reply(ctx, &protocol.Done{})
		case *protocol.DropCachedPages: // pages of messages; sent to this actor only because every node has it
			a.cfg.DB.DropCachedPages()
		}
	})
}

// handleDeadNode runs when another node has died, perhaps after changing accounts without informing others. It drops
// all cached accounts. It also makes the instance actor, which manages accounts, close the sockets of ended logins.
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
