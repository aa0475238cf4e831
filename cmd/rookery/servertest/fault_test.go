package servertest

import (
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestKill kills the server and its embedded Postgres at random moments and restarts it, while 50
// clients send messages. No acknowledged message may be lost.
func TestKill(t *testing.T) {
	t.Parallel()
	rounds, length := 2, 2*time.Second
	if testenv.IsSoak() {
		rounds, length = 5, 10*time.Second
	}
	n := startNode(t)
	w := newWorkload(t, n, 10)
	w.run(50, n)
	for i := range rounds {
		w.phase.Store(int64(i))
		w.awaitProgress(50)
		// The random moment is part of the test.
		pause(t.Context(), time.Duration(rand.Int64N(int64(length))))
		n.crash()
		n.start()
	}
	w.awaitProgress(50)
	w.stopClients()
	w.verify(n, databaseURL(t, n))
	expectCleanLogs(t, n)
}

// databaseURL returns the URL of the server's embedded Postgres.
func databaseURL(t *testing.T, n *node) string {
	t.Helper()
	out, err := exec.Command(testenv.Server(n.t), "postgres-url", "--data", n.data).Output()
	if err != nil {
		t.Fatal(err)
	}
	return strings.TrimSpace(string(out))
}

// TestOutage stops Postgres while clients send messages. The server must deliver new messages in order,
// delay their acknowledgements, and lose no acknowledged message.
func TestOutage(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	outage := 3 * time.Second
	if testenv.IsSoak() {
		outage = 10 * time.Second
	}
	pg := pgtest.NewServer(t)
	n := startNode(t, defaultGOGC, "--database-url", pg.URL())
	w := newWorkload(t, n, 10)
	receiver, sender := newListener(t, n, w.owner.Token), newListener(t, n, w.owner.Token)
	w.run(50, n)
	w.awaitProgress(200)
	awaitDelivery(t, w, sender, receiver)
	memoryBefore := residentKiB(t, n)
	pg.Stop()
	sendDuringOutage(t, w, sender, receiver)
	pause(t.Context(), outage)
	t.Logf("outage of %v; memory was %d KiB before and is %d KiB now", outage, memoryBefore, residentKiB(t, n))
	pg.Start()
	w.awaitProgress(200)
	w.stopClients()
	w.verify(n, pg.URL())
	if memory := residentKiB(t, n); memory > memoryBefore+300<<10 {
		t.Errorf("memory grew from %d to %d KiB", memoryBefore, memory)
	}
	receiver.mu.Lock()
	defer receiver.mu.Unlock()
	for id, count := range receiver.ids {
		if count != 1 {
			t.Errorf("message %s was delivered %d times, want once", id, count)
		}
	}
}

// awaitDelivery waits until messages get through in the channels of sendDuringOutage. The workload's progress may have been
// in other channels, and neither a channel nor its subscription can load without Postgres.
func awaitDelivery(t *testing.T, w *workload, sender, receiver *listener) {
	t.Helper()
	for i, channel := range w.channels[:2] {
		text := fmt.Sprint("before the outage ", i)
		if _, err := sender.socket.SendMessage(within(t), channel, text); err != nil {
			t.Fatal(err)
		}
		await(t, "the receiver has "+text, func() bool { return len(receiver.textsWithPrefix(text)) > 0 })
	}
}

// sendDuringOutage sends messages to two channels and checks that they are delivered in the order of
// each channel. The clients of the workload can't send, because they wait for acknowledgements.
func sendDuringOutage(t *testing.T, w *workload, sender, receiver *listener) {
	t.Helper()
	const count = 40 // below the limit of unacknowledged messages per client
	var want []string
	for i := range count {
		text := fmt.Sprintf("during the outage %02d", i)
		want = append(want, text)
		if err := sender.socket.Emit("sendMessage", load.MessageBody(w.channels[i%2], text)); err != nil {
			t.Fatal(err)
		}
	}
	await(t, "messages are delivered while Postgres is down", func() bool { return len(receiver.textsWithPrefix("during")) >= count })
	got := receiver.textsWithPrefix("during")
	// The messages alternate between the channels, so the last digit of a text shows its channel.
	byChannel := func(a, b string) int { return int(a[len(a)-1]%2) - int(b[len(b)-1]%2) }
	slices.SortStableFunc(got, byChannel)
	slices.SortStableFunc(want, byChannel)
	if !slices.Equal(got, want) {
		t.Errorf("received %q, want %q", got, want)
	}
}

// TestOutageBound fills the write queue while Postgres is down. Senders must get an error that says
// they may retry, and can send again after the outage.
func TestOutageBound(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	pg := pgtest.NewServer(t)
	n := startNode(t, "--database-url", pg.URL(), "--write-queue", "200")
	w := newWorkload(t, n, 4)
	d := startDriver(t)
	d.online("owner", n, w.owner.Token)
	pg.Stop()
	refused := func() bool { return len(d.received("owner", "exception")) > 0 }
	for i := 0; !refused() && i < 2000; i++ {
		d.emit("owner", "sendMessage", map[string]any{"channelId": w.channels[i%4], "attachments": []string{},
			"spans": []map[string]string{{"type": "PLAINTEXT", "text": fmt.Sprint("message ", i)}}})
	}
	await(t, "the server refuses a message", refused)
	var ex struct{ Status, Message string }
	d.received("owner", "exception")[0].arg(t, &ex)
	if ex.Status != "error" || !strings.Contains(ex.Message, "retry") {
		t.Errorf("message with a full queue: got exception %+v, want an error that suggests a retry", ex)
	}
	pg.Start()
	await(t, "the server accepts messages again", func() bool {
		r := d.ask("owner", "sendMessage", map[string]any{"channelId": w.channels[0], "attachments": []string{},
			"spans": []map[string]string{{"type": "PLAINTEXT", "text": "back"}}})
		return !r.NoAck
	})
	w.verifySequence(within(t), pg.URL())
}

// defaultGOGC is an argument of startNode for tests that measure memory. "make test-all" sets GOGC to save processor time.
const defaultGOGC = variablePrefix + "GOGC="

// residentKiB returns the resident memory of the server.
func residentKiB(t *testing.T, n *node) int64 {
	t.Helper()
	raw, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", n.cmd.Process.Pid))
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.SplitSeq(string(raw), "\n") {
		if value, ok := strings.CutPrefix(line, "VmRSS:"); ok {
			kib, err := strconv.ParseInt(strings.Fields(value)[0], 10, 64)
			if err != nil {
				t.Fatal(err)
			}
			return kib
		}
	}
	t.Fatal("/proc has no VmRSS for the server")
	return 0
}

// TestCluster kills, adds, pauses and drains nodes while clients send to many channels. No
// acknowledged message may be lost.
func TestCluster(t *testing.T) {
	t.Parallel()
	channels, clients := 30, 10
	if testenv.IsSoak() {
		channels, clients = 200, 64
	}
	database := pgtest.URL(t)
	nodes := startCluster(t, database, 3)
	cluster := t // a node that a subtest starts must run until the whole test ends
	w := newWorkload(t, nodes[0], channels)
	w.interval = testenv.Size(25*time.Millisecond, 0)
	w.run(clients, nodes[0], nodes[1])
	w.awaitRecovery(time.Now())

	t.Run("kill", func(t *testing.T) {
		w.phase.Add(1)
		since := time.Now()
		nodes[2].crash()
		t.Logf("kill -9: every channel accepted a message again after %v", w.awaitRecovery(since))
	})
	t.Run("join", func(t *testing.T) {
		w.phase.Add(1)
		nodes[2] = joinCluster(cluster, database, nodes[:2])
		awaitMembers(t, nodes[0], 3)
		awaitMembers(t, nodes[2], 3)
		t.Logf("join: every channel accepted a message after %v", w.awaitRecovery(time.Now()))
	})
	t.Run("pause", func(t *testing.T) {
		w.phase.Add(1)
		since := time.Now()
		nodes[2].signal(syscall.SIGSTOP)
		t.Logf("pause: every channel accepted a message again after %v", w.awaitRecovery(since))
		pause(t.Context(), max(0, 8*time.Second-time.Since(since)))
		nodes[2].signal(syscall.SIGCONT)
		for _, n := range nodes {
			awaitMembers(t, n, 3)
		}
		w.awaitRecovery(time.Now())
	})
	t.Run("drain", func(t *testing.T) {
		w.phase.Add(1)
		failed := w.failed.Load()
		since := time.Now()
		if err := nodes[2].stop(); err != nil {
			t.Errorf("the drained node exited with %v", err)
		}
		t.Logf("drain: the process exited after %v, every channel accepted a message after %v", time.Since(since), w.awaitRecovery(since))
		if failedNow := w.failed.Load(); failedNow != failed {
			t.Errorf("%d sends through other nodes failed during the drain", failedNow-failed)
		}
	})
	w.stopClients()
	w.verify(nodes[0], database)
	expectCleanLogs(t, nodes...)
}
