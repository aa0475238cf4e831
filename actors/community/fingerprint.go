package community

import (
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// messageSeen compares a new message with those in other channels. Its author may be waiting for the reply.
func (s *State) messageSeen(t turn.Turn, m *protocol.MessageSeen) (turn.Outcome, error) {
	out := turn.Outcome{Reply: &protocol.Repeats{Channels: s.autoMod.repeats.Add(m, t.Now)}}

	out.Timers = s.recordNewcomerMessage(m, t.Now)
	return out, nil
}
