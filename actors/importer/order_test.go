package importer_test

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// exportOf returns an export with a user, a channel "general", a direct conversation "d" and these records.
func exportOf(records ...importer.Record) *export {
	return &export{records: append([]importer.Record{
		importer.User{Key: "u", Username: "mia"}, importer.Community{Key: "c", Name: "Team"},
		importer.Channel{Key: "general", Community: "c", Name: "general"}, importer.Conversation{Key: "d", Members: []importer.Key{"u"}},
	}, records...)}
}

// onDay returns a message whose key and text are "day N". thread is the day of the message to which it replies, or 0.
func onDay(day, thread int) importer.Message {
	key := "day " + strconv.Itoa(day)
	m := importer.Message{Key: importer.Key(key), Channel: "general", Author: "u", SentAt: at(day), Text: []importer.Span{{Text: key}}}
	if thread != 0 {
		m.Thread = importer.Key("day " + strconv.Itoa(thread))
	}
	return m
}

func execSQL(t *testing.T, to importer.Target, sql string, args ...any) {
	t.Helper()
	if _, err := to.DB.Pool().Exec(t.Context(), sql, args...); err != nil {
		t.Fatal(err)
	}
}

// writeHere appends a message of this server to the only channel, like a node that knows no reserved seqs.
func writeHere(t *testing.T, to importer.Target, sentAt time.Time) {
	t.Helper()
	execSQL(t, to, `INSERT INTO message (id, channel_id, seq, sent_at, search_text)
		SELECT gen_random_uuid(), c.id, (SELECT max(seq) + 1 FROM message WHERE channel_id = c.id), $1, 'here' FROM channel c`, sentAt)
}

const messagesWithWrongTimes = `SELECT search_text FROM message
	WHERE search_text LIKE 'day %' AND sent_at <> '2023-12-31Z'::timestamptz + substr(search_text, 5)::int * interval '24 hours'`

// TestSecondImportKeepsTimes: the dry run and the report name exactly those messages that readers see below newer ones.
func TestSecondImportKeepsTimes(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	for name, c := range map[string]struct {
		hasLocalMessage bool
		added           []importer.Record
		misplaced       int64
	}{
		"newer messages":                  {false, []importer.Record{onDay(21, 0)}, 0},
		"newer ones after a message here": {true, []importer.Record{onDay(21, 0), onDay(22, 0)}, 2},
		"older history":                   {false, []importer.Record{onDay(1, 0), onDay(2, 1), onDay(21, 0)}, 1},
		"a late thread":                   {true, []importer.Record{onDay(16, 15), onDay(17, 15)}, 0},
		"an earlier reply":                {false, []importer.Record{onDay(11, 10), onDay(13, 10)}, 1},
		"a reply without its thread":      {false, []importer.Record{onDay(11, 3)}, 1},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			to := newTargetWithOwner(t)
			first := []importer.Record{onDay(10, 0), onDay(12, 10), onDay(15, 0), onDay(20, 0)}
			run(t, to, exportOf(first...))
			if c.hasLocalMessage {
				writeHere(t, to, time.Now())
			}
			second := exportOf(append(first, c.added...)...)
			count := strconv.FormatInt(c.misplaced, 10)
			out, err := dryRun(t, to, second)
			if isWarned := strings.HasPrefix(out, "Warning: messages that would be out of order: "+count+" (in #general)"); err != nil ||
				isWarned != (c.misplaced > 0) || strings.Contains(out, "Warning") != isWarned {
				t.Errorf("the dry run, which should find %s misplaced messages: %v\n%s", count, err, out)
			}
			out = run(t, to, second)
			if strings.Contains(out, "appears below them: "+count+" ") != (c.misplaced > 0) {
				t.Errorf("the report, which should have %s misplaced messages:\n%s", count, out)
			}
			if wrong := list(t, to.DB, messagesWithWrongTimes); len(wrong) > 0 {
				t.Errorf("messages with a wrong time: %q", wrong)
			}
		})
	}
}

// TestRestoresTimes: an earlier release gave a message the time of its predecessor.
func TestRestoresTimes(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to := newTargetWithOwner(t)
	e := exportOf(onDay(1, 0), onDay(2, 1))
	run(t, to, e)
	execSQL(t, to, `UPDATE message SET sent_at = $1, last_reply_at = CASE WHEN reply_count > 0 THEN $1::timestamptz END`, at(30))
	out := run(t, to, e)
	wrong := list(t, to.DB, messagesWithWrongTimes+` OR last_reply_at <> '2024-01-02Z' OR position_at IS DISTINCT FROM '2024-01-30Z'`)
	if len(wrong) > 0 || !strings.Contains(out, "has the original one again: 2") {
		t.Errorf("messages with a wrong time: %q\n%s", wrong, out)
	}
}

// TestReadingBackdatedMessages checks what relies on the order of times. The channel has the days 701 to 800, a message
// of this server, and then the days 1 to 600, which are enough to get into the search index.
func TestReadingBackdatedMessages(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to := newTargetWithOwner(t)
	importDays := func(first, last int) {
		direct := onDay(first, 0)
		direct.Key, direct.Channel, direct.Conversation = direct.Key+" direct", "", "d"
		records := []importer.Record{direct}
		for day := first; day <= last; day++ {
			records = append(records, onDay(day, 0))
		}
		run(t, to, exportOf(records...))
	}
	importDays(701, 800)
	writeHere(t, to, time.Now())
	importDays(1, 600)
	ctx := t.Context()
	var in protocol.Place
	var owner, mia protocol.UserID
	if err := to.DB.Pool().QueryRow(ctx, `SELECT c.id, o.id, u.id FROM channel c, app_user o, app_user u WHERE o.role = 'OWNER' AND u.placeholder`).
		Scan(&in.Channel, &owner, &mia); err != nil {
		t.Fatal(err)
	}

	t.Run("jump to a date", func(t *testing.T) {
		for since, want := range map[time.Time]string{
			time.Unix(0, 0): "day 1", at(300): "day 300", at(601): "day 701", at(750): "day 750", at(801): "here", time.Now().Add(time.Hour): "",
		} {
			stored, err := to.DB.MessagePageSince(ctx, in, protocol.InstantOf(since), 1)
			var page struct{ Messages []struct{ SearchText string } }
			if err != nil || json.Unmarshal(stored.Text, &page) != nil {
				t.Fatal(err)
			}
			if got := append(page.Messages, struct{ SearchText string }{})[0].SearchText; got != want {
				t.Errorf("since %v: %q, want %q", since, got, want)
			}
		}
	})
	t.Run("search", func(t *testing.T) {
		if len(list(t, to.DB, `SELECT first_seq::text FROM search_segment`)) == 0 {
			t.Fatal("the messages are not in the index")
		}
		result, err := to.DB.SearchMessages(ctx, persistence.MessageSearch{Query: "day", Channels: []protocol.ChannelID{in.Channel}, Limit: 1})
		found := result.Messages
		if err != nil || len(found) != 1 || found[0].SentAt != protocol.InstantOf(at(800)) {
			t.Errorf("the newest match: %+v, %v", found, err)
		}
	})
	t.Run("latest direct message", func(t *testing.T) {
		groups, err := to.DB.DirectGroups(ctx, mia, 10)
		if err != nil || len(groups) != 1 || groups[0].LastMessage.SentAt != protocol.InstantOf(at(701)) {
			t.Errorf("%+v, %v", groups, err)
		}
	})
	t.Run("retention", func(t *testing.T) {
		now := protocol.InstantOf(at(601))
		execSQL(t, to, `INSERT INTO instance_settings (id, message_retention_days) VALUES (gen_random_uuid(), 10)`)
		execSQL(t, to, `UPDATE message SET pinned = true WHERE search_text = 'day 2'`)
		places, err := to.DB.ExpiringPlaces(ctx, now, protocol.Place{}, 1)
		if err != nil || places[0].Before == nil {
			t.Fatalf("%+v, %v", places, err)
		}
		for batch := (persistence.ExpiredBatch{More: true}); batch.More; {
			if batch, err = to.DB.ExpiredMessages(ctx, in, batch.Through, *places[0].Before, 200); err != nil {
				t.Fatal(err)
			}
			execSQL(t, to, `DELETE FROM message WHERE id = ANY ($1)`, batch.Messages)
		}
		const oldest = `SELECT search_text FROM message WHERE channel_id IS NOT NULL ORDER BY sent_at LIMIT 2`
		if got := list(t, to.DB, oldest); !slices.Equal(got, []string{"day 2", "day 591"}) {
			t.Errorf("the oldest remaining messages: %q", got)
		}
	})
	t.Run("unread", func(t *testing.T) { // the owner joined with the first import
		if unread, err := to.DB.UnreadIn(ctx, owner, in, protocol.ReadPosition{}); err != nil || unread.UnreadCount != 1 {
			t.Errorf("%+v, %v, want only the message of this server", unread, err)
		}
	})
}
