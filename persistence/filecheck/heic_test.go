package filecheck_test

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

func TestStoredHEICBecomesImage(t *testing.T) {
	testenv.Part(t, "packages")
	db := pgtest.Empty(t)
	if err := db.MigrateTo(t.Context(), 152); err != nil {
		t.Fatal(err)
	}
	_, err := db.Pool().Exec(t.Context(), `
		INSERT INTO community (id, name) VALUES (gen_random_uuid(), 'c');
		INSERT INTO channel (id, name, community_id) SELECT id, 'c', id FROM community;
		INSERT INTO message (id, channel_id, seq) SELECT id, id, 1 FROM channel;
		INSERT INTO file (id, filename, mime_type, file_type, size, checksum, resource_type, storage_path)
		SELECT gen_random_uuid(), name, 'application/octet-stream', 'OTHER', 1, '', 'MESSAGE_ATTACHMENT', name
		FROM unnest('{a.HEIC, b.heif, c.heic.bin}'::text[]) AS name;
		INSERT INTO message_attachment (id, message_id, file_id, position) SELECT f.id, m.id, f.id, ascii(filename) FROM file f, message m;
		DELETE FROM search_changed`)
	if err != nil {
		t.Fatal(err)
	}
	if err := db.Migrate(t.Context()); err != nil {
		t.Fatal(err)
	}
	if files, err := db.UnmeasuredFiles(t.Context(), 9); len(files) != 2 {
		t.Errorf("the images are %v, %v", files, err)
	}
	var changed int
	if err := db.Pool().QueryRow(t.Context(), `SELECT count(*) FROM search_changed`).Scan(&changed); changed != 1 {
		t.Errorf("%d messages will be indexed again, %v", changed, err)
	}
}
