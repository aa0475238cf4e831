package persistence_test

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// Migration 214 removes the names of hidden channels from both kinds of mentions, and changes nothing else.
func TestMigrationHidesChannelNames(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := pgtest.Empty(t)
	if err := db.MigrateTo(t.Context(), 208); err != nil {
		t.Fatal(err)
	}
	community, public, private, denied := protocol.AnyID{9}, protocol.AnyID{1}, protocol.AnyID{2}, protocol.AnyID{3}
	run(t, db, `INSERT INTO community (id, name) VALUES ($1, 'c')`, community)
	run(t, db, `INSERT INTO role (id, name, community_id, kind, actions)
		VALUES ($1, 'Member', $1, 'MEMBER', '{READ_CHANNEL,READ_MESSAGE}')`,
		community)
	run(t, db, `INSERT INTO channel (id, name, community_id, is_private, private_by_override)
		VALUES ($2, 'a', $1, false, false), ($3, 'b', $1, true, false), ($4, 'c', $1, true, true)`, community, public, private, denied)
	wanted := map[protocol.MessageID][]protocol.Span{}
	for i, target := range []protocol.AnyID{community, public, private, denied} {
		id := protocol.NewID[protocol.MessageID]()
		spans := newSpans(id, `"text":"See" `, `#Na"me\`, " and ", "#name")
		spans[1].Type, spans[1].CommunityID = protocol.SpanCommunity, &target
		spans[3].Type, spans[3].ChannelID = protocol.SpanChannel, new(protocol.ChannelID(target))
		run(t, db, `INSERT INTO message (id, channel_id, seq, spans, search_text) VALUES ($1, $2, $3, $4, $5)`,
			id, public, i+1, protocol.AppendSpans(nil, spans), protocol.SearchText(spans))
		if target == private || target == denied {
			spans[1].Text, spans[3].Text = new(protocol.PrivateChannelMention), new(protocol.PrivateChannelMention)
		}
		wanted[id] = spans
	}
	if err := db.Migrate(t.Context()); err != nil {
		t.Fatal(err)
	}
	for id, spans := range wanted {
		var got [2]string
		err := db.Pool().QueryRow(t.Context(), `SELECT spans::text, search_text FROM message WHERE id = $1`, id).Scan(&got[0], &got[1])
		if want := [2]string{string(protocol.AppendSpans(nil, spans)), *protocol.SearchText(spans)}; err != nil || got != want {
			t.Errorf("%v\ngot  %s\nwant %s", err, got, want)
		}
	}
}
