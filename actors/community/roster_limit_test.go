package community

import (
	"bytes"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

// largeWorld has 5000 members, of whom the last 1500 are online. Its order by name is fresh, so it needs no database.
func largeWorld(t *testing.T) (*world, []protocol.UserID) {
	s, users := stateWithMembers(5000)
	w := &world{t: t, s: s, now: 1_000_000}
	s.namesReadAt = w.now
	for _, u := range users[3500:] {
		s.online[u] = w.now
	}
	return w, users
}

func TestOnlineListsAreBounded(t *testing.T) {
	t.Parallel()
	w, _ := largeWorld(t)
	turn := w.turn(protocol.Caller{})
	grant := w.complete(w.s.listOnlineMembers(turn, protocol.ListOnlineMembers{})).reply.(*protocol.RosterGrant)
	if len(grant.Members) != protocol.MaxOnlineMembers || grant.Groups[0].Count != 1500 {
		t.Fatalf("got %d members of the groups %+v", len(grant.Members), grant.Groups)
	}
	bounded := w.complete(w.s.answerOnlineMembers(turn, &protocol.AskOnlineMembers{IsBounded: true})).reply.(*protocol.OnlineMembers)
	isSame := func(m protocol.RosterMember, u protocol.UserID) bool { return m.Online && m.User == u }
	if !slices.EqualFunc(grant.Members, bounded.Users, isSame) || bounded.LeftOut != 500 {
		t.Errorf("got %d users and %d more, want those of the list and 500 more", len(bounded.Users), bounded.LeftOut)
	}
	all := w.complete(w.s.answerOnlineMembers(turn, &protocol.AskOnlineMembers{})).reply.(*protocol.OnlineMembers)
	if len(all.Users) != 1500 {
		t.Errorf("without a bound, got %d users", len(all.Users))
	}
}

func TestRoleStylesAreBounded(t *testing.T) {
	t.Parallel()
	w, users := largeWorld(t)
	verified, staff, fans, plain := protocol.RoleID{1}, protocol.RoleID{2}, protocol.RoleID{3}, protocol.RoleID{4}
	member := protocol.RoleID{5}
	w.s.setRoles([]protocol.Role{
		{ID: verified, Position: 1, Color: new("#00ff00")}, {ID: staff, Position: 2, Hoist: true}, {ID: fans, Position: 3, Hoist: true},
		{ID: plain, Position: 4}, {ID: member, Position: 5, Kind: protocol.RoleMember, Hoist: true, Color: new("#0000ff")},
	})
	for i, u := range users {
		roles := []protocol.RoleID{verified, fans, plain, member}
		if i < 10 {
			roles = append(roles, staff)
		}
		w.s.roster.put(u, roles)
	}
	styles := w.complete(w.s.listRoleStyles(w.turn(protocol.Caller{}), protocol.ListRoleStyles{})).reply.(*protocol.RoleStyleList).Roles
	var sizes []int
	for _, style := range styles {
		sizes = append(sizes, len(style.UserIDs))
	}
	if want := []int{995, 10, 995}; !slices.Equal(sizes, want) {
		t.Fatalf("the roles have %v members, want %v", sizes, want)
	}
	if slices.ContainsFunc(styles[0].UserIDs, func(u protocol.UserID) bool { return w.s.online[u] == 0 }) {
		t.Error("an offline member has displaced one who is online")
	}
}

func TestViewerPagesIgnorePresence(t *testing.T) {
	t.Parallel()
	w, users := largeWorld(t)
	reader := protocol.Role{ID: protocol.RoleID{1}, Actions: []string{"READ_CHANNEL"}}
	w.s.setRoles([]protocol.Role{reader})
	want := slices.Clone(users[2500:4700])
	for _, u := range want {
		w.s.roster.put(u, []protocol.RoleID{reader.ID})
	}
	req := protocol.ListViewers{ChannelID: newChannelID(), Limit: 500}
	w.s.channels = []protocol.Channel{{ID: req.ChannelID}}
	var got []protocol.UserID
	for i := range 5 {
		page := w.complete(w.s.listViewers(w.turn(protocol.Caller{UserID: want[0]}), req)).reply.(*protocol.ViewersGrant).Users
		got = append(got, page...)
		req.ContinuationToken = new(page[len(page)-1])
		delete(w.s.online, users[3500+i])
		w.now += milliseconds(listLifetime)
	}
	if slices.SortFunc(want, func(a, b protocol.UserID) int { return bytes.Compare(a[:], b[:]) }); !slices.Equal(got, want) {
		t.Errorf("the pages have %d viewers, want each of %d once and in order", len(got), len(want))
	}
}
