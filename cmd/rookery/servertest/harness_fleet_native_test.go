package servertest

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"net"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/gobwas/ws"
	"github.com/gobwas/ws/wsutil"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/protocol/rookeryws"
)

// nativeFleet runs many clients of the native protocol in this process. They acknowledge events,
// resume their sessions, and check the sequence numbers.
type nativeFleet struct {
	t       *testing.T
	clients []*nativeFleetClient
	nodes   []*node
	all     sync.WaitGroup
	cancel  context.CancelFunc
}

type nativeFleetClient struct {
	fleet    *nativeFleet
	token    string
	nextNode int

	mu         sync.Mutex
	conn       net.Conn
	connected  bool
	session    string
	lastEvent  int64
	lastAck    int64
	positions  map[string]streamPosition
	currentRun map[string]int // index of the current run in report.Runs, by channel
	received   map[string]runPosition
	report     clientReport
	problems   []string
}

func newNativeFleet(t *testing.T) *nativeFleet {
	t.Helper()
	f := &nativeFleet{t: t}
	t.Cleanup(f.stop)
	return f
}

func (f *nativeFleet) stop() {
	if f.cancel != nil {
		f.cancel()
		f.all.Wait()
	}
}

func (f *nativeFleet) start(count int, nodes []*node, tokens []string) {
	f.t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	f.cancel, f.nodes = cancel, nodes
	for i := range count {
		c := &nativeFleetClient{fleet: f, token: tokens[i%len(tokens)], nextNode: i, positions: map[string]streamPosition{}, currentRun: map[string]int{}, received: map[string]runPosition{}}
		c.report.Fresh = -1 // the first session of a client does not count
		f.clients = append(f.clients, c)
		f.all.Go(func() { c.run(ctx) })
	}
	await(f.t, "all native clients connect", func() bool {
		connected, _, _, _ := f.state()
		return connected == count
	})
}

func (f *nativeFleet) cut(from, to int) {
	for _, c := range f.clients[from:to] {
		c.mu.Lock()
		if c.conn != nil {
			_ = c.conn.Close()
			c.connected = false
		}
		c.mu.Unlock()
	}
}

func (f *nativeFleet) state() (connected, recovered, fresh int, last []map[string]int) {
	for _, c := range f.clients {
		c.mu.Lock()
		if c.connected {
			connected++
		}
		recovered += c.report.Recovered
		fresh += c.report.Fresh
		numbers := map[string]int{}
		for channel, run := range c.currentRun {
			if list := c.report.Runs[run].numbers; len(list) > 0 {
				numbers[channel] = list[len(list)-1]
			}
		}
		last = append(last, numbers)
		c.mu.Unlock()
	}
	return connected, recovered, fresh, last
}

func (f *nativeFleet) report() []clientReport {
	f.t.Helper()
	var list []clientReport
	for _, c := range f.clients {
		c.mu.Lock()
		list = append(list, c.report)
		for _, b := range c.problems {
			f.t.Error(b)
		}
		c.mu.Unlock()
	}
	return list
}

// run connects to one node after the other until the context ends.
func (c *nativeFleetClient) run(ctx context.Context) {
	for ctx.Err() == nil {
		c.connectOnce(ctx)
		c.mu.Lock()
		c.connected, c.conn = false, nil
		c.mu.Unlock()
		c.nextNode++
		pause(ctx, 100*time.Millisecond+rand.N(400*time.Millisecond))
	}
}

// connectOnce connects to the next node, resumes the session, and handles events until the
// connection ends.
func (c *nativeFleetClient) connectOnce(ctx context.Context) {
	dialCtx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	node := c.fleet.nodes[c.nextNode%len(c.fleet.nodes)]
	offered := bothVersions[c.nextNode%2:] // so sessions also resume in the other version
	conn, buffered, _, err := ws.Dialer{Protocols: offered}.Dial(dialCtx, "ws://"+node.addr+"/ws")
	if err != nil {
		return
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
	if buffered != nil {
		ws.PutReader(buffered)
	}
	c.mu.Lock()
	c.conn = conn
	hello := map[string]any{"token": c.token}
	if c.session != "" {
		hello["resume"] = map[string]any{"session": c.session, "n": c.lastEvent, "at": maps.Clone(c.positions)}
	}
	raw, err := json.Marshal(map[string]any{"op": "hello", "d": hello})
	c.mu.Unlock()
	if err != nil || wsutil.WriteClientText(conn, raw) != nil {
		return
	}
	for {
		raw, _, err := wsutil.ReadServerData(conn)
		if err != nil {
			return
		}
		var f frame
		if text, err := rookeryws.Expand(raw); err != nil || json.Unmarshal(text, &f) != nil {
			c.fail("received %s, which is not a frame", raw)
			return
		}
		if ack := c.handle(f); ack > 0 {
			if wsutil.WriteClientText(conn, fmt.Appendf(nil, `{"op":"ack","n":%d}`, ack)) != nil {
				return
			}
		}
	}
}

func (c *nativeFleetClient) fail(format string, args ...any) {
	c.mu.Lock()
	c.problems = append(c.problems, fmt.Sprintf(format, args...))
	c.mu.Unlock()
}

// handle processes a frame. It returns the sequence number to acknowledge, or 0.
func (c *nativeFleetClient) handle(f frame) (ack int64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	switch f.Ev {
	case "ready", "resumed":
		var d struct{ Session string }
		if err := json.Unmarshal(f.D, &d); err != nil {
			c.problems = append(c.problems, err.Error())
		}
		c.connected, c.session = true, d.Session
		if f.Ev == "resumed" {
			c.report.Recovered++
			return 0
		}
		c.report.Fresh++
		c.lastEvent, c.lastAck, c.currentRun = 0, 0, map[string]int{}
		return 0
	case "reset":
		c.positions = map[string]streamPosition{}
		return 0
	}
	if f.N == 0 {
		return 0
	}
	if f.N != c.lastEvent+1 {
		c.problems = append(c.problems, fmt.Sprintf("received event %d after event %d", f.N, c.lastEvent))
	}
	c.lastEvent = f.N
	if f.Ep != 0 {
		c.positions[f.Ch] = c.positions[f.Ch].after(f)
	}
	if f.Ev == "gap" {
		var d struct{ Messages []string }
		if err := json.Unmarshal(f.D, &d); err != nil {
			c.problems = append(c.problems, err.Error())
		}
		for _, stream := range d.Messages { // a real client would fetch the missed messages, so a new run begins
			delete(c.currentRun, strings.TrimPrefix(stream, "channel:"))
		}
	}
	switch f.Ev {
	case "newMessage":
		c.addMessage(f)
	case "deleteMessage":
		c.removeMessage(f)
	}
	if c.lastEvent-c.lastAck < 50 {
		return 0
	}
	c.lastAck = c.lastEvent
	return c.lastEvent
}

// streamPosition is a client's position in a stream: the epoch and number of the last event, the last
// revision, and the epoch of that revision.
type streamPosition [4]int64

// after returns the position after an event of the stream.
func (p streamPosition) after(f frame) streamPosition {
	if f.Seq != 0 {
		p[0], p[1] = f.Ep, f.Seq
	}
	if p[3] != f.Ep {
		p[2], p[3] = 0, f.Ep
	}
	p[2] = max(p[2], f.Rev)
	return p
}

// addMessage adds a numbered message to the current run of its channel.
func (c *nativeFleetClient) addMessage(f frame) {
	var m struct{ Message load.Message }
	var n int
	if json.Unmarshal(f.D, &m) != nil || !strings.HasPrefix(m.Message.Text(), "#") {
		return
	}
	if _, err := fmt.Sscanf(m.Message.Text(), "#%d", &n); err != nil {
		return
	}
	channel := strings.TrimPrefix(f.Ch, "channel:")
	run, ok := c.currentRun[channel]
	if !ok {
		run = len(c.report.Runs)
		c.currentRun[channel] = run
		c.report.Runs = append(c.report.Runs, messageRun{channel: channel})
	}
	c.report.Runs[run].numbers = append(c.report.Runs[run].numbers, n)
	c.received[m.Message.ID] = runPosition{run, n}
}

// runPosition is the index of a run and the number of a message in it.
type runPosition struct{ run, n int }

// removeMessage removes a message that a node published but did not store before it failed.
func (c *nativeFleetClient) removeMessage(f frame) {
	var d struct{ MessageID string }
	if json.Unmarshal(f.D, &d) != nil {
		return
	}
	if position, ok := c.received[d.MessageID]; ok {
		run := &c.report.Runs[position.run]
		i := slices.Index(run.numbers, position.n)
		run.numbers = slices.Delete(run.numbers, i, i+1)
		delete(c.received, d.MessageID) // several nodes may send the event
	}
}
