package persistence_test

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

func snowflakeOf(t *testing.T, db *persistence.DB, ref discord.Ref) discord.Snowflake {
	t.Helper()
	id, err := db.Snowflake(t.Context(), ref)
	if err != nil {
		t.Fatal(err)
	}
	return id
}

func refOf(t *testing.T, db *persistence.DB, kind discord.Kind, id discord.Snowflake) discord.Ref {
	t.Helper()
	refs, err := db.RefsOf(t.Context(), []discord.Kind{kind}, []discord.Snowflake{id})
	if err != nil {
		t.Fatal(err)
	}
	return refs[id]
}

// recordImport stores what the import of a record leaves in import_row.
func recordImport(t *testing.T, db *persistence.DB, origin string, kind discord.Kind, key string) discord.Ref {
	t.Helper()
	ref := discord.RefTo(kind, persistence.ImportedID(origin, string(kind), key))
	run(t, db, `WITH run AS (INSERT INTO import_run (origin, finished_at) VALUES ($1, now()) RETURNING id)
		INSERT INTO import_row (kind, id, run_id, foreign_id) SELECT $2, $3, id, $4 FROM run`, origin, kind, ref.ID, key)
	return ref
}

func TestSnowflakesOfImports(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := pgtest.New(t)
	for _, c := range []struct {
		kind discord.Kind
		key  string
		want discord.Snowflake
	}{
		{discord.KindUser, "80351110224678912", 80351110224678912},
		{discord.KindCommunity, "81384788765712384", 81384788765712384},
		{discord.KindChannel, "81384788765712384", 81384788765712384}, // the first channel of an old guild
		{discord.KindCategory, "381870553235193857", 381870553235193857},
		{discord.KindRole, "381870553235193858", 381870553235193858},
		{discord.KindEmoji, "81384788765712384/381870553235193859", 381870553235193859},
		{discord.KindEmoji, "81384788765712999/381870553235193859", 381870553235193860}, // its copy in another community
	} {
		ref := recordImport(t, db, "discord", c.kind, c.key)
		if c.kind != discord.KindEmoji && refOf(t, db, c.kind, c.want) != ref {
			t.Errorf("%s %s is unknown before it has a row", c.kind, c.key)
		}
		if got := snowflakeOf(t, db, ref); got != c.want || refOf(t, db, c.kind, got) != ref {
			t.Errorf("%s %s has the ID %s", c.kind, c.key, got)
		}
	}
	if got := snowflakeOf(t, db, recordImport(t, db, "slack/T1", discord.KindUser, "90351110224678912")); got == 90351110224678912 {
		t.Error("an ID from Slack was kept")
	}
}

func TestSnowflakesAreUniqueAndExpire(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := pgtest.New(t)
	first := discord.RefTo(discord.KindRole, protocol.NewID[protocol.AnyID]())
	twin := first
	twin.ID[9]++ // the same time and the same low bits
	ids, err := db.Snowflakes(t.Context(), []discord.Mapping{{Ref: first}, {Ref: twin}})
	if err != nil || ids[first] == ids[twin] || ids[first].Time() != protocol.InstantOf(first.ID.Time()) {
		t.Fatalf("%v, %v", ids, err)
	}
	if again := snowflakeOf(t, db, twin); again != ids[twin] {
		t.Errorf("the ID has changed from %s to %s", ids[twin], again)
	}
	if _, err := db.DeleteUnusedSnowflakes(t.Context(), 10); err != nil || refOf(t, db, discord.KindRole, ids[first]) == first {
		t.Errorf("the ID of a role that doesn't exist has stayed: %v", err)
	}
}

// Whichever of the two users a bot has seen before the claim, the account ends up with the ID from Discord.
func TestSnowflakeOfClaimedPlaceholder(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	const onDiscord = 80351110224678912
	for _, wasSeen := range []bool{false, true} {
		s := newClaimScene(t)
		run(t, s.db, `WITH run AS (INSERT INTO import_run (origin) VALUES ('discord') RETURNING id)
			INSERT INTO import_row (kind, id, run_id, foreign_id) SELECT 'app_user', $1, id, '80351110224678912' FROM run`, s.ghost)
		run(t, s.db, `UPDATE app_user SET role = 'OWNER' WHERE id = $1`, s.ada)
		bob := addUser(t, s.db, "bob")
		account := discord.RefTo(discord.KindUser, bob)
		before := snowflakeOf(t, s.db, account)
		if wasSeen {
			snowflakeOf(t, s.db, discord.RefTo(discord.KindUser, s.ghost))
		}
		if err := s.link(protocol.CommunityID{}); err != nil {
			t.Fatal(err)
		}
		if _, err := s.db.BeginMerge(t.Context(), s.instance, "token", bob, s.now); err != nil {
			t.Fatal(err)
		}
		if got := snowflakeOf(t, s.db, account); got != onDiscord {
			t.Errorf("seen %v: the account has the ID %s", wasSeen, got)
		}
		if refOf(t, s.db, discord.KindUser, before) != account || refOf(t, s.db, discord.KindUser, onDiscord) != account {
			t.Errorf("seen %v: an ID doesn't lead to the account", wasSeen)
		}
	}
}
