package persistence_test

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func TestPreviewRetention(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newRetentionScene(t)
	s.write(10, 40)
	s.write(5, 29) // expire during the wait
	s.write(20, 1)
	s.write(1, 50)
	run(t, s.db, `UPDATE message SET pinned = seq = 1, position_at = CASE WHEN seq = 36 THEN now() END`)
	run(t, s.db, `INSERT INTO file (id, filename, mime_type, file_type, size, checksum, resource_type, storage_path)
		SELECT id, '', 'text/plain', 'DOCUMENT', 5, '', 'MESSAGE_ATTACHMENT', '' FROM message WHERE seq IN (1, 2, 20)`)
	run(t, s.db, `INSERT INTO message_attachment (id, message_id, file_id) SELECT id, id, id FROM file`)
	run(t, s.db, `INSERT INTO audit_entry (id, community_id, kind, source, created_at)
		SELECT gen_random_uuid(), unnest(ARRAY[$1::uuid, NULL]), '', 'USER', now() - interval '40 days'`, s.channel.CommunityID)
	for name, tt := range map[string]struct {
		caller protocol.Caller
		target protocol.AnyID
		want   [3]int
	}{
		"server":    {protocol.Caller{Owner: true}, protocol.AnyID{}, [3]int{15, 1, 2}},
		"community": {protocol.Caller{UserID: s.ada}, protocol.AnyID(s.channel.CommunityID), [3]int{15, 1, 1}},
		"channel":   {protocol.Caller{UserID: s.ada}, protocol.AnyID(s.channel.ID), [3]int{15, 1, 0}},
		"elsewhere": {protocol.Caller{Owner: true}, protocol.AnyID{1}, [3]int{}},
		"hidden":    {protocol.Caller{UserID: addUser(t, s.db, "bob")}, protocol.AnyID{}, [3]int{0, 0, 2}},
	} {
		change := persistence.RetentionChange{Target: tt.target, MessageDays: new(30), FileDays: new(30), LogDays: new(30)}
		p, err := s.db.PreviewRetention(t.Context(), tt.caller, s.now, change)
		got := [3]int{p.Messages.Count, p.Files.Count, p.LogEntries.Count}
		if err != nil || got != tt.want || p.Messages.IsMinimum || p.HasPublicPages {
			t.Errorf("%s: %+v, %v, want %v", name, p, err, tt.want)
		}
	}
}
