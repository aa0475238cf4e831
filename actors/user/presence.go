package user

import (
	"context"
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

type (
	gracePeriodTimer struct{ end protocol.Instant } // the grace period that ends at this time has expired
	presenceTimer    struct{}                       // publish whether the user is online
)

// nextTurn returns a timer that fires at once, so that the handler of msg runs as the next turn.
func nextTurn(msg any) turn.Timer { return turn.Timer{Msg: msg} }

// goOnline makes the user online, because a client has connected. The returned timer publishes the change.
func (s *State) goOnline(t turn.Turn) []turn.Timer {
	s.updateAway(t.Now)
	if !s.online {
		s.online = true
		s.recordSeen(t.Now)
	}
	s.gracePeriodEnd, s.offlineWhenSettled = 0, false // a pending timer for going offline now does nothing
	if s.published == s.appearance() {
		return nil
	}
	return []turn.Timer{nextTurn(&presenceTimer{})}
}

// startGracePeriodIfNoClient runs after sockets have lost their clients or were removed. If no client is connected, the
// user is offline after the grace period.
func (s *State) startGracePeriodIfNoClient(t turn.Turn) []turn.Timer {
	if connected, _ := s.countClients(); connected > 0 {
		return nil
	}
	if !s.online {
		if s.offlineWhenSettled || s.isSettled(t.Now) || s.isInvisible() {
			return nil
		}
		// An earlier activation may have published the user as online. Correct that once this activation is settled.
		s.offlineWhenSettled = true
		sinceLoad := time.Duration(t.Now-s.loadedAt) * time.Millisecond
		return []turn.Timer{{After: deadAfter - sinceLoad, Msg: &settleTimer{}}} // publishes that the user is offline
	}
	if s.gracePeriodEnd != 0 { // a grace period is running; heartbeats and removals of parked sockets must not prolong it
		return nil
	}
	s.gracePeriodEnd = t.Now + milliseconds(gracePeriod)
	return []turn.Timer{{After: gracePeriod, Msg: &gracePeriodTimer{s.gracePeriodEnd}}}
}

// goOfflineIfNoClient runs after clients have closed their connections on purpose. The user is offline at once, unless
// another client is connected, or has lost its connection a moment ago and may come back.
func (s *State) goOfflineIfNoClient(t turn.Turn) []turn.Timer {
	mayComeBack := s.connectionLostAt != 0 && t.Now-s.connectionLostAt < milliseconds(gracePeriod)
	if connected, _ := s.countClients(); connected == 0 && s.online && !mayComeBack && !s.mayHaveUnknownSockets(t) {
		return s.goOffline(t)
	}
	return s.startGracePeriodIfNoClient(t)
}

// goOffline makes the user offline without a grace period. The returned timer publishes the change.
func (s *State) goOffline(t turn.Turn) []turn.Timer {
	s.online, s.gracePeriodEnd, s.mayBeOnlineUntil = false, 0, 0
	s.recordSeen(t.Now)
	return []turn.Timer{nextTurn(&presenceTimer{})}
}

// mayHaveUnknownSockets reports whether the user may have sockets that have not registered with this activation yet.
// That is so if this activation is new, and the user may have been online when it loaded.
func (s *State) mayHaveUnknownSockets(t turn.Turn) bool {
	return !s.isSettled(t.Now) && t.Now < s.mayBeOnlineUntil
}

// goOfflineAfterGracePeriod makes the user offline if no client has connected during the grace period.
func (s *State) goOfflineAfterGracePeriod(t turn.Turn, m *gracePeriodTimer) (turn.Outcome, error) {
	if m.end != s.gracePeriodEnd { // a client has connected since, or another grace period has begun
		return turn.Outcome{}, nil
	}
	return turn.Outcome{Timers: s.goOffline(t)}, nil
}

// publishPresence publishes the user's appearance if it has changed. First it reports to the user's communities.
// Publications run one after the other, so that an outdated event cannot overtake a newer one.
func (s *State) publishPresence(t turn.Turn, _ *presenceTimer) (turn.Outcome, error) {
	if s.publishingPresence || s.published == s.appearance() {
		return turn.Outcome{}, nil
	}
	s.published, s.publishingPresence, s.reportedAt = s.appearance(), true, t.Now
	presence, communities := s.presenceOf(s.published), s.communities
	if len(communities) == 0 {
		return s.publishAfterAnswers(presence, nil, nil), nil // no communities, so no answers
	}
	out := turn.Outcome{
		Asks: make([]turn.Ask, len(communities)),
		OnAnswers: func(_ turn.Turn, answers []turn.Answer) (turn.Outcome, error) {
			return s.publishAfterAnswers(presence, communities, answers), nil
		},
	}
	for i, id := range communities {
		out.Asks[i] = turn.Ask{Kind: protocol.KindCommunity, ID: id.String(), Msg: presence}
	}
	return out, nil
}

// publishAfterAnswers publishes the presence event to the communities, which have answered, and to friends and groups.
// If every community knew the presence already, an earlier activation has published it, and nothing is published.
func (s *State) publishAfterAnswers(presence *protocol.MemberPresence, communities []protocol.CommunityID, answers []turn.Answer) turn.Outcome {
	topics := []protocol.Topic{protocol.UserTopic(s.id)}
	mustPublish := len(communities) == 0 // without communities, nobody can say that it is already known
	for i, a := range answers {
		reply, answered := a.Reply.(*protocol.PresenceAnswer)
		mustPublish = mustPublish || !answered || reply.Changed
		if answered && reply.Changed && !reply.TooManyOnline {
			topics = append(topics, protocol.CommunityTopic(communities[i]))
		}
	}
	if !mustPublish {
		return s.endPublishing(turn.Outcome{})
	}
	// When the account is deleted, the handler adds CloseSockets to this outcome. That field is not allowed in
	// an outcome with a Task, so friends and groups are not read. The actor that deletes the account notifies the groups.
	if s.noAccount {
		return s.endPublishing(s.presenceEvent(presence, topics))
	}
	return turn.Outcome{Task: func(ctx context.Context) (turn.Continuation, error) {
		audience, _ := s.db.PresenceAudience(ctx, s.id) // if this fails, at least the communities get the event
		return func(turn.Turn) (turn.Outcome, error) {
			out := s.presenceEvent(presence, append(topics, audience.Topics...))
			out.Readers = cluster.KeysOf(audience.GroupMembers)
			return s.endPublishing(out), nil
		}, nil
	}}
}

// endPublishing ends a publication and returns its last outcome. If the user's presence has changed since it began, it
// adds a timer for the next publication.
func (s *State) endPublishing(out turn.Outcome) turn.Outcome {
	s.publishingPresence = false
	if s.published != s.appearance() {
		out.Timers = []turn.Timer{nextTurn(&presenceTimer{})}
	}
	return out
}

func (s *State) presenceEvent(presence *protocol.MemberPresence, topics []protocol.Topic) turn.Outcome {
	eventType := protocol.EventUserOffline
	if presence.Online {
		eventType = protocol.EventUserOnline
	}
	return turn.Outcome{Events: []protocol.Event{eventType.With(protocol.UserPresence{
		UserID: s.id, Username: s.user.Username, DisplayName: s.user.DisplayName, AvatarID: s.user.AvatarID,
		Availability: presence.Availability,
	}).To(topics...)}}
}

// refreshPresence updates last_seen if that is due. If reportInterval has passed, it also
// reports to the communities again that the user is online, because communities forget that when they are loaded again.
func (s *State) refreshPresence(t turn.Turn) turn.Outcome {
	s.mayBeOnlineUntil = 0 // the user's other sockets have had time for a heartbeat
	if t.Now-s.lastSeenWritten >= milliseconds(persistence.LastSeenInterval) {
		s.recordSeen(t.Now)
	}
	publicationWillReport := s.published != s.appearance() || s.publishingPresence // a publication is pending or in progress
	if publicationWillReport || s.isInvisible() || t.Now-s.reportedAt < milliseconds(reportInterval) {
		return turn.Outcome{}
	}
	s.reportedAt = t.Now
	var out turn.Outcome
	for _, id := range s.communities {
		out.Messages = append(out.Messages, s.onlineReport(id))
	}
	return out
}

func (s *State) onlineReport(community protocol.CommunityID) turn.Message {
	return turn.Message{Kind: protocol.KindCommunity, ID: community.String(), Msg: s.presenceOf(s.appearance())}
}

// repeatPresenceReport answers a community that considers the user online, but has received no report for some minutes.
// If the user is offline, an earlier activation failed before publishing that, so it is published now. There is no need
// to wait until this activation is settled: during those minutes, any open socket would have registered.
func (s *State) repeatPresenceReport(t turn.Turn, m *protocol.RepeatMemberPresence) (turn.Outcome, error) {
	if s.appearance() != appearsOffline {
		return turn.Outcome{Messages: []turn.Message{s.onlineReport(m.Community)}}, nil
	}
	return s.forcePublishOffline(), nil
}

// forcePublishOffline publishes that the user is offline, which an earlier activation has not done.
func (s *State) forcePublishOffline() turn.Outcome {
	s.published = protocol.AvailabilityOnline              // so that publishPresence finds a change
	if s.mayBeOnlineUntil != 0 && s.user.LastSeen != nil { // otherwise actors that load later would count the user as online again
		s.mayBeOnlineUntil = 0
		s.recordSeen(*s.user.LastSeen)
	}
	return turn.Outcome{Timers: []turn.Timer{nextTurn(&presenceTimer{})}}
}

// replyWhetherOnline replies whether the user is online, or may be online with sockets that have not registered yet.
func (s *State) replyWhetherOnline(t turn.Turn, m *protocol.AskOnline) (turn.Outcome, error) {
	_, active := s.countClients()
	if m.Alert != nil && active == 0 {
		s.phones.addAlert(*m.Alert)
	}
	presence := s.presenceOf(s.appearance())
	return turn.Outcome{Reply: &protocol.IsOnline{
		Online: presence.Online || s.mayHaveUnknownSockets(t) && !s.isInvisible(), Availability: presence.Availability, Active: active > 0,
	}}, nil
}

// recordSeen updates last_seen, unless the user is invisible.
func (s *State) recordSeen(now protocol.Instant) {
	if !s.isInvisible() {
		s.writeLastSeen(now, s.online)
	}
}

// writeLastSeen updates last_seen in the state, and a little later in Postgres.
func (s *State) writeLastSeen(now protocol.Instant, stillOnline bool) {
	s.lastSeenWritten, s.user.LastSeen = now, &now
	s.db.RecordSeen(persistence.Seen{User: s.id, At: now, StillOnline: stillOnline})
}

// recordSeenBeforeStop ends a grace period in Postgres, because its timer is lost with the activation. The next
// activation publishes the change, see checkPresence.
func (s *State) recordSeenBeforeStop(t turn.Turn) {
	if connected, _ := s.countClients(); s.online && connected == 0 {
		s.online = false
		s.recordSeen(t.Now)
	}
}
