package community

import (
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

func (s *State) forwardToChannels(turn.Turn, *protocol.ListenersChanged) (turn.Outcome, error) {
	return s.outdateListeners(turn.Outcome{}), nil
}

// outdateListeners makes channels read again whom their plain messages notify, as AccessChanged does. The reply of out waits for
// them, or the caller's next message could arrive first. A channel that fails to answer keeps its listeners for only a minute.
func (s *State) outdateListeners(out turn.Outcome) turn.Outcome {
	m := &protocol.ListenersChanged{IsPassedOn: true}
	for id := range s.cachingChannels { // the channels in use: those that have asked for rights
		out.Asks = append(out.Asks, turn.Ask{Kind: protocol.KindChannel, ID: id.String(), Msg: m, Timeout: time.Second})
	}
	if len(out.Asks) > 0 && out.OnAnswers == nil {
		done := turn.Outcome{Reply: out.Reply, Revokes: out.Revokes}
		out.Reply, out.Revokes = nil, false
		out.OnAnswers = func(turn.Turn, []turn.Answer) (turn.Outcome, error) { return done, nil }
	}
	return out
}
