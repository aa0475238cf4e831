package user

import (
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// publishEvent publishes an event of an interaction, or about a bot's commands, for the edge.
func (s *State) publishEvent(t turn.Turn, m *protocol.PublishEvent) (turn.Outcome, error) {
	out := turn.Outcome{Reply: &protocol.EventPublished{IsConnected: s.online || len(s.sockets) > 0 || s.mayHaveUnknownSockets(t)}}
	event := m.Event
	if m.ToCommunities {
		for _, id := range s.communities {
			event.Topics = append(event.Topics, protocol.CommunityTopic(id))
		}
	} else if len(event.Topics) == 0 {
		event = s.toDevices(event)
	}
	if len(event.Topics) > 0 {
		out.Events = []protocol.Event{event}
	}
	return out, nil
}
