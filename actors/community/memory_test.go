package community

import (
	"reflect"
	"runtime"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// heapSize returns the bytes on the heap that are still in use.
func heapSize() int64 {
	runtime.GC()
	runtime.GC() // what earlier tests have left in a sync.Pool survives the first collection
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return int64(m.HeapAlloc)
}

// A community of the largest supported size must not take more than 60 MB.
func TestMemory(t *testing.T) {
	const members, limit = 100_000, 60 << 20
	roles := []protocol.RoleID{protocol.NewID[protocol.RoleID](), protocol.NewID[protocol.RoleID]()}
	groups := []persistence.MemberGroup{{Roles: roles[:1]}, {Roles: roles}}
	for i := range members {
		g := &groups[i%2]
		g.Users = append(g.Users, protocol.NewRandomID[protocol.UserID]())
	}
	before := heapSize()
	s := &State{online: map[protocol.UserID]protocol.Instant{}}
	s.setRows(persistence.CommunityRows{Community: &protocol.Community{}, Members: groups})
	offline := heapSize() - before
	for _, g := range groups {
		for _, u := range g.Users {
			s.online[u] = 1
		}
	}
	online := heapSize() - before
	t.Logf("%d members: %.1f MB, with everybody online %.1f MB", members, float64(offline)/(1<<20), float64(online)/(1<<20))
	if online > limit {
		t.Errorf("%d bytes for %d members, want at most %d", online, members, limit)
	}
	runtime.KeepAlive(s)
	runtime.KeepAlive(groups)
}

// TestLargeCommunity loads a large community from a real database, in `make soak` one of the largest supported size. It
// measures its memory, and logs how long the most expensive requests take.
func TestLargeCommunity(t *testing.T) {
	testenv.Part(t, "packages")
	members, channels, limit := testenv.Size(20_000, 100_000), 500, testenv.Size[int64](25, 60)<<20
	w, _ := newWorldWithCommunity(t)
	id := w.s.id
	w.exec(`INSERT INTO app_user (id, username, display_name, password_hash)
		SELECT gen_random_uuid(), 'user' || n, 'Number ' || n, 'x' FROM generate_series(1, $1::int) n`, members)
	w.exec(`INSERT INTO membership (id, user_id, community_id, joined_at)
		SELECT gen_random_uuid(), id, $1, now() FROM app_user WHERE username LIKE 'user%'`, id)
	w.exec(`INSERT INTO role_assignment (id, user_id, community_id, role_id)
		SELECT gen_random_uuid(), m.user_id, $1, r.id FROM membership m JOIN role r ON r.community_id = $1 AND r.name = 'Member'
		WHERE m.community_id = $1`, id)
	w.exec(`INSERT INTO channel (id, name, community_id, position, is_private)
		SELECT gen_random_uuid(), 'c' || n, $1, n, n % 10 = 0 FROM generate_series(1, $2::int) n`, id, channels-1)
	w.exec(`INSERT INTO channel_membership (id, user_id, channel_id)
		SELECT gen_random_uuid(), m.user_id, c.id FROM channel c
		JOIN LATERAL (SELECT user_id FROM membership WHERE community_id = $1 ORDER BY user_id LIMIT 1000) m ON true
		WHERE c.community_id = $1 AND c.is_private`, id)
	w.exec(`ANALYZE`)

	start := time.Now()
	w.activate(id)
	took := time.Since(start)
	for u := range w.s.roster.members {
		w.s.online[u] = w.now
	}
	loadedChannels, loadedMembers := len(w.s.channels), len(w.s.roster.members)
	withState := heapSize()
	w.s = nil
	used := withState - heapSize()
	w.activate(id)
	t.Logf("%d members, %d channels: loaded in %v, %.1f MB with everybody online", loadedMembers, loadedChannels, took, float64(used)/(1<<20))
	if used > limit || loadedMembers != members+1 || loadedChannels != channels {
		t.Errorf("%d bytes for %d members and %d channels, want at most %d", used, loadedMembers, loadedChannels, limit)
	}

	start = time.Now()
	page := w.complete(w.s.listMembersByRole(w.turn(protocol.Caller{}), protocol.GetRoster{Offset: members / 2, Limit: 100}))
	t.Logf("a page in the middle of the list took %v", time.Since(start))
	w.now += milliseconds(nameOrderLifetime)
	start = time.Now()
	again := w.complete(w.s.listMembersByRole(w.turn(protocol.Caller{}), protocol.GetRoster{Offset: members / 2, Limit: 100}))
	t.Logf("the same after reading the names took %v", time.Since(start))
	if page.err != nil || again.err != nil || !reflect.DeepEqual(page.reply, again.reply) {
		t.Errorf("the list is %+v (%v), then %+v (%v)", page.reply, page.err, again.reply, again.err)
	}

	start = time.Now()
	if list, err := w.db.Members(t.Context(), id, protocol.MemberCursor{}, protocol.MaxMembers); err != nil || len(list) != protocol.MaxMembers {
		t.Fatalf("%d members, %v", len(list), err)
	}
	t.Logf("a page of members took %v", time.Since(start))
	for _, text := range []string{"", "us", "number 4711", "no match"} {
		start = time.Now()
		list, err := w.db.SearchMembers(t.Context(), id, text, protocol.UserID{}, 10)
		if err != nil {
			t.Fatal(err)
		}
		t.Logf("searching %q found %d in %v", text, len(list), time.Since(start))
	}
}
