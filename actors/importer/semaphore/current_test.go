package semaphore

import (
	"bytes"
	"image"
	"image/png"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/cmd/rookery/importcli"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/s3test"
)

// currentRows are the rows of version 0.9 as an earlier release has read them. currentColumns adds what it has ignored.
const currentRows = `
	INSERT INTO "Channel" (id, name, "communityId", "isPrivate") VALUES ('staff', 'staff', '` + home + `', true);
	INSERT INTO "UserNotificationSettings" (id, "userId", "updatedAt") VALUES ('quiet', 'user-without-uuid', now());
	INSERT INTO "Message" (id, "channelId", "sentAt") SELECT id, 'news', '2024-05-01'::timestamp + n * interval '1 day'
	FROM unnest('{rich,reply,hook,edited}'::text[]) WITH ORDINALITY AS m (id, n);
	INSERT INTO "MessageSpan" (id, "messageId", position, type, text) VALUES
		('bold', 'rich', 0, 'PLAINTEXT', 'hi'), ('block', 'rich', 1, 'PLAINTEXT', 'x*y'), ('emoji', 'rich', 2, 'PLAINTEXT', ':owl:'),
		('public', 'rich', 3, 'PLAINTEXT', NULL), ('private', 'rich', 4, 'PLAINTEXT', NULL), ('deleted', 'rich', 5, 'PLAINTEXT', NULL),
		('link', 'reply', 0, 'PLAINTEXT', 'https://a.test'), ('built', 'hook', 0, 'PLAINTEXT', '# built'), ('ours', 'edited', 0, 'PLAINTEXT', 'ours');
	INSERT INTO "File" (id, filename, "mimeType", "fileType", size, checksum, "resourceType", "storageType", "storagePath", "fileCommunityId")
	VALUES ('owl', 'owl.png', 'image/png', 'IMAGE', 1, '', 'CUSTOM_EMOJI', 'S3', 'owl-key', '` + home + `'),
		('lost', 'lost.png', 'image/png', 'IMAGE', 1, '', 'CUSTOM_EMOJI', 'S3', 'lost-key', '` + home + `');
	INSERT INTO "MessageReaction" (id, "messageId", emoji, "userId") VALUES ('owl', 'rich', 'custom:` + owl + `', 'user-without-uuid')`

const owl, builds = "ee000000-0000-4000-8000-000000000001", "ee000000-0000-4000-8000-000000000002"

const currentColumns = `
	CREATE TABLE "CustomEmoji" (id text, "communityId" text, name text, "fileId" text, "createdBy" text, "createdAt" timestamp(3) DEFAULT '2024-01-01');
	INSERT INTO "CustomEmoji" VALUES ('` + owl + `', '` + home + `', 'owl', 'owl', 'nobody'), ('lost', '` + home + `', 'lost', 'lost', NULL);
	CREATE TABLE "Webhook" (id text, "channelId" text, name text, "tokenHash" text, "avatarUrl" text, "createdBy" text, "createdAt" timestamp(3) DEFAULT '2024-01-01');
	INSERT INTO "Webhook" VALUES ('` + builds + `', 'news', 'Builds', encode(sha256('token'), 'hex')), ('broken', 'news', 'Broken', 'secret');
	ALTER TABLE "File" ALTER "resourceType" TYPE text;
	INSERT INTO "File" (id, filename, "mimeType", "fileType", size, checksum, "resourceType", "storageType", "storagePath", "fileCommunityId")
	SELECT key, 'a.wav', 'audio/x-wav', 'AUDIO', 1, '', 'SOUNDBOARD_SOUND', 'S3', key, '` + home + `' FROM unnest('{horn-key,owl-key}'::text[]) AS key;
	CREATE TABLE "SoundboardSound" (id text, "communityId" text, name text, emoji text, "fileId" text, "createdBy" text, "createdAt" timestamp(3) DEFAULT '2024-01-01');
	INSERT INTO "SoundboardSound" VALUES ('horn', '` + home + `', 'Horn', '📯', 'horn-key', 'user-without-uuid'), ('image', '` + home + `', 'Image', NULL, 'owl-key', NULL);
	CREATE TABLE "MessageNonceTombstone" ("clientNonce" text); INSERT INTO "MessageNonceTombstone" VALUES ('1');
	ALTER TABLE "UserNotificationSettings" ADD "dndTimezone" text DEFAULT 'Asia/Tokyo';
	ALTER TABLE "Message" ADD "replyToId" text, ADD "webhookId" text, ADD "linkPreviews" jsonb, ADD "clientNonce" text DEFAULT '1';
	UPDATE "Message" SET "replyToId" = 'rich' WHERE id IN ('reply', 'edited');
	UPDATE "Message" SET "linkPreviews" = '[{"url": "https://a.test", "title": "Page", "imageUrl": "https://a.test/i.png"}, {"url": "javascript:x", "title": "Bad"}]'
	WHERE id = 'reply';
	UPDATE "Message" SET "webhookId" = '` + builds + `' WHERE id = 'hook';
	ALTER TABLE "MessageSpan" ALTER type TYPE text, ADD "channelId" text, ADD "emojiId" text, ADD bold bool, ADD italic bool, ADD strikethrough bool, ADD code bool;
	UPDATE "MessageSpan" SET bold = true WHERE id IN ('bold', 'ours');
	UPDATE "MessageSpan" SET type = 'CODE_BLOCK' WHERE id = 'block';
	UPDATE "MessageSpan" SET type = 'EMOJI', "emojiId" = '` + owl + `' WHERE id = 'emoji';
	UPDATE "MessageSpan" SET type = 'CHANNEL_MENTION', "channelId" = CASE id WHEN 'public' THEN 'news' WHEN 'private' THEN 'staff' END WHERE text IS NULL`

// TestCurrentVersion imports a database of version 0.9 with files in S3, both as a first import and after an earlier one.
func TestCurrentVersion(t *testing.T) {
	testenv.Part(t, "packages")
	t.Setenv("AWS_EC2_METADATA_DISABLED", "true")
	bucket, dir := s3test.Start(t)
	var picture bytes.Buffer
	if err := png.Encode(&picture, image.NewGray(image.Rect(0, 0, 2, 2))); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, "owl-key"), picture.Bytes(), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, "horn-key"), []byte("RIFF\x24\x00\x00\x00WAVEfmt "), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, isSecond := range []bool{false, true} {
		m := newMigration(t)
		m.changeOld(currentRows)
		lastMessage, aboutFile := "PLAINTEXT:ours:bold reply:1", "is missing in the bucket"
		if isSecond {
			m.run(importcli.Command{})
			m.changeHere(`UPDATE message SET edited_at = now() WHERE search_text = 'ours'`)
			lastMessage, aboutFile = "PLAINTEXT:ours reply:1", "its content is added"
		}
		m.changeOld(currentColumns)
		out := m.runWithBucket(bucket)
		for _, want := range []string{"the hash of its token is not valid", "its audio file is missing or not valid", aboutFile, "is on another site"} {
			if !strings.Contains(out, want) || strings.Contains(out, "does not know the") {
				t.Errorf("the report lacks %q, or has an unknown column:\n%s", want, out)
			}
		}
		m.wantRows(`SELECT concat_ws(' ', (SELECT string_agg(concat_ws(':', s->>'type', btrim(s->>'text', E'\n'), CASE WHEN s->>'bold' = 'true' THEN 'bold' END), ' ')
				FROM json_array_elements(m.spans) s), 'reply:' || (SELECT o.seq FROM message o WHERE o.id = m.reply_to_id), m.extra->>'name', m.extra->'embeds')
			FROM message m JOIN channel c ON c.id = m.channel_id WHERE c.name = 'news' ORDER BY m.seq`,
			"PLAINTEXT:hi:bold CODE_BLOCK:x*y EMOJI::owl: CHANNEL_MENTION:#news CHANNEL_MENTION:#private-channel PLAINTEXT:#unknown-channel",
			`PLAINTEXT:https://a.test reply:1 [{"title":"Page","link":"https://a.test"}]`, "PLAINTEXT:# built Builds", lastMessage)
		m.wantRows(`SELECT e.name FROM custom_emoji e JOIN file f ON f.id = e.file_id AND f.size > 0
			JOIN message_reaction r ON r.emoji = 'custom:' || e.id`, "owl")
		m.wantRows(`SELECT spans->0->>'literal' FROM message WHERE extra->>'name' = 'Builds'`, "true")
		m.wantRows(`SELECT concat_ws(' ', w.id, w.name, w.style) FROM webhook w JOIN message m ON m.extra->>'webhookId' = w.id::text
			WHERE w.token_hash = sha256('token') AND w.channel_id = m.channel_id`, builds+" Builds SEMAPHORE")
		m.wantRows(`SELECT count(*)::text FROM custom_emoji`, "1")
		m.wantRows(`SELECT concat_ws(' ', s.name, s.emoji, f.mime_type, f.size, s.created_by IS NOT NULL) FROM sound s JOIN file f ON f.id = s.file_id`,
			"Horn 📯 audio/wav 16 t")
		m.wantRows(`SELECT time_zone FROM user_notification_settings`, "Asia/Tokyo")
		if out := m.runWithBucket(bucket); strings.Contains(out, "an earlier import left out") {
			t.Errorf("a repeated import changes messages:\n%s", out)
		}
	}
}

func (m migration) runWithBucket(bucket string) (report string) {
	m.Helper()
	job, closeSource, err := Open(m.Context(), Config{Database: m.old.Config(), Bucket: bucket})
	if err != nil {
		m.Fatal(err)
	}
	defer closeSource()
	var out bytes.Buffer
	if err := (importcli.Command{Out: &out}).Run(m.Context(), m.to, job); err != nil {
		m.Fatal(err)
	}
	return out.String()
}

func (m migration) wantRows(sql string, want ...string) {
	m.Helper()
	rows, _ := m.to.DB.Pool().Query(m.Context(), sql) // CollectRows returns the error
	if got, err := pgx.CollectRows(rows, pgx.RowTo[string]); err != nil || !slices.Equal(got, want) {
		m.Errorf("got %q, %v, want %q", got, err, want)
	}
}
