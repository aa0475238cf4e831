package screen

import (
	"slices"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// assemble joins the sidebars and the user's own rows.
func (r *Request) assemble(own *persistence.OwnRows) *protocol.Start {
	start := &own.Start
	unread := map[protocol.Place]protocol.Unread{}
	for _, u := range slices.Concat(own.UnreadChannels, own.UnreadGroups) {
		if r.WithScreen && u.ChannelID != nil {
			u.LastReadMessageID = nil
		}
		place, _ := protocol.PlaceOf(u.ChannelID, u.DirectMessageGroupID) // one of them is set
		unread[place] = u
	}
	levels := map[protocol.ChannelID]*string{}
	for _, l := range own.Levels {
		levels[l.Channel] = l.Level
	}
	events := map[protocol.CommunityID][]protocol.EventSummary{}
	for _, e := range own.Events {
		events[e.Community] = append(events[e.Community], e.Summary)
	}

	start.Communities, start.DirectMessages = []protocol.StartCommunity{}, []protocol.StartGroup{}
	for _, id := range own.Communities {
		if s := r.sidebars[id]; s != nil {
			community := s.withCounts(unread, levels)
			community.Events = events[id]
			start.Communities = append(start.Communities, community)
		}
	}
	for _, g := range own.Groups {
		u := unread[protocol.InGroup(g.ID)]
		start.DirectMessages = append(start.DirectMessages, protocol.StartGroup{
			DirectGroup: g, Unread: u.UnreadCount, Mentions: u.MentionCount, LastReadMessageID: u.LastReadMessageID,
		})
	}
	if r.WithScreen {
		for i := range own.Blocked {
			own.Blocked[i].LastSeen = nil // checking who may see it would cost a statement
		}
		start.Screen = &protocol.Screen{Blocked: own.Blocked, Appearance: own.Appearance, InstanceRoles: protocol.UserRoles{
			UserID: r.Caller.UserID, ResourceType: protocol.RolesOfInstance, Roles: own.InstanceRoles,
		}}
	}
	return start
}

func (s *sidebar) withCounts(unread map[protocol.Place]protocol.Unread, levels map[protocol.ChannelID]*string) protocol.StartCommunity {
	community, isArchived := protocol.StartCommunity{Community: s.Community}, setOf(s.Archived)
	count := func(id protocol.ChannelID) protocol.Unread {
		u := unread[protocol.InChannel(id)]
		if !isArchived[id] {
			community.Unread, community.Mentions = community.Unread+u.UnreadCount, community.Mentions+u.MentionCount
		}
		return u
	}
	if s.omitsChannels {
		for _, id := range s.Readable {
			count(id)
		}
		return community
	}
	community.Categories = append([]protocol.Category{}, s.Categories...)
	community.Channels = make([]protocol.StartChannel, len(s.Channels))
	for i, c := range s.Channels {
		u := count(c.ID)
		community.Channels[i] = protocol.StartChannel{
			Channel: c, Unread: u.UnreadCount, Mentions: u.MentionCount, LastReadMessageID: u.LastReadMessageID, Level: levels[c.ID],
		}
	}
	return community
}
