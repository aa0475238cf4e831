package persistence_test

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/persistence/writebehind"
	"github.com/rookery-chat/rookery/protocol"
)

// farFuture is a time after all others, for functions that handle what is due.
const farFuture protocol.Instant = 1 << 42

// messages is a database with a channel and one user, and a writer that owns the channel.
type messages struct {
	t       *testing.T
	db      *persistence.DB
	writer  *writebehind.Writer
	lease   persistence.Lease
	user    protocol.UserID
	channel protocol.ChannelID
}

func newMessages(t *testing.T) *messages {
	t.Helper()
	return newMessagesIn(t, pgtest.New(t))
}

func newMessagesIn(t *testing.T, db *persistence.DB) *messages {
	t.Helper()
	m := &messages{t: t, db: db, user: protocol.NewID[protocol.UserID](), channel: protocol.NewID[protocol.ChannelID]()}
	m.writer = writebehind.New(m.db, writebehind.Config{})
	t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
		defer cancel()
		if err := m.writer.Close(ctx); err != nil {
			t.Error(err)
		}
	})
	m.exec(`INSERT INTO app_user (id, username, password_hash) VALUES ($1, 'u', 'x')`, m.user)
	m.exec(`INSERT INTO community (id, name) VALUES ($1, 'c')`, protocol.CommunityID{1})
	m.exec(`INSERT INTO channel (id, name, community_id) VALUES ($1, 'c', $2)`, m.channel, protocol.CommunityID{1})
	m.lease = pgtest.TakeLease(t, m.db, "channel", m.channel.String())
	return m
}

func (m *messages) exec(sql string, args ...any) {
	m.t.Helper()
	run(m.t, m.db, sql, args...)
}

// store writes each row in a write of its own, waits for all of them, and returns their errors.
func (m *messages) store(rows ...persistence.Row) []error {
	m.t.Helper()
	errs := make([]error, len(rows))
	for i, r := range rows {
		write := writebehind.Write{Lease: m.lease, Rows: []persistence.Row{r}, Done: func(err error) { errs[i] = err }}
		if err := m.writer.Enqueue(write); err != nil {
			m.t.Fatal(err)
		}
	}
	if err := m.writer.Flush(m.t.Context(), m.lease); err != nil {
		m.t.Fatal(err)
	}
	return errs
}

// trash stores the rows that precede a HideMessageRow.
func (m *messages) trash(id protocol.MessageID, replies int) {
	m.t.Helper()
	item := persistence.NewTrashItem(nil, protocol.TrashedMessages, protocol.CommunityID{}, 1)
	item.Channel = m.channel
	m.mustStore(item, &persistence.TrashMessageRow{Item: item.ID, Message: id, Part: persistence.PartMessage, Replies: replies, At: 1})
}

// mustStore is store for rows that must not fail.
func (m *messages) mustStore(rows ...persistence.Row) {
	m.t.Helper()
	if err := errors.Join(m.store(rows...)...); err != nil {
		m.t.Fatal(err)
	}
}

// message returns a message of the user with a span for each text. It does not store it.
func (m *messages) message(seq int64, texts ...string) *protocol.Message {
	msg := &protocol.Message{
		ID: protocol.NewID[protocol.MessageID](), ChannelID: &m.channel, AuthorID: &m.user,
		SentAt: 1_700_000_000_000 + protocol.Instant(seq), Seq: seq, Nonce: fmt.Sprint("n", seq), PendingAttachments: new(0),
	}
	msg.Spans = newSpans(msg.ID, texts...)
	return msg
}

// newSpans returns a plain text span for each text.
func newSpans(id protocol.MessageID, texts ...string) []protocol.Span {
	var list []protocol.Span
	for i, s := range texts {
		list = append(list, protocol.Span{
			ID: protocol.NewID[protocol.AnyID](), MessageID: id, Position: i, Type: protocol.SpanPlaintext, Text: &s,
		})
	}
	return list
}

// The writer may run a transaction again after it was committed. Storing the same rows twice must have the same result
// as once.
func TestMessageRowsMayRunTwice(t *testing.T) {
	t.Parallel()
	m := newMessages(t)
	kept, deleted := m.message(1, "a", "b"), m.message(2, "c")
	spans := newSpans(kept.ID, "x", "y", "z")
	at := protocol.Instant(1_700_000_001_000)
	rows := []persistence.Row{
		&persistence.MessageRow{Message: kept},
		&persistence.ReceiptRow{ID: protocol.AnyID{1}, User: m.user, In: protocol.InChannel(m.channel), Message: kept.ID, Seq: 1, SentAt: at, At: at},
		&persistence.MessageRow{Message: deleted},
		&persistence.ReactionRow{ID: protocol.AnyID{1}, Message: kept.ID, Emoji: "a", User: m.user, At: at},
		&persistence.ReactionRow{ID: protocol.AnyID{2}, Message: kept.ID, Emoji: "b", User: m.user, At: at},
		&persistence.EditRow{ID: kept.ID, EditedAt: at, SearchText: new("x y z"), Spans: spans},
		&persistence.DeleteReactionRow{Message: kept.ID, Emoji: "a", User: m.user},
		&persistence.DeleteMessageRow{ID: deleted.ID, At: at},
	}
	for range 2 {
		m.mustStore(rows[5:]...) // in the first round the messages do not exist yet
		m.mustStore(rows...)
		list, err := m.db.FindMessages(t.Context(), []protocol.MessageID{kept.ID, deleted.ID})
		if err != nil || len(list) != 1 || list[0].ID != kept.ID {
			t.Fatalf("messages %+v, %v", list, err)
		}
		got := list[0]
		if len(got.Spans) != 3 || *got.Spans[2].Text != "z" || got.Spans[0].ID != spans[0].ID || *got.EditedAt != at || *got.SearchText != "x y z" || got.Nonce != "n1" {
			t.Errorf("message %+v", got)
		}
		if len(got.UserReactions) != 1 || got.UserReactions[0] != (protocol.Reacted{Emoji: "b", User: m.user}) {
			t.Errorf("reactions %v", got.UserReactions)
		}
	}
}

// The stored read receipt is the newest one, in whatever order the rows arrive.
func TestReceiptsNeverGoBack(t *testing.T) {
	t.Parallel()
	m := newMessages(t)
	var rows []persistence.Row
	for i, seq := range []int64{3, 7, 5, 7, 1} {
		rows = append(rows, &persistence.ReceiptRow{
			ID: protocol.NewID[protocol.AnyID](), User: m.user, In: protocol.InChannel(m.channel), Seq: seq,
			SentAt: protocol.Instant(seq), At: protocol.Instant(100 + i),
		})
	}
	for _, r := range rows {
		m.mustStore(r)
	}
	m.mustStore(rows...)
	if n, seq := m.count(`SELECT count(*) FROM read_receipt`), m.count(`SELECT max(last_read_seq) FROM read_receipt`); n != 1 || seq != 7 {
		t.Errorf("%d receipts, seq %d, want one with seq 7", n, seq)
	}
}

// If Postgres refuses one message, the writer stores the others that arrived at the same time.
func TestRefusedMessageSparesItsNeighbours(t *testing.T) {
	t.Parallel()
	m := newMessages(t)
	bad := m.message(2, "bad")
	bad.SearchText = new("bad\x00")
	rows := []persistence.Row{
		&persistence.MessageRow{Message: m.message(1, "good")},
		&persistence.MessageRow{Message: bad},
		&persistence.MessageRow{Message: m.message(2, "good")},
		&persistence.MessageRow{Message: m.message(2, "the seq is taken")},
	}
	for i, err := range m.store(rows...) {
		if (err == nil) != (i%2 == 0) {
			t.Errorf("row %d: %v", i, err)
		}
	}
	_, log, err := m.db.ChannelLog(t.Context(), m.channel, persistence.LogScope{MaxMessages: 1, MaxRecentSends: 10, RecentSendsSince: 1, Now: 1_700_000_000_010})
	if err != nil {
		t.Fatal(err)
	}
	if len(log.Messages) != 1 || log.Messages[0].Seq != 2 || !log.HasOlderMessages || log.LastSeq != 2 {
		t.Errorf("log %+v", log)
	}
	if len(log.RecentSends) != 2 || log.RecentSends[0].Nonce != "n1" || log.RecentSends[0].Author != m.user || len(log.LastSends) != 0 {
		t.Errorf("sends %+v, last %+v", log.RecentSends, log.LastSends)
	}
}

// Reading a channel or message that does not exist is no internal error.
func TestChannelLogOfNoChannel(t *testing.T) {
	t.Parallel()
	m := newMessages(t)
	settings, log, err := m.db.ChannelLog(t.Context(), protocol.ChannelID{9}, persistence.LogScope{MaxMessages: 10, MaxRecentSends: 10, Now: 1})
	if err != nil || !settings.NotFound || log.LastSeq != 0 || len(log.Messages) != 0 {
		t.Errorf("%+v %v", log, err)
	}
	for name, err := range map[string]error{
		"message":          last(m.db.Message(t.Context(), protocol.MessageID{9})),
		"place of message": last(m.db.PlaceOfMessage(t.Context(), protocol.MessageID{9})),
	} {
		if !protocol.HasCode(err, protocol.CodeNotFound) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// A file that two messages show is deleted with the second of them, however the messages lose it.
func TestFileStaysWhileAMessageShowsIt(t *testing.T) {
	t.Parallel()
	m, seq := newMessages(t), int64(0)
	for name, row := range map[string]func(protocol.MessageID, protocol.FileID) persistence.Row{
		"deleted": func(id protocol.MessageID, _ protocol.FileID) persistence.Row {
			return &persistence.DeleteMessageRow{ID: id, At: 1}
		},
		"removed": func(id protocol.MessageID, _ protocol.FileID) persistence.Row {
			m.trash(id, 0)
			return &persistence.HideMessageRow{ID: id, At: 1, By: m.user}
		},
		"detached": func(id protocol.MessageID, f protocol.FileID) persistence.Row {
			return &persistence.DetachedRow{Message: id, File: f, At: 1}
		},
	} {
		file := protocol.NewRandomID[protocol.FileID]()
		m.exec(`INSERT INTO file (id, filename, mime_type, file_type, size, checksum, resource_type, storage_path, uploaded_by)
			VALUES ($1, 'a', 'b', 'IMAGE', 5, 'c', 'MESSAGE_ATTACHMENT', 'p', $2)`, file, m.user)
		var ids []protocol.MessageID
		for range 2 {
			seq++
			msg := m.message(seq, "shows it")
			m.mustStore(&persistence.MessageRow{Message: msg}, &persistence.AttachedRow{ID: protocol.NewID[protocol.AnyID](), Message: msg.ID, File: file})
			ids = append(ids, msg.ID)
		}
		for i, want := range []int64{1, 0} {
			m.mustStore(row(ids[i], file))
			if n := m.count(`SELECT count(*) FROM file WHERE id = $1 AND deleted_at IS NULL`, file); n != want {
				t.Errorf("%s: after %d of 2 messages there are %d files, want %d", name, i+1, n, want)
			}
		}
	}
}
