package persistence_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// names returns the usernames.
func names(users []protocol.PublicUser) []string {
	list := []string{}
	for _, u := range users {
		list = append(list, u.Username)
	}
	return list
}

// uid returns the user ID that ends with n. So IDs are sorted by their numbers.
func uid(n int) protocol.UserID {
	var id protocol.UserID
	if err := id.UnmarshalText(fmt.Appendf(nil, "00000000-0000-4000-8000-%012d", n)); err != nil {
		panic(err)
	}
	return id
}

// Users are found by a part of their username or display name, in other spellings, too. Members of a community can be
// left out.
func TestSearchUsers(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := pgtest.New(t)
	fold := func() {
		t.Helper()
		if _, err := db.FoldMissingNames(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	all := []string{"ada", "bob_1", "bobx1", "canada", "dave", "eve", "gross", "jurg", "ming"}
	for i, name := range all {
		run(t, db, `INSERT INTO app_user (id, username, display_name, password_hash) VALUES ($1, $2, $2, 'x')`, uid(i), name)
	}
	run(t, db, `UPDATE app_user SET display_name = 'Grand Canyon 100%' WHERE username = 'dave'`)
	run(t, db, `UPDATE app_user SET display_name = NULL WHERE username = 'eve'`)
	nest := protocol.CommunityID(uid(90))
	run(t, db, `INSERT INTO community (id, name) VALUES ($1, 'nest')`, nest)
	run(t, db, `INSERT INTO membership (id, user_id, community_id) SELECT gen_random_uuid(), id, $1 FROM app_user WHERE username IN ('ada', 'bob_1')`, nest)
	type testCase struct {
		search persistence.UserSearch
		want   []string
	}
	check := func(when string, cases []testCase) {
		t.Helper()
		for _, c := range cases {
			c.search.FindsEveryone = true
			got, err := db.SearchUsers(t.Context(), c.search)
			if err != nil || !slices.Equal(names(got), c.want) {
				t.Errorf("%s: %+v: %v, %v, want %v", when, c.search, names(got), err, c.want)
			}
		}
	}
	plain := []testCase{
		{persistence.UserSearch{Part: "ada", Limit: 9}, []string{"ada", "canada"}},
		{persistence.UserSearch{Part: " ADA ", Limit: 9}, []string{"ada", "canada"}},
		{persistence.UserSearch{Part: "ada", Limit: 1}, []string{"ada"}},
		{persistence.UserSearch{Part: "a", Limit: 9}, []string{"ada", "canada", "dave"}},
		{persistence.UserSearch{Part: "canyon", Limit: 9}, []string{"dave"}},
		{persistence.UserSearch{Part: "b_1", Limit: 9}, []string{"bob_1"}},
		{persistence.UserSearch{Part: "0%", Limit: 9}, []string{"dave"}},
		{persistence.UserSearch{Part: "100%", Limit: 9}, []string{"dave"}},
		{persistence.UserSearch{Part: `\`, Limit: 9}, []string{}},
		{persistence.UserSearch{Part: "nobody", Limit: 9}, []string{}},
		{persistence.UserSearch{Part: "ada", Limit: 9, Community: nest, Caller: uid(1)}, []string{"canada"}},
		{persistence.UserSearch{Part: "ada", Limit: 9, Community: nest, CallerIsOwner: true}, []string{"canada"}},
		{persistence.UserSearch{Part: "ada", Limit: 9, Community: nest, Caller: uid(5)}, []string{"ada", "canada"}},
		{persistence.UserSearch{Part: "b", Limit: 9, Community: nest, Caller: uid(0)}, []string{"bobx1"}},
		{persistence.UserSearch{Limit: 9}, all},
		{persistence.UserSearch{Part: " ", Limit: 4}, all[:4]},
		{persistence.UserSearch{After: uid(3), Limit: 3}, all[4:7]},
		{persistence.UserSearch{Part: "a", After: uid(0), Limit: 9}, []string{"canada", "dave"}},
	}
	check("not folded yet", plain)
	fold()
	check("folded", plain)

	// A name in decomposed Unicode, as macOS sends it, stored by a node that does not fold names.
	run(t, db, `UPDATE app_user SET display_name = U&'Ju\0308rgen Gro\00DF' WHERE username = 'jurg'`)
	run(t, db, `UPDATE app_user SET display_name = 'Łukasz Große' WHERE username = 'gross'`)
	run(t, db, `UPDATE app_user SET display_name = '李小明' WHERE username = 'ming'`)
	run(t, db, `UPDATE app_user SET display_name = 'فاطـمة' WHERE username = 'bob_1'`)
	run(t, db, `UPDATE app_user SET display_name = 'ドラえもん (x+y)' WHERE username = 'bobx1'`)
	fold()
	check("letters", []testCase{
		{persistence.UserSearch{Part: "jurgen", Limit: 9}, []string{"jurg"}},
		{persistence.UserSearch{Part: "Jürgen", Limit: 9}, []string{"jurg"}},
		{persistence.UserSearch{Part: "Ju\u0308rgen", Limit: 9}, []string{"jurg"}},
		{persistence.UserSearch{Part: "Groß ", Limit: 9}, []string{"gross", "jurg"}},
		{persistence.UserSearch{Part: "lukasz", Limit: 9}, []string{"gross"}},
		{persistence.UserSearch{Part: "فاطمه", Limit: 9}, []string{"bob_1"}},
		{persistence.UserSearch{Part: "どらエモン", Limit: 9}, []string{"bobx1"}},
		{persistence.UserSearch{Part: "とら", Limit: 9}, []string{}},
		{persistence.UserSearch{Part: "(x+", Limit: 9}, []string{"bobx1"}},
		{persistence.UserSearch{Part: "***=[.", Limit: 9}, []string{}},
		{persistence.UserSearch{Part: "明", Limit: 9}, []string{"ming"}},
		{persistence.UserSearch{Part: "小明", Limit: 9}, []string{"ming"}},
	})

	p, err := db.ChangeProfile(t.Context(), uid(0), persistence.ProfileChange{DisplayName: protocol.To("Zoë")})
	if err != nil || *p.User.DisplayName != "Zoë" {
		t.Fatal(p, err)
	}
	check("renamed", []testCase{{persistence.UserSearch{Part: "zoe", Limit: 9}, []string{"ada"}}})
}

// A user finds the same people whether the search lists the members of their communities, or has too many for that.
func TestSearchFindsOnlyTheCircle(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := pgtest.New(t)
	ids := map[string]protocol.UserID{}
	for i, name := range []string{"me", "x-asked", "x-friend", "x-hidden", "x-mate", "x-member", "x-trashed", "mate", "loner"} {
		ids[name] = uid(i)
		run(t, db, `INSERT INTO app_user (id, username, password_hash) VALUES ($1, $2, 'x')`, uid(i), name)
	}
	run(t, db, `UPDATE app_user SET display_name = 'Stalemate' WHERE username = 'me'`)
	for i, c := range []struct{ other, actions string }{{"x-member", "{READ_MEMBER}"}, {"x-hidden", "{}"}, {"x-trashed", "{READ_MEMBER}"}} {
		id := uid(90 + i)
		run(t, db, `INSERT INTO community (id, name) VALUES ($1, $2)`, id, c.other)
		run(t, db, `INSERT INTO membership (id, user_id, community_id) SELECT gen_random_uuid(), unnest($2::uuid[]), $1`,
			id, []protocol.UserID{ids["me"], ids[c.other]})
		run(t, db, `INSERT INTO role (id, name, community_id, actions) VALUES ($1, 'r', $1, $2)`, id, c.actions)
		run(t, db, `INSERT INTO role_assignment (id, user_id, community_id, role_id) VALUES ($1, $2, $1, $1)`, id, ids["me"])
	}
	run(t, db, `UPDATE community SET deleted_at = now() WHERE name = 'x-trashed'`)
	run(t, db, `INSERT INTO friendship (id, user_a_id, user_b_id, status) VALUES ($2, $2, $1, 'ACCEPTED'), ($3, $1, $3, 'PENDING')`,
		ids["me"], ids["x-friend"], ids["x-asked"])
	run(t, db, `INSERT INTO direct_message_group (id, is_group) VALUES ($1, true)`, uid(99))
	run(t, db, `INSERT INTO direct_message_group_member (id, group_id, user_id) VALUES ($2, $1, $2), ($3, $1, $3)`,
		uid(99), ids["me"], ids["x-mate"])
	check := func(size string) {
		for _, c := range []struct {
			caller, part, after string
			limit               int
			want                string
		}{
			{"me", "", "", 4, "me x-friend x-mate x-member"},
			{"me", "x-", "", 9, "x-friend x-mate x-member"},
			{"me", "lone", "", 9, ""},
			{"me", " @Loner ", "", 9, "loner"},
			{"me", "x-mate", "", 9, "x-mate"},
			{"me", "me", "", 2, "me x-member"},
			{"loner", "", "", 9, "loner"},
			{"loner", "x-", "", 9, ""},
			// The exact match is on the first page, and only there.
			{"me", "mate", "", 9, "mate me x-mate"},
			{"me", "mate", "", 1, "mate"},
			{"me", "mate", "mate", 1, "me"},
			{"me", "mate", "me", 9, "x-mate"},
		} {
			got, err := db.SearchUsers(t.Context(),
				persistence.UserSearch{Caller: ids[c.caller], Part: c.part, After: ids[c.after], Limit: c.limit})
			if err != nil || strings.Join(names(got), " ") != c.want {
				t.Errorf("%s community, %+v: %v, %v", size, c, names(got), err)
			}
		}
	}
	check("small")
	run(t, db, `WITH crowd AS (INSERT INTO app_user (id, username, password_hash)
			SELECT gen_random_uuid(), 'z' || n, 'x' FROM generate_series(1, 2100) AS n RETURNING id)
		INSERT INTO membership (id, user_id, community_id) SELECT id, id, $1 FROM crowd`, uid(90))
	check("large")
}

// A search for a rare name uses the index of names, and does not read all users.
func TestPeopleSearchReadsFewRows(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := pgtest.New(t)
	nest := protocol.CommunityID(uid(90))
	run(t, db, `INSERT INTO community (id, name) VALUES ($1, 'nest')`, nest)
	run(t, db, `INSERT INTO app_user (id, username, display_name, password_hash) SELECT gen_random_uuid(), 'user' || n, 'Somebody', 'x' FROM generate_series(1, 6000) AS n`)
	run(t, db, `INSERT INTO membership (id, user_id, community_id) SELECT gen_random_uuid(), id, $1 FROM app_user`, nest)
	run(t, db, `UPDATE app_user SET display_name = 'Zoë' WHERE username = 'user4711'`)
	for {
		if folded, err := db.FoldMissingNames(t.Context()); err != nil {
			t.Fatal(err)
		} else if folded == 0 {
			break
		}
	}
	run(t, db, `VACUUM ANALYZE app_user, membership`)
	if list, err := db.SearchMembers(t.Context(), nest, "zoe", protocol.UserID{}, 10); err != nil || len(list) != 1 {
		t.Fatal(len(list), err)
	}
	for _, part := range []string{"zoe", "たなか", "فاطمه"} {
		checkNameIndexIsUsed(t, db, part, nest)
	}
}

func checkNameIndexIsUsed(t *testing.T, db *persistence.DB, part string, nest protocol.CommunityID) {
	t.Helper()
	for sql, args := range persistence.PeopleSearches(part, nest) {
		rows, err := db.Pool().Query(t.Context(), "EXPLAIN "+sql, args...)
		if err != nil {
			t.Fatal(err)
		}
		lines, err := pgx.CollectRows(rows, pgx.RowTo[string])
		if err != nil {
			t.Fatal(err)
		}
		if plan := strings.Join(lines, "\n"); !strings.Contains(plan, "app_user_name_parts_idx") {
			t.Errorf("the search for %q does not use the index of names:\n%s", part, plan)
		}
	}
}

// Users and accounts are listed page by page, and accounts can be filtered.
func TestListUsers(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := pgtest.New(t)
	for i := range 7 {
		role := "USER"
		if i == 6 {
			role = "OWNER"
		}
		run(t, db, `INSERT INTO app_user (id, username, password_hash, email, created_at, banned, role)
			VALUES ($1, $2, 'x', $3, '2026-01-01'::timestamptz + $4 * interval '1 minute', $5, $6)`,
			uid(i), fmt.Sprint("user", i), fmt.Sprintf("U%d@Example.org", i), i/2, i%2 == 1, role)
	}
	var got []string
	var after protocol.UserID
	for pages := 0; ; pages++ {
		p, err := db.Users(t.Context(), after, 3)
		if err != nil || pages > 3 {
			t.Fatal(err, got)
		}
		got = append(got, names(p.Users)...)
		if p.ContinuationToken == nil {
			break
		}
		after = *p.ContinuationToken
	}
	if want := []string{"user0", "user1", "user2", "user3", "user4", "user5", "user6"}; !slices.Equal(got, want) {
		t.Errorf("pages = %v", got)
	}
	if p, err := db.Users(t.Context(), uid(0), 6); err != nil || len(p.Users) != 6 || p.ContinuationToken != nil {
		t.Errorf("a full last page: %+v, %v", p, err)
	}
	if p, err := db.Users(t.Context(), uid(77), 6); err != nil || p.Users == nil || len(p.Users) != 0 {
		t.Errorf("page after an unknown user: %+v, %v", p, err)
	}

	accounts := func(f persistence.AccountFilter, limit int) (list []string, next *protocol.UserID) {
		t.Helper()
		p, err := db.AdminUsers(t.Context(), f, limit)
		if err != nil {
			t.Fatal(err)
		}
		for _, u := range p.Users {
			list = append(list, u.Username)
		}
		return list, p.ContinuationToken
	}
	list, next := accounts(persistence.AccountFilter{}, 4)
	if !slices.Equal(list, []string{"user6", "user5", "user4", "user3"}) || next == nil {
		t.Fatalf("accounts = %v, %v", list, next)
	}
	if list, next = accounts(persistence.AccountFilter{After: *next}, 4); !slices.Equal(list, []string{"user2", "user1", "user0"}) || next != nil {
		t.Errorf("accounts = %v, %v", list, next)
	}
	for want, f := range map[string]persistence.AccountFilter{
		"[user5 user3 user1]": {Banned: new(true)}, "[user6]": {Role: protocol.RoleOwner}, "[user3]": {Part: "u3@EXAMPLE"}, "[user4]": {Part: "R4"},
		"[]": {After: uid(77)},
	} {
		if list, _ := accounts(f, 9); fmt.Sprint(list) != want {
			t.Errorf("%+v: %v, want %s", f, list, want)
		}
	}
}
