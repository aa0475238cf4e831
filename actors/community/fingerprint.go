package community

import (
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// messageSeen compares a new message with those in other channels. Its author may be waiting for the reply.
func (s *State) messageSeen(t turn.Turn, m *protocol.MessageSeen) (turn.Outcome, error) {
	return turn.Outcome{Reply: new(s.autoMod.repeats.Add(m, t.Now)), Timers: s.recordNewcomerMessage(m, t.Now)}, nil
}
