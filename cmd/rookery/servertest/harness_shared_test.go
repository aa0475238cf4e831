package servertest

import (
	"context"
	"fmt"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// suite is the testing.TB of what all tests share. It cleans up when the test binary ends.
type suite struct {
	testing.TB // nil: harness functions call only the methods below

	failed   atomic.Bool
	mu       sync.Mutex
	cleanups []func()
}

var wholeSuite suite

func (s *suite) Name() string                   { return "" }
func (s *suite) Helper()                        {}
func (s *suite) Context() context.Context       { return context.Background() }
func (s *suite) Failed() bool                   { return s.failed.Load() }
func (s *suite) Fatal(a ...any)                 { panic(fmt.Sprint(a...)) }
func (s *suite) Fatalf(format string, a ...any) { panic(fmt.Sprintf(format, a...)) }

func (s *suite) Errorf(format string, a ...any) {
	s.failed.Store(true)
	s.Logf(format, a...)
}

func (s *suite) Logf(format string, a ...any) {
	if testing.Verbose() || s.Failed() {
		fmt.Fprintf(os.Stderr, format+"\n", a...)
	}
}

func (s *suite) Cleanup(f func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.cleanups = append(s.cleanups, f)
}

func (s *suite) TempDir() string {
	dir, err := os.MkdirTemp("", "rookery-suite")
	if err != nil {
		s.Fatal(err)
	}
	s.Cleanup(func() { _ = os.RemoveAll(dir) })
	return dir
}

// end runs the cleanups in reverse order.
func (s *suite) end() {
	for _, f := range slices.Backward(s.cleanups) {
		f()
	}
}

// sharedCluster starts the shared nodes when the first test needs them.
var sharedCluster = sync.OnceValue(func() *stage {
	database := pgtest.URL(&wholeSuite)
	files := wholeSuite.TempDir()
	g := newStage(&wholeSuite, database, startCluster(&wholeSuite, database, 2, "--files", files)...)
	g.files = files
	checkSchemas(&wholeSuite, g.nodes...)
	return g
})

// sharedStage returns a cluster of two nodes on which many tests run at the same time. A test may use it if
// it changes only its own scenes and communities, counts nothing that other tests add to, and stops no node.
// The test fails if a node logs an error while it runs.
func sharedStage(t *testing.T) *stage {
	t.Helper()
	stage := sharedCluster()
	for _, n := range stage.nodes {
		before := len(n.problems())
		t.Cleanup(func() {
			for _, line := range n.problems()[before:] {
				t.Errorf("%s, which other tests use too, logged %s", n.addr, line)
			}
			if t.Failed() {
				t.Logf("log of %s:\n%s", n.addr, n.tail())
			}
		})
	}
	return stage
}

// newOwner creates an instance owner with a community. It does the same as load.API.Setup, but also on an
// instance that is set up already.
func (s *stage) newOwner(t *testing.T) *load.Owner {
	t.Helper()
	id, name := newID(), unique("owner")
	s.exec(t, `INSERT INTO app_user (id, username, display_name, password_hash, role) VALUES ($1, $2, 'owner', $3, $4)`,
		id, name, s.hash, protocol.RoleOwner)
	token, err := s.nodes[0].api().Login(within(t), name)
	if err != nil {
		t.Fatal(err)
	}
	o := &load.Owner{UserID: id.String(), Token: token}
	api := s.nodes[0].api().WithToken(token)
	call := func(method, path string, body, reply any) {
		t.Helper()
		if err := api.Call(within(t), method, path, body, reply); err != nil {
			t.Fatal(err)
		}
	}
	var community struct{ ID string }
	call("POST", "/api/community", map[string]string{"name": unique("community")}, &community)
	o.Community = community.ID
	var channels []struct{ ID, Name string }
	call("GET", "/api/channels/community/"+o.Community, nil, &channels)
	for _, c := range channels {
		if c.Name == "general" {
			o.General = c.ID
		}
	}
	var invite struct{ Code string }
	call("POST", "/api/invite", map[string]any{"communityIds": []string{o.Community}}, &invite)
	o.Invite = invite.Code
	return o
}

// subtests runs subtests a few at a time. With t.Parallel they would queue behind all other tests, while the idle servers of
// their parent use CPU time for minutes.
type subtests struct {
	t       *testing.T
	slots   chan struct{}
	running sync.WaitGroup
}

func newSubtests(t *testing.T) *subtests { return &subtests{t: t, slots: make(chan struct{}, 3)} }

func (s *subtests) run(name string, test func(*testing.T)) {
	s.slots <- struct{}{}
	s.running.Go(func() {
		defer func() { <-s.slots }()
		s.t.Run(name, test)
	})
}

func (s *subtests) wait() { s.running.Wait() }

// unique adds a random suffix to a name, so that no other test uses it.
func unique(name string) string { return name + "-" + newID().String()[:8] }

// connectPool opens connections to a database for the duration of the test.
func connectPool(t testing.TB, databaseURL string) *pgxpool.Pool {
	t.Helper()
	db, err := pgxpool.New(within(t), databaseURL)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(db.Close)
	return db
}

// lockTable blocks all statements that need a table in a conflicting mode, until the caller ends the
// returned transaction or the test ends.
func lockTable(t *testing.T, db *pgxpool.Pool, table, mode string) pgx.Tx {
	t.Helper()
	tx, err := db.Begin(within(t))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = tx.Rollback(context.Background()) })
	if _, err := tx.Exec(within(t), "LOCK TABLE "+table+" IN "+mode+" MODE"); err != nil {
		t.Fatal(err)
	}
	return tx
}
