package semaphore

import (
	"bytes"
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive/archivetest"
	"github.com/rookery-chat/rookery/actors/importer/semaphore/semaphoretest"
	"github.com/rookery-chat/rookery/cmd/rookery/importcli"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// newerVersion adds what a later Semaphore could have, and messages that exceed the limits.
const newerVersion = `
	CREATE TABLE "Sticker" (name text); INSERT INTO "Sticker" VALUES ('a'), ('b');
	CREATE TABLE "Empty" (id text);
	CREATE TABLE _prisma_migrations (id text); INSERT INTO _prisma_migrations VALUES ('1');
	CREATE TABLE "ChannelPermissionOverwrite" (id text, "channelId" text); INSERT INTO "ChannelPermissionOverwrite" SELECT id, id FROM "Channel";
	ALTER TABLE "Message" ADD "mood" text, ADD "neverSet" text;
	UPDATE "Message" SET "mood" = id WHERE pinned;
	ALTER TABLE "MessageSpan" ALTER type TYPE text;
	UPDATE "MessageSpan" SET type = 'DRAWING' WHERE text = 'first of all';
	INSERT INTO "Message" (id, "channelId") SELECT name, c.id FROM (SELECT id FROM "Channel") c, unnest('{long,huge}'::text[]) name;
	INSERT INTO "MessageSpan" (id, "messageId", position, type, text)
		SELECT 'long' || n, 'long', n, 'PLAINTEXT', 'a' FROM generate_series(1, 1001) n UNION ALL
		SELECT 'huge' || n, 'huge', n, 'PLAINTEXT', repeat(chr(1), 100000) FROM generate_series(1, 120) n;
	UPDATE "User" SET bio = repeat('a', 1000000) WHERE username = 'owner'`

func TestNothingIsDroppedSilently(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	cfg, err := pgx.ParseConfig(semaphoretest.Database(t, "password"))
	if err != nil {
		t.Fatal(err)
	}
	old, err := pgx.ConnectConfig(t.Context(), cfg)
	if err != nil {
		t.Fatal(err)
	}
	defer old.Close(t.Context())
	if _, err := old.Exec(t.Context(), newerVersion, pgx.QueryExecModeSimpleProtocol); err != nil {
		t.Fatal(err)
	}
	job, closeSource, err := Open(t.Context(), Config{Database: cfg, Files: archivetest.Files{"avatar": "used", "stray": "unused"}.Folder(t, "uploads")})
	if err != nil {
		t.Fatal(err)
	}
	defer closeSource()
	to := importer.Target{DB: pgtest.New(t), Reload: func(context.Context) error { return nil }}
	if to.Blobs, err = blob.Open(t.Context(), blob.Config{Dir: t.TempDir()}); err != nil {
		t.Fatal(err)
	}
	defer to.Blobs.Close()
	var out bytes.Buffer
	if err := (importcli.Command{Out: &out}).Run(t.Context(), to, job); err != nil {
		t.Fatal(err)
	}
	for text, count := range map[string]int{
		`the table "Sticker": 2 `: 1, "does not know the table": 1,
		`the column "Message.mood": 1 `: 1, "does not know the column": 1,
		`check the channel "general" of "Home": an override is not valid here: 1 `: 1,
		"has a type that this server does not know":                                1,
		"nothing that is imported uses it: 1 (stray)":                              1,
		"it is larger than 64 MB: 1 (Message huge)":                                1,
		"its text is too long: shortened: 1 (Message long)":                        1,
		"users: a text is too long: shortened: 1 ":                                 1,
	} {
		if got := strings.Count(out.String(), text); got != count {
			t.Errorf("the report has %q %d times", text, got)
		}
	}
	if t.Failed() {
		t.Log(out.String())
	}
}

// TestAllColumnsAreKnown also covers the columns that are empty in the other test.
func TestAllColumnsAreKnown(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := &source{cfg: Config{Database: newestVersion(t).old.Config()}, columns: map[string]map[string]bool{}}
	defer s.close()
	if err := s.connect(t.Context()); err != nil {
		t.Fatal(err)
	}
	known := knownColumns()
	for table, columns := range s.columns {
		for name := range columns {
			if !slices.Contains(ignoredTables, table) && !slices.Contains(known[table], name) {
				t.Errorf("%s.%s would be reported as unknown", table, name)
			}
		}
	}
}
