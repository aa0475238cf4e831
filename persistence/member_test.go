package persistence_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// Members are listed page by page in the order of joining. The next page is found even if the last member of the page
// before has left.
func TestMemberPages(t *testing.T) {
	t.Parallel()
	db := pgtest.New(t)
	ctx := t.Context()
	at := protocol.InstantOf(time.Now())
	ada := addUser(t, db, "ada")
	nest := newCommunity("Nest", ada, at)
	id := nest.Community.ID
	if err := db.CreateCommunity(ctx, pgtest.TakeLease(t, db, "community", id.String()), nest); err != nil {
		t.Fatal(err)
	}
	for i := range 9 { // several of them join at the same time
		run(t, db, `INSERT INTO membership (id, user_id, community_id, joined_at) VALUES ($1, $2, $3, $4)`,
			protocol.NewRandomID[protocol.AnyID](), addUser(t, db, fmt.Sprintf("user%d", i)), id, at+protocol.Instant(i/4))
	}
	all, err := db.Members(ctx, id, protocol.MemberCursor{}, 100)
	if err != nil || len(all) != 10 {
		t.Fatalf("%d members, %v", len(all), err)
	}
	var seen []protocol.AnyID
	after := protocol.MemberCursor{}
	for {
		page, err := db.Members(ctx, id, after, 3)
		if err != nil {
			t.Fatal(err)
		}
		if len(page) == 0 {
			break
		}
		for _, m := range page {
			seen = append(seen, m.ID)
		}
		end := page[len(page)-1]
		after = protocol.ParseMemberCursor(end.JoinedAt.String() + "," + end.ID.String())
		run(t, db, `DELETE FROM membership WHERE id = $1`, end.ID)
	}
	for i, m := range all {
		if i >= len(seen) || seen[i] != m.ID {
			t.Fatalf("pages show %v, want %d members in order", seen, len(all))
		}
	}
}

// Members are found by a part of their username or display name.
func TestSearchMembers(t *testing.T) {
	t.Parallel()
	db := pgtest.New(t)
	ctx := t.Context()
	at := protocol.InstantOf(time.Now())
	ada := addUser(t, db, "ada")
	nest := newCommunity("Nest", ada, at)
	id := nest.Community.ID
	if err := db.CreateCommunity(ctx, pgtest.TakeLease(t, db, "community", id.String()), nest); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"zed", "bo_b", "bob", "eve"} {
		u := addUser(t, db, name)
		run(t, db, `UPDATE app_user SET display_name = $2 WHERE id = $1`, u, "The Great "+name)
		run(t, db, `INSERT INTO membership (id, user_id, community_id) VALUES ($1, $2, $3)`, protocol.NewRandomID[protocol.AnyID](), u, id)
	}
	addUser(t, db, "bobby") // not a member
	for text, want := range map[string][]string{
		"": {"ada", "bo_b", "bob"}, "B": {"bo_b", "bob"}, "great Z": {"zed"}, "o_": {"bo_b"}, "%": nil, "nobody": nil,
	} {
		list, err := db.SearchMembers(ctx, id, text, protocol.UserID{}, 3)
		var names []string
		for _, m := range list {
			names = append(names, m.User.Username)
		}
		if err != nil || !slices.Equal(names, want) {
			t.Errorf("%q finds %v, want %v, %v", text, names, want, err)
		}
	}
	if _, err := db.Membership(ctx, id, ada); err != nil {
		t.Error(err)
	}
	if _, err := db.Membership(ctx, id, protocol.UserID{9}); !protocol.HasCode(err, protocol.CodeNotFound) {
		t.Errorf("membership of a user who is not a member: %v", err)
	}
	mine, err := db.MembershipsOf(ctx, ada)
	if err != nil || len(mine) != 1 || mine[0].Community.Name != "Nest" || mine[0].User != nil {
		t.Errorf("memberships = %+v, %v", mine, err)
	}
}

// Communities are listed page by page with their counts, without deleted ones, and found by a part of their name.
func TestCommunityPages(t *testing.T) {
	t.Parallel()
	db := pgtest.New(t)
	ctx := t.Context()
	at := protocol.InstantOf(time.Now())
	ada := addUser(t, db, "ada")
	var names []string
	for i := range 7 {
		n := newCommunity(fmt.Sprintf("Nest %d", i), ada, at+protocol.Instant(i/2))
		lease := pgtest.TakeLease(t, db, "community", n.Community.ID.String())
		if err := db.CreateCommunity(ctx, lease, n); err != nil {
			t.Fatal(err)
		}
		if i == 3 {
			if _, err := db.DeleteCommunity(ctx, lease, persistence.CommunityDeletion{ID: n.Community.ID, At: at}); err != nil {
				t.Fatal(err)
			}
			continue
		}
		names = append(names, n.Community.Name)
	}
	var got []string
	var after protocol.CommunityID
	for {
		page, err := db.CommunityPage(ctx, "NEST", after, 2)
		if err != nil {
			t.Fatal(err)
		}
		if len(page) == 0 {
			break
		}
		for _, c := range page {
			got = append(got, c.Name)
			if c.MemberCount != 1 || c.ChannelCount != 1 {
				t.Errorf("counts = %+v", c)
			}
		}
		after = page[len(page)-1].ID
	}
	slices.Reverse(got) // the newest community came first
	if !slices.Equal(got, names) {
		t.Errorf("pages show %v, want %v", got, names)
	}
	if page, err := db.CommunityPage(ctx, "4", protocol.CommunityID{}, 10); err != nil || len(page) != 1 {
		t.Errorf("search = %+v, %v", page, err)
	}
	if page, err := db.CommunityPage(ctx, "", protocol.CommunityID{9}, 10); err != nil || len(page) != 0 {
		t.Errorf("page after an unknown community = %+v, %v, want none", page, err)
	}
	if list, err := db.Communities(ctx, 100); err != nil || len(list) != 6 {
		t.Errorf("%d communities, %v, want 6", len(list), err)
	}
}

// Members are sorted by their display names, even if an earlier release has stored them without folded names.
func TestMemberOrderWithoutFoldedNames(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	r.exec(`INSERT INTO membership (id, user_id, community_id) VALUES (gen_random_uuid(), $1, $2)`, r.user, protocol.CommunityID{1})
	r.exec(`UPDATE app_user SET display_name = 'Zoe' WHERE id = $1`, r.me)
	order, err := r.db.MemberOrder(t.Context(), protocol.CommunityID{1}, protocol.InstantOf(time.Now()))
	if want := []protocol.UserID{r.user, r.me}; err != nil || !slices.Equal(order.ByName, want) {
		t.Errorf("the order is %v, %v, want %v", order.ByName, err, want)
	}
}
