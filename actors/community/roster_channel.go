package community

import (
	"bytes"
	"maps"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// memberClasses divides a memberList into members whom all overrides treat alike, so that the list of a channel needs one
// decision for each class and not for each member.
type memberClasses struct {
	samples []rules.Member // one of each class
	ofRow   []int32        // indexes of samples
}

func (s *State) classesOf(l memberList) *memberClasses {
	c := l.classes
	if c.ofRow != nil {
		return c
	}
	isSpecial := maps.Clone(s.instanceOwners)
	for _, o := range s.overrides {
		for u := range o.Members() {
			isSpecial[u] = true
		}
	}
	c.ofRow = make([]int32, len(l.users))
	ofSet := make(map[*roleSet]int32, len(s.roster.sets))
	for row, u := range l.users {
		set, special := s.roster.members[u], isSpecial[u]
		class, exists := ofSet[set]
		if special || !exists {
			class, c.samples = int32(len(c.samples)), append(c.samples, s.member(u))
		}
		if !special && !exists {
			ofSet[set] = class
		}
		c.ofRow[row] = class
	}
	return c
}

// sightOfRows returns a function that reports whether the member in a row of l sees a channel.
func (s *State) sightOfRows(l memberList, id protocol.ChannelID) func(row int) bool {
	c, exists := s.channelByID(id)
	if !exists {
		return func(int) bool { return false }
	}
	classes, list := s.classesOf(l), s.privateMembers[c.ID]
	sees := make([][rules.ListedByRoles + 1]bool, len(classes.samples))
	for i, m := range classes.samples {
		for listing := range sees[i] {
			facts := factsOf(c, s.overridesOf(c.ID), rules.Listing(listing))
			sees[i][listing] = rules.ChannelActions(m, facts).Has(protocol.ActionReadChannel)
		}
	}
	return func(row int) bool { return sees[classes.ofRow[row]][list[l.users[row]]] }
}

// readersIn is partOf for the members who see r.Channel.
func (s *State) readersIn(l memberList, r protocol.RosterRange) (groups []protocol.RosterGroup, members []protocol.RosterMember) {
	sees := s.sightOfRows(l, r.Channel)
	row, readers := 0, 0
	for _, group := range l.groups {
		before := readers
		for end := row + group.Count; row < end; row++ {
			if !sees(row) {
				continue
			}
			if readers >= r.Offset && len(members) < r.Limit {
				members = append(members, s.memberAt(l, row))
			}
			readers++
		}
		if group.Count = readers - before; group.Count > 0 {
			groups = append(groups, group)
		}
	}
	return groups, members
}

// listViewers orders its pages by ID, because the rows of the memberList move whenever somebody comes online.
func (s *State) listViewers(t turn.Turn, req protocol.ListViewers) (turn.Outcome, error) {
	if !s.callerMayListReaders(t.Caller, req.ChannelID) {
		return turn.Outcome{}, protocol.ErrForbidden
	}
	after := protocol.ValueOr(req.ContinuationToken, protocol.UserID{})
	compare := func(a, b protocol.UserID) int { return bytes.Compare(a[:], b[:]) }
	return s.resortThenReply(t, func(l memberList) any {
		sees := s.sightOfRows(l, req.ChannelID)
		var page []protocol.UserID // the lowest IDs so far, which is much faster than sorting all
		for row, u := range l.users {
			if !sees(row) || compare(u, after) <= 0 {
				continue
			}
			if i, _ := slices.BinarySearchFunc(page, u, compare); i < req.Limit {
				page = slices.Insert(page[:min(len(page), req.Limit-1)], i, u)
			}
		}
		return &protocol.ViewersGrant{Community: s.id, Users: page}
	})
}

func (s *State) callerMayListReaders(caller protocol.Caller, id protocol.ChannelID) bool {
	_, exists := s.channelByID(id)
	return exists && (caller.Owner || s.mayListReaders(caller.UserID, id))
}

// mayListReaders reports whether a member sees a channel. The zero ID stands for the whole community.
func (s *State) mayListReaders(user protocol.UserID, id protocol.ChannelID) bool {
	if id.IsZero() {
		return true
	}
	c, exists := s.channelByID(id)
	return exists && s.channelActions(protocol.Caller{UserID: user}, c).Has(protocol.ActionReadChannel)
}
