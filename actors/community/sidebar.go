package community

import (
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// answerSidebar replies with the community's part of a member's first screen.
func (s *State) answerSidebar(_ turn.Turn, m *protocol.AskSidebar) (turn.Outcome, error) {
	if !s.roster.has(m.Caller.UserID) {
		return turn.Outcome{}, protocol.ErrForbidden
	}
	sidebar := &protocol.Sidebar{Community: s.row}
	if !m.OmitChannels && s.mayRequest(m.Caller, protocol.ChannelList.Permission) {
		sidebar.Channels, sidebar.Categories = s.listedChannels(m.Caller), s.listedCategories(m.Caller)
	}
	for _, c := range s.channels {
		if !s.canRead(c, m.Caller.UserID) {
			continue
		}
		sidebar.Readable = append(sidebar.Readable, c.ID)
		if c.ArchivedAt != nil {
			sidebar.Archived = append(sidebar.Archived, c.ID)
		}
	}
	return turn.Outcome{Reply: sidebar}, nil
}
