package auth

import (
	"context"

	"github.com/asynkron/protoactor-go/actor"
	"golang.org/x/sync/errgroup"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

// ActorName names the actor that receives invalidations. Do not change it: nodes of the previous release use it.
const ActorName = "gate"

// InvalidateAccounts drops accounts from the caches of all nodes. It returns protocol.ErrNotConfirmed if a node may still
// use them. It ignores a canceled ctx: the nodes must learn of the change even if the client has disconnected.
func InvalidateAccounts(ctx context.Context, node *cluster.Node, users ...protocol.UserID) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), cluster.MaxConfirmWait)
	defer cancel()
	if node.OutReason() != "" { // it would ask only itself, and Confirm would succeed once it has returned
		return protocol.ErrNotConfirmed
	}
	var all errgroup.Group
	for _, user := range users {
		all.Go(func() (err error) {
			defer panics.Recover(&err)
			for _, answer := range node.AskAllNodes(ctx, ActorName, &protocol.AccountChanged{User: user}) {
				if _, isMember := node.View().Member(answer.Node.ID); answer.Err != nil && isMember {
					return protocol.ErrNotConfirmed
				}
			}
			return nil
		})
	}
	if err := all.Wait(); err != nil {
		return err
	}
	return node.Confirm(ctx)
}

// InvalidateAccount is InvalidateAccounts for one user. It first drops the account from this node's cache directly,
// so this node stops using the old account even if a message is lost.
func (a *Authenticator) InvalidateAccount(ctx context.Context, user protocol.UserID) error {
	a.accounts.invalidate(user)
	return InvalidateAccounts(ctx, a.cfg.Node, user)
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
