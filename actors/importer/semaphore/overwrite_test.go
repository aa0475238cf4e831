package semaphore

import (
	"bytes"
	"context"
	"strconv"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/semaphore/semaphoretest"
	"github.com/rookery-chat/rookery/cmd/rookery/importcli"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

const home = "c0000000-0000-4000-8000-000000000001"

// olderRows are rows that every version can have.
const olderRows = `
	INSERT INTO "Role" (id, name, "communityId", actions, "createdAt") SELECT name, name, '` + home + `', actions::"RbacActions"[], at::timestamp
	FROM (VALUES ('Crew', '{JOIN_CHANNEL}', '2024-01-01'), ('Guest', '{}', '2024-01-02'), ('Low', '{}', '2024-01-03')) r (name, actions, at);
	INSERT INTO "Channel" (id, name, "communityId") SELECT name, name, '` + home + `' FROM unnest('{news,odd,label}'::text[]) name`

// upgrade makes the database one of a version that knows some of the newer actions, but not VIDEO.
var upgrade = []string{`
	ALTER TYPE "RbacActions" ADD VALUE 'ATTACH_FILES'; ALTER TYPE "RbacActions" ADD VALUE 'SPEAK'; ALTER TYPE "RbacActions" ADD VALUE 'MANAGE_EMOJIS'`, `
	ALTER TABLE "Role" ADD position integer NOT NULL DEFAULT 50;
	UPDATE "Role" SET position = CASE name WHEN 'Member' THEN 100 WHEN 'Crew' THEN 15 WHEN 'Low' THEN 500 ELSE 50 END;
	UPDATE "Role" SET actions = actions || '{MANAGE_EMOJIS}' WHERE name = 'Crew';
	ALTER TABLE "Channel" ADD preset text NOT NULL DEFAULT 'NORMAL';
	UPDATE "Channel" SET preset = 'READ_ONLY' WHERE name <> 'general';
	CREATE TABLE "ChannelPermissionOverwrite" (id text, "channelId" text, "targetType" text, "roleId" text, "userId" text, allow "RbacActions"[], deny "RbacActions"[]);
	INSERT INTO "ChannelPermissionOverwrite" VALUES
		('1', 'news', 'EVERYONE', NULL, NULL, NULL, '{CREATE_MESSAGE,ATTACH_FILES}'), ('2', 'news', 'ROLE', 'Crew', NULL, '{CREATE_MESSAGE}', NULL),
		('3', 'news', 'MEMBER', NULL, 'user-without-uuid', '{PIN_MESSAGE}', '{SPEAK}'),
		('4', 'odd', 'EVERYONE', NULL, NULL, '{CREATE_MESSAGE}', '{BAN_USER,CREATE_MESSAGE}'),
		('5', 'odd', 'ROLE', '70000000-0000-4000-8000-000000000002', NULL, '{CREATE_MESSAGE}', '{}') -- of another community`,
}

// migration is an old server and the one that imports it.
type migration struct {
	*testing.T
	old *pgx.Conn
	to  importer.Target
}

func newMigration(t *testing.T) migration {
	m := migration{T: t, to: importer.Target{DB: pgtest.New(t), Reload: func(context.Context) error { return nil }}}
	var err error
	if m.old, err = pgx.Connect(t.Context(), semaphoretest.Database(t, "password")); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = m.old.Close(context.Background()) })
	if m.to.Blobs, err = blob.Open(t.Context(), blob.Config{Dir: t.TempDir()}); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = m.to.Blobs.Close() })
	m.changeOld(olderRows)
	return m
}

func (m migration) changeOld(scripts ...string) {
	for _, sql := range scripts {
		if _, err := m.old.Exec(m.Context(), sql); err != nil {
			m.Fatal(err)
		}
	}
}

func (m migration) changeHere(sql string) {
	if _, err := m.to.DB.Pool().Exec(m.Context(), sql); err != nil {
		m.Fatal(err)
	}
}

// run imports, and checks that the report names exactly these channels, each followed by its loss.
func (m migration) run(command importcli.Command, losses ...string) {
	m.Helper()
	job, closeSource, err := Open(m.Context(), Config{Database: m.old.Config()})
	if err != nil {
		m.Fatal(err)
	}
	defer closeSource()
	var out bytes.Buffer
	command.Out = &out
	if err := command.Run(m.Context(), m.to, job); err != nil {
		m.Fatal(err)
	}
	isRight := strings.Count(out.String(), "check the channel") == len(losses)/2 && !strings.Contains(out.String(), "does not know the")
	for i := 0; i < len(losses); i += 2 {
		isRight = isRight && strings.Contains(out.String(), `the channel "`+losses[i]+`" of "Home": `+losses[i+1])
	}
	if !isRight {
		m.Errorf("want the losses %q in:\n%s", losses, &out)
	}
}

// want compares the overrides, and the positions and some actions of the roles.
func (m migration) want(overrides, roles string) {
	m.Helper()
	var got string
	err := m.to.DB.InTx(m.Context(), func(tx pgx.Tx) error {
		community, _ := protocol.ParseID[protocol.CommunityID](home)
		list, err := persistence.RolesIn(m.Context(), tx, community)
		if err != nil {
			return err
		}
		shown := protocol.NewActionSet(protocol.ActionAttachFiles, protocol.ActionSpeak, protocol.ActionVideo, protocol.ActionManageEmojis, protocol.ActionMentionEveryone)
		var lines []string
		for _, r := range list {
			actions := shown.Without(shown.Without(protocol.ParseActionSet(r.Actions))).Names()
			lines = append(lines, strings.Join(append([]string{r.Name, strconv.Itoa(r.Position)}, actions...), " "))
		}
		if got := strings.Join(lines, ", "); got != roles {
			m.Errorf("roles:\ngot  %s\nwant %s", got, roles)
		}
		return tx.QueryRow(m.Context(), `
			SELECT coalesce(string_agg(concat_ws(' ', c.name, c.preset, r.name, u.username, o.allow, o.deny), ', ' ORDER BY c.name, o.allow), '')
			FROM permission_override o JOIN channel c ON c.id = o.channel_id LEFT JOIN role r ON r.id = o.role_id LEFT JOIN app_user u ON u.id = o.user_id`).Scan(&got)
	})
	if err != nil || got != overrides {
		m.Errorf("overrides: %v\ngot  %s\nwant %s", err, got, overrides)
	}
}

const (
	oddOverrides = "odd READ_ONLY {} {CREATE_MESSAGE}"
	allOverrides = "news READ_ONLY {} {CREATE_MESSAGE,ATTACH_FILES}, news READ_ONLY Crew {CREATE_MESSAGE} {}, news READ_ONLY odd {PIN_MESSAGE} {SPEAK}, " + oddOverrides
	newerRoles   = "Crew 15 MANAGE_EMOJIS VIDEO, Guest 50, Low 100, Member 100 MENTION_EVERYONE"
)

var oddLosses = []string{"label", lossNone, "odd", lossInvalid, "odd", lossTarget}

func TestPermissionsOfNewerVersion(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	m := newMigration(t)
	m.changeOld(upgrade...)
	m.run(importcli.Command{DryRun: true}, oddLosses[:4]...)
	m.run(importcli.Command{}, oddLosses...)
	m.want(allOverrides, newerRoles)
	m.run(importcli.Command{}, oddLosses...)

	m.changeHere(`DELETE FROM permission_override o USING channel c WHERE c.id = o.channel_id AND c.name = 'news';
		UPDATE role SET position = NULL, granted_actions = '{}', withheld_actions = '{}' WHERE name = 'Crew'`)
	m.run(importcli.Command{}, append([]string{"news", lossDiffers}, oddLosses...)...)
	m.want(oddOverrides, "Crew 100 SPEAK VIDEO, Guest 50, Low 100, Member 100 MENTION_EVERYONE")
}

// TestCompletePermissions begins with what earlier releases have imported, which is the same as from an older version.
func TestCompletePermissions(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	for name, c := range map[string]struct {
		changes, overrides, roles string
		losses                    []string
	}{
		"unchanged": {`SELECT`, allOverrides, newerRoles, nil},
		"changed": {`
			INSERT INTO permission_override (id, channel_id, target_id, allow, deny)
				SELECT gen_random_uuid(), id, '00000000-0000-0000-0000-000000000000', '{}', '{VIDEO}' FROM channel WHERE name = 'news';
			UPDATE role SET position = 30 WHERE name = 'Guest'; UPDATE role SET actions = actions || '{PIN_MESSAGE}' WHERE name = 'Crew'`,
			"news NORMAL {} {VIDEO}, " + oddOverrides, "Crew 100 SPEAK VIDEO, Guest 30, Low 100, Member 100 MENTION_EVERYONE", []string{"news", lossDiffers}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			m := newMigration(t)
			m.run(importcli.Command{})
			m.want("", "Crew 100 SPEAK VIDEO, Guest 100, Low 100, Member 100 ATTACH_FILES MENTION_EVERYONE")
			m.changeHere(c.changes)
			m.changeOld(upgrade...)
			m.run(importcli.Command{}, append(c.losses, oddLosses...)...)
			m.want(c.overrides, c.roles)
		})
	}
}
