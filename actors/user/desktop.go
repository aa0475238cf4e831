package user

import (
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

func (s *State) publishDesktopSignIn(_ turn.Turn, m *protocol.DesktopSignIn) (turn.Outcome, error) {
	return turn.Outcome{Events: []protocol.Event{s.toDevices(protocol.EventDesktopSignIn.With(*m))}}, nil
}
