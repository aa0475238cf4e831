package community

import (
	"slices"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// lostSight tries a change on a draft, and returns who could no longer read one of the channels.
func (s *State) lostSight(channels []protocol.Channel, change func(draft *State)) *persistence.LostSight {
	before, after := s.draft(protocol.Caller{}, channels...), s.draft(protocol.Caller{}, channels...)
	change(after)
	lost, isListed := &persistence.LostSight{Members: len(s.roster.members)}, make([]bool, len(channels))
	for _, g := range s.compareDrafts(before, after, anyRoles) {
		losesAny := false
		for i, c := range channels {
			loses := g.before[i]&^g.after[i]&reads != 0
			if loses && !isListed[i] {
				lost.Channels, isListed[i] = append(lost.Channels, c.ID), true
			}
			losesAny = losesAny || loses
		}
		if losesAny {
			lost.Users = append(lost.Users, g.users...)
		}
	}
	return lost
}

// lostSightByRoles is lostSight for replacing roles. It returns nil if none of them loses a permission that reading can need.
func (s *State) lostSightByRoles(changed []protocol.Role) *persistence.LostSight {
	losesReading := func(r protocol.Role) bool {
		lost := s.roster.rights[r.ID].actions.Without(protocol.ParseActionSet(r.Actions))
		return lost.Has(protocol.ActionReadMessage) || lost.Has(protocol.ActionJoinChannel)
	}
	if !slices.ContainsFunc(changed, losesReading) {
		return nil
	}
	return s.lostSight(s.channels, func(draft *State) { draft.replaceRoles(changed...) })
}
