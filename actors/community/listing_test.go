package community

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// stateWithRoles returns a community with n members who have roles. Every tenth is online.
func stateWithRoles(n int) (*State, *world) {
	s, users := stateWithMembers(n)
	role := func(name string, kind protocol.RoleKind, position int) protocol.Role {
		return protocol.Role{ID: protocol.NewID[protocol.RoleID](), Name: name, IsDefault: kind != "", Kind: kind, Position: position, Hoist: true}
	}
	member, painter, admin := role("Member", protocol.RoleMember, 4), role("Painter", "", 3), role("Community Admin", protocol.RoleCommunityAdmin, 1)
	withoutGroup := protocol.Role{ID: protocol.NewID[protocol.RoleID](), Position: 2}
	s.roles = []protocol.Role{member, painter, admin, withoutGroup}
	s.roster.updateRights(s.roles)
	for i, u := range users {
		roles := []protocol.RoleID{member.ID, withoutGroup.ID}
		switch {
		case i%100 == 0:
			roles = append(roles, admin.ID, painter.ID)
		case i%50 == 0:
			roles = append(roles, painter.ID)
		}
		s.roster.put(u, roles)
		if i%10 == 0 {
			s.online[u] = 1
		}
	}
	s.namesReadAt = 1_000_000
	return s, &world{now: 1_000_000, s: s}
}

// rosterOf returns a page of the list, which must need no query.
func (w *world) rosterOf(t testing.TB, offset, limit int) *protocol.RosterGrant {
	t.Helper()
	out, err := w.s.listMembersByRole(w.turn(protocol.Caller{}), protocol.GetRoster{Offset: offset, Limit: limit})
	if err != nil || out.Task != nil {
		t.Fatalf("%+v, %v", out, err)
	}
	return out.Reply.(*protocol.RosterGrant)
}

// Consecutive pages of a large community contain every member once: the online members by their
// highest role, then the others. Members join and leave between the rounds.
func TestRoster(t *testing.T) {
	t.Parallel()
	s, w := stateWithRoles(largeCommunitySize + 500)
	for round := range 20 {
		var seen []protocol.UserID
		w.now += milliseconds(listLifetime)
		for offset := 0; ; offset += 70 {
			page := w.rosterOf(t, offset, 70)
			if len(page.Members) == 0 {
				break
			}
			for i, m := range page.Members {
				seen = append(seen, m.User)
				_, online := s.online[m.User]
				if g := groupAt(page.Groups, offset+i); m.Online != online || g.Online != online || online && !slices.Contains(m.Roles, *g.RoleID) {
					t.Fatalf("round %d: %+v is in the group %+v", round, m, g)
				}
			}
			if len(page.Groups) != 4 || *page.Groups[0].Name != "Community Admin" || *page.Groups[1].Name != "Painter" || *page.Groups[2].Name != "Member" ||
				page.Groups[1].RoleKind != "" || page.Groups[2].RoleKind != protocol.RoleMember {
				t.Fatalf("groups %+v", page.Groups)
			}
		}
		members := map[protocol.UserID]bool{}
		for _, u := range seen {
			members[u] = s.roster.has(u)
		}
		if n := len(s.roster.members); len(seen) != n || len(members) != n {
			t.Fatalf("round %d: %d rows with %d users, want each of %d members once", round, len(seen), len(members), n)
		}
		for range 5 {
			deleted := seen[rand.IntN(len(seen))]
			s.roster.remove(deleted)
			s.roster.put(protocol.NewRandomID[protocol.UserID](), []protocol.RoleID{s.roles[0].ID})
			if u := seen[rand.IntN(len(seen))]; s.roster.has(u) {
				s.online[u] = 1
			}
		}
	}
	if n := len(s.roster.byName); n != len(s.roster.members) {
		t.Errorf("%d names are kept for %d members", n, len(s.roster.members))
	}
}

// groupAt returns the group of the member at an index of the list.
func groupAt(groups []protocol.RosterGroup, index int) protocol.RosterGroup {
	for _, g := range groups {
		if index < g.Count {
			return g
		}
		index -= g.Count
	}
	return protocol.RosterGroup{}
}

// Each group is sorted by name, also after a member has joined or got another name. Members who were online
// shortly before the community was loaded count as online.
func TestRosterByName(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, ada := newWorldWithCommunity(t)
	names, ids := map[protocol.UserID]string{ada.UserID: "ada"}, map[string]protocol.UserID{}
	join := func(name string) {
		ids[name] = w.newMember(ada, name).UserID
		names[ids[name]] = name
	}
	for _, name := range []string{"zoe", "Émile", "bea", "Finn", "oskar"} {
		join(name)
	}
	// check compares the names in the list. The first ones must be online.
	check := func(online int, want ...string) {
		t.Helper()
		if _, err := w.db.FoldMissingNames(t.Context()); err != nil {
			t.Fatal(err)
		}
		r := w.mustSucceed(w.complete(w.s.listMembersByRole(w.turn(ada), protocol.GetRoster{CommunityID: w.s.id, Limit: 100})))
		var got []string
		for _, m := range r.reply.(*protocol.RosterGrant).Members {
			if got = append(got, names[m.User]); m.Online != (len(got) <= online) {
				t.Errorf("%s is online: %t", names[m.User], m.Online)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("members are %v, want %v", got, want)
		}
	}
	check(0, "ada", "bea", "Émile", "Finn", "oskar", "zoe")

	w.s.online[ids["zoe"]], w.s.online[ids["Finn"]] = w.now, w.now
	check(2, "Finn", "zoe", "ada", "bea", "Émile", "oskar")

	w.exec(`UPDATE app_user SET display_name = 'Zacharias', folded_name = NULL WHERE id = $1`, ids["bea"])
	join("cleo")
	check(2, "Finn", "zoe", "ada", "cleo", "Émile", "oskar", "bea")

	w.exec(`UPDATE app_user SET last_seen = $2, still_online = true WHERE id = $1`, ids["oskar"], w.now)
	w.activate(w.s.id)
	check(1, "oskar", "ada", "cleo", "Émile", "Finn", "bea", "zoe")
	w.complete(w.s.recordPresence(w.turn(protocol.Caller{}), &protocol.MemberPresence{User: ids["oskar"]}))
	check(0, "ada", "cleo", "Émile", "Finn", "oskar", "bea", "zoe")
}

// A node gets several parts of the list without a query, and learns which of its users may see them.
func TestRosterQuery(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, ada := newWorldWithCommunity(t)
	mia, owner, stranger := w.newMember(ada, "mia").UserID, w.newMember(ada, "owner").UserID, protocol.NewID[protocol.UserID]()
	w.s.roster.put(owner, nil)
	w.s.setInstanceOwner(owner, true)
	query := &protocol.RosterQuery{
		Readers: []protocol.UserID{ada.UserID, mia, owner, stranger},
		Ranges:  []protocol.RosterRange{{Offset: 0, Limit: 2}, {Offset: 1, Limit: 100}, {Offset: 7, Limit: 100}},
	}
	out, err := w.s.answerOnlineCount(w.turn(protocol.Caller{}), &protocol.AskOnlineCount{Roster: query})
	if err != nil || out.Task != nil {
		t.Fatalf("%+v, %v", out, err)
	}
	got := out.Reply.(*protocol.PresenceAnswer).Roster
	if want := []bool{true, true, false, false}; !slices.Equal(got.MayShare, want) {
		t.Errorf("MayShare is %v, want %v", got.MayShare, want)
	}
	if m := got.Members; len(m[0]) != 2 || len(m[1]) != 2 || len(m[2]) != 0 || m[0][1].User != mia || m[1][0].User != mia {
		t.Errorf("the parts are %+v", m)
	}
}

func BenchmarkRoster(b *testing.B) {
	_, w := stateWithRoles(100_000)
	w.rosterOf(b, 0, 100)
	for _, offset := range []int{0, 50_000} {
		b.Run("", func(b *testing.B) {
			for b.Loop() {
				w.s.memberList = memberList{} // as if it had expired
				w.rosterOf(b, offset, 100)
			}
		})
	}
}
