package dispatch

import (
	"context"
	"sync"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

// Clients receive messages before Postgres has stored them. Unread counts and the list of groups are read from
// Postgres, so they would miss those messages. The functions below wait until the messages are stored.

// maxRecentPlaces limits Dispatcher.recent, an LRU cache. It has the id of the last message received from each place.
const maxRecentPlaces = 4096

// UnstoredPlaces lists the places that the user may read and from which this node has received an unstored message.
func (d *Dispatcher) UnstoredPlaces(ctx context.Context, user protocol.UserID) ([]protocol.Place, error) {
	var candidates []protocol.Place
	var lastMessages []protocol.MessageID
	for _, place := range d.recent.Keys() {
		id, _ := d.recent.Peek(place)
		if !mayBeUnstored(id) { // a message counts as stored once the timestamp in its id is a few seconds old
			d.recent.Remove(place)
			continue
		}
		candidates, lastMessages = append(candidates, place), append(lastMessages, id)
	}
	if len(candidates) == 0 {
		return nil, nil
	}
	return d.cfg.DB.PlacesWithUnstoredMessage(ctx, user, candidates, lastMessages)
}

// awaitUnstored waits until the unstored messages in the caller's groups are stored. With alsoChannels, it also waits
// for those in channels. It reports whether there were any such messages.
func (d *Dispatcher) awaitUnstored(ctx context.Context, caller protocol.Caller, alsoChannels bool) (waited bool) {
	var asks sync.WaitGroup
	for _, place := range d.cfg.Nodes.unstoredPlaces(ctx, caller.UserID) { // calls UnstoredPlaces on every node
		if isChannel := place.Group.IsZero(); isChannel && !alsoChannels {
			continue
		}
		waited = true
		request := protocol.GetUnread{ChannelID: place.Channel.Ptr(), DirectMessageGroupID: place.Group.Ptr()}
		asks.Go(func() {
			defer panics.Log(d.cfg.Log, "wait for unstored messages")
			// The actor replies to GetUnread once its messages are stored. If the request fails, the caller may miss them.
			_, _ = askPlace(ctx, d.cfg.Cluster, place, &protocol.Command[protocol.GetUnread]{Caller: caller, Req: request})
		})
	}
	asks.Wait()
	return waited
}

// finishUnreadCounts returns reply, the caller's unread counts. If messages are unstored, it waits and asks again.
func (d *Dispatcher) finishUnreadCounts(ctx context.Context, cmd, reply any) (any, error) {
	caller := cmd.(protocol.AnyCommand).By()
	if !d.awaitUnstored(ctx, caller, true /* alsoChannels */) {
		return reply, nil
	}
	return d.cfg.Cluster.Ask(ctx, string(protocol.KindUser), caller.UserID.String(), cmd)
}

// listGroups returns the groups of the caller with their last messages. It includes unstored messages, because clients
// request the list when they receive a message in a group.
func (d *Dispatcher) listGroups(c command[protocol.None]) ([]protocol.DirectGroup, error) {
	d.awaitUnstored(c, c.Caller, false /* alsoChannels */)
	return d.cfg.DB.DirectGroups(c, c.Caller.UserID, protocol.MaxGroups)
}
