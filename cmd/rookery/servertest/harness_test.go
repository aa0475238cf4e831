package servertest

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	protologger "github.com/livekit/protocol/logger"
	lksdk "github.com/livekit/server-sdk-go/v2"

	"github.com/rookery-chat/rookery/actors/connection"
	"github.com/rookery-chat/rookery/actors/importer/discord/discordtest"
	"github.com/rookery-chat/rookery/actors/relay"
	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/freeport"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// testTimeout is the deadline of everything that a test waits for. It is long, because machines that
// run tests may be slow.
const testTimeout = 5 * time.Minute

// These names must not change: stored data and other programs depend on them.
const (
	secretsFile = "secrets.json" // relative to the data directory, like the next two
	uploadsDir  = "uploads"
	replayDir   = "replay"
	reportPath  = "/api/livekit/webhook"
)

// nodeStats is the part of /debug/stats that tests read.
type nodeStats struct {
	Node       string
	Nodes      int
	Goroutines int
	Cluster    struct {
		Out         string
		Rejoins     int
		Activations map[string]int
		Received    struct{ Events int64 }
		SentByType  map[string]struct{ Messages, BodyBytes int64 }
	}
	Sockets  socket.Stats
	Relay    relay.Stats
	Sessions connection.ResumeStats
}

// testSeed returns the seed for a test's random numbers. ROOKERY_TEST_SEED sets it, to repeat a failure.
// Otherwise soak tests use a new seed each time and other tests always the same.
func testSeed(t *testing.T) uint64 {
	t.Helper()
	seed := uint64(1)
	if testenv.IsSoak() {
		seed = uint64(time.Now().UnixNano())
	}
	if value, err := strconv.ParseUint(os.Getenv("ROOKERY_TEST_SEED"), 10, 64); err == nil {
		seed = value
	}
	t.Logf("ROOKERY_TEST_SEED=%d", seed)
	return seed
}

func TestMain(m *testing.M) {
	if participant := os.Getenv(participantEnv); participant != "" {
		runParticipant(participant)
	}
	// Only voice tests need LiveKit. They pass --voice on and --livekit-url "" to override these
	// variables, which name a LiveKit server that does not answer.
	for name, value := range map[string]string{
		"ROOKERY_VOICE": "off", "LIVEKIT_URL": "ws://127.0.0.1:1", "LIVEKIT_API_KEY": "key", "LIVEKIT_API_SECRET": "a secret of more than 32 characters",
	} {
		_ = os.Setenv(name, value)
	}
	_ = os.Setenv("ROOKERY_LINK_PREVIEWS", "off") // tests send links to real websites
	// The default transport keeps two idle connections per host, too few for parallel tests.
	if transport, ok := http.DefaultTransport.(*http.Transport); ok {
		transport.MaxIdleConns, transport.MaxIdleConnsPerHost = 1000, 100
	}
	lksdk.SetLogger(protologger.GetDiscardLogger()) // the tests check the results themselves
	code := m.Run()
	wholeSuite.end()
	if err := testenv.CheckWatched(); err != nil {
		wholeSuite.Errorf("%v", err)
	}
	if wholeSuite.Failed() {
		code = 1
	}
	os.Exit(code)
}

// node is a server process that the test starts.
type node struct {
	t       testing.TB
	args    []string
	data    string
	addr    string // host:port for clients
	gossip  string
	profile string // host:port for profiles and statistics
	cmd     *exec.Cmd
	exited  chan error
	cpuTime atomic.Int64 // nanoseconds, of all its processes that have ended

	user    *syscall.Credential // nil: the user of the tests
	schemas *schemaCheck        // nil unless the test has called checkSchemas

	mu   sync.Mutex
	logs []string
}

// These prefixes mark arguments of startNode that are no flags.
const (
	variablePrefix = "env:"     // an environment variable
	programPrefix  = "program:" // the path of another server than the one under test
)

// startNode runs rookery serve and waits until it listens. Rate limits are off by default. The
// arguments override all defaults.
func startNode(t testing.TB, args ...string) *node {
	t.Helper()
	n := newNode(t, args...)
	n.start()
	return n
}

// newNode is like startNode, but starts nothing.
func newNode(t testing.TB, args ...string) *node {
	t.Helper()
	n := &node{t: t, data: t.TempDir(), profile: freeAddr(t)}
	n.args = append([]string{
		"--listen", freeAddr(t), "--data", n.data, "--rate-limits", "off", "--profile-listen", n.profile, "--setup-access", "local",
	}, args...)
	if i := slices.Index(n.args, "--database-url"); i >= 0 {
		n.args[i+1] = pgtest.FewConnections(n.args[i+1])
	}
	t.Cleanup(n.cleanUp)
	return n
}

// start runs the process with the same arguments each time.
func (n *node) start() {
	n.t.Helper()
	n.awaitListening(n.launch())
}

// launch starts the process. The channel receives its address when it serves.
func (n *node) launch() <-chan string {
	n.t.Helper()
	program, args, env := testenv.Server(n.t), []string{"serve", "--log-format", "json"}, os.Environ()
	env = append(env, "ROOKERY_BACKUP_TO=off") // a backup that comes due would disturb the test
	for _, arg := range n.args {
		if variable, ok := strings.CutPrefix(arg, variablePrefix); ok {
			env = append(env, variable)
		} else if path, ok := strings.CutPrefix(arg, programPrefix); ok {
			program = path
		} else {
			args = append(args, arg)
		}
	}
	env = append(discordtest.Variables(discordtest.Nowhere), env...)
	n.cmd = exec.Command(program, args...)
	n.cmd.Env = env
	n.cmd.SysProcAttr = endWithTests(syscall.SIGKILL) // a paused node would ignore any other
	n.cmd.SysProcAttr.Credential = n.user
	stderr, err := n.cmd.StderrPipe()
	if err != nil {
		n.t.Fatal(err)
	}
	n.cmd.Stdout = io.Discard
	if err := n.cmd.Start(); err != nil {
		n.cmd = nil
		n.t.Fatal(err)
	}
	listening := make(chan string, 1)
	logEnd := make(chan struct{})
	go n.follow(stderr, listening, logEnd)
	n.exited = make(chan error, 1)
	go func(cmd *exec.Cmd, exited chan error) {
		<-logEnd
		err := cmd.Wait()
		n.cpuTime.Add(int64(cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()))
		exited <- err
	}(n.cmd, n.exited)
	return listening
}

func (n *node) awaitListening(listening <-chan string) {
	n.t.Helper()
	select {
	case n.addr = <-listening:
	case err := <-n.exited:
		n.cmd = nil
		n.t.Fatalf("server exited before it listened: %v\n%s", err, n.tail())
	case <-time.After(testTimeout):
		n.t.Fatalf("server did not listen before the deadline\n%s", n.tail())
	}
}

// follow collects log lines and sends the address on which the server listens. It closes done at
// the end of the log.
func (n *node) follow(logs io.Reader, listening chan<- string, done chan<- struct{}) {
	defer close(done)
	lines := bufio.NewScanner(logs)
	lines.Buffer(nil, 1<<20)
	for lines.Scan() {
		n.mu.Lock()
		n.logs = append(n.logs, lines.Text())
		n.mu.Unlock()
		var entry struct{ Msg, Address string }
		if bytes.Contains(lines.Bytes(), []byte("listening")) && json.Unmarshal(lines.Bytes(), &entry) == nil && entry.Msg == "listening" {
			select {
			case listening <- entry.Address:
			default:
			}
		}
	}
}

// tail returns the end of the log, for failure messages.
func (n *node) tail() string {
	n.mu.Lock()
	defer n.mu.Unlock()
	return strings.Join(n.logs[max(0, len(n.logs)-40):], "\n")
}

// problems returns log lines with errors, panics and data races.
func (n *node) problems() []string {
	n.mu.Lock()
	defer n.mu.Unlock()
	var lines []string
	for _, line := range n.logs {
		if strings.Contains(line, `"level":"ERROR"`) || strings.Contains(line, "panic") || strings.Contains(line, "DATA RACE") {
			lines = append(lines, line)
		}
	}
	return lines
}

// expectCleanLogs fails the test for each error, panic or data race in the logs of the nodes.
func expectCleanLogs(t testing.TB, nodes ...*node) {
	t.Helper()
	for _, n := range nodes {
		for _, line := range n.problems() {
			t.Errorf("%s logged %s", n.addr, line)
		}
	}
}

func (n *node) signal(s syscall.Signal) {
	n.t.Helper()
	if err := n.cmd.Process.Signal(s); err != nil {
		n.t.Errorf("signal %v: %v", s, err)
	}
}

// crash kills the process without a chance to shut down.
func (n *node) crash() {
	n.t.Helper()
	n.signal(syscall.SIGKILL)
	<-n.exited
	n.cmd = nil
}

// stop shuts the process down as an operator does, and returns its exit error.
func (n *node) stop() error {
	n.t.Helper()
	n.signal(syscall.SIGTERM)
	return n.awaitExit()
}

func (n *node) awaitExit() error {
	n.t.Helper()
	select {
	case err := <-n.exited:
		n.cmd = nil
		return err
	case <-time.After(testTimeout):
		n.t.Fatalf("server did not stop before the deadline\n%s", n.tail())
		return nil
	}
}

// raceReport returns the first report of the race detector in the log, or "".
func (n *node) raceReport() string {
	n.mu.Lock()
	defer n.mu.Unlock()
	_, rest, _ := strings.Cut(strings.Join(n.logs, "\n"), "WARNING: DATA RACE")
	report, _, _ := strings.Cut(rest, "==================")
	return report
}

// cleanUp stops the server after the test, and fails the test if the server has reported a data race. It logs the used
// CPU time and, if the test failed, the end of the server's log.
func (n *node) cleanUp() {
	if n.cmd != nil {
		_ = n.cmd.Process.Signal(syscall.SIGCONT)
		_ = n.cmd.Process.Signal(syscall.SIGTERM)
		select {
		case <-n.exited:
		case <-time.After(testTimeout): // the embedded Postgres must end before the test removes its directory
			_ = n.cmd.Process.Kill()
			<-n.exited
		}
	}
	if report := n.raceReport(); report != "" {
		n.t.Errorf("%s has a data race:%s", n.addr, report)
	}
	n.t.Logf("%s used %v of CPU time", n.addr, time.Duration(n.cpuTime.Load()).Round(time.Millisecond))
	if n.t.Failed() {
		n.t.Logf("log of %s:\n%s", n.addr, n.tail())
	}
}

func (n *node) url() string   { return "http://" + n.addr }
func (n *node) api() load.API { return load.API{Base: n.url()} }

// within returns a context that ends after testTimeout or with the test.
func within(t testing.TB) context.Context {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), testTimeout)
	t.Cleanup(cancel)
	return ctx
}

// startCluster starts n nodes that share a database, and waits until they form one cluster.
func startCluster(t testing.TB, databaseURL string, n int, args ...string) []*node {
	t.Helper()
	nodes := make([]*node, n)
	for i := range nodes {
		nodes[i] = joinCluster(t, databaseURL, nodes[:i], args...)
	}
	for _, node := range nodes {
		awaitMembers(t, node, n)
	}
	return nodes
}

// filesDir returns the node's directory for uploads.
func (n *node) filesDir() string {
	dir := ""
	for i, arg := range n.args {
		if arg == "--files" { // the last one counts
			dir = n.args[i+1]
		}
	}
	return cmp.Or(dir, filepath.Join(n.data, uploadsDir))
}

// joinCluster starts a node that joins the others, and shares their files.
func joinCluster(t testing.TB, databaseURL string, others []*node, args ...string) *node {
	t.Helper()
	gossip := freeAddr(t)
	nodeArgs := []string{"--database-url", databaseURL, "--cluster-listen", gossip}
	var seeds []string
	for _, other := range others {
		seeds = append(seeds, other.gossip)
	}
	if len(seeds) > 0 {
		nodeArgs = append(nodeArgs, "--join", strings.Join(seeds, ","), "--files", others[0].filesDir())
	}
	node := startNode(t, append(nodeArgs, args...)...)
	node.gossip = gossip
	return node
}

// awaitMembers waits until the node sees a cluster of this size.
func awaitMembers(t testing.TB, n *node, size int) {
	t.Helper()
	await(t, fmt.Sprintf("%s sees %d nodes", n.addr, size), func() bool {
		stats, err := n.stats()
		return err == nil && stats.Nodes == size
	})
}

// stats reads the node's statistics.
func (n *node) stats() (f nodeStats, err error) {
	res, err := http.Get("http://" + n.profile + "/debug/stats")
	if err != nil {
		return f, err
	}
	defer res.Body.Close()
	return f, json.NewDecoder(res.Body).Decode(&f)
}

// await polls until ok returns true. Use it only for conditions of other processes that send no
// signal.
func await(t testing.TB, what string, ok func() bool) {
	t.Helper()
	deadline := time.Now().Add(testTimeout)
	for interval := 5 * time.Millisecond; !ok(); interval = min(2*interval, 50*time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("deadline exceeded before this happened: %s", what)
		}
		time.Sleep(interval)
	}
}

// connectDatabase connects to the database of a server.
func connectDatabase(t testing.TB, url string) *pgx.Conn {
	t.Helper()
	db, err := pgx.Connect(within(t), url)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = db.Close(context.Background()) })
	return db
}

// freeAddr returns an address on which a new process can listen.
func freeAddr(t testing.TB) string {
	t.Helper()
	addr, err := freeport.Addr()
	if err != nil {
		t.Fatal(err)
	}
	return addr
}

// runJob starts a scheduled job, and waits until it is done.
func runJob(t *testing.T, db *pgxpool.Pool, kind string) {
	t.Helper()
	id := startJob(t, db, kind)
	await(t, "the job "+kind+" is done", func() bool {
		var done bool
		return db.QueryRow(within(t), `SELECT state = 'completed' FROM river.river_job WHERE id = $1`, id).Scan(&done) == nil && done
	})
}

// runCommand runs a command of the program and returns its output. It must succeed.
func runCommand(t *testing.T, args ...string) string {
	t.Helper()
	out, err := exec.CommandContext(within(t), testenv.Server(t), args...).CombinedOutput()
	if err != nil {
		t.Fatalf("rookery %s: %v\n%s", strings.Join(args, " "), err, out)
	}
	return string(out)
}
