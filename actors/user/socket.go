package user

import (
	"context"
	"slices"

	"github.com/cespare/xxhash/v2"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

const maxSockets = 256 // of one user

var errNoUser = protocol.ErrUnauthorized // for a deleted account

// connect registers a socket and replies with the topics that it joins.
func (s *State) connect(_ turn.Turn, m *protocol.Connect) (turn.Outcome, error) {
	return s.loadTopics(func(t turn.Turn) (turn.Outcome, error) { return s.register(t, m) })
}

// loadTopics reads the user's topics from Postgres and then calls next. It returns the outcome of next, with the topics as
// the reply. If the topics change during the read, it reads them again, so that no socket joins outdated topics.
func (s *State) loadTopics(next turn.Continuation) (turn.Outcome, error) {
	version := s.topicsVersion
	return turn.AwaitResult(func(ctx context.Context) ([]protocol.Topic, error) {
		return s.db.Topics(ctx, s.id)
	}, func(t turn.Turn, topics []protocol.Topic) (turn.Outcome, error) {
		if s.topicsVersion != version {
			return s.loadTopics(next)
		}
		out, err := next(t)
		out.Reply = &protocol.Connected{User: s.user, Topics: topics, Version: version, Checksum: checksumOf(topics)}
		return out, err
	})
}

// checksumOf returns a number that depends on the topics, but not on their order.
func checksumOf(topics []protocol.Topic) (sum int64) {
	for _, t := range topics {
		sum += int64(xxhash.Sum64(t.ID[:]))
	}
	return sum
}

// register adds a socket or renews its registration, and updates the user's presence.
func (s *State) register(t turn.Turn, request *protocol.Connect) (turn.Outcome, error) {
	if s.noAccount {
		return turn.Outcome{}, errNoUser
	}
	sock := s.findSocket(request.Conn)
	switch {
	case sock == nil && len(s.sockets) >= maxSockets:
		return turn.Outcome{}, protocol.Unavailable(protocol.ReasonTooManyConnections, "Too many connections of this account")
	case sock == nil:
		s.sockets = append(s.sockets, socket{})
		sock = &s.sockets[len(s.sockets)-1]
		if !request.Parked { // a client has connected, perhaps the one whose connection broke
			s.connectionLostAt = 0 // stop waiting for that client
		}
	case sock.closing: // its login has ended
		return turn.Outcome{}, protocol.ErrUnauthorized
	}
	if request.Parked && !sock.Parked { // the client has just lost its connection
		s.connectionLostAt = t.Now // the user stays online for gracePeriod, even if all other clients close
	}
	*sock = socket{Connect: *request, heartbeatAt: t.Now}
	var out turn.Outcome
	if request.Parked {
		out.Timers = s.startGracePeriodIfNoClient(t)
	} else {
		out.Timers = s.goOnline(t)
	}
	if !s.sweepScheduled {
		s.sweepScheduled = true
		out.Timers = append(out.Timers, turn.Timer{After: sweepInterval, Msg: &sweepTimer{}})
	}
	return out, nil
}

// heartbeat renews the registration of a socket, and replies with the version of the topics instead of the topics. If the
// socket got its topics at a different version, its node then asks for them again (syncTopics).
func (s *State) heartbeat(t turn.Turn, m *protocol.Heartbeat) (turn.Outcome, error) {
	out, err := s.register(t, &m.Connect)
	if err != nil {
		return turn.Outcome{}, err
	}
	out.Reply = &protocol.Connected{Version: s.topicsVersion}
	return out, nil
}

// syncTopics reads the topics again and replies with them. The socket's node sees from the checksum whether they changed.
func (s *State) syncTopics(turn.Turn, *protocol.SyncTopics) (turn.Outcome, error) {
	if s.noAccount {
		return turn.Outcome{}, errNoUser
	}
	return s.loadTopics(turn.ReplyWith(nil)) // loadTopics sets the reply
}

// disconnect removes a closed socket. If the client closed it on purpose, there is no grace period.
func (s *State) disconnect(t turn.Turn, m *protocol.Disconnect) (turn.Outcome, error) {
	sock := s.findSocket(m.Conn)
	hadClient := sock != nil && !sock.closing && !sock.Parked
	if hadClient && !m.ClosedByClient {
		s.connectionLostAt = t.Now
	}
	s.removeSockets(func(sock socket) bool { return sock.Conn == m.Conn })
	if m.ClosedByClient {
		return turn.Outcome{Timers: s.goOfflineIfNoClient(t)}, nil
	}
	return turn.Outcome{Timers: s.startGracePeriodIfNoClient(t)}, nil
}

// settleTimer fires when the activation becomes settled. A new activation starts it if the user has no client, because
// an earlier activation may have left the user published as online.
type settleTimer struct{}

// isSettled reports whether all sockets of the user have had time to register with this activation.
func (s *State) isSettled(now protocol.Instant) bool {
	return now-s.loadedAt >= milliseconds(deadAfter)
}

// settle publishes that the user is offline, unless a client has connected since the timer was started.
func (s *State) settle(turn.Turn, *settleTimer) (turn.Outcome, error) {
	if !s.offlineWhenSettled { // a client has connected
		return turn.Outcome{}, nil
	}
	s.offlineWhenSettled = false
	return s.forcePublishOffline(), nil
}

// sweepTimer fires at the interval sweepInterval while sockets are registered.
type sweepTimer struct{}

// sweepSockets removes sockets without heartbeats, sockets of nodes that have left the cluster, and sockets whose login
// has ended. Then it updates the user's presence.
func (s *State) sweepSockets(t turn.Turn, _ *sweepTimer) (turn.Outcome, error) {
	nodes := s.nodes()
	s.removeSockets(func(sock socket) bool {
		return sock.closing || t.Now-sock.heartbeatAt > milliseconds(deadAfter) || !slices.Contains(nodes, sock.Node)
	})
	var out turn.Outcome
	if connected, _ := s.countClients(); connected > 0 {
		out = s.refreshPresence(t)
	} else {
		out.Timers = s.startGracePeriodIfNoClient(t)
	}
	s.sweepScheduled = len(s.sockets) > 0
	if s.sweepScheduled {
		out.Timers = append(out.Timers, turn.Timer{After: sweepInterval, Msg: &sweepTimer{}})
	}
	return out, nil
}

// checkPresence runs some seconds after a node has started, left or died, if no node has a connection of the user.
func (s *State) checkPresence(t turn.Turn, _ *protocol.NodeLost) (turn.Outcome, error) {
	nodes, before := s.nodes(), len(s.sockets)
	s.removeSockets(func(sock socket) bool { return !slices.Contains(nodes, sock.Node) })
	switch connected, _ := s.countClients(); {
	case connected > 0:
		return turn.Outcome{}, nil
	case !s.online && s.mayBeOnlineUntil != 0: // the previous activation may have ended without publishing it
		s.offlineWhenSettled = false
		return s.forcePublishOffline(), nil
	case s.online && len(s.sockets) < before:
		return turn.Outcome{Timers: s.goOffline(t)}, nil
	}
	return turn.Outcome{}, nil
}

// joinCommunity makes the user's sockets join the topics of a community that the user has joined.
func (s *State) joinCommunity(_ turn.Turn, m *protocol.MemberJoined) (turn.Outcome, error) {
	if !slices.Contains(s.communities, m.Community) {
		s.communities = append(s.communities, m.Community)
	}
	topics := []protocol.Topic{protocol.CommunityTopic(m.Community)}
	for _, c := range m.Channels {
		topics = append(topics, protocol.ChannelTopic(c))
	}
	added := protocol.MemberAdded{CommunityID: m.Community, UserID: s.id, Pending: m.Pending, Restored: m.Restored}
	out := turn.Outcome{
		MoveSockets: s.moveSockets(protocol.MoveSockets{Join: topics}),
		Events:      []protocol.Event{s.toDevices(protocol.EventMemberAddedToCommunity.With(added))},
	}
	if s.appearance() != appearsOffline {
		out.Messages = []turn.Message{s.onlineReport(m.Community)} // reports to the community that the user is online
	}
	return out, nil
}

// leaveCommunity makes the user's sockets leave the topics of a community that the user has left.
func (s *State) leaveCommunity(_ turn.Turn, m *protocol.MemberLeft) (turn.Outcome, error) {
	copied := slices.Clone(s.communities) // because publishPresence may still use the old slice
	s.communities = slices.DeleteFunc(copied, func(c protocol.CommunityID) bool { return c == m.Community })
	return turn.Outcome{MoveSockets: s.moveSockets(protocol.MoveSockets{Leave: m.Topics()})}, nil
}

// joinChannel makes the user's sockets join the topic of a channel that the user may read from now on. Only 1.2.0 asks for
// this and for leaveChannel.
func (s *State) joinChannel(_ turn.Turn, m *protocol.ChannelOpened) (turn.Outcome, error) {
	out := turn.Outcome{MoveSockets: s.moveSockets(protocol.MoveSockets{Join: []protocol.Topic{protocol.ChannelTopic(m.Channel.ID)}})}
	if m.Announce { // clients do not know the channel yet
		out.Events = []protocol.Event{s.toDevices(protocol.EventChannelCreated.With(protocol.ChannelChanged{CommunityID: m.Community, Channel: m.Channel}))}
	}
	return out, nil
}

// leaveChannel makes the user's sockets leave the topic of a channel that the user may no longer read.
func (s *State) leaveChannel(_ turn.Turn, m *protocol.ChannelClosed) (turn.Outcome, error) {
	return turn.Outcome{ // for clients, a channel that the user may not read does not exist
		MoveSockets: s.moveSockets(protocol.MoveSockets{Leave: []protocol.Topic{protocol.ChannelTopic(m.Channel)}}),
		Events:      []protocol.Event{s.toDevices(protocol.EventChannelDeleted.With(protocol.ChannelDeleted{CommunityID: m.Community, ChannelID: m.Channel}))},
	}, nil
}

// recheckMembership runs when a community has replied that the user is not a member. If this actor disagrees, Postgres
// decides: the actor reloads s.communities. If the community was wrong, the actor asks it to reload the member.
func (s *State) recheckMembership(_ turn.Turn, m *protocol.NotMember) (turn.Outcome, error) {
	if !slices.Contains(s.communities, m.Community) {
		return turn.Outcome{}, nil
	}
	version := s.topicsVersion
	return turn.AwaitResult(func(ctx context.Context) (persistence.UserRows, error) {
		return s.db.User(ctx, s.id)
	}, func(_ turn.Turn, rows persistence.UserRows) (turn.Outcome, error) {
		if s.topicsVersion == version { // otherwise s.communities may be newer than rows
			s.communities = rows.Communities
			s.topicsVersion++ // makes the sockets check their topics, which may be wrong too
		}
		var out turn.Outcome
		if slices.Contains(rows.Communities, m.Community) { // outdated rows only cause a needless reload
			out.Messages = []turn.Message{{Kind: protocol.KindCommunity, ID: m.Community.String(), Msg: &protocol.ReloadMember{User: s.id}}}
		}
		return out, nil
	})
}

// moveSockets raises the version of the topics, and returns m addressed to all sockets of the user.
func (s *State) moveSockets(m protocol.MoveSockets) []protocol.MoveSockets {
	s.topicsVersion++
	m.SocketsOf = protocol.UserTopic(s.id)
	return []protocol.MoveSockets{m}
}

// raiseTopicsVersion runs when a community has changed the user's topics. Sockets notice it at their next heartbeat.
func (s *State) raiseTopicsVersion(turn.Turn, *protocol.TopicsChanged) (turn.Outcome, error) {
	s.topicsVersion++
	return turn.Outcome{}, nil
}
