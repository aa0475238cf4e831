package service

import (
	"context"
	"slices"
	"sync"

	"github.com/rookery-chat/rookery/actors/dispatch"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

// Clients receive messages before Postgres has stored them. Unread counts and the list of groups are read from
// Postgres, so they would miss those messages. The functions below wait until the messages are stored.

// maxRecentPlaces limits Service.lastMessages.
const maxRecentPlaces = 4096

// lastMessage is the newest message of a place that this node has seen.
type lastMessage struct {
	id      protocol.MessageID
	readers []cluster.Key // see protocol.Fanout.Readers
}

// RememberMessage records the event of a new message.
func (s *Service) RememberMessage(m *protocol.Fanout) {
	s.lastMessages.Add(m.Stream.Place(), lastMessage{m.Message, m.Readers})
}

// RecentMessages lists the last message of each place, if it may be unstored. For readers, see protocol.AskUnstored.
func (s *Service) RecentMessages(readers []cluster.Key) (recent []protocol.RecentMessage) {
	isWanted := make(map[cluster.Key]bool, len(readers))
	for _, k := range readers {
		isWanted[k] = true
	}
	for _, place := range s.lastMessages.Keys() {
		last, _ := s.lastMessages.Peek(place)
		if !dispatch.MayBeUnstored(last.id) { // a message counts as stored once the timestamp in its id is a few seconds old
			s.lastMessages.Remove(place)
			continue
		}
		if len(readers) > 0 && !slices.ContainsFunc(last.readers, func(k cluster.Key) bool { return isWanted[k] }) {
			continue
		}
		recent = append(recent, protocol.RecentMessage{In: place, ID: last.id})
	}
	return recent
}

// UnstoredPlaces lists the places that the user may read and from which this node has received an unstored message.
func (s *Service) UnstoredPlaces(ctx context.Context, user protocol.UserID) ([]protocol.Place, error) {
	var candidates []protocol.Place
	var lastMessages []protocol.MessageID
	for _, m := range s.RecentMessages(nil /* all readers */) {
		candidates, lastMessages = append(candidates, m.In), append(lastMessages, m.ID)
	}
	if len(candidates) == 0 {
		return nil, nil
	}
	return s.cfg.DB.PlacesWithUnstoredMessage(ctx, user, candidates, lastMessages)
}

// awaitUnstored waits until the unstored messages in the caller's groups are stored. With alsoChannels, it also waits
// for those in channels. It reports whether there were any such messages.
func (s *Service) awaitUnstored(ctx context.Context, caller protocol.Caller, alsoChannels bool) (waited bool) {
	var asks sync.WaitGroup
	for _, place := range s.cfg.Nodes.unstoredPlaces(ctx, caller.UserID) { // calls UnstoredPlaces on every node
		if isChannel := place.Group.IsZero(); isChannel && !alsoChannels {
			continue
		}
		waited = true
		request := protocol.GetUnread{ChannelID: place.Channel.Ptr(), DirectMessageGroupID: place.Group.Ptr()}
		asks.Go(func() {
			defer panics.Log(s.cfg.Log, "wait for unstored messages")
			// The actor replies to GetUnread once its messages are stored. If the request fails, the caller may miss them.
			_, _ = dispatch.AskPlace(ctx, s.cfg.Cluster, place, &protocol.Command[protocol.GetUnread]{Caller: caller, Req: request})
		})
	}
	asks.Wait()
	return waited
}

// readStoredMessage reads a message with the caller's permissions, and waits until it is stored.
func (s *Service) readStoredMessage(ctx context.Context, caller protocol.Caller, id protocol.MessageID) (*protocol.Message, error) {
	get := protocol.Input{Path: map[string]string{"id": id.String()}}
	message, err := cluster.ReplyAs[protocol.Message](s.dispatcher.Do(ctx, &protocol.MessageGet.Operation, caller, get))
	if err != nil || !dispatch.MayBeUnstored(id) {
		return message, err
	}
	dispatch.RetryWhileUnstored(ctx, s.storeTimeout, func() (done bool) {
		_, err = s.cfg.DB.PlaceOfMessage(ctx, id)
		return !protocol.HasCode(err, protocol.CodeNotFound)
	})
	if protocol.HasCode(err, protocol.CodeNotFound) {
		return nil, protocol.ErrUnavailable
	}
	return message, err
}
