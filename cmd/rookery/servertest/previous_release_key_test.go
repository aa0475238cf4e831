package servertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestUpgradeReplacesDownloadedKeys has an owner who took a backup of release 1.0.0, and was demoted before the upgrade.
func TestUpgradeReplacesDownloadedKeys(t *testing.T) {
	t.Parallel()
	database := pgtest.Empty(t).Pool().Config().ConnString()
	old := joinCluster(t, database, nil, programPrefix+testenv.File(t, "bin/rookery-7659a20f"), "--backup-to=")
	k := newKeyTest(t, old)
	idle, active := k.logIn(old), k.logIn(old)
	foreign := k.logIn(k.downloadAndRestore(old))
	runCommand(t, "user", "make-owner", "--undo", "--data", old.data, "second")
	k.expectAccess("the copy's token before the upgrade", true, foreign, old)

	upgraded := joinCluster(t, database, []*node{old})
	awaitMembers(t, old, 2)
	active = k.refresh(upgraded, active)
	k.expectAccess("a session during the upgrade", true, active, old, upgraded)
	stopNodes(t, old)
	await(t, "the copy's token is refused", func() bool { return !k.isAccepted(upgraded, foreign) })
	k.expectAccess("a refresh token that follows from the backup", false, k.refresh(upgraded, idle), upgraded)

	old.args = append(old.args, "--join", upgraded.gossip)
	old.start()
	awaitMembers(t, upgraded, 2)
	k.expectAccess("the copy's token after a rollback", false, foreign, old, upgraded)
	k.expectAccess("a session after a rollback", true, k.refresh(old, active), old, upgraded)
}
