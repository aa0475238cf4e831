package persistence_test

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// The three statements of a first page read no more rows in a forum of 10,000 posts than in one of 100. In both, the
// posts that a filter finds are the oldest, so a search from the newest would have to pass all others.
func TestLargeForumOpensLikeSmallOne(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	forEachStatistics(t, testLargeForumOpensLikeSmallOne)
}

func testLargeForumOpensLikeSmallOne(t *testing.T, s statistics) {
	m := newMessages(t)
	small, large := m.channel, protocol.ChannelID{2}
	rare, common := protocol.AnyID{1}, protocol.AnyID{2}
	m.exec(`INSERT INTO channel (id, name, community_id) VALUES ($1, 'large', $2)`, large, protocol.CommunityID{1})
	m.exec(s.whileSmall)
	for forum, posts := range map[protocol.ChannelID]int{small: 100, large: 10_000} {
		m.exec(`INSERT INTO message (id, channel_id, seq, sent_at, pinned, extra)
			SELECT gen_random_uuid(), $1, n, '2020-01-01'::timestamptz + n * interval '1 minute', n = 1, json_build_object('thread',
				json_build_object('name', 'post', 'solved', n <= 30, 'tagIds', ARRAY [CASE WHEN n <= 60 THEN $3::uuid ELSE $4::uuid END]))
			FROM generate_series(1, $2::int) AS n, set_config('enable_seqscan', 'off', true) -- as in writebehind, for the trigger
			`, forum, posts, rare, common)
	}
	m.exec(s.afterGrowth)
	rowsRead := func(sql string, args ...any) int { return countReadsOf(t, m.db, sql, args...).rows }
	open := func(f persistence.PostFilter, sort string) int {
		t.Helper()
		positions, err := m.db.PostPositions(t.Context(), f, sort, persistence.PostPosition{}, protocol.PostsPerPage)
		if err != nil || len(positions) != protocol.PostsPerPage {
			t.Fatalf("%+v lists %d posts, %v", f, len(positions), err)
		}
		var ids []protocol.MessageID
		for _, p := range positions {
			ids = append(ids, p.ID)
		}
		sql, args := persistence.PostPositionsQuery(f, sort, persistence.PostPosition{}, protocol.PostsPerPage)
		return rowsRead(sql, args...) + rowsRead(persistence.PinnedPostsSQL, f.Channel, protocol.MaxPinnedPosts) +
			rowsRead(persistence.PostsSQL, m.user, ids, protocol.MaxPostUnread)
	}
	both := []bool{false, true}
	for name, f := range map[string]persistence.PostFilter{
		"all":                    {Solved: both},
		"a common tag":           {Solved: both, Tags: []protocol.AnyID{common}},
		"a rare tag":             {Solved: both, Tags: []protocol.AnyID{rare}},
		"two tags":               {Solved: both, Tags: []protocol.AnyID{rare, common}},
		"solved":                 {Solved: []bool{true}},
		"unsolved with rare tag": {Solved: []bool{false}, Tags: []protocol.AnyID{rare}},
	} {
		for _, sort := range []string{protocol.SortByActivity, protocol.SortByCreation} {
			f.Channel = small
			inSmall := open(f, sort)
			f.Channel = large
			inLarge := open(f, sort)
			t.Logf("%s by %s: %v and %v rows", name, sort, inSmall, inLarge)
			if inLarge > inSmall || inLarge > 10*protocol.PostsPerPage {
				t.Errorf("%s by %s: a page reads %v rows of the large forum, and %v of the small one", name, sort, inLarge, inSmall)
			}
		}
	}
}
