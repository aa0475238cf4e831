package community

import (
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// forMembers wraps a handler so that it serves all members, whatever their permissions, and nobody else.
func forMembers[Req any](handle func(*State, turn.Turn, Req) (turn.Outcome, error)) func(*State, turn.Turn, Req) (turn.Outcome, error) {
	return func(s *State, t turn.Turn, req Req) (turn.Outcome, error) {
		if !s.roster.has(t.Caller.UserID) {
			return turn.Outcome{}, protocol.ErrForbidden
		}
		return handle(s, t, req)
	}
}

func (s *State) getOutline(t turn.Turn, _ protocol.GetOutline) (turn.Outcome, error) {
	o := &protocol.Outline{
		Community: s.row, Roles: rules.HighestFirst(s.roles), Emoji: append([]protocol.CustomEmoji{}, s.emoji.byName...),
		Categories: []protocol.OutlineCategory{}, Channels: []protocol.OutlineChannel{}, Stickers: s.stickers.forReply(),
		Actions: s.callerActions(t.Caller).Names(), MemberCount: len(s.roster.members), OnlineCount: len(s.online),
	}
	for _, k := range s.listedCategories(t.Caller) {
		o.Categories = append(o.Categories, protocol.OutlineCategory{Category: k, Overrides: s.overridesOfCategory(k.ID).List()})
	}
	for _, c := range s.listedChannels(t.Caller) {
		members := []protocol.UserID{}
		for user, listing := range s.privateMembers[c.ID] {
			if listing == rules.Listed || s.canRead(c, user) {
				members = append(members, user)
			}
		}
		o.Channels = append(o.Channels, protocol.OutlineChannel{Channel: c, Overrides: s.effectiveOverrides(c).List(), MemberIDs: members})
	}
	return turn.Outcome{Reply: o}, nil
}

func (s *State) listMemberIDs(turn.Turn, protocol.ListMemberIDs) (turn.Outcome, error) {
	return turn.Outcome{Reply: new(slices.Clone(s.roster.byName))}, nil
}
