package community

import (
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

func (s *State) forwardToChannels(turn.Turn, *protocol.ListenersChanged) (turn.Outcome, error) {
	return turn.Outcome{Messages: s.outdateListeners()}, nil
}

// outdateListeners makes channels read again whom their plain messages notify. AccessChanged does that too.
func (s *State) outdateListeners() (messages []turn.Message) {
	m := &protocol.ListenersChanged{IsPassedOn: true}
	for id := range s.cachingChannels { // the channels in use: those that have asked for rights
		messages = append(messages, turn.Message{Kind: protocol.KindChannel, ID: id.String(), Msg: m})
	}
	return messages
}
