package servertest

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// clientModules has the stock client libraries.
const clientModules = "cmd/rookery/servertest/testdata/client/node_modules"

// driver runs clients of the stock socket.io-client package in a Node.js process. Each has a name.
type driver struct {
	t  *testing.T
	in io.WriteCloser

	mu      sync.Mutex
	next    int
	replies map[int]chan reply
	events  map[string][]event
	changed chan struct{} // closed and replaced when an event arrives
}

type reply struct {
	ID    int
	OK    bool
	Error string
	Ack   json.RawMessage
	NoAck bool
}

type event struct {
	Sock  string
	Event string
	Args  []json.RawMessage
}

func startDriver(t *testing.T) *driver {
	t.Helper()
	in, out := startScript(t, "driver.js")
	d := &driver{t: t, in: in, replies: map[int]chan reply{}, events: map[string][]event{}, changed: make(chan struct{})}
	done := make(chan struct{})
	go d.read(out, done)
	t.Cleanup(func() {
		_ = in.Close()
		<-done
	})
	return d
}

// startScript runs a Node.js script of testdata/client. The script exits when its input is closed,
// at the latest at the end of the test.
func startScript(t *testing.T, name string) (in io.WriteCloser, out io.Reader) {
	t.Helper()
	cmd := exec.Command(testenv.Program(t, "node"), name)
	cmd.Dir = filepath.Dir(testenv.File(t, clientModules))
	cmd.SysProcAttr = endWithTests(syscall.SIGKILL)
	cmd.Stderr = os.Stderr
	in, err := cmd.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	if out, err = cmd.StdoutPipe(); err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = in.Close()
		_ = cmd.Wait()
	})
	return in, out
}

func (d *driver) read(out io.Reader, done chan<- struct{}) {
	defer close(done)
	lines := bufio.NewScanner(out)
	lines.Buffer(nil, 4<<20)
	for lines.Scan() {
		var line struct {
			reply
			event
		}
		if err := json.Unmarshal(lines.Bytes(), &line); err != nil {
			d.t.Errorf("driver printed %q: %v", lines.Text(), err)
			continue
		}
		d.mu.Lock()
		if line.Sock != "" {
			d.events[line.Sock] = append(d.events[line.Sock], line.event)
			close(d.changed)
			d.changed = make(chan struct{})
		} else if ch := d.replies[line.ID]; ch != nil {
			delete(d.replies, line.ID)
			ch <- line.reply
		}
		d.mu.Unlock()
	}
}

// do sends a command to the script and waits for its reply.
func (d *driver) do(cmd map[string]any) reply {
	d.t.Helper()
	ch := make(chan reply, 1)
	d.mu.Lock()
	d.next++
	cmd["id"] = d.next
	d.replies[d.next] = ch
	raw, err := json.Marshal(cmd)
	if err == nil {
		_, err = fmt.Fprintf(d.in, "%s\n", raw)
	}
	d.mu.Unlock()
	if err != nil {
		d.t.Fatal(err)
	}
	select {
	case r := <-ch:
		return r
	case <-time.After(2 * testTimeout): // the script waits at most testTimeout for an ack
		d.t.Fatalf("driver did not reply to %s", raw)
		return reply{}
	}
}

func (d *driver) connect(client string, n *node, token string) reply {
	d.t.Helper()
	return d.do(map[string]any{"op": "connect", "sock": client, "url": n.url(), "token": token})
}

// online connects a client, subscribes it and sets it online, as the stock client does when it
// starts.
func (d *driver) online(client string, n *node, token string) {
	d.t.Helper()
	if r := d.connect(client, n, token); !r.OK {
		d.t.Fatalf("%s did not connect: %s", client, r.Error)
	}
	d.emit(client, "subscribeAll", nil)
	if r := d.ask(client, "presenceOnline", map[string]any{"idle": false}); string(r.Ack) != `"ACK"` {
		d.t.Fatalf("presenceOnline got ack %s, want \"ACK\"", r.Ack)
	}
}

// emit sends an event without waiting for an ack.
func (d *driver) emit(client, name string, data any) {
	d.t.Helper()
	d.do(map[string]any{"op": "emit", "sock": client, "event": name, "data": data})
}

// ask sends an event and waits for its ack.
func (d *driver) ask(client, name string, data any) reply {
	d.t.Helper()
	return d.do(map[string]any{"op": "emit", "sock": client, "event": name, "data": data, "ack": testTimeout.Milliseconds()})
}

// expectNoAck sends an event that must get no ack. Only a timeout can show that. The timeout is short, because
// callers then wait for the exception event that the server sends instead.
func (d *driver) expectNoAck(client, name string, data any) {
	d.t.Helper()
	r := d.do(map[string]any{"op": "emit", "sock": client, "event": name, "data": data, "ack": 300})
	if !r.NoAck {
		d.t.Errorf("%s got ack %s, want none", name, r.Ack)
	}
}

func (d *driver) close(client string) {
	d.t.Helper()
	d.do(map[string]any{"op": "close", "sock": client})
}

// received returns the events with this name that a client has received so far.
func (d *driver) received(client, name string) []event {
	d.mu.Lock()
	defer d.mu.Unlock()
	var list []event
	for _, e := range d.events[client] {
		if e.Event == name {
			list = append(list, e)
		}
	}
	return list
}

// expect waits until a client has received n events with this name, and returns them. More than n
// fail the test.
func (d *driver) expect(client, name string, n int) []event {
	d.t.Helper()
	deadline := time.After(testTimeout)
	for {
		d.mu.Lock()
		changed := d.changed
		d.mu.Unlock()
		if list := d.received(client, name); len(list) >= n {
			if len(list) > n {
				d.t.Errorf("%s received %d %s, want %d: %s", client, len(list), name, n, list)
			}
			return list
		}
		select {
		case <-changed:
		case <-deadline:
			d.t.Fatalf("%s received %d %s before the deadline, want %d", client, len(d.received(client, name)), name, n)
		}
	}
}

// arg decodes the first argument of an event.
func (e event) arg(t *testing.T, into any) {
	t.Helper()
	if len(e.Args) == 0 {
		t.Fatalf("%s has no argument", e.Event)
	}
	if err := json.Unmarshal(e.Args[0], into); err != nil {
		t.Fatalf("%s: %v", e.Event, err)
	}
}
