package service

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

const (
	reconnectTime      = 10 * time.Second // for the clients of a node that has stopped, before their users go offline
	endPresenceTimeout = 2 * time.Minute
	// A user actor that moves during a grace period stores that the user is offline, but publishes nothing. So the users who
	// went offline this long before a check are checked too.
	recentlyOffline = 2 * time.Minute
)

// EndPresenceAfterChanges makes users without a connection go offline, shortly after this node has started and after a node
// has joined, left or died. Their actors may have died or moved, so nothing else would notice for minutes.
func (d *NodeDirectory) EndPresenceAfterChanges(db *persistence.DB) (stop func()) {
	running, stop := context.WithCancel(context.Background())
	var latest atomic.Pointer[context.CancelFunc]
	// A change outdates what a running check knows about the connected users, so the check starts over.
	check := func(mayActorsHaveMoved bool) {
		ctx, cancel := context.WithTimeout(running, endPresenceTimeout)
		if previous := latest.Swap(&cancel); previous != nil {
			(*previous)()
		}
		go func() {
			defer cancel()
			defer panics.Log(d.log, "end the presence of users without a connection")
			err := d.endPresenceLater(ctx, db, mayActorsHaveMoved)
			if err != nil { // another node or Postgres may have had a short fault too
				err = d.endPresenceLater(ctx, db, mayActorsHaveMoved)
			}
			if err != nil && !errors.Is(ctx.Err(), context.Canceled) {
				d.log.Warn("users who have not reconnected may appear online for some more minutes", "error", err)
			}
		}()
	}
	check(false)
	d.node.OnView(func(cluster.View) { check(true) })
	return stop
}

func (d *NodeDirectory) endPresenceLater(ctx context.Context, db *persistence.DB, mayActorsHaveMoved bool) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(reconnectTime):
	}
	members := d.node.View().Members
	if len(members) == 0 || members[0].ID != d.node.ID() || d.node.OutReason() != "" { // one node does it for all
		return nil
	}
	onlineAfter := time.Now()
	if mayActorsHaveMoved || len(members) > 1 { // a single node loads no actors for those who had left
		onlineAfter = onlineAfter.Add(-recentlyOffline)
	}
	online, err := db.OnlineUsers(ctx, protocol.InstantOf(onlineAfter))
	if err != nil {
		return err
	}
	isConnected := map[protocol.UserID]bool{}
	for _, answer := range d.askAll(ctx, &protocol.AskConnectedUsers{}) {
		connected, err := cluster.ReplyAs[protocol.ConnectedUsers](answer.Reply, answer.Err)
		if err != nil {
			return err
		}
		for _, user := range connected.Users {
			isConnected[user] = true
		}
	}
	// Asks, one batch at a time, because the queue to another node would drop a flood of messages.
	for batch := range slices.Chunk(slices.DeleteFunc(online, func(u protocol.UserID) bool { return isConnected[u] }), 200) {
		var all errgroup.Group
		for _, user := range batch {
			all.Go(func() error {
				_, err := d.node.Ask(ctx, string(protocol.KindUser), user.String(), &protocol.NodeLost{})
				return err
			})
		}
		if err := all.Wait(); err != nil {
			return err
		}
	}
	return nil
}
