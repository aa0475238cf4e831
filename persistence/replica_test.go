package persistence_test

import (
	"bytes"
	"context"
	"errors"
	"io"
	"log/slog"
	"net/url"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

const (
	soon  = 20 * time.Millisecond
	never = time.Hour
)

// replicaNode is the database of a node that has read replicas, and its log.
type replicaNode struct {
	*persistence.DB
	t *testing.T

	mu  sync.Mutex
	log strings.Builder
}

// replicaLimits are the arguments of UseReplicasWith.
type replicaLimits struct{ catchUp, answer, check, stable time.Duration }

// patient limits let a replica fail only for the reason that a test causes, however slow the machine is.
var patient = replicaLimits{catchUp: time.Minute, answer: time.Minute, check: soon, stable: never}

func newReplicaNode(t *testing.T, primaryURL, replicaURL string, limits replicaLimits) *replicaNode {
	t.Helper()
	n := &replicaNode{t: t}
	var err error
	if n.DB, err = persistence.Open(t.Context(), persistence.Config{URL: primaryURL, Log: slog.New(slog.NewTextHandler(n, nil))}); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(n.Close)
	if err := n.UseReplicasWith(replicaURL, limits.catchUp, limits.answer, limits.check, limits.stable); err != nil {
		t.Fatal(err)
	}
	return n
}

func (n *replicaNode) Write(line []byte) (int, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.log.Write(line)
}

func (n *replicaNode) logged() string {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.log.String()
}

func (n *replicaNode) awaitLog(text string) {
	n.t.Helper()
	pgtest.Eventually(n.t, "the log says "+text, func() bool { return strings.Contains(n.logged(), text) })
}

func (n *replicaNode) expectOneWarning(text string) {
	n.t.Helper()
	if log := n.logged(); strings.Count(log, "level=WARN") != 1 || !strings.Contains(log, text) {
		n.t.Errorf("want one warning with %q, got: %s", text, log)
	}
}

func (n *replicaNode) hasUsableReplica() bool {
	for _, usable := range n.ReplicaStats().Usable {
		if usable {
			return true
		}
	}
	return false
}

func (n *replicaNode) awaitUsable() {
	n.t.Helper()
	pgtest.Eventually(n.t, "a replica is usable", n.hasUsableReplica)
}

// checkUntilUsable is awaitUsable for a node that does not check in the background.
func (n *replicaNode) checkUntilUsable() {
	n.t.Helper()
	pgtest.Eventually(n.t, "a replica is usable", func() bool {
		n.CheckReplicasNow(n.t.Context())
		return n.hasUsableReplica()
	})
}

func (n *replicaNode) expectCounts(reads, fallbacks int64) {
	n.t.Helper()
	if s := n.ReplicaStats(); s.Reads != reads || s.Fallbacks != fallbacks {
		n.t.Errorf("%d reads from replicas and %d fallbacks, want %d and %d; log: %s", s.Reads, s.Fallbacks, reads, fallbacks, n.logged())
	}
}

// checkSearch compares a search on this node with the model.
func (n *replicaNode) checkSearch(s *searchModel) {
	n.t.Helper()
	m := *s.messages
	m.t, m.db = n.t, n.DB
	(&searchModel{messages: &m, all: s.all}).check(persistence.MessageSearch{Query: "needle", Channels: s.channels, Limit: 100})
}

// checkExport checks that an export on this node has each message of the model's first user exactly once.
func (n *replicaNode) checkExport(s *searchModel) {
	n.t.Helper()
	var lines bytes.Buffer
	err := n.ExportAccount(n.t.Context(), s.user, func(file string) (io.Writer, error) {
		if file == "messages.jsonl" {
			return &lines, nil
		}
		return io.Discard, nil
	})
	if err != nil {
		n.t.Fatal(err)
	}
	var got, want []string
	for line := range strings.Lines(lines.String()) {
		got = append(got, strings.Split(line, `"`)[3]) // a line begins with {"id" : "
	}
	for _, m := range s.all {
		if m.author == s.user && !m.deleted {
			want = append(want, m.id.String())
		}
	}
	slices.Sort(got)
	if slices.Sort(want); !slices.Equal(got, want) {
		n.t.Errorf("the export has %d messages, which are not the %d stored ones", len(got), len(want))
	}
}

// interruptRead begins a read on the replica, calls interrupt, and keeps the replica busy. It returns the error of the
// replica, and checks that the primary has then done the read.
func (n *replicaNode) interruptRead(timeout time.Duration, interrupt func()) (replicaErr error) {
	n.t.Helper()
	var isStandby bool
	err := persistence.ReadPreferringReplica(n.DB, n.t.Context(), timeout, func(ctx context.Context, tx pgx.Tx) error {
		if err := tx.QueryRow(ctx, `SELECT pg_is_in_recovery() FROM user_block RIGHT JOIN (SELECT) AS one ON true`).Scan(&isStandby); err != nil || !isStandby {
			return err
		}
		interrupt()
		_, replicaErr = tx.Exec(ctx, `SELECT pg_sleep(60)`)
		return replicaErr
	})
	if err != nil || isStandby || replicaErr == nil {
		n.t.Fatalf("the read ended with %v (on the replica: %v), after the replica returned %v", err, isStandby, replicaErr)
	}
	return replicaErr
}

// Whatever happens to a real standby, searches and exports have the data of the primary. The steps share the two servers.
func TestReplica(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	pair := pgtest.NewAsynchronousPair(t)
	primary, standby := pair.PrimaryURL(), pair.StandbyURL()
	db, err := persistence.Open(t.Context(), persistence.Config{URL: primary})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(db.Close)

	t.Run("has an older schema", func(t *testing.T) {
		pair.PauseReplay()
		if err := db.Migrate(t.Context()); err != nil {
			t.Fatal(err)
		}
		n := newReplicaNode(t, primary, standby, replicaLimits{catchUp: soon, answer: time.Minute, check: soon})
		n.awaitLog("lags behind")
		pair.ResumeReplay()
		n.awaitLog("has recovered")
	})

	s := searchModelOf(newMessagesIn(t, db))
	s.exec(`UPDATE app_user SET role = 'OWNER' WHERE id = $1`, s.user) // who may export from all channels
	s.addRandom(1400)                                                  // the user's half fills two pages of an export
	s.add("needle")
	s.index()

	t.Run("gets the session settings", func(t *testing.T) {
		n := newReplicaNode(t, primary, standby, patient)
		n.awaitUsable()
		var isSet bool
		err := persistence.ReadPreferringReplica(n.DB, t.Context(), time.Minute, func(ctx context.Context, tx pgx.Tx) error {
			return tx.QueryRow(ctx, `SELECT pg_is_in_recovery() AND setting = 'off' AND source = 'session' FROM pg_settings WHERE name = 'jit'`).Scan(&isSet)
		})
		if err != nil || !isSet {
			t.Errorf("JIT is not turned off: %v", err)
		}
	})

	t.Run("works", func(t *testing.T) {
		n := newReplicaNode(t, primary, standby, patient)
		n.awaitUsable()
		for range 10 {
			s.add("needle")
			n.checkSearch(s)
		}
		n.checkExport(s)
		n.expectCounts(10+3+2 /* three lists, and the pages */, 0)
		if log := n.logged(); log != "" {
			t.Errorf("logged %s", log)
		}
	})

	t.Run("begins to lag between two checks", func(t *testing.T) {
		limits := replicaLimits{catchUp: soon, answer: time.Minute, check: never, stable: never}
		searching, exporting := newReplicaNode(t, primary, standby, limits), newReplicaNode(t, primary, standby, limits)
		searching.checkUntilUsable()
		exporting.checkUntilUsable()
		pair.PauseReplay()
		defer pair.ResumeReplay()
		s.remove(s.all[len(s.all)-1])
		s.add("needle")
		searching.checkSearch(s)
		searching.checkSearch(s)
		searching.expectCounts(0, 2)
		searching.expectOneWarning("lags behind")
		exporting.checkExport(s)
		exporting.expectCounts(0, 5)
		if found, err := db.DiagnoseReplicas(t.Context(), standby); err != nil || len(found) != 1 || found[0].Problem == nil {
			t.Errorf("diagnosis: %v, %v", found, err)
		}
	})

	t.Run("cancels a read for the replay", func(t *testing.T) {
		n := newReplicaNode(t, primary, standby, patient)
		n.awaitUsable()
		err := n.interruptRead(time.Minute, func() { s.exec(`TRUNCATE user_block`) })
		if pe, ok := errors.AsType[*pgconn.PgError](err); !ok || pe.Code != "40001" {
			t.Errorf("got %v, want a conflict with recovery", err)
		}
		n.expectOneWarning("conflict with recovery")
		n.awaitUsable()
	})

	t.Run("fails in the middle of a page", func(t *testing.T) {
		s.attach(s.all[len(s.all)-1])
		s.exec(`ALTER TABLE message_attachment ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY`)
		defer s.exec(`ALTER TABLE message_attachment DISABLE ROW LEVEL SECURITY`)
		s.exec(`CREATE POLICY fail_on_standby ON message_attachment USING (position / (NOT pg_is_in_recovery())::int >= 0)`)
		n := newReplicaNode(t, primary, standby, patient)
		n.awaitUsable()
		n.checkExport(s)
		n.expectOneWarning("division by zero")
	})

	t.Run("hangs", func(t *testing.T) {
		proxy := pgtest.NewProxy(t, standby)
		proxy.DropAnswers(true)
		impatient := newReplicaNode(t, primary, proxy.URL(), replicaLimits{catchUp: soon, answer: soon, check: never, stable: never})
		impatient.awaitLog("is not used")
		impatient.checkSearch(s)
		impatient.expectCounts(0, 1)
		impatient.expectOneWarning("connect")

		proxy.DropAnswers(false)
		n := newReplicaNode(t, primary, proxy.URL(), patient)
		n.awaitUsable()
		if err := n.interruptRead(5*time.Second, func() { proxy.DropAnswers(true) }); !pgconn.Timeout(err) {
			t.Errorf("got %v, want a timeout", err)
		}
		proxy.DropAnswers(false)
		proxy.CloseConnections()
		n.awaitUsable()
		n.expectOneWarning("timeout")
	})

	t.Run("fails a check during a read", func(t *testing.T) {
		proxy := pgtest.NewProxy(t, standby)
		n := newReplicaNode(t, primary, proxy.URL(), replicaLimits{catchUp: time.Minute, answer: time.Minute, check: never, stable: never})
		n.awaitUsable()
		err := n.interruptRead(never, func() {
			proxy.RefuseConnections() // the read has the only open one
			n.CheckReplicasNow(t.Context())
		})
		if !errors.Is(err, context.Canceled) {
			t.Errorf("got %v, want a canceled read", err)
		}
	})

	t.Run("is one of two, and the other is down", func(t *testing.T) {
		both, _ := url.Parse(standby)
		both.Host = "127.0.0.1:1," + both.Host
		n := newReplicaNode(t, primary, both.String(), patient)
		n.awaitLog("is not used")
		n.awaitUsable()
		n.checkSearch(s)
		n.checkSearch(s)
		n.expectCounts(2, 0)
		n.expectOneWarning("replica=127.0.0.1:1 ")
	})

	t.Run("may not read", func(t *testing.T) {
		run(t, db, `REVOKE SELECT ON message FROM CURRENT_USER`)
		n := newReplicaNode(t, primary, standby, patient)
		pgtest.Eventually(t, "the diagnosis names the role", func() bool {
			found, err := n.DiagnoseReplicas(t.Context(), standby)
			return err == nil && found[0].Problem != nil && strings.Contains(found[0].Problem.Error(), "may not read")
		})
		run(t, db, `GRANT SELECT ON message TO CURRENT_USER`)
		n.awaitUsable()
	})

	t.Run("belongs to another database", func(t *testing.T) {
		n := newReplicaNode(t, pgtest.URL(t), standby, patient)
		n.awaitLog("not a copy of this database")
		n.checkSearch(&searchModel{messages: s.messages, channels: s.channels}) // nothing is found
		n.expectCounts(0, 1)
	})

	t.Run("is promoted", func(t *testing.T) {
		n := newReplicaNode(t, primary, standby, replicaLimits{catchUp: time.Minute, answer: time.Minute, check: never, stable: never})
		n.awaitUsable()
		pair.Promote()
		s.add("needle")
		n.checkSearch(s)
		n.expectCounts(0, 1)
		n.expectOneWarning("was promoted")
	})
}
