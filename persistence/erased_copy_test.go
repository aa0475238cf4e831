package persistence_test

import (
	"testing"

	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

func TestMigrationRemovesErasedCopies(t *testing.T) {
	t.Parallel()
	m := &messages{t: t, db: pgtest.Empty(t)}
	if err := m.db.MigrateTo(t.Context(), 116); err != nil {
		t.Fatal(err)
	}
	m.exec(`INSERT INTO app_user (id, username, password_hash) VALUES ($1, 'kept', 'x')`, protocol.UserID{1})
	var spans []protocol.Span
	for i, text := range []string{"@kept", "@erased", "@erased too"} {
		spans = append(spans, protocol.Span{Type: protocol.SpanUser, Text: &text, UserID: &protocol.UserID{byte(i + 1)}})
	}
	m.exec(`INSERT INTO report (id, kind, subject, evidence, created_at, updated_at) VALUES (gen_random_uuid(), 'message', '', $1, now(), now())`,
		[]protocol.Evidence{{Spans: spans}})
	m.exec(`INSERT INTO audit_entry (id, kind, source, target_id, target_name, changes)
		SELECT gen_random_uuid(), 'community.' || verb, 'USER', md5(word)::uuid, 'Nest', jsonb_build_array(jsonb_build_object('field', 'rules', 'after', word))
		FROM (VALUES ('create', 'erased'), ('delete', 'erased'), ('create', 'kept')) AS entry (verb, word)`)
	if err := m.db.Migrate(t.Context()); err != nil {
		t.Fatal(err)
	}
	for _, table := range []string{"report", "audit_entry"} {
		for word, want := range map[string]int64{"erased": 0, "kept": 1} {
			if got := m.count(`SELECT count(*) FROM ` + table + ` x WHERE x::text ~ '` + word + `'`); got != want {
				t.Errorf("%d rows of %s have %q, want %d", got, table, word, want)
			}
		}
	}
}
