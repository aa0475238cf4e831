package persistence_test

import (
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func TestSearchInLargeCommunity(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	r := newReader(t)
	r.exec(`WITH u AS (INSERT INTO app_user (id, username, password_hash) SELECT gen_random_uuid(), 'fan' || i, 'x' FROM generate_series(1000, 3200) AS i RETURNING *)
		INSERT INTO membership (id, user_id, community_id) SELECT id, id, $1 FROM u WHERE username NOT BETWEEN 'fan1003' AND 'fan1099'`, protocol.CommunityID{1})
	var names []string
	var after protocol.UserID
	for range 3 { // for the second page, too few of the next users are members
		page, err := r.db.SearchMembers(t.Context(), protocol.CommunityID{1}, "fa", after, 2)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range page {
			names, after = append(names, m.User.Username), m.UserID
		}
	}
	if want := []string{"fan1000", "fan1001", "fan1002", "fan1100", "fan1101", "fan1102"}; !slices.Equal(names, want) {
		t.Errorf("got %v, want %v", names, want)
	}
}

func TestNicknamesMatchWithEqualLetters(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	r := newReader(t)
	r.exec(`WITH u AS (INSERT INTO app_user (id, username, password_hash) VALUES (gen_random_uuid(), 'fan', 'x') RETURNING id)
		INSERT INTO membership (id, user_id, community_id, nickname, folded_nickname)
		SELECT id, id, $1, 'فاطمة ゲーム', 'فاطمة ゲーム' FROM u`, protocol.CommunityID{1})
	for _, part := range []string{"فاطمه", "فاطمة", "げーむ"} {
		if list, err := r.db.CompleteMembers(t.Context(), protocol.CommunityID{1}, part, 5); err != nil || len(list) != 1 {
			t.Errorf("%q finds %d members, %v", part, len(list), err)
		}
	}
}
