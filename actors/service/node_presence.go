package service

import (
	"context"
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
func (d *NodeDirectory) EndPresenceAfterChanges(db *persistence.DB) {
	var mayActorsHaveMoved atomic.Bool // false on a single node, which then loads no actors for those who had left
	timer := time.AfterFunc(reconnectTime, func() {
		defer panics.Log(d.log, "end the presence of users without a connection")
		if d.node.View().Members[0].ID != d.node.ID() { // one node does it for all
			return
		}
		onlineAfter := time.Now()
		if mayActorsHaveMoved.Load() {
			onlineAfter = onlineAfter.Add(-recentlyOffline)
		}
		err := d.endPresenceOfAbsent(db, onlineAfter)
		if err != nil { // another node or Postgres may have had a short fault too
			time.Sleep(reconnectTime)
			err = d.endPresenceOfAbsent(db, onlineAfter)
		}
		if err != nil {
			d.log.Warn("users who have not reconnected may appear online for some more minutes", "error", err)
		}
	})
	d.node.OnView(func(cluster.View) {
		mayActorsHaveMoved.Store(true)
		timer.Reset(reconnectTime)
	})
}

func (d *NodeDirectory) endPresenceOfAbsent(db *persistence.DB, onlineAfter time.Time) error {
	ctx, cancel := context.WithTimeout(context.Background(), endPresenceTimeout)
	defer cancel()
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
