package community

import (
	"maps"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// A change of roles or overrides can show channels to some members and hide them from others. A handler calls watchSight or
// watchSightOf before it changes the state. Afterwards, the returned function says who sees what differently.

// sight is what a member gets of a channel.
type sight uint8

const (
	listed sight = 1 << iota // the channel is in the member's list
	reads                    // the member's sockets are in its topic
)

func sightOf(m rules.Member, c rules.Channel) (s sight) {
	if rules.ListsChannel(m, c) {
		s |= listed
	}
	if rules.ChannelActions(m, c).Has(protocol.ActionReadMessage) {
		s |= reads
	}
	return s
}

// sightGroup lists members whose sight of some channels has changed in the same way.
type sightGroup struct {
	users         []protocol.UserID
	before, after []sight // for each channel
}

// sightChange is how members' sight of some channels has changed.
type sightChange struct {
	channels []protocol.ChannelID
	groups   []*sightGroup
}

// watchSightOf watches one member in all channels.
func (s *State) watchSightOf(user protocol.UserID) func() sightChange {
	current := func() []sight {
		m, list := s.member(user), make([]sight, len(s.channels))
		for i, c := range s.channels {
			list[i] = sightOf(m, s.channelFor(c, user))
		}
		return list
	}
	before := current()
	return func() sightChange {
		return sightChange{s.channelIDs(), []*sightGroup{{[]protocol.UserID{user}, before, current()}}}
	}
}

// watchSight watches all members in some channels, which need not exist yet. The change must not alter who has which role.
func (s *State) watchSight(channels ...protocol.ChannelID) func() sightChange {
	if len(channels) == 0 {
		return func() sightChange { return sightChange{} }
	}
	before := s.sightFacts(channels)
	return func() sightChange {
		return sightChange{channels, s.compareSight(before, s.sightFacts(channels), anyRoles)}
	}
}

// sightFacts is a copy of what decides who sees some channels.
type sightFacts struct {
	channels []channelFacts
	actions  map[*roleSet]protocol.ActionSet // only those in sightActions

	fromDiscord bool
}

type channelFacts struct {
	exists        bool
	list          channelList
	rules.Channel // zero unless State.hasOwnReaders
}

var sightActions = protocol.NewActionSet(protocol.ActionReadChannel, protocol.ActionReadMessage, protocol.ActionUpdateChannel,
	protocol.ActionJoinChannel, protocol.ActionCreateMember /* see rules.Member.IsConfined */)

func (s *State) sightFacts(channels []protocol.ChannelID) sightFacts {
	f := sightFacts{make([]channelFacts, len(channels)), make(map[*roleSet]protocol.ActionSet, len(s.roster.sets)), s.fromDiscord}
	index := make(map[protocol.ChannelID]int, len(channels))
	for i, id := range channels {
		index[id] = i
	}
	for _, c := range s.channels {
		if i, isWatched := index[c.ID]; isWatched {
			f.channels[i] = channelFacts{exists: true, list: maps.Clone(s.privateMembers[c.ID])}
			if s.hasOwnReaders(c) {
				f.channels[i].Channel = factsOf(c, s.overridesOf(c.ID), rules.NotListed)
			}
		}
	}
	for _, set := range s.roster.sets {
		f.actions[set] = sightActions.Without(sightActions.Without(set.actions))
	}
	return f
}

// sight returns what a member with these roles gets of each channel.
func (f sightFacts) sight(m rules.Member, set *roleSet) []sight {
	m.RoleActions, m.FromDiscord = f.actions[set], f.fromDiscord
	list := make([]sight, len(f.channels))
	for i, c := range f.channels {
		switch {
		case !c.exists:
		case i > 0 && c.isLike(f.channels[i-1]): // such as the synced channels of a category
			list[i] = list[i-1]
		default:
			c.Listing = c.list[m.User]
			list[i] = sightOf(m, c.Channel)
		}
	}
	return list
}

func (c channelFacts) isLike(other channelFacts) bool {
	return other.exists && !c.Private && !other.Private && c.Voice == other.Voice && c.Archived == other.Archived &&
		c.Overrides == other.Overrides
}

// named returns the roles and the members that the facts single out.
func named(facts ...sightFacts) (map[protocol.RoleID]bool, map[protocol.UserID]bool) {
	roles, users, seen := map[protocol.RoleID]bool{}, map[protocol.UserID]bool{}, map[*rules.Overrides]bool{}
	for _, f := range facts {
		for _, c := range f.channels {
			for user := range c.list {
				users[user] = true
			}
			if seen[c.Overrides] {
				continue
			}
			seen[c.Overrides] = true
			for _, o := range c.Overrides.ListAbout(protocol.ActionReadChannel, protocol.ActionJoinChannel) {
				if o.RoleID != nil {
					roles[*o.RoleID] = true
				} else if o.UserID != nil {
					users[*o.UserID] = true
				}
			}
		}
	}
	return roles, users
}

func anyRoles(*roleSet) bool { return true }

// compareSight groups the members whose sight differs, among those whose roles match. It evaluates the rule once for each
// member that the facts name, and once for each combination of the roles that they name. All other members cost one lookup.
func (s *State) compareSight(before, after sightFacts, matches func(*roleSet) bool) (groups []*sightGroup) {
	namedRoles, namedUsers := named(before, after)
	maps.Copy(namedUsers, s.instanceOwners)
	bySight := map[string]*sightGroup{}
	groupOf := func(m rules.Member, set *roleSet) *sightGroup { // nil: no difference
		g := &sightGroup{before: before.sight(m, set), after: after.sight(m, set)}
		if slices.Equal(g.before, g.after) {
			return nil
		}
		key := make([]byte, len(g.after))
		for i := range key {
			if g.before[i] != g.after[i] {
				key[i] = byte(g.before[i]<<2 | g.after[i])
			}
		}
		if bySight[string(key)] == nil {
			bySight[string(key)], groups = g, append(groups, g)
		}
		return bySight[string(key)]
	}
	type class struct {
		before, after protocol.ActionSet
		roles         string
	}
	byClass, bySet := map[class]*sightGroup{}, make(map[*roleSet]*sightGroup, len(s.roster.sets))
	for _, set := range s.roster.sets {
		if !matches(set) {
			continue
		}
		roles := slices.DeleteFunc(slices.Clone(set.roles), func(id protocol.RoleID) bool { return !namedRoles[id] })
		c := class{before.actions[set], after.actions[set], keyOf(roles)}
		if _, isKnown := byClass[c]; !isKnown {
			byClass[c] = groupOf(rules.Member{Joined: true, Roles: roles}, set)
		}
		bySet[set] = byClass[c]
	}
	for u, set := range s.roster.members {
		g, isMatch := bySet[set]
		if isMatch && namedUsers[u] {
			g = groupOf(s.member(u), set)
		}
		if g != nil {
			g.users = append(g.users, u)
		}
	}
	return slices.DeleteFunc(groups, func(g *sightGroup) bool { return len(g.users) == 0 })
}

// socketsOf selects the sockets of some members, by the shorter of two lists.
func (s *State) socketsOf(users []protocol.UserID) protocol.MoveSockets {
	if len(users) == 1 {
		return protocol.MoveSockets{SocketsOf: protocol.UserTopic(users[0])}
	}
	if len(users) <= len(s.roster.members)/2 {
		return protocol.MoveSockets{SocketsOf: protocol.CommunityTopic(s.id), Only: users}
	}
	others := maps.Clone(s.roster.members)
	for _, u := range users {
		delete(others, u)
	}
	return protocol.MoveSockets{SocketsOf: protocol.CommunityTopic(s.id), Except: slices.Collect(maps.Keys(others))}
}

// move returns how the sockets of a group change the topics of the channels.
func (s *State) move(g *sightGroup, channels []protocol.ChannelID) protocol.MoveSockets {
	m := s.socketsOf(g.users)
	for i, id := range channels {
		switch {
		case g.after[i]&^g.before[i]&reads != 0:
			m.Join = append(m.Join, protocol.ChannelTopic(id))
		case g.before[i]&^g.after[i]&reads != 0:
			m.Leave = append(m.Leave, protocol.ChannelTopic(id))
		}
	}
	return m
}

// movesSince returns how sockets must change the topics of channels if they are where the earlier facts put them.
func (s *State) movesSince(before sightFacts, channels []protocol.ChannelID) (list []protocol.MoveSockets) {
	if len(channels) == 0 {
		return nil
	}
	for _, g := range s.compareSight(before, s.sightFacts(channels), anyRoles) {
		if m := s.move(g, channels); len(m.Join)+len(m.Leave) > 0 {
			list = append(list, m)
		}
	}
	return list
}

// sightAudiences are the receivers of the events about one channel.
type sightAudiences struct{ created, deleted, updated []protocol.Topic }

// add adds a group. One that can no longer read a channel which stays in its list gets the channel anew, without its messages.
func (a *sightAudiences) add(group protocol.Topic, before, after sight) {
	switch {
	case before == after || (before|after)&listed == 0:
	case after&listed == 0:
		a.deleted = append(a.deleted, group)
	case before&listed == 0 || after&reads != 0:
		a.created = append(a.created, group)
	default:
		a.deleted, a.updated = append(a.deleted, group), append(a.updated, group)
	}
}

// publishSight adds to an outcome the moves of sockets, and channelCreated and channelDeleted for those whose sight has changed.
func (s *State) publishSight(out turn.Outcome, change sightChange) turn.Outcome {
	audiences := make([]sightAudiences, len(change.channels))
	var temporary []protocol.Topic
	for _, g := range change.groups {
		m, topic := s.move(g, change.channels), protocol.UserTopic(g.users[0])
		if len(g.users) > 1 {
			// An event can't name thousands of users, so their sockets are in a new topic while the events pass. It has the
			// kind of alias groups, to which relays of all releases deliver whatever a client shows.
			topic = protocol.AliasTopic(protocol.NewRandomID[protocol.AliasGroupID]())
			m.Join, temporary = append(m.Join, topic), append(temporary, topic)
		}
		if len(m.Join)+len(m.Leave) > 0 {
			out.MoveSockets = append(out.MoveSockets, m)
		}
		for i := range audiences {
			audiences[i].add(topic, g.before[i], g.after[i])
		}
	}
	var events []protocol.Event
	for i, id := range change.channels {
		events = append(events, s.sightEvents(id, audiences[i])...)
	}
	out.Events = append(events, out.Events...)
	if len(temporary) > 0 {
		out.RemoveSockets = append(out.RemoveSockets, protocol.RemoveSockets{Topics: temporary})
	}
	return out
}

func (s *State) sightEvents(id protocol.ChannelID, to sightAudiences) (events []protocol.Event) {
	if len(to.created)+len(to.deleted) == 0 {
		return nil
	}
	c, _ := s.channelByID(id)
	changed := protocol.ChannelChanged{CommunityID: s.id, Channel: c}
	ids := protocol.ChannelDeleted{CommunityID: s.id, ChannelID: id}
	if len(to.deleted) > 0 {
		events = append(events, protocol.EventChannelDeleted.With(ids).To(to.deleted...),
			protocol.SemaphorePrivateChannelRemoved.With(ids).To(to.deleted...))
	}
	if len(to.updated) > 0 {
		events = append(events, protocol.EventChannelUpdated.With(changed).To(to.updated...))
	}
	if len(to.created) == 0 {
		return events
	}
	if k, exists := s.categoryByID(categoryOf(c)); exists {
		events = append(events, protocol.EventCategoryUpdated.With(protocol.CategoryChanged{CommunityID: s.id, Category: k}).To(to.created...))
	}
	return append(events, protocol.EventChannelCreated.With(changed).To(to.created...),
		protocol.SemaphorePrivateChannelAdded.With(ids).To(to.created...))
}
