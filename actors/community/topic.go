package community

import (
	"context"
	"maps"
	"slices"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
)

// The topic of a channel contains the sockets of the members who may access the channel and have the right to read. A
// socket that connects gets its topics by the same rule from persistence.DB.Topics. When a right changes, sight.go
// says which sockets the relays have to move (Outcome.MoveSockets). The functions below don't need the earlier state.

// extendInterest is cluster.Node.ExtendInterest.
type extendInterest func(ctx context.Context, from, to cluster.Key)

// expectSocketsOf makes all nodes send the community's events to the nodes with sockets of a new member. It must end before
// the sockets join the topics, or they would miss the first events. It blocks, so it belongs into a Task.
func (s *State) expectSocketsOf(ctx context.Context, user protocol.UserID) {
	s.extendInterest(ctx, user, s.id)
}

// readableChannels returns the channels whose topics the sockets of a member join.
func (s *State) readableChannels(user protocol.UserID) (ids []protocol.ChannelID) {
	for _, c := range s.channels {
		if s.canRead(c, user) {
			ids = append(ids, c.ID)
		}
	}
	return ids
}

func (s *State) setInstanceOwner(user protocol.UserID, isOwner bool) {
	if isOwner {
		s.instanceOwners[user] = true
	} else {
		delete(s.instanceOwners, user)
	}
}

// updateInstanceOwner handles the news that a user has become an instance owner (m.Owner is true), or is no longer one.
func (s *State) updateInstanceOwner(_ turn.Turn, m *protocol.OwnerChanged) (turn.Outcome, error) {
	if !s.roster.has(m.User) {
		return turn.Outcome{}, nil
	}
	sightChange := s.watchSightOf(m.User)
	s.setInstanceOwner(m.User, m.Owner)
	return s.outdateListeners(s.publishSight(turn.Outcome{Revokes: !m.Owner}, sightChange())), nil
}

// nonReaders returns the members whose roles don't let them read. In most communities there are none.
func (s *State) nonReaders() []protocol.UserID {
	return slices.DeleteFunc(slices.Collect(maps.Keys(s.roster.members)), s.canReadPublic)
}

// channelsByView separates the channels where only the roles' permission to read decides from all others.
func (s *State) channelsByView() (plain, overridden []protocol.ChannelID) {
	for _, c := range s.channels {
		if s.hasOwnReaders(c) {
			overridden = append(overridden, c.ID)
		} else {
			plain = append(plain, c.ID)
		}
	}
	return plain, overridden
}

// removeNonReaders makes the sockets of all members leave the topics of the channels that they may not read.
func (s *State) removeNonReaders() []protocol.MoveSockets {
	plain, overridden := s.channelsByView()
	open := s.sightFacts(overridden) // as if everybody had been able to read
	for i := range open.channels {
		open.channels[i] = channelFacts{exists: true}
	}
	for set := range open.actions {
		open.actions[set] = sightActions
	}
	list := s.movesSince(open, overridden)
	if nonReaders := s.nonReaders(); len(nonReaders) > 0 { // an empty MoveSockets.Only would select all members
		list = append(list, protocol.MoveSockets{SocketsOf: protocol.CommunityTopic(s.id), Only: nonReaders, Leave: channelTopics(plain)})
	}
	return list
}

// addReadersToTopics adds the sockets of all members to the topics of the channels that they may read.
func (s *State) addReadersToTopics() []protocol.MoveSockets {
	plain, overridden := s.channelsByView()
	return append(s.addReadersToOverriddenTopics(overridden...), s.addReadersToPublicTopics(plain...)...)
}

// addReadersToPublicTopics adds the sockets of all members who may read to the topics of public channels, which must have
// no overrides about seeing them.
func (s *State) addReadersToPublicTopics(channels ...protocol.ChannelID) []protocol.MoveSockets {
	return []protocol.MoveSockets{{
		SocketsOf: protocol.CommunityTopic(s.id), Except: s.nonReaders(), Join: channelTopics(channels),
	}}
}

// addReadersToOverriddenTopics is addReadersToPublicTopics for any channels. It takes longer.
func (s *State) addReadersToOverriddenTopics(channels ...protocol.ChannelID) []protocol.MoveSockets {
	return s.movesSince(sightFacts{channels: make([]channelFacts, len(channels))} /* as if they were new */, channels)
}

func channelTopics(ids []protocol.ChannelID) []protocol.Topic {
	topics := make([]protocol.Topic, len(ids))
	for i, c := range ids {
		topics[i] = protocol.ChannelTopic(c)
	}
	return topics
}

// redeliver invalidates all cached rights and corrects the topics of all sockets. Package turn calls it if a stored
// change was not acknowledged. It covers all users, because Postgres does not store who lost which rights.
func (s *State) redeliver(turn.Turn) (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) ([]protocol.ChannelID, error) {
		return s.db.DeletedChannels(ctx, s.id) // their actors may have missed the deletion
	}, func(t turn.Turn, deleted []protocol.ChannelID) (turn.Outcome, error) {
		channels := slices.Concat(deleted, s.channelIDs())
		// Add sockets last: addReadersToTopics takes them from the community's topic, which former members must leave first.
		afterChannelsAnswered := func(_ turn.Turn, err error) (turn.Outcome, error) {
			if err != nil { // the next redelivery adds them
				return turn.Outcome{}, err
			}
			return turn.Outcome{MoveSockets: s.addReadersToTopics()}, nil
		}
		out, err := s.invalidateAccessIn(t, channels, allUsers, afterChannelsAnswered)
		out.RemoveSockets = append(s.removeOutsiders(deleted), out.RemoveSockets...)
		out.MoveSockets = append(s.removeNonReaders(), out.MoveSockets...) // members without the right to read
		return out, err
	})
}

// removeOutsiders removes the sockets of non-members from the topics of the community and its channels. It empties the topics of the
// deleted channels.
func (s *State) removeOutsiders(deleted []protocol.ChannelID) (list []protocol.RemoveSockets) {
	removeNonMembers := protocol.RemoveSockets{
		Topics: []protocol.Topic{protocol.CommunityTopic(s.id)}, Keep: slices.Collect(maps.Keys(s.roster.members)),
		// Only sockets that stay in the community's topic stay in these. That is faster than adding them to Topics, where relays would
		// check the list of members again for each topic.
		PublicChannels: channelTopics(s.channelIDs()),
	}
	for _, c := range deleted {
		list = append(list, protocol.RemoveSockets{Topics: []protocol.Topic{protocol.ChannelTopic(c)}})
	}
	return append(list, removeNonMembers)
}
