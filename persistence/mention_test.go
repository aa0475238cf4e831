package persistence_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/persistence/writebehind"
	"github.com/rookery-chat/rookery/protocol"
)

// mentionsOf returns how many rows of message_mention a message has.
func (m *messages) mentionsOf(id protocol.MessageID) int64 {
	m.t.Helper()
	return m.count(`SELECT count(*) FROM message_mention WHERE message_id = $1`, id)
}

// spans returns the stored spans of a message.
func (m *messages) spans(id protocol.MessageID) []protocol.Span {
	m.t.Helper()
	got, err := m.db.Message(m.t.Context(), id)
	if err != nil {
		m.t.Fatal(err)
	}
	return got.Spans
}

// Clients may send messages that mention any ID. When a message is stored, it loses the IDs of users and groups that do not
// exist. When a mentioned user or group is deleted, the stored message loses that ID. The text does not change, even if it
// looks like the JSON of a mention.
func TestMentions(t *testing.T) {
	t.Parallel()
	m := newMessages(t)
	bob, group := protocol.UserID{5}, protocol.AnyID{6}
	m.exec(`INSERT INTO app_user (id, username, password_hash) VALUES ($1, 'bob', 'x')`, bob)
	m.exec(`INSERT INTO alias_group (id, name, community_id) VALUES ($1, 'g', $2)`, group, protocol.CommunityID{1})
	tricky := `"userId":"` + bob.String() + `", \"aliasId":"` + group.String() + `" <&> ä` + "\u2028"
	addMentions := func(msg *protocol.Message) []protocol.Span {
		msg.Spans = newSpans(msg.ID, tricky, "b", "c", "d", "e")
		msg.Spans[1].UserID, msg.Spans[2].UserID = &bob, &protocol.UserID{99}
		msg.Spans[2].CommunityID, msg.Spans[3].SpecialKind = &protocol.AnyID{98}, new("here")
		msg.Spans[3].AliasID, msg.Spans[4].AliasID, msg.Spans[4].UserID = &group, &protocol.AnyID{97}, &bob
		return msg.Spans
	}
	sent, edited, plain := m.message(1), m.message(2, "plain"), m.message(3, "plain")
	addMentions(sent)
	m.mustStore(&persistence.MessageRow{Message: sent}, &persistence.MessageRow{Message: edited}, &persistence.MessageRow{Message: plain})
	m.mustStore(&persistence.EditRow{ID: edited.ID, EditedAt: 1, Spans: addMentions(edited)})
	// check compares the stored spans with the sent ones, from which removeIDs removes the IDs that must have been removed.
	check := func(when string, removeIDs func([]protocol.Span), mentions int64) {
		t.Helper()
		for _, msg := range []*protocol.Message{sent, edited} {
			want := append([]protocol.Span{}, msg.Spans...)
			want[2].UserID, want[4].AliasID = nil, nil // these never existed
			removeIDs(want)
			if got := m.spans(msg.ID); string(protocol.AppendSpans(nil, got)) != string(protocol.AppendSpans(nil, want)) {
				t.Errorf("%s: spans\n%s\nwant\n%s", when, protocol.AppendSpans(nil, got), protocol.AppendSpans(nil, want))
			}
			if n := m.mentionsOf(msg.ID); n != mentions {
				t.Errorf("%s: %d mentions, want %d", when, n, mentions)
			}
		}
	}
	check("stored", func([]protocol.Span) {}, 3)
	m.mustStore(&persistence.MessageRow{Message: sent})
	check("stored twice", func([]protocol.Span) {}, 3)
	m.exec(`DELETE FROM app_user WHERE id = $1`, bob)
	removeBob := func(s []protocol.Span) { s[1].UserID, s[4].UserID = nil, nil }
	check("after the user was deleted", removeBob, 2)
	m.exec(`DELETE FROM alias_group WHERE id = $1`, group)
	check("after the group was deleted", func(s []protocol.Span) { removeBob(s); s[3].AliasID = nil }, 1)
	m.mustStore(&persistence.EditRow{ID: sent.ID, EditedAt: 2, Spans: newSpans(sent.ID, "nobody")})
	if n := m.mentionsOf(sent.ID) + m.mentionsOf(plain.ID); n != 0 {
		t.Errorf("%d mentions of messages that mention nobody", n)
	}
	m.exec(`DELETE FROM community`) // must not fail, although this also deletes the groups, channels and messages
}

// A deleted user's name leaves the mentions and the search text, and an edit by an outdated client does not bring it back.
func TestMentionsLoseDeletedName(t *testing.T) {
	t.Parallel()
	m := newMessages(t)
	detached, skipped, stays := addUser(t, m.db, "detached"), addUser(t, m.db, "skipped"), m.user
	tricky := `"type":"USER_MENTION","text":"x","userId":"` + detached.String() + `" \`
	mention := func(seq int64) *protocol.Message {
		msg := m.message(seq, tricky, `@Bob "the" \`, "@Eve", "@Una")
		for i, user := range []*protocol.UserID{&detached, &skipped, &stays} {
			msg.Spans[i+1].Type, msg.Spans[i+1].UserID = protocol.SpanUser, user
		}
		msg.SearchText = new("@bob @eve @una")
		return msg
	}
	check := func(when string, msg *protocol.Message) {
		t.Helper()
		want := slices.Clone(msg.Spans)
		for i := 1; i <= 2; i++ {
			want[i].Text, want[i].UserID = new(protocol.DeletedUserMention), nil
		}
		got, err := m.db.Message(t.Context(), msg.ID)
		if err != nil {
			t.Fatal(err)
		}
		if string(protocol.AppendSpans(nil, got.Spans)) != string(protocol.AppendSpans(nil, want)) ||
			*got.SearchText != strings.ToLower(tricky)+" @deleted user @deleted user @una" {
			t.Errorf("%s: spans %s, search text %q", when, protocol.AppendSpans(nil, got.Spans), *got.SearchText)
		}
	}
	first, late := mention(1), mention(2)
	m.mustStore(&persistence.MessageRow{Message: first})
	if _, err := m.db.DetachDeletedUser(t.Context(), detached, time.Minute); err != nil {
		t.Fatal(err)
	}
	m.exec(`DELETE FROM app_user WHERE id IN ($1, $2)`, detached, skipped) // a trigger finds the mentions that were locked
	check("after the deletion", first)
	if n := m.count(`SELECT count(*) FROM search_changed WHERE context_id = $1 AND seq = 1`, m.channel); n != 1 {
		t.Error("the message will not be indexed again")
	}
	m.mustStore(&persistence.MessageRow{Message: late}, &persistence.EditRow{ID: first.ID, EditedAt: 1, Spans: first.Spans, SearchText: first.SearchText})
	check("stored after the deletion", late)
	check("edited after the deletion", first)
}

// Migration 78 removes the names that earlier releases have left in mentions. It keeps those of people whom an import has
// never known, as long as they cannot be confused with deleted users.
func TestMigrationRemovesDeletedNames(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	for name, c := range map[string]struct{ importedUsers, wantImported string }{
		"a placeholder was merged":     {`('app_user', $1), ('claimed placeholder', $1)`, "@Bob"},
		"an imported user was deleted": {`('app_user', $1)`, protocol.DeletedUserMention},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			m := &messages{t: t, db: pgtest.Empty(t)}
			if _, err := newMigrator(t, m.db).UpTo(t.Context(), 70); err != nil {
				t.Fatal(err)
			}
			written, imported := protocol.MessageID{1}, protocol.MessageID{2}
			m.exec(`INSERT INTO community (id, name) VALUES ($1, 'c')`, protocol.CommunityID{1})
			m.exec(`INSERT INTO channel (id, name, community_id) VALUES ($1, 'c', $1)`, protocol.ChannelID{1})
			for i, id := range []protocol.MessageID{written, imported} {
				spans := newSpans(id, "Hi", "@Bob")
				spans[1].Type = protocol.SpanUser
				m.exec(`INSERT INTO message (id, channel_id, seq, spans, search_text) VALUES ($1, $2, $3, $4, 'hi @bob')`,
					id, protocol.ChannelID{1}, i+1, protocol.AppendSpans(nil, spans))
			}
			m.exec(`INSERT INTO import_row (kind, id, run_id) SELECT *, 1 FROM (VALUES ('message', $2::uuid), `+c.importedUsers+`) AS r`, protocol.UserID{3}, imported)
			if err := m.db.Migrate(t.Context()); err != nil {
				t.Fatal(err)
			}
			for id, want := range map[protocol.MessageID]string{written: protocol.DeletedUserMention, imported: c.wantImported} {
				got, err := m.db.Message(t.Context(), id)
				if err != nil {
					t.Fatal(err)
				}
				if *got.Spans[1].Text != want || *got.SearchText != "hi "+strings.ToLower(want) {
					t.Errorf("message %s has %q and the search text %q, want %q", id, *got.Spans[1].Text, *got.SearchText, want)
				}
			}
		})
	}
}

// Migration 8 moves the spans from a table of their own into their message.
func TestSpansMove(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	m := &messages{t: t, db: pgtest.Empty(t)}
	if _, err := newMigrator(t, m.db).UpTo(t.Context(), 7); err != nil {
		t.Fatal(err)
	}
	user, withSpans, withoutSpans := protocol.UserID{2}, protocol.MessageID{3}, protocol.MessageID{4}
	spans := []protocol.Span{
		{ID: protocol.AnyID{10}, MessageID: withSpans, Type: protocol.SpanPlaintext, Text: new("tab\t \"quote\" \\ \u2028 ä <b>\x01")},
		{ID: protocol.AnyID{11}, MessageID: withSpans, Position: 1, Type: protocol.SpanUser, UserID: &user, CommunityID: &protocol.AnyID{9}},
		{ID: protocol.AnyID{12}, MessageID: withSpans, Position: 2, Type: protocol.SpanSpecial, SpecialKind: new("channel")},
	}
	m.exec(`INSERT INTO app_user (id, username, password_hash) VALUES ($1, 'u', 'x')`, user)
	community, channel := protocol.CommunityID{1}, protocol.ChannelID{1}
	m.exec(`INSERT INTO community (id, name) VALUES ($1, 'c')`, community)
	m.exec(`INSERT INTO channel (id, name, community_id) VALUES ($1, 'c', $2)`, channel, community)
	m.exec(`INSERT INTO message (id, channel_id, seq) VALUES ($1, $3, 1), ($2, $3, 2)`, withSpans, withoutSpans, channel)
	for _, s := range []protocol.Span{spans[2], spans[0], spans[1]} { // the migration must sort them
		m.exec(`INSERT INTO message_span (id, message_id, position, type, text, user_id, special_kind, community_id) VALUES ($1, $2, $3, $4, $5, $6, $7, $8)`,
			s.ID, s.MessageID, s.Position, s.Type, s.Text, s.UserID, s.SpecialKind, s.CommunityID)
	}
	if err := m.db.Migrate(t.Context()); err != nil {
		t.Fatal(err)
	}
	var stored string
	if err := m.db.Pool().QueryRow(t.Context(), `SELECT spans::text FROM message WHERE id = $1`, withSpans).Scan(&stored); err != nil {
		t.Fatal(err)
	}
	if want := string(protocol.AppendSpans(nil, spans)); stored != want {
		t.Errorf("spans\n%s\nwant\n%s", stored, want)
	}
	if list := m.spans(withoutSpans); len(list) != 0 {
		t.Errorf("spans of a message without text = %+v", list)
	}
	if n := m.mentionsOf(withSpans); n != 2 {
		t.Errorf("%d mentions, want 2", n)
	}
	m.exec(`DELETE FROM app_user WHERE id = $1`, user)
	if got := m.spans(withSpans); got[1].UserID != nil || m.mentionsOf(withSpans) != 1 {
		t.Errorf("spans after the user was deleted = %+v", got)
	}
}

// If a message mentions a user whose deletion is not committed yet, the writer waits for the commit and then stores the
// message without the mention.
func TestMentionOfDeletedUser(t *testing.T) {
	t.Parallel()
	m := newMessages(t)
	bob := protocol.UserID{5}
	m.exec(`INSERT INTO app_user (id, username, password_hash) VALUES ($1, 'bob', 'x')`, bob)
	tx, err := m.db.Pool().Begin(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if _, err := tx.Exec(t.Context(), `DELETE FROM app_user WHERE id = $1`, bob); err != nil {
		t.Fatal(err)
	}
	msg := m.message(1, "hello", "bob")
	msg.Spans[1].UserID = &bob
	stored := make(chan error, 1)
	write := writebehind.Write{Lease: m.lease, Rows: []persistence.Row{&persistence.MessageRow{Message: msg}}, Done: func(err error) { stored <- err }}
	if err := m.writer.Enqueue(write); err != nil {
		t.Fatal(err)
	}
	pgtest.AwaitBlocked(t, m.db, tx.Conn())
	if err := tx.Commit(t.Context()); err != nil {
		t.Fatal(err)
	}
	if err := <-stored; err != nil {
		t.Fatal(err)
	}
	if s := m.spans(msg.ID); len(s) != 2 || s[1].UserID != nil || m.mentionsOf(msg.ID) != 0 {
		t.Errorf("spans %s", protocol.AppendSpans(nil, s))
	}
}
