package servertest

import (
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"filippo.io/age"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/persistence/s3test"
	"github.com/rookery-chat/rookery/protocol"
)

func awaitBackups(t *testing.T, owner load.API, health protocol.BackupHealth) (status protocol.BackupStatus) {
	t.Helper()
	await(t, "the backups are "+string(health), func() bool {
		return owner.Call(within(t), "GET", "/api/instance/backups", nil, &status) == nil && status.Health == health
	})
	return status
}

// missScheduledTime restarts a server as if it had been off for two days.
func missScheduledTime(t *testing.T, n *node, database string) {
	t.Helper()
	const backdate = `UPDATE backup_series SET created_at = now() - interval '2 days'`
	if _, err := connectDatabase(t, database).Exec(within(t), backdate); err != nil {
		t.Fatal(err)
	}
	stopNodes(t, n)
	n.start()
}

func TestRestoreScheduledBackupFromBucket(t *testing.T) {
	testenv.Part(t, "server")
	bucket, _ := s3test.Start(t)
	bucket = strings.Replace(bucket, "?", "/nightly?", 1)
	n := startNode(t, "--backup-to", bucket)
	w := newWorkload(t, n, 2)
	avatar := map[string]any{"resourceType": "USER_AVATAR", "resourceId": w.owner.UserID}
	file := uploader{t, n, w.owner.Token}.mustUpload("a.png", "image/png", pixel, avatar)
	w.run(2, n)
	w.awaitProgress(50)
	w.stopClients()
	missScheduledTime(t, n, databaseURL(t, n))
	if status := awaitBackups(t, n.api().WithToken(w.owner.Token), protocol.BackupOK); status.Destination != "s3://rookery/nightly" {
		t.Errorf("the destination is %s", status.Destination)
	}
	runCommand(t, "backup", "--data", n.data, "verify", bucket)
	stopNodes(t, n)
	if err := os.RemoveAll(n.data); err != nil {
		t.Fatal(err)
	}

	runCommand(t, "restore", "--data", n.data, bucket)
	n.start()
	w.owner.Token = keyTest{T: t}.logIn(n).AccessToken
	expectMessages(t, n, w, w.acked)
	if res := fetch(t, "GET", n.url()+"/api/file/"+file.ID.String(), w.owner.Token); res.body != string(pixel) {
		t.Errorf("the restored file: %d %.100s", res.StatusCode, res.body)
	}
	owner := n.api().WithToken(w.owner.Token)
	callExpecting(t, owner, "", "POST /api/instance/backups")
	expectCommandError(t, awaitBackups(t, owner, protocol.BackupOK).LastSuccess.Name, "backup", "--data", n.data, "verify", bucket)
	expectCleanLogs(t, n)
}

func (s *emailStage) ownerWithAddress(t *testing.T) *emailUser {
	owner := &emailUser{t, s, s.api().WithToken(s.owner.Token), s.owner.UserID, "owner", "owner@example.test"}
	owner.expect("REAUTHENTICATION_REQUIRED", "GET /api/instance/backups/download")
	owner.expect("", "POST /api/auth/reauthenticate", "password", load.Password)
	owner.confirm("", owner.confirmationToken(owner.address))
	return owner
}

func TestFailedBackup(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	unmounted, metrics := filepath.Join(t.TempDir(), "unmounted"), freeAddr(t)
	s := newEmailStage(t, "--backup-to", unmounted, "--metrics-listen", metrics)
	owner := s.ownerWithAddress(t)
	owner.expect("", "POST /api/instance/backups")
	awaitBackups(t, owner.api, protocol.BackupFailed)
	stopNodes(t, s.node)
	s.start() // instead of waiting for the next check
	owner.receive(owner.address, "problem with backups")
	if !strings.Contains(getOK(t, "http://"+metrics+"/metrics"), `rookery_backup_problem{problem="failed"} 1`) {
		t.Error("the metrics don't show the failure")
	}
	if err := os.Mkdir(unmounted, 0o700); err != nil {
		t.Fatal(err)
	}
	owner.expect("", "POST /api/instance/backups")
	awaitBackups(t, owner.api, protocol.BackupOK)
	owner.expect("BACKUP_SETTING", "DELETE /api/instance/backups")
}

func TestOwnersActOnBackups(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newEmailStage(t, "--backup-to=")
	owner := s.ownerWithAddress(t)
	for site, want := range map[string]int{"cross-site": 403, "same-site": 403, "same-origin": 200} {
		res := fetch(t, "GET", s.url()+"/api/instance/backups/download", "", "Cookie: access_token="+s.owner.Token, "Sec-Fetch-Site: "+site)
		if res.StatusCode != want {
			t.Errorf("%s: got %d, want %d", site, res.StatusCode, want)
		}
	}
	if err := owner.api.Call(within(t), "PUT", "/api/instance/backups/schedule", protocol.ScheduleBackups{}, nil); err != nil {
		t.Fatal(err)
	}
	owner.expect("", "DELETE /api/instance/backups")
	owner.expectRows(3, `SELECT FROM outgoing_email WHERE user_id = $1 AND kind = 'BACKUP_ACTION'`)
}

func TestRestoreWithoutPool(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	to := t.TempDir()
	n := startNode(t, "--database-url", pgtest.URL(t), "--backup-to", to)
	owner := newAvatarTest(t, n).owner
	avatar := map[string]any{"resourceType": "USER_AVATAR", "resourceId": owner.UserID}
	uploader{t, n, owner.Token}.mustUpload("a.png", "image/png", pixel, avatar)
	callExpecting(t, n.api().WithToken(owner.Token), "", "POST /api/instance/backups")
	awaitBackups(t, n.api().WithToken(owner.Token), protocol.BackupOK)
	pools, _ := filepath.Glob(filepath.Join(to, "*", "files"))
	if err := os.RemoveAll(pools[0]); err != nil {
		t.Fatal(err)
	}
	restore := []string{"restore", "--data", t.TempDir(), "--database-url", pgtest.URL(t), to}
	expectCommandError(t, "add --allow-missing 1", restore...)
	runCommand(t, append(restore, "--allow-missing", "1")...)
}

func TestDoctorAndBackups(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	to := filepath.Join(t.TempDir(), "unmounted")
	n := startNode(t, "--database-url", pgtest.URL(t), "--backup-to", to)
	await(t, "the start has tried the destination", func() bool { return n.hasLogged("the backup destination can't be used") })
	n.expectDoctorProblem(t, "create the directory") // even without an owner
	owner := n.api().WithToken(newAvatarTest(t, n).owner.Token)
	awaitBackups(t, owner, protocol.BackupFailed)
	stopNodes(t, n)
	if out := n.admin("doctor", "--backup-to", to).out; !strings.Contains(out, "create the directory") {
		t.Errorf("without the server: %s", out)
	}
	n.start()
	if err := os.Mkdir(to, 0o700); err != nil {
		t.Fatal(err)
	}
	if out := n.admin("doctor").out; strings.Contains(out, "can't be used") {
		t.Errorf("after the repair: %s", out)
	}
	runCommand(t, "backup", "--data", n.data, filepath.Join(t.TempDir(), "archive"))
	awaitBackups(t, owner, protocol.BackupOK)
	if err := os.Remove(to); err != nil {
		t.Fatal(err)
	}
	callExpecting(t, owner, "", "POST /api/instance/backups")
	awaitBackups(t, owner, protocol.BackupFailed)
	n.expectDoctorProblem(t, "unmounted: no such file")
}

func TestDeleteFormerBackups(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	former, current, databaseURL := t.TempDir(), t.TempDir(), pgtest.URL(t)
	n := startNode(t, "--database-url", databaseURL, "--backup-to", former)
	owner := n.api().WithToken(newAvatarTest(t, n).owner.Token)
	callExpecting(t, owner, "", "POST /api/instance/backups")
	awaitBackups(t, owner, protocol.BackupOK)
	expectCommandError(t, "current destination", "backup", "--data", n.data, "delete", former)
	stopNodes(t, n)
	expectCommandError(t, "start it", "backup", "--data", n.data, "--database-url", databaseURL, "delete", former)
	n.args = append(n.args, "--backup-to", current)
	n.start()
	if out := n.admin("doctor").out; !strings.Contains(out, "rookery backup delete "+former) {
		t.Errorf("doctor doesn't list the former destination: %s", out)
	}
	runCommand(t, "backup", "--data", n.data, "delete", former)
	if left, _ := os.ReadDir(former); len(left) > 0 || len(awaitBackups(t, owner, protocol.BackupPending).Former) > 0 {
		t.Errorf("%v is left, or still listed", left)
	}
	expectCommandError(t, "is none", "backup", "--data", n.data, "forget", former)
}

func TestRestoreOptions(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	browser, certificate := startPushBrowser(t)
	s := newEmailStage(t, "--push-private", "--jwt-secret", strings.Repeat("k", 40), "--backup-to", t.TempDir(),
		variablePrefix+"SSL_CERT_DIR="+filepath.Dir(certificate))
	owner := s.ownerWithAddress(t)
	browser.subscribe(&socketClient{t: t, api: owner.api})
	archive, download := filepath.Join(t.TempDir(), "archive"), fetch(t, "GET", s.url()+"/api/instance/backups/download", s.owner.Token)
	if err := os.WriteFile(archive, []byte(download.body), 0o600); err != nil || download.StatusCode != http.StatusOK {
		t.Fatal(download.StatusCode, err)
	}
	owner.expectRows(1, `SELECT FROM audit_entry WHERE kind = 'backup.download' AND actor_id = $1`)
	owner.receive(owner.address, "An owner downloaded")
	restore := func(option string) {
		stopNodes(t, s.node)
		s.database = pgtest.URL(t)
		s.args[slices.Index(s.args, "--database-url")+1] = pgtest.FewConnections(s.database)
		runCommand(t, "restore", option, "--data", s.data, "--database-url", s.database, archive)
		s.start()
		callExpecting(t, s.api().WithToken(s.owner.Token), "401", "GET /api/instance/backups")
	}

	restore("--end-sessions")
	owner.expectRows(0, `SELECT FROM refresh_token WHERE user_id = $1 UNION ALL SELECT FROM push_subscription`)

	restore("--copy")
	token, err := s.api().Login(within(t), "owner")
	if err != nil {
		t.Fatal(err)
	}
	owner.api = s.api().WithToken(token)
	owner.expectRows(0, `SELECT FROM push_subscription WHERE user_id = $1`)
	browser.subscribe(&socketClient{t: t, api: owner.api})
	owner.forgot(owner.address)
	db := connectDatabase(t, s.database)
	await(t, "the email is dropped", func() (isDropped bool) {
		const dropped = `SELECT last_error LIKE '%test copy%' FROM outgoing_email WHERE kind = 'PASSWORD_RESET'`
		return db.QueryRow(within(t), dropped).Scan(&isDropped) == nil && isDropped
	})
	if sent, failed := sendTestPush(&socketClient{t: t, api: owner.api}); sent != 0 || failed != 1 {
		t.Errorf("the copy has sent %d pushes, and dropped %d", sent, failed)
	}
	owner.expect("BACKUP_SETTING", "POST /api/instance/backups")
	expectOwnership(t, s.node, token, protocol.OwnershipCopy)
	expectCommandError(t, "test copy", "storage", "claim", "--data", s.data)

	stopNodes(t, s.node)
	runCommand(t, "end-copy", "--data", s.data, "--database-url", s.database)
	s.start()
	owner.resetToken()
	sendTestPush(&socketClient{t: t, api: owner.api})
	browser.awaitPush("Test Push Notification")
}

func TestForgottenRetentionDeletesNothing(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	n := startNode(t, "--database-url", pgtest.URL(t), "--backup-to", t.TempDir(), "--backup-keep-monthly", "6", "--backup-keep", "28")
	owner := n.api().WithToken(newAvatarTest(t, n).owner.Token)
	at := slices.Index(n.args, "--backup-keep-monthly")
	without := slices.Delete(slices.Clone(n.args), at, at+4)
	for _, start := range []struct {
		args          []string
		keep, monthly int
	}{{without, 28, 6}, {without, 28, 6}, {append(without, "--backup-keep-monthly", "0", "--backup-keep", "7"), 7, 0}, {without, 7, 0}} {
		stopNodes(t, n)
		n.args = start.args
		_ = os.Remove(filepath.Join(n.data, "last-start.json")) // as in a container without a volume
		n.start()
		if got := awaitBackups(t, owner, protocol.BackupPending); got.Keep != start.keep || got.KeepMonthly != start.monthly {
			t.Errorf("%+v keeps %d backups, and %d monthly ones", start, got.Keep, got.KeepMonthly)
		}
	}
}

func TestRestoredServerMissesItsKeys(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	key, _ := age.GenerateX25519Identity()
	from, to, archive := pgtest.URL(t), pgtest.URL(t), filepath.Join(t.TempDir(), "archive")
	n := startNode(t, "--database-url", from, "--backup-encrypt-to", key.Recipient().String())
	runCommand(t, "backup", "--data", n.data, "--backup-encrypt-to", "", archive)
	runCommand(t, "restore", "--data", t.TempDir(), "--database-url", to, archive)
	startNode(t, "--database-url", to, "--backup-to", t.TempDir()).expectDoctorProblem(t, "no public keys")
}
