package importer_test

import (
	"context"
	"errors"
	"io"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/actors/importer"
	fake "github.com/rookery-chat/rookery/actors/importer/discord/discordtest"
	"github.com/rookery-chat/rookery/actors/importer/importertest"
	"github.com/rookery-chat/rookery/cmd/rookery/importcli"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

const (
	trashChannels   = `UPDATE channel SET deleted_at = now(), kept_until = now() + interval '1 day'`
	restoreChannels = `UPDATE channel SET deleted_at = NULL, kept_until = NULL`
)

func jobOf(t *testing.T, to importer.Target, from importer.Source) importer.Job {
	t.Helper()
	job, err := importer.NewJob(t.Context(), from, importer.Options{DB: to.DB})
	if err != nil {
		t.Fatal(err)
	}
	return job
}

// runDisturbed imports a source, and runs sql while its messages are in the spool.
func runDisturbed(t *testing.T, to importer.Target, from importer.Source, sql string) error {
	job := jobOf(t, to, from)
	i := slices.IndexFunc(job.Steps, func(s importer.Step) bool { return s.Name == "messages" })
	job.Steps = slices.Insert(job.Steps, i, importer.Step{Name: "test", Run: func(ctx context.Context, _ *importer.Store) error {
		_, err := to.DB.Pool().Exec(ctx, sql)
		return err
	}})
	_, err := importer.Copy(t.Context(), to, job, importer.Options{})
	return err
}

func TestImportAnew(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	for name, importInto := range map[string]func(*testing.T, importer.Target){
		"records":        func(t *testing.T, to importer.Target) { run(t, to, newExport()) },
		"structure":      func(t *testing.T, to importer.Target) { run(t, to, structuredExport()) },
		"Mattermost":     func(t *testing.T, to importer.Target) { importMattermost(t, to, club) },
		"Slack":          func(t *testing.T, to importer.Target) { run(t, to, slackWith(t, "mia", `"text": "hi"`)) },
		"Discord export": func(t *testing.T, to importer.Target) { runDiscord(t, to, richDiscord()) },
		"Discord bot": func(t *testing.T, to importer.Target) {
			s := startDiscord(t)
			s.Edit(func() { s.Roles[1].Name = "Moderator" })
			run(t, to, openGuild(t, s, withHistory))
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			to := newTargetWithOwner(t)
			importInto(t, to)
			const selectNames = `SELECT name FROM role UNION ALL SELECT name FROM channel ORDER BY 1`
			names := list(t, to.DB, selectNames)
			importertest.CheckImportAnew(t, to.DB, func() { importInto(t, to) })
			wantRows(t, to, selectNames, names...)
		})
	}
}

func twoCommunities() *export {
	e := &export{records: []importer.Record{importer.User{Key: "mia", Username: "mia"}, importer.User{Key: "leo", Username: "leo"}}}
	for _, key := range []importer.Key{"kept", "trial"} {
		e.records = append(e.records,
			importer.Community{Key: key, Name: string(key)}, importer.Channel{Key: key, Community: key, Name: "general"})
		for _, author := range []importer.Key{"mia", "leo"} {
			text := key + " " + author
			e.records = append(e.records,
				importer.Message{Key: text, Channel: key, Author: author, SentAt: at(2), Text: []importer.Span{{Text: string(text)}}})
		}
	}
	return e
}

func TestImportAnewKeepsOtherDeletions(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to := newTargetWithOwner(t)
	const purgeTrial = `DELETE FROM community WHERE name = 'trial';` // no release leaves more of a purge
	if runDisturbed(t, to, twoCommunities(), `SELECT 1 / 0`) == nil {
		t.Fatal("the trial wasn't interrupted")
	}
	for _, step := range []struct {
		sql, ifDeleted string
		want           []string
	}{
		{purgeTrial, "", []string{"kept leo", "kept mia", "trial leo", "trial mia"}},
		{`DELETE FROM message WHERE search_text LIKE '% leo'`, "", []string{"kept mia", "trial mia"}},
		{purgeTrial, importcli.Skip, []string{"kept mia"}},
		{`SELECT`, "", []string{"kept mia", "trial leo", "trial mia"}},
		{ // an erasure under a release that didn't record it
			purgeTrial + `DELETE FROM app_user WHERE display_name = 'leo'; UPDATE import_run SET started_at = '2020-01-01'`,
			"", []string{"kept mia", "trial mia"},
		},
	} {
		execute(t, to, step.sql)
		command := importcli.Command{Out: io.Discard, IfDeleted: step.ifDeleted}
		if err := command.Run(t.Context(), to, jobOf(t, to, twoCommunities())); err != nil {
			t.Fatal(err)
		}
		wantRows(t, to, `SELECT search_text FROM message ORDER BY 1`, step.want...)
	}
}

func TestImportAnewLeavesOutErased(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to, s := newTarget(t), startDiscord(t)
	s.Edit(func() { say(s.Channel("general"), 5000) })
	run(t, to, openGuild(t, s, withHistory))
	if err := to.DB.EraseDiscordUser(t.Context(), fake.Mia.String(), 1); err != nil {
		t.Fatal(err)
	}
	execute(t, to, `DELETE FROM community`)
	run(t, to, openGuild(t, s, withHistory))
	wantRows(t, to, selectFresh)
	wantRows(t, to, selectMembers, "Leo", "Olga Community Admin", "Tom Muted")
}

func TestCommunityTrashedDuringImport(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to := newTargetWithOwner(t)
	if runDisturbed(t, to, twoCommunities(), `UPDATE community SET deleted_at = now(), kept_until = now();`+trashChannels) == nil {
		t.Error("the import has succeeded without its communities")
	}
	_, err := importer.Copy(t.Context(), to, jobOf(t, to, twoCommunities()), importer.Options{})
	if _, isTrashed := errors.AsType[*importer.TrashedError](err); !isTrashed {
		t.Errorf("an import into the trash: %v", err)
	}
}

func TestGuildWithChannelInTrash(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to, s := newTarget(t), startDiscord(t)
	write := func(at int) {
		s.Edit(func() {
			say(s.Channel("general"), at)
			say(s.Channel("Watering"), at+1)
		})
	}
	run(t, to, openGuild(t, s, withHistory))
	execute(t, to, trashChannels)
	write(5000)
	s.Edit(func() { s.Channel("general").Overwrites = s.Channel("staff").Overwrites })
	wantLines(t, run(t, to, openGuild(t, s, withHistory)), "the channel was deleted here")
	execute(t, to, restoreChannels)
	write(5002)
	runAccepting(t, to, s)
	const countInOrder = `SELECT count(*)::text FROM message WHERE search_text = 'fresh' AND position_at IS NULL`
	wantRows(t, to, countInOrder, "4")
	wantRows(t, to, `SELECT is_private::text FROM channel WHERE name = 'general'`, "true")

	write(5004)
	if err := runDisturbed(t, to, openGuild(t, s, withHistory), trashChannels); err != nil {
		t.Fatal(err)
	}
	execute(t, to, restoreChannels)
	write(5006)
	run(t, to, openGuild(t, s, withHistory))
	wantRows(t, to, countInOrder, "8")
}

func TestExportWithChannelInTrash(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to := newTargetWithOwner(t)
	run(t, to, exportOf(onDay(1, 0)))
	execute(t, to, trashChannels)
	run(t, to, exportOf(onDay(1, 0), onDay(2, 0)))
	execute(t, to, restoreChannels)
	run(t, to, exportOf(onDay(1, 0), onDay(2, 0), onDay(3, 0)))
	wantRows(t, to, `SELECT search_text FROM message ORDER BY seq`, "day 1", "day 2", "day 3")
}
