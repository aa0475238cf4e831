package servertest

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

func TestSessionsAfterRestore(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	scheduled, archive := t.TempDir(), filepath.Join(t.TempDir(), "archive")
	n := startNode(t, "--database-url", pgtest.URL(t), "--backup-to", scheduled)
	k := keyTest{T: t, owner: newAvatarTest(t, n).owner}
	session, owner := k.logIn(n), n.api().WithToken(k.owner.Token)
	callExpecting(t, owner, "", "POST /api/instance/backups")
	awaitBackups(t, owner, protocol.BackupOK)
	runCommand(t, "backup", "--data", n.data, archive)
	stopNodes(t, n)
	expectCommandError(t, "choose either", "restore", "--data", t.TempDir(), "--end-sessions", "--keep-sessions", archive)
	for _, row := range []struct {
		args                  []string
		hasKeys, keepsSession bool
	}{
		{[]string{scheduled}, false, false},
		{[]string{"--keep-sessions", scheduled}, false, true},
		{[]string{archive}, true, true},
	} {
		database := pgtest.URL(t)
		out := runCommand(t, slices.Concat([]string{"restore", "--data", t.TempDir(), "--database-url", database}, row.args)...)
		if strings.Contains(out, "lacks the keys") == row.hasKeys || strings.Contains(out, "links have ended") == row.keepsSession {
			t.Errorf("%v prints: %s", row.args, out)
		}
		restored := startNode(t, "--database-url", database)
		k.expectAccess("the access token after "+row.args[0], row.hasKeys, session, restored)
		k.expectAccess("the refresh token after "+row.args[0], row.keepsSession, k.refresh(restored, session), restored)
		k.logIn(restored)
		stopNodes(t, restored)
	}
}

func TestSessionsInReleasedScheduledBackup(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	const source = "../../../persistence/backup/testdata/7659a20f-scheduled"
	for option, want := range map[string]bool{"--keep-sessions": true, "--keep-sessions=false": false} {
		database, hasSessions := pgtest.URL(t), false
		runCommand(t, "restore", option, "--data", t.TempDir(), "--database-url", database, source)
		err := connectDatabase(t, database).QueryRow(within(t), `SELECT EXISTS (SELECT FROM refresh_token)`).Scan(&hasSessions)
		if err != nil || hasSessions != want {
			t.Errorf("with %s, there are sessions: %t, %v", option, hasSessions, err)
		}
	}
}
