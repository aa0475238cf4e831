package voiceroom

import (
	"encoding/json"
	"maps"
	"slices"
	"sync/atomic"
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	deafenedLifetime = 10 * time.Second // how long the actor remembers the sound setting of a user who is not in the call
	maxDeafened      = 1000             // limit of remembered sound settings; users in the call may exceed it
)

// listUsers replies with the users in the call, as last published.
func (s *State) listUsers(t turn.Turn, _ *protocol.AskVoice) (turn.Outcome, error) {
	inOutage := s.outageSince != 0
	view := &protocol.VoiceView{Users: slices.Clone(s.users), MediaServerSilent: inOutage, Ring: s.currentRing(t.Now)}
	return turn.Outcome{Reply: view}, nil
}

// deafening says whether a user has turned off the sound of the call.
type deafening struct {
	deafened bool
	at       protocol.Instant // when the actor received this setting
}

// setDeafened records that a user turned the sound of the call off or on, and publishes it. If the message arrives before the
// media server lists the user, it also counts as a hint.
func (s *State) setDeafened(t turn.Turn, m *protocol.SetDeafened) (turn.Outcome, error) {
	_, connected := s.connections[m.User]
	if !connected && len(s.deafened) >= maxDeafened {
		return turn.Outcome{}, nil
	}
	s.deafened[m.User] = deafening{m.Deafened, t.Now}
	if !connected {
		return s.handleHint(t, &protocol.VoiceHint{User: m.User})
	}
	users := slices.Clone(s.users)
	if i := indexOf(users, m.User); i >= 0 {
		users[i].IsDeafened = m.Deafened
	}
	return s.publish(t, users), nil
}

// parseDeafened reads whether a participant is deafened from the metadata that its client sets.
func parseDeafened(metadata string) bool {
	var m struct {
		IsDeafened bool `json:"isDeafened"`
	}
	return json.Unmarshal([]byte(metadata), &m) == nil && m.IsDeafened
}

func indexOf(users []protocol.VoiceUser, id protocol.UserID) int {
	return slices.IndexFunc(users, func(u protocol.VoiceUser) bool { return u.ID == id })
}

// applyResult copies the result of a reconciliation to the state, except for the users, which it returns for publishing.
func (s *State) applyResult(t turn.Turn, completed *reconciliation) []protocol.VoiceUser {
	if completed.isReassigned {
		s.node, s.lastOutage = completed.host, t.Now // counts as an outage: participants need time to reconnect
	}
	s.connections, s.missingSince, s.timeouts = completed.connections, completed.missingSince, completed.room.timeouts
	s.callMessage = completed.room.callMessage
	if serverListsSomebody := !completed.noParticipants; serverListsSomebody {
		clear(s.claims) // they count only while the media server lists nobody
	}
	// Drop the entries that had expired when the reconciliation started. A timeout that has ended since then must stay:
	// the media server still mutes its user, and the timeout triggers another reconciliation, which unmutes the user.
	maps.DeleteFunc(s.timeouts, func(_ protocol.UserID, until protocol.Instant) bool { return until <= completed.startedAt })
	maps.DeleteFunc(s.leaving, func(_ string, until protocol.Instant) bool { return until <= completed.startedAt })
	maps.DeleteFunc(s.hiddenOnce, func(u protocol.UserID, sid string) bool { return s.connections[u] != sid })
	maps.DeleteFunc(s.deafened, func(u protocol.UserID, d deafening) bool {
		_, connected := s.connections[u]
		return !connected && elapsed(t.Now, d.at) > deafenedLifetime
	})
	users := slices.DeleteFunc(completed.users, func(u protocol.VoiceUser) bool { return s.isLeaving(u.ID) })
	for i := range users {
		u := &users[i]
		u.Tracks = s.shownTracks(u.ID, completed)
		u.IsDeafened = completed.deafened[u.ID]
		if d, ok := s.deafened[u.ID]; ok { // the user's last message; the participant's metadata may be older
			u.IsDeafened = d.deafened
		}
		u.IsServerMuted = s.isMuted(u.ID, t.Now)
	}
	return users
}

// isLeaving reports whether a user has just left, so that their connection is ignored.
func (s *State) isLeaving(user protocol.UserID) bool {
	sid := s.connections[user]
	_, leaving := s.leaving[sid]
	return leaving
}

// publish replaces the users of the call and returns events: first about who left, then about who joined or changed.
func (s *State) publish(t turn.Turn, users []protocol.VoiceUser) turn.Outcome {
	before := s.users
	s.users = users
	s.cfg.Calls.countChange(len(before), len(users))
	var out turn.Outcome
	isChannel := s.place.Group.IsZero()
	topics := s.topics(before)
	add := func(e protocol.Event) {
		if !s.place.IsZero() { // or clients have dropped the call with its channel
			out.Events = append(out.Events, e.To(topics...))
		}
	}
	for _, u := range before {
		if indexOf(users, u.ID) >= 0 { // still in the call
			continue
		}
		add(s.leftEvent(u))
		if isChannel { // if the user was recording a shared screen there, end the recording
			out.Messages = append(out.Messages, turn.Message{Kind: protocol.KindReplay, ID: u.ID.String(), Msg: &protocol.UserLeftCall{Channel: protocol.ChannelID(s.id)}})
		}
	}
	if hasEnded := !isChannel && len(before) > 0 && len(users) == 0; hasEnded {
		add(protocol.SemaphoreCallEnded.With(protocol.CallRef{GroupID: s.place.Group}))
		s.cfg.OnRingStopped(protocol.RingStop{Group: s.place.Group, Reason: protocol.RingEnded})
	}
	for i, u := range users {
		if old := indexOf(before, u.ID); old < 0 {
			_, hasHungUp := s.hiddenOnce[u.ID] // and is still connected, as on a slow device
			if rings := !isChannel && len(before) == 0 && i == 0 && !hasHungUp; rings {
				call := s.callStartedBy(u, t.Now)
				add(protocol.EventDMVoiceCallStarted.With(call))
				s.cfg.OnCallStarted(call)
				s.ring = &protocol.VoiceRing{Since: t.Now, Responded: []protocol.UserID{u.ID}}
			} else {
				s.noteResponse(u.ID, protocol.RingAnswered)
				add(s.joinedEvent(u))
			}
		} else if withoutProfile(before[old]) != withoutProfile(u) {
			add(s.updatedEvent(u))
		}
	}
	return out
}

// withoutProfile returns the user's state in the call. Changes to profiles have their own event.
func withoutProfile(u protocol.VoiceUser) protocol.VoiceUser {
	u.Username, u.DisplayName, u.AvatarID = "", nil, nil
	return u
}

// topics returns the receivers of events about the call. For a channel these include the users who
// are in the call or were before, because they may lack the right to read the channel.
func (s *State) topics(before []protocol.VoiceUser) []protocol.Topic {
	topics := []protocol.Topic{s.place.Topic()}
	if isGroupCall := !s.place.Group.IsZero(); isGroupCall {
		return topics
	}
	for _, u := range slices.Concat(s.users, before) {
		if topic := protocol.UserTopic(u.ID); !slices.Contains(topics, topic) {
			topics = append(topics, topic)
		}
	}
	return topics
}

func (s *State) callStartedBy(u protocol.VoiceUser, at protocol.Instant) protocol.CallStarted {
	return protocol.CallStarted{GroupID: s.place.Group, StartedBy: u.ID, StartedAt: int64(at), Starter: protocol.Starter{
		ID: u.ID, Username: u.Username, DisplayName: u.DisplayName, AvatarID: u.AvatarID,
	}}
}

func (s *State) joinedEvent(u protocol.VoiceUser) protocol.Event {
	if s.place.Group.IsZero() {
		return protocol.EventVoiceChannelUserJoined.With(protocol.VoiceJoined{ChannelID: s.place.Channel, User: u})
	}
	return protocol.EventDMVoiceUserJoined.With(protocol.CallJoined{GroupID: s.place.Group, User: u})
}

func (s *State) updatedEvent(u protocol.VoiceUser) protocol.Event {
	if s.place.Group.IsZero() {
		return protocol.EventVoiceChannelUserUpdated.With(protocol.VoiceChanged{ChannelID: s.place.Channel, UserID: u.ID, User: u})
	}
	return protocol.SemaphoreCallUserUpdated.With(protocol.CallLeft{GroupID: s.place.Group, UserID: u.ID, User: u})
}

func (s *State) leftEvent(u protocol.VoiceUser) protocol.Event {
	if s.place.Group.IsZero() {
		return protocol.EventVoiceChannelUserLeft.With(protocol.VoiceChanged{ChannelID: s.place.Channel, UserID: u.ID, User: u})
	}
	return protocol.EventDMVoiceUserLeft.With(protocol.CallLeft{GroupID: s.place.Group, UserID: u.ID, User: u})
}

// Calls counts the calls whose actors run on this node.
type Calls struct {
	Rooms atomic.Int64 // with somebody in the call
	Users atomic.Int64 // in calls
}

func (c *Calls) countChange(before, after int) {
	c.Users.Add(int64(after - before))
	switch {
	case before == 0 && after > 0:
		c.Rooms.Add(1)
	case before > 0 && after == 0:
		c.Rooms.Add(-1)
	}
}
