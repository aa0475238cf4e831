package persistence_test

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

func TestMigrationRemovesErasedCopies(t *testing.T) {
	testenv.Part(t, "packages")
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

func TestMigrationCleansLogs(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	m := &messages{t: t, db: pgtest.Empty(t)}
	if err := m.db.MigrateTo(t.Context(), 157); err != nil {
		t.Fatal(err)
	}
	user, community := protocol.UserID{1}, protocol.CommunityID{1}
	m.exec(`INSERT INTO app_user (id, username, password_hash) VALUES ($1, 'ada', 'x')`, user)
	m.exec(`INSERT INTO community (id, name) VALUES ($1, 'Nest')`, community)
	m.exec(`INSERT INTO audit_entry (id, kind, source, actor_id, target_id, target_name, changes)
		SELECT gen_random_uuid(), kind, 'USER', actor, md5(word)::uuid, CASE WHEN field = 'location' THEN word END,
			jsonb_build_array(jsonb_build_object('field', field, side, word))
		FROM (VALUES ('scheduledEvent.create', NULL, 'location', 'after', 'erased'),
			('scheduledEvent.delete', $1::uuid, 'location', 'before', 'erased'),
			('scheduledEvent.create', $1, 'location', 'after', 'kept'), ('scheduledEvent.delete', NULL, 'location', 'before', 'kept'),
			('thread.update', NULL, 'threadName', 'after', 'erased'), ('thread.update', $1, 'threadName', 'after', 'kept')
		) AS entry (kind, actor, field, side, word)`, user)
	m.exec(`WITH removal (channel, reason) AS (VALUES ($3::uuid, 'readable'), ($4::uuid, 'hidden'), ($3, 'ambiguous'), ($4, 'ambiguous')),
		audited AS (INSERT INTO audit_entry (id, community_id, kind, source, actor_id, channel_id, was_private, reason)
			SELECT gen_random_uuid(), $1, 'message.removeMany', 'USER', $2, channel, true, reason FROM removal)
		INSERT INTO moderation_log (id, community_id, moderator_id, action, reason, audited, metadata)
		SELECT gen_random_uuid(), $1, $2, 'DELETE_MESSAGE', reason, true, '{"messageCount": 2}' FROM removal`,
		community, user, protocol.ChannelID{1}, protocol.ChannelID{2})
	if err := m.db.Migrate(t.Context()); err != nil {
		t.Fatal(err)
	}
	for word, want := range map[string]int64{"erased": 0, "kept": 3} {
		if got := m.count(`SELECT count(*) FROM audit_entry x WHERE x::text ~ '` + word + `'`); got != want {
			t.Errorf("%d entries have %q, want %d", got, word, want)
		}
	}
	log, err := m.db.ModerationLog(t.Context(), protocol.ListModerationLog{CommunityID: community, Limit: 10},
		protocol.Caller{UserID: protocol.UserID{2}}, protocol.AuditGrant{Readable: []protocol.ChannelID{{1}}})
	reasons := ""
	for _, e := range log.Logs {
		reasons += protocol.ValueOr(e.Reason, "")
	}
	if err != nil || len(log.Logs) != 4 || reasons != "ambiguousreadable" {
		t.Errorf("got %d entries with the reasons %q, %v, want 4 with only those of the readable channel", len(log.Logs), reasons, err)
	}
}
