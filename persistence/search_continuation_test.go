package persistence_test

import (
	"maps"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// A search that is out of time from the start still finds everything, step by step. At each step it has found all matches
// since the time that it reports.
func TestSearchContinues(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newSearchModel(t)
	for i := range 140 { // more segments than two batches
		c := protocol.NewID[protocol.ChannelID]()
		s.exec(`INSERT INTO channel (id, name, community_id) VALUES ($1, $2, $3)`, c, c.String(), protocol.CommunityID{1})
		s.channels = append(s.channels, c)
		// Many segments end at the same time.
		s.exec(`INSERT INTO message (id, channel_id, seq, sent_at, search_text)
			SELECT gen_random_uuid(), $1, n, to_timestamp(1000 + n * (1 + $2 / 50)), CASE n WHEN 7 THEN 'needle' ELSE 'hay' END
			FROM generate_series(1, 64) AS n`, c, i)
	}
	s.add("needle") // not in the index
	s.index()
	q := persistence.MessageSearch{Query: "needle", Channels: s.channels, Limit: 200}
	all, err := s.db.SearchMessages(t.Context(), q)
	if err != nil || len(all.Messages) != 141 || all.Continuation != "" || all.SearchedBackTo != 0 {
		t.Fatalf("with enough time: %d messages, continuation %q, %v", len(all.Messages), all.Continuation, err)
	}
	missing := map[protocol.MessageID]protocol.Instant{}
	for _, m := range all.Messages {
		missing[m.ID] = m.SentAt
	}

	s.db.SetSearchSoftTimeout(0)
	var searchedBackTo []protocol.Instant
	for step := range 4 {
		result, err := s.db.SearchMessages(t.Context(), q)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range result.Messages {
			if _, isNew := missing[m.ID]; !isNew {
				t.Errorf("step %d finds %v again", step, m.ID)
			}
			delete(missing, m.ID)
		}
		if len(missing) > 0 && slices.Max(slices.Collect(maps.Values(missing))) >= result.SearchedBackTo {
			t.Fatalf("step %d has skipped a message after %v", step, result.SearchedBackTo)
		}
		searchedBackTo, q.Continuation = append(searchedBackTo, result.SearchedBackTo), result.Continuation

		if step == 1 { // New messages are merged with a segment that the search has not reached.
			s.exec(`INSERT INTO message (id, channel_id, seq, sent_at, search_text)
				SELECT gen_random_uuid(), $1, n, now(), 'hay' FROM generate_series(65, 128) AS n`, s.channels[4])
			s.index()
		}
	}
	want := []protocol.Instant{1_192_001, 1_128_001, 1_064_001, 0}
	if len(missing) > 0 || q.Continuation != "" || !slices.Equal(searchedBackTo, want) {
		t.Errorf("%d messages are missing, continuation %q; searched back to %d, want %d", len(missing), q.Continuation, searchedBackTo, want)
	}

	q.Continuation = "nonsense"
	if _, err := s.db.SearchMessages(t.Context(), q); !protocol.HasCode(err, protocol.CodeBadRequest) {
		t.Errorf("a malformed continuation: %v", err)
	}
}
