package community

import (
	"bytes"
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// roster holds the members and their roles. Members with the same roles share a roleSet.
type roster struct {
	members map[protocol.UserID]*roleSet
	byName  []protocol.UserID   // the members, sorted by name; members who joined after setNameOrder are at the end
	sets    map[string]*roleSet // by keyOf(roleSet.roles)
	rights  map[protocol.RoleID]roleRights
	hidden  map[protocol.UserID]bool // from the list, because the server has banned them

	observers []protocol.UserID // a cache for possibleObservers; nil: out of date

	order rules.RoleOrder
}

// roleSet is a combination of roles that at least one member has.
type roleSet struct {
	roles   []protocol.RoleID // ordered by id
	actions protocol.ActionSet
	rank    int
	members int // number of members with exactly these roles
}

// noRoles is the role set of users who are not members.
var noRoles = &roleSet{rank: rules.RankNone}

type roleRights struct {
	actions protocol.ActionSet
	rank    int
}

// newRoster builds a roster. Each element of byRoles lists members with the same roles. byName is their order by name.
func newRoster(roles []protocol.Role, byRoles []persistence.MemberGroup, byName []protocol.UserID) roster {
	n := 0
	for _, g := range byRoles {
		n += len(g.Users)
	}
	r := roster{members: make(map[protocol.UserID]*roleSet, n), sets: map[string]*roleSet{}}
	r.updateRights(roles)
	for _, g := range byRoles {
		set := r.findOrAddSet(g.Roles)
		set.members += len(g.Users)
		for _, u := range g.Users {
			r.members[u] = set
		}
	}
	r.setNameOrder(byName)
	return r
}

// setNameOrder sets r.byName to users, which Postgres has sorted. It drops former members and appends missing ones.
func (r *roster) setNameOrder(users []protocol.UserID) {
	r.byName = slices.DeleteFunc(users, func(u protocol.UserID) bool { return !r.has(u) })
	if len(r.byName) < len(r.members) { // some joined after the list was read
		r.byName = rules.Distinct(slices.AppendSeq(r.byName, maps.Keys(r.members)))
	}
}

func (r *roster) hide(users []protocol.UserID) {
	r.hidden = make(map[protocol.UserID]bool, len(users))
	for _, u := range users {
		r.hidden[u] = true
	}
}

// updateRights recomputes the rights of all members after roles have changed.
func (r *roster) updateRights(roles []protocol.Role) {
	r.observers = nil
	r.rights = make(map[protocol.RoleID]roleRights, len(roles))
	r.order = rules.OrderOf(roles)
	for _, role := range roles {
		r.rights[role.ID] = roleRights{protocol.ParseActionSet(role.Actions), r.order.Rank(role)}
	}
	for _, set := range r.sets {
		set.computeRights(r.rights)
	}
}

func (s *roleSet) computeRights(rights map[protocol.RoleID]roleRights) {
	s.actions, s.rank = protocol.ActionSet{}, rules.RankNone
	for _, id := range s.roles {
		s.actions = s.actions.Union(rights[id].actions)
		s.rank = max(s.rank, rights[id].rank)
	}
}

func (r *roster) findOrAddSet(roles []protocol.RoleID) *roleSet {
	roles = slices.Clone(roles)
	slices.SortFunc(roles, func(a, b protocol.RoleID) int { return bytes.Compare(a[:], b[:]) })
	roles = slices.Compact(roles)
	key := keyOf(roles)
	set, ok := r.sets[key]
	if !ok {
		set = &roleSet{roles: roles}
		set.computeRights(r.rights)
		r.sets[key] = set
	}
	return set
}

// keyOf returns the concatenated ids of roles, which must be sorted.
func keyOf(roles []protocol.RoleID) string {
	key := make([]byte, 0, 16*len(roles))
	for _, id := range roles {
		key = append(key, id[:]...)
	}
	return string(key)
}

// put adds a member, or replaces the roles of an existing one.
func (r *roster) put(user protocol.UserID, roles []protocol.RoleID) {
	r.observers = nil
	set := r.findOrAddSet(roles)
	set.members++ // first, so that releaseSet does not delete the set if the roles are unchanged
	if old, exists := r.members[user]; exists {
		r.releaseSet(old)
	} else {
		r.byName = append(r.byName, user)
	}
	r.members[user] = set
}

func (r *roster) remove(user protocol.UserID) {
	set, exists := r.members[user]
	if !exists {
		return
	}
	r.observers = nil
	delete(r.members, user)
	i := slices.Index(r.byName, user)
	r.byName = slices.Delete(r.byName, i, i+1)
	r.releaseSet(set)
}

// releaseSet notes that a member no longer has the set, and deletes the set if nobody has it.
func (r *roster) releaseSet(set *roleSet) {
	if set.members--; set.members == 0 {
		delete(r.sets, keyOf(set.roles))
	}
}

func (r *roster) membersWithRole(role protocol.RoleID) int {
	n := 0
	for _, set := range r.sets {
		if slices.Contains(set.roles, role) {
			n += set.members
		}
	}
	return n
}

// membersByRole is membersWithRole for all roles in one pass.
func (r *roster) membersByRole() map[protocol.RoleID]int {
	counts := map[protocol.RoleID]int{}
	for _, set := range r.sets {
		for _, role := range set.roles {
			counts[role] += set.members
		}
	}
	return counts
}

func (r *roster) has(user protocol.UserID) bool { return r.members[user] != nil }

func (r *roster) roleSetOf(user protocol.UserID) *roleSet { return cmp.Or(r.members[user], noRoles) }

func (r *roster) actions(user protocol.UserID) protocol.ActionSet { return r.roleSetOf(user).actions }

func (r *roster) rank(user protocol.UserID) int { return r.roleSetOf(user).rank }

// rolesOf returns the sorted ids of a member's roles.
func (r *roster) rolesOf(user protocol.UserID) []protocol.RoleID { return r.roleSetOf(user).roles }

const (
	// A community with more than largeCommunitySize members reads their order by name from Postgres only once in
	// nameOrderLifetime. Smaller communities read it whenever they are asked to, which takes about a millisecond.
	largeCommunitySize = 1000
	nameOrderLifetime  = 2 * time.Minute

	listLifetime = time.Second // how long the memberList is reused while it is polled
)

// memberList contains the members in the order in which clients show them. Online members are grouped by their first
// role in hoistedRoles, and all offline members are the last group. Each group is sorted by name.
type memberList struct {
	composedAt protocol.Instant
	isOutdated bool
	groups     []protocol.RosterGroup // without empty ones
	users      []protocol.UserID
	online     int            // number of users who are online; they come first
	classes    *memberClasses // filled when the list of a channel first needs them
}

// listMembersByRole replies with a page of the memberList.
func (s *State) listMembersByRole(t turn.Turn, req protocol.GetRoster) (turn.Outcome, error) {
	part := protocol.RosterRange{Offset: req.Offset, Limit: req.Limit, Channel: protocol.ValueOr(req.ChannelID, protocol.ChannelID{})}
	if req.ChannelID != nil && !s.callerMayListReaders(t.Caller, part.Channel) {
		return turn.Outcome{}, protocol.ErrForbidden
	}
	return s.resortThenReply(t, func(l memberList) any {
		groups, members := s.partOf(l, part)
		return &protocol.RosterGrant{Groups: groups, Members: members}
	})
}

func (s *State) listOnlineMembers(t turn.Turn, _ protocol.ListOnlineMembers) (turn.Outcome, error) {
	return s.resortThenReply(t, func(l memberList) any {
		groups, members := s.partOf(l, protocol.RosterRange{Limit: min(l.online, protocol.MaxOnlineMembers)})
		return &protocol.RosterGrant{Groups: groups, Members: members}
	})
}

// answerRosterQuery replies with the parts of the memberList that the clients of a node show, and with who may see them.
func (s *State) answerRosterQuery(t turn.Turn, q *protocol.RosterQuery) (turn.Outcome, error) {
	reply := func(l memberList) any {
		answer := s.presenceAnswer()
		answer.TooManyOnline = answer.TooManyOnline || l.isPolled() // l may be a second old, so the node must ask again
		answer.Roster = &protocol.RosterAnswer{Groups: l.groups, ChannelGroups: map[int][]protocol.RosterGroup{}}
		answer.Roster.IsWatched = s.watchRoster(q.Watcher, l)
		for i, u := range q.Readers {
			// Not as an instance owner: only a request of the user says reliably who is one.
			mayRead := s.roster.actions(u).Has(protocol.MemberRoster.Permission) && (i >= len(q.Channels) || s.mayListReaders(u, q.Channels[i]))
			answer.Roster.MayShare = append(answer.Roster.MayShare, mayRead)
		}
		for i, r := range q.Ranges {
			groups, members := s.partOf(l, r)
			answer.Roster.Members = append(answer.Roster.Members, members)
			if !r.Channel.IsZero() {
				answer.Roster.ChannelGroups[i] = groups
			}
		}
		return answer
	}
	if q.Resort {
		return s.resortThenReply(t, reply)
	}
	return turn.Outcome{Reply: reply(s.currentList(t.Now))}, nil
}

// resortThenReply reads the order by name, unless that can be reused, and then makes the reply from the memberList.
func (s *State) resortThenReply(t turn.Turn, reply func(memberList) any) (turn.Outcome, error) {
	if len(s.roster.members) > largeCommunitySize {
		if t.Now-s.namesReadAt < milliseconds(nameOrderLifetime) {
			return turn.Outcome{Reply: reply(s.currentList(t.Now))}, nil
		}
		s.namesReadAt = t.Now // before the read, so that requests during it use the old order
	}
	return turn.AwaitResult(func(ctx context.Context) (persistence.MemberOrder, error) {
		return s.db.MemberOrder(ctx, s.id, t.Now)
	}, func(t turn.Turn, order persistence.MemberOrder) (turn.Outcome, error) {
		s.roster.setNameOrder(order.ByName)
		s.roster.hide(order.Banned)
		s.memberList = memberList{} // out of date
		return turn.Outcome{Reply: reply(s.currentList(t.Now))}, nil
	})
}

// isPolled reports whether so many members are online that no events say who goes online or offline.
func (l memberList) isPolled() bool { return l.online > maxOnlineForPresenceEvents }

// currentList returns the memberList. It rebuilds the list unless the cached one can be reused.
func (s *State) currentList(now protocol.Instant) memberList {
	if !s.memberList.isPolled() || now-s.memberList.composedAt >= milliseconds(listLifetime) {
		s.memberList = s.composeList(now)
	}
	return s.memberList
}

func (s *State) partOf(l memberList, r protocol.RosterRange) ([]protocol.RosterGroup, []protocol.RosterMember) {
	if !r.Channel.IsZero() {
		return s.readersIn(l, r)
	}
	members := make([]protocol.RosterMember, max(0, min(r.Limit, len(l.users)-r.Offset)))
	for i := range members {
		members[i] = s.memberAt(l, r.Offset+i)
	}
	return l.groups, members
}

func (s *State) memberAt(l memberList, row int) protocol.RosterMember {
	u := l.users[row]
	m := protocol.RosterMember{User: u, Roles: s.roster.rolesOf(u), Online: row < l.online, Nickname: s.nicknames[u]}
	if m.Online {
		m.Availability = s.unavailable[u]
	}
	return m
}

// composeList builds the memberList: a group for the online members of each hoisted role, one for the other online
// members, and one for offline members. With 100,000 members, 10,000 of them online, it takes about two milliseconds.
func (s *State) composeList(now protocol.Instant) memberList {
	roles := s.hoistedRoles()                   // group i is that of roles[i]
	noRole, offline := len(roles), len(roles)+1 // indexes of the last two groups
	groupOfSet := s.roster.groupsOfRoleSets(roles, noRole)
	groups := make([][]protocol.UserID, offline+1)
	users := make([]protocol.UserID, len(s.roster.byName))
	groups[offline] = users[:0] // nearly all members of a large community, so it must not grow step by step
	for _, u := range s.roster.byName {
		i := offline
		if _, online := s.online[u]; online {
			i = groupOfSet[s.roster.members[u]]
		} else if s.roster.hidden[u] {
			users = users[:len(users)-1]
			continue
		}
		groups[i] = append(groups[i], u)
	}
	l := memberList{composedAt: now, users: users, online: len(users) - len(groups[offline]), classes: &memberClasses{}}
	copy(users[l.online:], groups[offline])
	copy(users, slices.Concat(groups[:offline]...))
	for i, members := range groups {
		if len(members) == 0 {
			continue
		}
		heading := protocol.RosterGroup{Online: i != offline, Count: len(members)}
		if i < len(roles) {
			heading.RoleID, heading.Name, heading.RoleKind = &roles[i].ID, &roles[i].Name, roles[i].Kind
		}
		l.groups = append(l.groups, heading)
	}
	return l
}

// groupsOfRoleSets maps each role set to the index of the first of roles that it contains, or else to noRole.
func (r *roster) groupsOfRoleSets(roles []protocol.Role, noRole int) map[*roleSet]int {
	index := make(map[protocol.RoleID]int, len(roles))
	for i, role := range roles {
		index[role.ID] = i
	}
	groups := make(map[*roleSet]int, len(r.sets))
	for _, set := range r.sets {
		group := noRole
		for _, id := range set.roles {
			if i, isListed := index[id]; isListed {
				group = min(group, i)
			}
		}
		groups[set] = group
	}
	return groups
}

// hoistedRoles returns the roles that have a heading in the member list, the highest first.
func (s *State) hoistedRoles() []protocol.Role {
	return slices.DeleteFunc(rules.HighestFirst(s.roles), func(r protocol.Role) bool { return !r.Hoist })
}
