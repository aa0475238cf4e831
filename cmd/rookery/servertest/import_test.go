package servertest

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/golang-jwt/jwt/v5"
	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/importer/archive/archivetest"
	"github.com/rookery-chat/rookery/actors/importer/semaphore/semaphoretest"
	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// Rows of semaphoretest.Database.
const (
	oldChannel = "a0000000-0000-4000-8000-000000000001"
	oldUser    = "00000000-0000-4000-8000-000000000002" // anna
	oldLogin   = "1b000000-0000-4000-8000-000000000001" // id of her refresh token
	oldAvatar  = "f0000000-0000-4000-8000-000000000001"
	oldSecret  = "refresh secret of the old server"
)

// oldServer is the database and the files of a Semaphore server.
type oldServer struct {
	db     *pgx.Conn
	url    string
	files  string
	secret string // file
}

func newOldServer(t *testing.T) *oldServer {
	t.Helper()
	s := &oldServer{url: semaphoretest.Database(t, load.Password), files: filepath.Join(t.TempDir(), "uploads"), secret: filepath.Join(t.TempDir(), "secret")}
	s.db = connectDatabase(t, s.url)
	outside := filepath.Join(filepath.Dir(s.files), "outside")
	for _, err := range []error{
		os.Mkdir(s.files, 0o700), os.WriteFile(filepath.Join(s.files, "avatar"), []byte(archivetest.Image), 0o600), os.WriteFile(outside, []byte("private"), 0o600),
		os.Symlink(outside, filepath.Join(s.files, "link")), os.WriteFile(s.secret, []byte(oldSecret+"\n"), 0o600),
	} {
		if err != nil {
			t.Fatal(err)
		}
	}
	return s
}

// args returns the command line of an import into the server with these settings.
func (s *oldServer) args(settings ...string) []string {
	return append([]string{"import", "semaphore", "--from", s.url, "--files", s.files, "--refresh-secret-file", s.secret}, settings...)
}

// importTotals are the columns of the table that an import prints.
type importTotals struct{ found, imported, known, leftOut, repaired int }

var totalsLine = regexp.MustCompile(`(?m)^ *(\S.*?) +(\d+) +(\d+) +(\d+) +(\d+) +(\d+) *$`)

// readTotals reads the table by kind. Its numbers must add up.
func readTotals(t *testing.T, output string) map[string]importTotals {
	t.Helper()
	totals := map[string]importTotals{}
	for _, m := range totalsLine.FindAllStringSubmatch(output, -1) {
		var n [5]int
		for i := range n {
			n[i], _ = strconv.Atoi(m[i+2])
		}
		if n[0] != n[1]+n[2]+n[3] {
			t.Errorf("the numbers do not add up: %s", m[0])
		}
		totals[m[1]] = importTotals{n[0], n[1], n[2], n[3], n[4]}
	}
	if len(totals) == 0 {
		t.Fatalf("the import printed no table:\n%s", output)
	}
	return totals
}

// TestImportSemaphore moves a Semaphore server whose database has wrong rows. The first import is killed, the second one continues it
// before the first start of the server, and later ones run beside the server.
func TestImportSemaphore(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	old := newOldServer(t)
	url := pgtest.URL(t)
	settings := []string{"--data", t.TempDir(), "--database-url", url}
	db := connectDatabase(t, url)

	dryRun := exec.CommandContext(within(t), testenv.Server(t), "import", "semaphore", "--dry-run", "--data", settings[1])
	dryRun.Env = append(os.Environ(), "ROOKERY_IMPORT_FROM="+old.url)
	if out, err := dryRun.CombinedOutput(); err != nil || !strings.Contains(string(out), "logins: it has expired: 1") {
		t.Errorf("a dry run with the URL in a variable: %v\n%s", err, out)
	}
	killImport(t, db, old, settings)
	// Somebody registers at the old server before the import continues.
	if _, err := old.db.Exec(within(t), `INSERT INTO "User" (id, username, "hashedPassword", role, "createdAt") VALUES (gen_random_uuid()::text, 'late', '', 'USER', now())`); err != nil {
		t.Fatal(err)
	}
	out := runCommand(t, old.args(settings...)...)
	if !strings.Contains(out, "Continuing the import") {
		t.Errorf("the import did not continue:\n%s", out)
	}
	totals := readTotals(t, out)
	for kind, want := range map[string]importTotals{
		"users":                    {6, 6, 0, 0, 4},
		"members of communities":   {4, 3, 0, 1, 0},
		"roles of users":           {2, 1, 0, 1, 0},
		"messages":                 {7, 6, 0, 1, 3},
		"reactions":                {2, 1, 0, 1, 0},
		"read receipts":            {1, 1, 0, 0, 0},
		"files":                    {3, 3, 0, 0, 2},
		"logins":                   {2, 1, 0, 1, 0},
		"settings of the instance": {2, 1, 0, 1, 0},
	} {
		if totals[kind] != want {
			t.Errorf("%s: got %+v, want %+v", kind, totals[kind], want)
		}
	}

	n := startNode(t, settings...)
	n.data = settings[1]
	anna := expectImported(t, n)
	repeated := readTotals(t, runCommand(t, old.args(settings...)...))
	for kind, c := range repeated {
		if c.imported != 0 || c.found != totals[kind].found {
			t.Errorf("%s after a repeated import: %+v, first %+v", kind, c, totals[kind])
		}
	}
	if _, err := old.db.Exec(within(t), `INSERT INTO "Message" (id, "channelId", "sentAt") VALUES ('b0000000-0000-4000-8000-000000000099', $1, now())`, oldChannel); err != nil {
		t.Fatal(err)
	}
	for _, edit := range []string{
		`UPDATE "MessageSpan" SET text = 'first, corrected' WHERE "messageId" = 'b0000000-0000-4000-8000-000000000001'`,
		`UPDATE "Message" SET "editedAt" = now() WHERE id = 'b0000000-0000-4000-8000-000000000001'`,
	} {
		if _, err := old.db.Exec(within(t), edit); err != nil {
			t.Fatal(err)
		}
	}
	connected := newListener(t, n, anna.Token)
	if c := readTotals(t, runCommand(t, old.args(settings...)...))["messages"]; c.imported != 2 {
		t.Errorf("one new message and an edited one: %+v", c)
	}
	select {
	case <-connected.socket.Done(): // the client connects again, and loads what is new
	case <-within(t).Done():
		t.Error("a client keeps its connection after an import, and does not show the new message")
	}
	if history, err := anna.History(within(t), oldChannel); err != nil || len(history) != 5 || history[0].ID != "b0000000-0000-4000-8000-000000000099" {
		t.Errorf("the running server does not show the new message: %v %v", history, err)
	} else if got := history[4].Text(); got != "first, corrected" {
		t.Errorf("the running server shows %q, not what was edited on the old one", got)
	}
	expectCleanLogs(t, n)
}

// killImport starts an import and kills it while it waits for a lock, after it has stored messages. During that wait, a second import is refused.
func killImport(t *testing.T, db *pgx.Conn, old *oldServer, settings []string) {
	t.Helper()
	lock, err := db.Begin(within(t))
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = lock.Rollback(context.WithoutCancel(t.Context())) }()
	if _, err := lock.Exec(within(t), `LOCK TABLE message_reaction`); err != nil {
		t.Fatal(err)
	}
	first := exec.CommandContext(within(t), testenv.Server(t), old.args(settings...)...)
	if err := first.Start(); err != nil {
		t.Fatal(err)
	}
	pgtest.Eventually(t, "the import stores messages", func() bool {
		done := false
		err := lock.QueryRow(within(t), `SELECT EXISTS (SELECT FROM import_part WHERE name = 'messages' AND done)`).Scan(&done)
		return err == nil && done
	})
	out, err := exec.CommandContext(within(t), testenv.Server(t), old.args(settings...)...).CombinedOutput()
	if err == nil || !strings.Contains(string(out), "another import is running") {
		t.Errorf("a second import at the same time: %v %s", err, out)
	}
	if err := first.Process.Kill(); err != nil {
		t.Fatal(err)
	}
	_ = first.Wait() // it was killed
}

// expectImported uses the server as a user who has moved from the old one, and returns her API.
func expectImported(t *testing.T, n *node) load.API {
	t.Helper()
	token, err := n.api().Login(within(t), "anna")
	if err != nil {
		t.Fatalf("log in with the old password: %v", err)
	}
	anna := n.api().WithToken(token)
	refresh, err := jwt.NewWithClaims(jwt.SigningMethodHS256, jwt.RegisteredClaims{
		Subject: oldUser, ID: oldLogin, ExpiresAt: jwt.NewNumericDate(time.Now().Add(time.Hour)),
	}).SignedString([]byte(oldSecret))
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		token string
		want  int
	}{{refresh[:len(refresh)-5] + "AAAAA", 401}, {refresh, 200}} {
		if res := fetch(t, "POST", n.url()+"/api/auth/refresh", "", "Cookie: refresh_token="+c.token); res.StatusCode != c.want {
			t.Errorf("continue an old login: %d %s, want %d", res.StatusCode, res.body, c.want)
		}
	}

	history, err := anna.History(within(t), oldChannel)
	if err != nil {
		t.Fatal(err)
	}
	var texts []string
	for _, m := range history {
		texts = append(texts, m.Text())
	}
	if want := []string{"from the future", "", "second pineapple ", "first of all"}; !slices.Equal(texts, want) {
		t.Errorf("messages: got %q, want %q", texts, want)
	}
	var unread []struct {
		ChannelID   string
		UnreadCount int
	}
	if err := anna.Call(within(t), "GET", "/api/read-receipts/unread-counts", nil, &unread); err != nil || len(unread) != 1 || unread[0].UnreadCount != 3 {
		t.Errorf("unread messages: %v %v, want 3", unread, err)
	}
	var found []load.Message
	err = anna.Call(within(t), "GET", "/api/messages/search/channel/"+oldChannel+"?q=pineapple", nil, &found)
	if err != nil || len(found) != 1 || found[0].ID != history[2].ID {
		t.Errorf("search: %v %v", found, err)
	}
	if res := fetch(t, "GET", n.url()+"/api/file/"+oldAvatar, token); res.body != archivetest.Image {
		t.Errorf("avatar: %d %q", res.StatusCode, res.body)
	}
	for i := 2; i <= 3; i++ { // their paths lead out of --files
		if res := fetch(t, "GET", fmt.Sprintf("%s/api/file/f0000000-0000-4000-8000-00000000000%d", n.url(), i), token); strings.Contains(res.body, "private") {
			t.Errorf("file %d has the content of a file outside of --files", i)
		}
	}
	var usage struct{ UsedBytes int }
	if err := anna.Call(within(t), "GET", "/api/storage/my-usage", nil, &usage); err != nil || usage.UsedBytes != len(archivetest.Image) {
		t.Errorf("used storage: %+v %v", usage, err)
	}
	return anna
}
