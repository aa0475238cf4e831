package service

import (
	"context"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

const (
	reconnectTime      = 10 * time.Second // for the clients of a dead node, before their users go offline
	endPresenceTimeout = 2 * time.Minute
)

// EndPresenceAfterDeaths makes the users of a dead node go offline, unless they connect to another node. Their actors may
// have died too, so nothing else would notice for minutes.
func (d *NodeDirectory) EndPresenceAfterDeaths(db *persistence.DB) {
	d.node.OnDeath(func() {
		survivors := d.node.View().IDs()
		time.AfterFunc(reconnectTime, func() {
			defer panics.Log(d.log, "end the presence of a dead node's users")
			view := d.node.View()
			first := slices.IndexFunc(view.Members, func(m cluster.Member) bool { return slices.Contains(survivors, m.ID) })
			if first < 0 || view.Members[first].ID != d.node.ID() {
				return
			}
			err := d.endPresenceOfAbsent(db)
			if err != nil { // another node or Postgres may have had a short fault too
				time.Sleep(reconnectTime)
				err = d.endPresenceOfAbsent(db)
			}
			if err != nil {
				d.log.Warn("users of a dead node appear online for some more minutes", "error", err)
			}
		})
	})
}

func (d *NodeDirectory) endPresenceOfAbsent(db *persistence.DB) error {
	ctx, cancel := context.WithTimeout(context.Background(), endPresenceTimeout)
	defer cancel()
	online, err := db.OnlineUsers(ctx, protocol.InstantOf(time.Now()))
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
