package persistence_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/fulltext"
	"github.com/rookery-chat/rookery/protocol"
)

// Random searches return the expected results while messages are added, changed and deleted, whether the index is up to
// date or not.
func TestSearchFindsAllMatches(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newSearchModel(t)
	for round := range testenv.Size(8, 25) {
		s.addRandom(1 + s.random.IntN(150))
		for range 12 {
			s.edit(s.randomMessage())
			s.attach(s.randomMessage())
			if m := s.randomMessage(); !m.deleted {
				s.remove(m)
			}
		}
		for range 12 {
			s.check(s.randomSearch())
		}
		if round%3 == 0 {
			s.index()
		}
		for range 12 {
			s.check(s.randomSearch())
		}
	}
	s.check(persistence.MessageSearch{Query: "the", Channels: s.channels, Limit: 100, Offset: 300})
	s.check(persistence.MessageSearch{Query: "nowhere", Channels: s.channels, Limit: 10})
	s.check(persistence.MessageSearch{Query: "the", Limit: 10})
}

// Searches find common and rare words in an index with several segments.
func TestSearchInSeveralSegments(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newSearchModel(t)
	s.addRandom(3)
	needle := s.all[0]
	s.exec(`UPDATE message SET search_text = 'needle in the hay' WHERE id = $1`, needle.id)
	needle.text = "needle in the hay"
	s.addRandom(12_000)
	s.index()
	for _, query := range []string{"needle", "needle hay", "eedl", "the", "t", "th", "東", "安", "nothing"} {
		for _, offset := range []int{0, 900} {
			s.check(persistence.MessageSearch{Query: query, Channels: s.channels, Limit: 50, Offset: offset})
		}
	}
	var segments int
	if err := s.db.Pool().QueryRow(t.Context(), `SELECT count(*) FROM search_segment`).Scan(&segments); err != nil || segments < 4 {
		t.Errorf("%d segments, %v", segments, err)
	}
}

// A message without text is found by its file: once a segment of version 1 has been built again, and without an
// index. It is not found when the file is deleted.
func TestSearchFindsFileNames(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newSearchModel(t)
	for range 200 {
		s.add("hello")
	}
	m := s.all[0]
	s.attach(m)
	s.exec(`UPDATE message SET search_text = NULL WHERE id = $1`, m.id)
	m.text, m.name = "", "Jahresbericht_2024.PDF"
	check := func() {
		t.Helper()
		for _, query := range []string{"jahresbericht", "bericht pdf", "Jahresbericht_2024.pdf"} {
			s.check(persistence.MessageSearch{Query: query, Channels: s.channels, Limit: 10})
		}
		s.check(persistence.MessageSearch{AnyText: true, HasAttachment: new(true), Channels: s.channels, Limit: 10})
	}
	s.index()
	s.exec(`UPDATE file SET filename = $1`, m.name) // the index doesn't have this name
	s.exec(`UPDATE search_segment SET version = 1`)
	s.index()
	check()

	s.exec(`DELETE FROM search_state; DELETE FROM search_segment; DELETE FROM search_shard`)
	check()

	s.index()
	s.exec(`UPDATE file SET deleted_at = now()`)
	m.deleted = true
	check()

	s.mustStore(&persistence.DeleteMessageRow{ID: m.id, At: 1})
	if n := s.count(`SELECT count(*) FROM search_changed`); n != 1 {
		t.Errorf("%d messages will be removed from the index, want 1", n)
	}
}

// No segment has more text than the limit allows, not even when segments are merged or messages become longer.
func TestSearchInLongMessages(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newSearchModel(t)
	long := strings.Repeat("a lot of text ", protocol.MaxMessageText/14)
	checkSegments := func(when string, atLeast int64) {
		t.Helper()
		s.index()
		if n := s.count(`SELECT count(*) FROM search_segment`); n < atLeast {
			t.Errorf("%s: %d segments, want %d", when, n, atLeast)
		}
		if n := s.count(`SELECT max(size) FROM (SELECT sum(octet_length(search_text)) AS size
			FROM search_segment s JOIN message m ON m.channel_id = s.context_id AND m.seq BETWEEN s.first_seq AND s.last_seq GROUP BY s.first_seq) AS s`); n > 4<<20+protocol.MaxMessageText {
			t.Errorf("%s: a segment has %d bytes of text", when, n)
		}
		for _, query := range []string{"needle0", "needle1", "needle150", "needle299", "text"} {
			s.check(persistence.MessageSearch{Query: query, Channels: s.channels, Limit: 20})
		}
	}
	for i := range 300 {
		s.add(fmt.Sprint(long, "needle", i))
	}
	checkSegments("long messages", 2)
	for round := range 4 {
		for i := range 100 {
			s.add(fmt.Sprint("needle", 100*round+i))
		}
		checkSegments("short ones after them", 2)
	}
	for _, m := range s.all[300:] {
		m.text = long + m.text
	}
	s.exec(`UPDATE message SET search_text = $1 || search_text WHERE seq > 300`, long)
	checkSegments("they have become longer", 4)
}

// A search in a group finds its messages, whether they are indexed or not. A search in a channel does not find them.
func TestSearchInGroup(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	m := newMessages(t)
	group := protocol.NewID[protocol.GroupID]()
	m.exec(`INSERT INTO direct_message_group (id, is_group) VALUES ($1, true)`, group)
	m.exec(`INSERT INTO message (id, direct_message_group_id, seq, sent_at, search_text)
		SELECT gen_random_uuid(), $1, n, now() + make_interval(secs => n), 'whisper ' || n FROM generate_series(1, 300) AS n`, group)
	for _, when := range []string{"not indexed", "indexed"} {
		for query, want := range map[string]int{"whisper": 100, "whisper 7": 1 + 10, "shout": 0} { // 7, and 70 to 79
			result, err := m.db.SearchMessages(t.Context(), persistence.MessageSearch{Query: query, Group: group, Limit: 100})
			found := result.Messages
			if err != nil || len(found) != want {
				t.Errorf("%s: %q finds %d, not %d: %v", when, query, len(found), want, err)
			}
			if want > 0 && (found[0].DirectMessageGroupID == nil || *found[0].DirectMessageGroupID != group) {
				t.Errorf("%s: %q finds %+v", when, query, found[0])
			}
		}
		result, err := m.db.SearchMessages(t.Context(), persistence.MessageSearch{Query: "whisper", Channels: []protocol.ChannelID{m.channel}, Limit: 10})
		elsewhere := result.Messages
		if err != nil || len(elsewhere) != 0 {
			t.Errorf("%s: a channel has %d messages of a group: %v", when, len(elsewhere), err)
		}
		for more := true; more; {
			if more, err = m.db.IndexMessages(t.Context(), protocol.InstantOf(time.Now())); err != nil {
				t.Fatal(err)
			}
		}
	}
}

// The words of deleted messages leave the index after an hour.
func TestDeletedMessageLeavesTheIndex(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newSearchModel(t)
	s.addRandom(1500)
	deleted, removed := s.all[0], s.all[1]
	s.exec(`UPDATE message SET search_text = CASE id WHEN $1 THEN 'zyzzyva' ELSE 'quixotry' END WHERE id = ANY ($2)`,
		deleted.id, []protocol.MessageID{deleted.id, removed.id})
	s.index()
	isIndexed := func(word string) bool {
		part, _ := fulltext.Parse(word).Terms()
		rows, err := s.db.Pool().Query(t.Context(), `SELECT h.data, h.shard, s.shards FROM search_shard h JOIN search_segment s USING (context_id, first_seq)`)
		if err != nil {
			t.Fatal(err)
		}
		defer rows.Close()
		for rows.Next() {
			var data []byte
			var shard, shards int
			if err := rows.Scan(&data, &shard, &shards); err != nil {
				t.Fatal(err)
			}
			if fulltext.ShardOf(part[0], shards) != shard {
				continue
			}
			if found, err := fulltext.Find(data, part[0]); err != nil || found != (fulltext.Set{}) {
				return true
			}
		}
		return false
	}
	if !isIndexed("zyzzyva") || !isIndexed("quixotry") {
		t.Fatal("the words are not in the index before the deletion")
	}
	s.mustStore(&persistence.DeleteMessageRow{ID: deleted.id, At: 1}, &persistence.HideMessageRow{ID: removed.id, At: 1, By: s.user})
	for more := true; more; {
		var err error
		if more, err = s.db.IndexMessages(t.Context(), protocol.InstantOf(time.Now().Add(2*time.Hour))); err != nil {
			t.Fatal(err)
		}
	}
	if isIndexed("zyzzyva") || isIndexed("quixotry") {
		t.Error("the index still has words of deleted messages")
	}
}

// Searches find thread replies, but not after the first message of the thread was removed.
func TestSearchFindsReplies(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	m := newMessages(t)
	parent, reply := m.message(1, "question"), m.message(2, "answer")
	parent.SearchText, reply.SearchText = new("question"), new("answer to a question")
	m.mustStore(&persistence.MessageRow{Message: parent}, &persistence.MessageRow{Message: reply})
	m.exec(`UPDATE message SET parent_message_id = $2 WHERE id = $1`, reply.ID, parent.ID)
	find := func() []protocol.Message {
		t.Helper()
		result, err := m.db.SearchMessages(t.Context(), persistence.MessageSearch{Query: "question", Channels: []protocol.ChannelID{m.channel}, Limit: 10})
		found := result.Messages
		if err != nil {
			t.Fatal(err)
		}
		return found
	}
	if found := find(); len(found) != 2 || found[0].ID != reply.ID || found[0].ParentMessageID == nil || *found[0].ParentMessageID != parent.ID {
		t.Errorf("found %+v", found)
	}
	m.mustStore(&persistence.HideMessageRow{ID: parent.ID, At: 1, By: m.user})
	if found := find(); len(found) != 0 {
		t.Errorf("after the removal of the thread: found %+v", found)
	}
}

// SweepSearch deletes all rows of the index that belong to deleted channels.
func TestSearchIsSwept(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newSearchModel(t)
	s.addRandom(500)
	s.index()
	s.edit(s.all[0])
	s.exec(`DELETE FROM message`)
	s.exec(`DELETE FROM channel`)
	for more := true; more; {
		var err error
		if more, err = s.db.SweepSearch(t.Context(), 3); err != nil {
			t.Fatal(err)
		}
	}
	var left int
	err := s.db.Pool().QueryRow(t.Context(), `SELECT (SELECT count(*) FROM search_state) + (SELECT count(*) FROM search_segment)
		+ (SELECT count(*) FROM search_shard) + (SELECT count(*) FROM search_changed)`).Scan(&left)
	if err != nil || left != 0 {
		t.Errorf("%d rows after the sweep, %v", left, err)
	}
}

// A segment is built again after its messages have changed. If all of them were deleted, the segment is deleted. A
// change that is committed while the segment is being built is indexed later.
func TestRebuildSegments(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newSearchModel(t)
	s.addRandom(3000)
	s.index()
	indexAfterTwoHours := func() (more bool) {
		t.Helper()
		more, err := s.db.IndexMessages(t.Context(), protocol.InstantOf(time.Now().Add(2*time.Hour)))
		if err != nil {
			t.Fatal(err)
		}
		return more
	}
	cleared := s.channels[0]
	for _, m := range s.all {
		if m.channel == cleared {
			m.deleted = true
		}
	}
	s.exec(`UPDATE message SET search_text = 'x' WHERE channel_id = $1`, cleared)
	s.exec(`DELETE FROM message WHERE channel_id = $1`, cleared)
	for indexAfterTwoHours() {
	}
	if n := s.count(`SELECT count(*) FROM search_segment WHERE context_id = $1`, cleared); n != 0 {
		t.Errorf("%d segments of a channel without messages", n)
	}

	m := s.all[slices.IndexFunc(s.all, func(m *modelMessage) bool { return !m.deleted })]
	s.exec(`UPDATE message SET search_text = 'first' WHERE id = $1`, m.id)
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	err := s.db.InTx(ctx, func(tx pgx.Tx) error {
		_, err := tx.Exec(ctx, `UPDATE message SET search_text = 'second' WHERE id = $1`, m.id)
		indexAfterTwoHours()
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	m.text = "second"
	for range 2 {
		s.check(persistence.MessageSearch{Query: "second", Channels: s.channels, Limit: 10})
		for indexAfterTwoHours() {
		}
	}
}

// Searches find messages in segments of earlier versions. After the segments were built again, searches find the messages by
// the rules of the present version.
func TestSegmentsOfEarlierVersions(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	for version, fold := range []func(string) string{
		fulltext.FoldVersion0, fulltext.FoldVersion2, fulltext.FoldVersion2, fulltext.FoldVersion3,
	} {
		t.Run(fmt.Sprint(version), func(t *testing.T) {
			t.Parallel()
			checkSegmentsOfVersion(t, version, fold)
		})
	}
}

func checkSegmentsOfVersion(t *testing.T, version int, fold func(string) string) {
	s := newSearchModel(t)
	for i := range 200 {
		s.add(fmt.Sprint("hello ", i))
	}
	s.add("łódź οδος فاطمة ゲーム ошибку configurações كتاب")
	for range 80 {
		s.add("and so on")
	}
	s.index()
	// Replace the index by what that version would have built.
	var first int64
	var builder fulltext.Builder
	for _, m := range s.all {
		builder.Add(int(m.seq-1), fulltext.AppendTerms(nil, fold(m.text)))
	}
	shards := builder.Build()
	s.exec(`DELETE FROM search_shard`)
	s.exec(`UPDATE search_segment SET version = $2, shards = $1`, len(shards), version)
	if err := s.db.Pool().QueryRow(t.Context(), `SELECT first_seq FROM search_segment`).Scan(&first); err != nil || first != 1 {
		t.Fatalf("the first segment begins at %d, %v", first, err)
	}
	s.exec(`INSERT INTO search_shard (context_id, first_seq, shard, data) SELECT $1, 1, n - 1, data FROM unnest($2::bytea[]) WITH ORDINALITY AS s (data, n)`,
		s.channels[0], shards)
	countFound := func(query string) int {
		t.Helper()
		result, err := s.db.SearchMessages(t.Context(), persistence.MessageSearch{Query: query, Channels: s.channels, Limit: 10})
		list := result.Messages
		if err != nil {
			t.Fatal(err)
		}
		return len(list)
	}
	for _, query := range []string{"łódź", "οδος", "hello 7", "فاطمة", "ゲーム", "ошибка", "configuração", "الكتاب"} {
		if countFound(query) == 0 {
			t.Errorf("%q is not found in the old segment", query)
		}
	}
	s.index()
	if n := s.count(`SELECT count(*) FROM search_segment WHERE version = $1`, version); n != 0 {
		t.Errorf("%d segments are still of the old version", n)
	}
	for _, query := range []string{"łódź", "lodz", "οδος", "ΟΔΟΣ", "hello 7", "فاطمه", "げーむ", "ゲーム", "ошибка"} {
		if countFound(query) == 0 {
			t.Errorf("%q is not found in a segment of this version", query)
		}
	}
}

// A search in very many channels finds messages that are not in the index yet, even if one channel has most of them.
func TestSearchInManyChannels(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newSearchModel(t)
	s.add("needle")
	s.addRandom(1000)
	channels := slices.Clone(s.channels)
	for range 500 {
		channels = append(channels, protocol.NewID[protocol.ChannelID]())
	}
	s.check(persistence.MessageSearch{Query: "needle", Channels: channels, Limit: 10})
}
