package servertest

import (
	"net/http"
	"strings"
	"syscall"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

const waitingForRival = "waiting until another server stops"

// startWaiting starts a server that must wait for the rival, and say so.
func startWaiting(t *testing.T, rival string, args ...string) (n *node, listening <-chan string) {
	t.Helper()
	addr := freeAddr(t)
	n = newNode(t, append(args, "--listen", addr)...)
	n.addr = addr
	listening = n.launch()
	await(t, "the server names "+rival, func() bool { return strings.Contains(n.tail(), rival) || len(listening) > 0 })
	for _, path := range []string{"/readyz", "/ws", "/api/health"} {
		got := fetch(t, "GET", n.url()+path, "")
		if got.StatusCode != http.StatusServiceUnavailable || !strings.Contains(got.body, waitingForRival) {
			t.Fatalf("%s: %d %s", path, got.StatusCode, got.body)
		}
	}
	getOK(t, n.url()+"/healthz")
	return n, listening
}

// TestSecondServerWaits follows a server through a crash, an overlapping deployment, and scaling up.
func TestSecondServerWaits(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	url, files := pgtest.URL(t), t.TempDir()
	stop := func(n *node) {
		t.Helper()
		if err := n.stop(); err != nil {
			t.Fatal(err)
		}
	}
	first := startNode(t, "--database-url", url, "--files", files)
	first.crash()
	first.start()

	second, listening := startWaiting(t, first.addr, "--database-url", url, "--files", files)
	stop(first)
	second.awaitListening(listening)
	second.awaitReadiness(t, http.StatusOK)

	third, listening := startWaiting(t, second.addr, "--database-url", url, "--files", files, "--cluster-listen", freeAddr(t))
	stop(second)
	third.awaitListening(listening)
	stray, _ := startWaiting(t, third.addr, "--database-url", url, "--files", files)
	second.args = append(second.args, "--cluster-listen", freeAddr(t))
	second.start()
	awaitMembers(t, third, 2)
	stop(stray)
	expectCleanLogs(t, first, second, third, stray)
}

func TestReplacedServerExits(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	url := pgtest.URL(t)
	first := startNode(t, "--database-url", url)
	second, listening := startWaiting(t, first.addr, "--database-url", url)
	first.signal(syscall.SIGSTOP)
	second.awaitListening(listening)
	first.signal(syscall.SIGCONT)
	await(t, "the first server says why it exits", func() bool { return strings.Contains(first.tail(), "has taken over the database") })
	if err := <-first.exited; err == nil {
		t.Error("the exit status is 0, so a supervisor might not restart the server")
	}
	first.cmd = nil
	second.awaitReadiness(t, http.StatusOK)
}

func TestWaitsForPreviousRelease(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	url := pgtest.Empty(t).Pool().Config().ConnString()
	old := startNode(t, programPrefix+previousProgram(t), "--database-url", url)
	next, listening := startWaiting(t, old.addr, "--database-url", url)
	stopNodes(t, old)
	next.awaitListening(listening)
}

// A single server can skip releases. Those up to 1.0.0 don't register, so only the names of their sessions reveal them.
func TestWaitsForUnregisteredServer(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	url := pgtest.URL(t)
	old := connectDatabase(t, url+"&application_name=rookery/9f3a61c0")
	waitFor := func(args ...string) (*node, <-chan string) {
		if err := old.Ping(within(t)); err != nil { // a sign of life
			t.Fatal(err)
		}
		return startWaiting(t, "1.0.0 or earlier", append(args, "--database-url", url)...)
	}
	clustered, _ := waitFor("--cluster-listen", freeAddr(t))
	clustered.crash()
	next, listening := waitFor()
	_ = old.Close(within(t))
	next.awaitListening(listening)
}
