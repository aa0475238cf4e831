package importdb_test

import (
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// A newer export does not bring back the name of an imported user who was deleted here.
func TestImportLeavesOutDeletedNames(t *testing.T) {
	t.Parallel()
	db := pgtest.New(t)
	channel, deleted, unknown := protocol.ChannelID{1}, protocol.UserID{5}, protocol.UserID{6}
	run(t, db, `INSERT INTO community (id, name) VALUES ($1, 'c')`, protocol.CommunityID{1})
	run(t, db, `INSERT INTO channel (id, name, community_id) VALUES ($1, 'c', $2)`, channel, protocol.CommunityID{1})
	run(t, db, `INSERT INTO import_row (kind, id, run_id) VALUES ('app_user', $1, 0)`, deleted)
	imported := &importdb.Message{
		ID: protocol.MessageID{1}, ChannelID: &channel, SentAt: protocol.InstantOf(time.Now()),
		Spans: []protocol.Span{
			{Type: protocol.SpanUser, Text: new("@Bob"), UserID: &deleted}, {Type: protocol.SpanUser, Text: new("@Stranger"), UserID: &unknown},
		}}
	imported.SearchText = protocol.SearchText(imported.Spans)
	i, err := importdb.Start(t.Context(), db, "test")
	if err != nil {
		t.Fatal(err)
	}
	defer i.Close()
	err = i.Store(t.Context(), func(tx pgx.Tx) error {
		return i.InsertMessages(t.Context(), tx, []*importdb.Message{imported}, nil)
	},
		func() importdb.Step { return importdb.Step{Name: "messages", Report: []byte("{}")} })
	if err != nil {
		t.Fatal(err)
	}
	got, err := db.Message(t.Context(), imported.ID)
	if err != nil || *got.Spans[0].Text != protocol.DeletedUserMention || *got.SearchText != "@deleted user @stranger" {
		t.Errorf("imported %+v, %v", got, err)
	}
}
