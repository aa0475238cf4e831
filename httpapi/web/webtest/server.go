package webtest

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/deploy/dev/freeport"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// waitTimeout limits each wait of a test. It is long, because the machine may be busy.
const waitTimeout = 2 * time.Minute

// Server is a running server with the web client. Its test fails if it logs an error, or if a rate limit refuses the client.
type Server struct {
	URL  string
	Data string // the server's data directory

	database string // URL of its Postgres database
	binary   string
	args     []string
	browser  func(testing.TB) context.Context // returns the shared browser in which each Person gets a window
	log      serverLog

	env             []string // besides that of the test
	pushPreferences string   // with which Firefox uses the test's push service

	process     *os.Process   // nil while the server is down
	ended       chan struct{} // closed when the process has ended and its log is complete
	setupTokens chan string   // receives the token of the setup link that the process prints
}

// Start starts a server with an empty database. args override its flags.
func Start(t testing.TB, args ...string) *Server {
	t.Helper()
	return start(t, pgtest.URL(t), args)
}

// insecureHost is a name that the browser resolves to 127.0.0.1. It looks public to the server, and unlike localhost it
// is no secure context to the browser.
const insecureHost = "chat.test"

// StartInsecure is like Start, but browsers reach the server over plain HTTP under a host name, as a phone would.
func StartInsecure(t testing.TB, args ...string) *Server {
	t.Helper()
	s := Start(t, args...)
	s.URL = strings.Replace(s.URL, "127.0.0.1", insecureHost, 1)
	return s
}

// callSlots limits the tests that are in a call to one per core. Media has deadlines, which more of them would miss.
var callSlots = make(chan struct{}, runtime.NumCPU())

// StartWithCalls starts a server with a media server. Each Person of this server can send sound and video.
// Call it only once in a test.
func StartWithCalls(t testing.TB, args ...string) *Server {
	t.Helper()
	s := newServerWithCalls(t, args)
	s.Launch(t)
	return s
}

func newServerWithCalls(t testing.TB, args []string) *Server {
	t.Helper()
	callSlots <- struct{}{}
	t.Cleanup(func() { <-callSlots })
	s := newServer(t, pgtest.URL(t), append([]string{"--voice", "on", "--media-address", "127.0.0.1"}, args...))
	s.browser = fullBrowser // calls need the full Chromium; the default is its lighter variant, the headless shell
	return s
}

// StartWithPublicURL starts a server that knows its own address.
func StartWithPublicURL(t testing.TB) *Server {
	t.Helper()
	s := newServer(t, pgtest.URL(t), nil)
	s.args = append(s.args, "--public-url", s.URL)
	s.Launch(t)
	return s
}

// StartCluster starts two nodes with these names, which share an empty database.
func StartCluster(t testing.TB, firstName, secondName string) (first, second *Server) {
	t.Helper()
	firstAddr, err := freeport.Addr() // where the first node listens for other nodes
	if err != nil {
		t.Fatal(err)
	}
	first = Start(t, "--node-name", firstName, "--cluster-listen", firstAddr)
	flags := []string{"--node-name", secondName, "--cluster-listen", "127.0.0.1:0", "--join", firstAddr,
		"--files", filepath.Join(first.Data, "uploads")}
	second = start(t, first.database, flags)
	return first, second
}

func start(t testing.TB, database string, args []string) *Server {
	t.Helper()
	s := newServer(t, database, args)
	s.Launch(t)
	return s
}

func newServer(t testing.TB, database string, args []string) *Server {
	t.Helper()
	addr, err := freeport.Addr()
	if err != nil {
		t.Fatal(err)
	}
	s := &Server{URL: "http://" + addr, Data: t.TempDir(), database: database, binary: testenv.Server(t), browser: headlessShell}
	databaseURL := pgtest.FewConnections(database) // limits the server's pool of database connections
	const nowhere = "http://127.0.0.1:1"
	s.args = append([]string{
		"serve", "--listen", addr, "--data", s.Data, "--database-url", databaseURL,
		"--voice", "off", "--link-previews", "off", // tests send links to real websites
		"--setup-access", "local", // also with a public URL or a proxy
		"--discord-url", nowhere, "--discord-cdn-url", nowhere, "--discord-media-url", nowhere,
	}, args...)
	t.Cleanup(func() {
		s.Kill()
		s.log.report(t)
	})
	return s
}

// Launch starts the process and waits until it listens. Tests call it to start the server again after Kill.
func (s *Server) Launch(t testing.TB) {
	t.Helper()
	cmd := exec.CommandContext(context.Background(), s.binary, s.args...)
	cmd.Env = append(os.Environ(), "LIVEKIT_URL=") // ignore an external media server that the environment names
	cmd.Env = append(cmd.Env, s.env...)
	output, err := cmd.StderrPipe()
	if err != nil {
		t.Fatal(err)
	}
	cmd.Stdout = cmd.Stderr
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	listening, setupTokens, ended := make(chan struct{}), make(chan string, 1), make(chan struct{})
	s.process, s.setupTokens, s.ended = cmd.Process, setupTokens, ended
	go func() {
		defer close(ended)
		onListening := sync.OnceFunc(func() { close(listening) }) // a server restarts itself after a data loss
		s.log.read(output, func(line string) {
			if strings.Contains(line, "msg=listening") {
				onListening()
			}
			if _, token, found := strings.Cut(line, "/#setup-token="); found && len(setupTokens) == 0 {
				setupTokens <- token
			}
		})
		if err := cmd.Wait(); cmd.ProcessState.Exited() { // not by a signal
			s.log.addError(fmt.Sprint("the server ended by itself: ", err))
		}
	}()
	select {
	case <-listening:
	case <-ended:
		t.Fatal("the server did not start")
	case <-time.After(waitTimeout):
		t.Fatal("the server did not listen in time")
	}
}

// SetupPath waits until the server has printed its setup link, and returns the path of that link. Call it only once.
func (s *Server) SetupPath(t testing.TB) string {
	t.Helper()
	select {
	case token := <-s.setupTokens:
		return "/#setup-token=" + token
	case <-time.After(waitTimeout):
		t.Fatal("the server printed no setup link")
		return ""
	}
}

// ExpectRateLimit lets the client exceed the rate limit of an operation, such as "session.login".
func (s *Server) ExpectRateLimit(operation string) {
	s.log.expectedLimits = append(s.log.expectedLimits, operation)
}

// Kill kills the process, like a crash.
func (s *Server) Kill() {
	if s.process == nil {
		return
	}
	_ = s.process.Kill() // fails if the process has ended
	<-s.ended
	s.process = nil
}

// ExecSQL executes SQL in the server's database. The server does not notice the changes, so change only data that it
// has not loaded yet. If sql has several statements, args must be empty.
func (s *Server) ExecSQL(t testing.TB, sql string, args ...any) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), waitTimeout)
	defer cancel()
	db, err := pgx.Connect(ctx, s.database)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = db.Close(ctx) }()
	if _, err := db.Exec(ctx, sql, args...); err != nil {
		t.Fatal(err)
	}
}

// IndexMessages adds all messages to the search index, which the server does only once a minute.
func (s *Server) IndexMessages(t testing.TB) {
	t.Helper()
	db, err := persistence.Open(t.Context(), persistence.Config{URL: s.database, MaxConns: 1})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	for more := true; more; {
		if more, err = db.IndexMessages(t.Context(), protocol.InstantOf(time.Now())); err != nil {
			t.Fatal(err)
		}
	}
}
