package persistence_test

import (
	"context"
	"slices"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

func filesOf(channel protocol.ChannelID, fileType string, limit int) persistence.MessageSearch {
	return persistence.MessageSearch{AnyText: true, Channels: []protocol.ChannelID{channel}, FileType: fileType, Limit: limit}
}

// The list of a channel's files follows new and deleted messages, and the corrections that an import makes.
func TestSearchListsFiles(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newSearchModel(t)
	for round := range 5 {
		s.addRandom(60)
		for range 30 {
			s.attach(s.randomMessage())
		}
		if m := s.randomMessage(); !m.deleted {
			s.remove(m)
		}
		backdated, retyped := s.randomMessage(), s.randomMessage()
		s.attach(backdated)
		backdated.sentAt = protocol.Instant(1_600_000_000_000 + round)
		s.exec(`UPDATE message SET sent_at = $2 WHERE id = $1`, backdated.id, backdated.sentAt)
		s.attach(retyped)
		retyped.file = "AUDIO"
		s.exec(`UPDATE file SET file_type = 'AUDIO' WHERE id = (SELECT file_id FROM message_attachment WHERE message_id = $1)`, retyped.id)

		for _, channel := range s.channels {
			for _, fileType := range []string{"VIDEO", protocol.MediaFiles, protocol.NonMediaFiles} {
				q := filesOf(channel, fileType, 1+s.random.IntN(20))
				s.check(q)
				q.Before = s.randomMessage().sentAt
				s.check(q)
				q.Before, q.After, q.Offset = 0, q.Before, round
				s.check(q)
			}
		}
	}
}

// insertHistory creates the channel $1 with $2 messages, $3 a millisecond. Every $4th has two images and a video.
const insertHistory = `
	WITH c AS (INSERT INTO channel (id, name, community_id) VALUES ($1::uuid, $1::text, $5))
	INSERT INTO message (id, channel_id, seq, sent_at, search_text)
	SELECT gen_random_uuid(), $1, n, to_timestamp(1e9) + n / $3::int * interval '1 ms', CASE WHEN n % $4::int = 0 THEN 'look' ELSE 'hay' END
	FROM generate_series(1, $2::int) AS n`

func (m *messages) addHistory(length, perMillisecond, fileEvery int) protocol.ChannelID {
	channel := protocol.NewID[protocol.ChannelID]()
	m.exec(insertHistory, channel, length, perMillisecond, fileEvery, protocol.CommunityID{1})
	m.exec(`INSERT INTO file (id, filename, mime_type, file_type, size, checksum, resource_type, storage_path, message_id)
		SELECT gen_random_uuid(), 'f', 'f/f', file_type, 1, '', 'MESSAGE_ATTACHMENT', gen_random_uuid(), id
		FROM message, unnest('{IMAGE,IMAGE,VIDEO}'::text[]) AS file_type WHERE channel_id = $1 AND search_text = 'look'`, channel)
	m.exec(`INSERT INTO message_attachment (id, message_id, file_id)
		SELECT f.id, m.id, f.id FROM message m JOIN file f ON f.message_id = m.id WHERE m.channel_id = $1`, channel)
	return channel
}

// An import can give many messages the same time. Pages by offset still list each of them once.
func TestSearchListsFilesOfOneInstant(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	m := newMessages(t)
	q := filesOf(m.addHistory(7, 100, 1), protocol.MediaFiles, 3)
	var seqs []int64
	for ; q.Offset < 9; q.Offset += q.Limit {
		result, err := m.db.SearchMessages(t.Context(), q)
		if err != nil {
			t.Fatal(err)
		}
		for _, found := range result.Messages {
			seqs = append(seqs, found.Seq)
		}
	}
	if want := []int64{7, 6, 5, 4, 3, 2, 1}; !slices.Equal(seqs, want) {
		t.Errorf("got the messages %v, want %v", seqs, want)
	}
}

// measureSearch runs a search that must find a number of messages.
func (m *messages) measureSearch(q persistence.MessageSearch, wantFound int) reads {
	m.t.Helper()
	return countReads(m.t, m.db, func(ctx context.Context, tx pgx.Tx) error {
		result, err := persistence.SearchIn(ctx, tx, q)
		if len(result.Messages) != wantFound {
			m.t.Errorf("%+v: found %d messages, want %d", q, len(result.Messages), wantFound)
		}
		return err
	})
}

func TestPageOfFilesCostsTheSameInLongHistory(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	forEachStatistics(t, testPageOfFilesCostsTheSameInLongHistory)
}

func testPageOfFilesCostsTheSameInLongHistory(t *testing.T, s statistics) {
	const short, long, page = 1200, 12_000, 30
	const maxRowsPerMessage = 60 // a scan of a table would cost both channels the same
	const planningRows = 150     // the planner looks at the ends of indexes
	m := newMessages(t)
	m.exec(s.whileSmall)
	frequent := [2]protocol.ChannelID{m.addHistory(short, 1, 10), m.addHistory(long, 1, 10)}
	rare := [2]protocol.ChannelID{m.addHistory(short, 1, short/40), m.addHistory(long, 1, long/40)}
	m.exec(s.afterGrowth)
	for _, c := range []struct {
		name     string
		channels [2]protocol.ChannelID
		fileType string
		before   protocol.Instant
		found    int
	}{
		{"frequent files", frequent, protocol.MediaFiles, 0, page},
		{"a page near the beginning", frequent, protocol.MediaFiles, 1e12 + 500, page},
		{"rare files", rare, protocol.MediaFiles, 0, page},
		{"only files of other types", frequent, protocol.NonMediaFiles, 0, 0},
	} {
		var read [2]reads
		for i, channel := range c.channels {
			q := filesOf(channel, c.fileType, page)
			q.Before = c.before
			read[i] = m.measureSearch(q, c.found)
		}
		t.Logf("%s: %v of a short history, %v of a long one", c.name, read[0], read[1])
		if read[1].rows > read[0].rows+planningRows || read[1].rows > maxRowsPerMessage*page {
			t.Errorf("%s: the long history costs too much", c.name)
		}
	}
}

func TestUpgradeListsExistingFiles(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	m := &messages{t: t, db: pgtest.Empty(t)}
	if err := m.db.MigrateTo(t.Context(), 187); err != nil {
		t.Fatal(err)
	}
	m.exec(`INSERT INTO community (id, name) VALUES ($1, 'c')`, protocol.CommunityID{1})
	const messagesWithFiles = 700 // their files need three batches
	channel := m.addHistory(messagesWithFiles, 1, 1)
	if err := m.db.Migrate(t.Context()); err != nil {
		t.Fatal(err)
	}
	result, err := m.db.SearchMessages(t.Context(), filesOf(channel, "VIDEO", 1000))
	if err != nil || len(result.Messages) != messagesWithFiles {
		t.Errorf("found %d messages, %v", len(result.Messages), err)
	}
}
