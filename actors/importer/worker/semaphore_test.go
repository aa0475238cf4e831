package worker

import (
	"bytes"
	"context"
	"encoding/json"
	"log/slog"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive/archivetest"
	"github.com/rookery-chat/rookery/actors/importer/semaphore/semaphoretest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

const refreshSecret = "the old server signed logins with this"

// move is an instance whose owner has the name of somebody on an old Semaphore server, and imports that.
type move struct {
	*testing.T
	db     *persistence.DB
	target importer.Target
	url    string // of the old database
	logs   lockedBuffer
	id     protocol.AnyID
}

// lockedBuffer is a buffer for the logs of a running worker.
type lockedBuffer struct {
	mu   sync.Mutex
	text bytes.Buffer
}

func (b *lockedBuffer) Write(p []byte) (int, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.text.Write(p)
}

func newMove(t *testing.T) *move {
	t.Helper()
	m := &move{T: t, db: pgtest.New(t), url: semaphoretest.Database(t, "correct horse")}
	m.exec(`INSERT INTO app_user (id, username, password_hash, role) VALUES (gen_random_uuid(), 'anna', '', 'OWNER')`)
	blobs, err := blob.Open(t.Context(), blob.Config{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = blobs.Close() })
	m.target = importer.Target{DB: m.db, Blobs: blobs, Reload: func(context.Context) error { return nil }}
	return m
}

func (m *move) exec(sql string) {
	m.Helper()
	if _, err := m.db.Pool().Exec(m.Context(), sql); err != nil {
		m.Fatal(err)
	}
}

// create announces an import, and uploads the file at a path if there is one.
func (m *move) create(url, path string) {
	m.Helper()
	c := protocol.CreateSemaphoreImport{DatabaseURL: url, RefreshSecret: refreshSecret}
	var content []byte
	if path != "" {
		var err error
		if content, err = os.ReadFile(path); err != nil {
			m.Fatal(err)
		}
		c.FileName, c.FileSize, c.FileModifiedAt = "uploads.zip", int64(len(content)), protocol.InstantOf(time.Now())
	}
	i, err := importdb.CreateSemaphoreTask(m.Context(), m.db, protocol.NewID[protocol.AnyID](), c, "localhost:5432/semaphore")
	if err != nil {
		m.Fatal(err)
	}
	m.id = i.ID
	if path == "" {
		return
	}
	part, err := m.target.Blobs.Create(m.Context(), m.target.Blobs.NewFileStorageType(), blob.ImportPartPath(i.ID, 0))
	if err == nil {
		_, _ = part.Write(content)
		err = part.Close()
	}
	if err == nil {
		_, err = importdb.CountPart(m.Context(), m.db, i.ID, 0)
	}
	if err != nil {
		m.Fatal(err)
	}
}

func (m *move) startWorker() *Worker {
	w := Start(Config{Target: m.target, Dir: m.TempDir(), Log: slog.New(slog.NewTextHandler(&m.logs, nil))})
	m.Cleanup(func() { m.stop(w) })
	return w
}

func (m *move) stop(w *Worker) {
	if err := w.Stop(context.WithoutCancel(m.Context())); err != nil {
		m.Error(err)
	}
}

func (m *move) start(url string) error {
	_, err := importdb.StartTask(m.Context(), m.db, protocol.StartImport{ID: m.id, DatabaseURL: url}, false)
	return err
}

func (m *move) await(state string) (i protocol.Import) {
	m.Helper()
	pgtest.Eventually(m, "the import is "+state, func() bool {
		var err error
		if i, err = importdb.FindTask(m.Context(), m.db, m.id); err != nil {
			m.Fatal(err)
		}
		if i.Error != nil && state != protocol.ImportFailed {
			m.Fatal(*i.Error)
		}
		return i.State == state
	})
	return i
}

// expectURL checks whether the import has the URL and the refresh secret, which nothing else may have.
func (m *move) expectURL(want bool) {
	m.Helper()
	var stored bool
	if err := m.db.Pool().QueryRow(m.Context(), `SELECT num_nonnulls(database_url, refresh_secret) > 0 FROM import_task WHERE id = $1`, m.id).Scan(&stored); err != nil || stored != want {
		m.Errorf("the URL of the old database is stored: %t, %v, want %t", stored, err, want)
	}
	i, err := importdb.FindTask(m.Context(), m.db, m.id)
	if err != nil {
		m.Fatal(err)
	}
	reply, err := json.Marshal(i)
	if err != nil {
		m.Fatal(err)
	}
	m.logs.mu.Lock()
	defer m.logs.mu.Unlock()
	password := m.db.Pool().Config().ConnConfig.Password // the same for both databases
	if shown := string(reply) + m.logs.text.String(); strings.Contains(shown, password) || strings.Contains(shown, refreshSecret) {
		m.Errorf("clients or logs get the password or secret:\n%s\n%s", reply, m.logs.text.String())
	}
}

// TestSemaphore moves an old server with its files. The import continues after the worker was stopped, and a second one changes nothing.
func TestSemaphore(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	m := newMove(t)
	m.create(m.url, archivetest.Files{"uploads/avatar": archivetest.Image}.Zip(t, "uploads.zip"))
	w := m.startWorker()
	if i := m.await(protocol.ImportReady); !slices.Contains(i.Found, protocol.ImportCount{Kind: "messages", Count: 7}) {
		t.Errorf("the server has found %+v, want 7 messages", i.Found)
	}
	m.expectURL(true)

	lock, err := m.db.Pool().Begin(t.Context()) // the import stores messages, and then waits
	if err == nil {
		_, err = lock.Exec(t.Context(), `LOCK TABLE message_reaction`)
	}
	if err == nil {
		err = m.start("")
	}
	if err != nil {
		t.Fatal(err)
	}
	pgtest.Eventually(t, "the import stores messages", func() bool {
		var done bool
		err := lock.QueryRow(t.Context(), `SELECT EXISTS (SELECT FROM import_part WHERE name = 'messages' AND done)`).Scan(&done)
		return err == nil && done
	})
	m.stop(w)
	m.expectURL(true)
	if err := lock.Rollback(t.Context()); err != nil {
		t.Fatal(err)
	}
	m.startWorker()
	i := m.await(protocol.ImportDone)
	m.expectURL(false)
	if keys, err := m.db.ImportedRefreshKeys(t.Context()); err != nil || !slices.Equal(keys, []string{refreshSecret}) {
		t.Errorf("logins of the old server are accepted with the keys %q, %v", keys, err)
	}
	for _, want := range []protocol.ImportedKind{{Kind: "users", Imported: 5, Repaired: 5}, {Kind: "messages", Imported: 6, LeftOut: 1, Repaired: 3}} {
		if !slices.Contains(i.Result.Kinds, want) {
			t.Errorf("the result is %+v, want %+v", i.Result.Kinds, want)
		}
	}
	var owners, names string
	var pictures int
	if err := m.db.Pool().QueryRow(t.Context(), `
		SELECT (SELECT string_agg(username, ' ') FROM app_user WHERE role = 'OWNER'),
			(SELECT string_agg(username, ' ' ORDER BY username) FROM app_user WHERE username LIKE 'anna%'),
			(SELECT count(*) FROM app_user JOIN file f ON f.id = avatar_file_id AND f.size = $1)`, len(archivetest.Image)).Scan(&owners, &names, &pictures); err != nil {
		t.Fatal(err)
	}
	if owners != "anna" || names != "anna anna_2 anna_3" || pictures != 1 {
		t.Errorf("owners %s, people named anna: %s, %d pictures; want only the first anna as the owner, and 1 picture", owners, names, pictures)
	}

	m.create(m.url, "")
	m.await(protocol.ImportReady)
	if err := m.start(""); err != nil {
		t.Fatal(err)
	}
	for _, kind := range m.await(protocol.ImportDone).Result.Kinds {
		if kind.Imported != 0 {
			t.Errorf("the second import: %+v", kind)
		}
	}
}

// TestSemaphoreFailure: after a failure the URL is deleted, and the import continues when the owner enters it again.
func TestSemaphoreFailure(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	m := newMove(t)
	m.create(strings.Replace(m.url, "@", "x@", 1), "") // a wrong password
	m.startWorker()
	if i := m.await(protocol.ImportFailed); !strings.Contains(*i.Error, "password authentication failed") {
		t.Errorf("the error is %q", *i.Error)
	}
	m.expectURL(false)
	if err := m.start(""); err == nil {
		t.Error("an import was started without a URL")
	}
	if err := m.start(m.url); err != nil {
		t.Fatal(err)
	}
	m.await(protocol.ImportReady)
	m.expectURL(true)
	if err := importdb.DeleteTask(t.Context(), m.db, m.id); err != nil {
		t.Fatal(err)
	}
	var stored int
	if err := m.db.Pool().QueryRow(t.Context(), `SELECT count(database_url) + count(refresh_secret) FROM import_task`).Scan(&stored); err != nil || stored != 0 {
		t.Errorf("a deleted import has its URL: %d, %v", stored, err)
	}
}
