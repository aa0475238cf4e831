package community

import (
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// watchRoster promises a node one protocol.RosterChanged, and reports whether it did. It can't for a list that is already outdated.
func (s *State) watchRoster(node string, l memberList) bool {
	if l.isOutdated {
		return false
	}
	if s.rosterWatchers == nil {
		s.rosterWatchers = map[string]bool{}
	}
	s.rosterWatchers[node] = true
	return true
}

// rosterMayHaveChanged returns the promised messages.
func (s *State) rosterMayHaveChanged() (list []turn.Message) {
	for node := range s.rosterWatchers {
		list = append(list, turn.Message{Node: node, ID: protocol.RosterActor, Msg: &protocol.RosterChanged{Community: s.id}})
	}
	s.rosterWatchers, s.memberList.isOutdated = nil, true
	return list
}
