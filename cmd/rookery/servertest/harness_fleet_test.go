package servertest

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"net/http"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/cmd/load"
)

// messageRun has the numbers of the messages that a client received from a channel, in order. A new
// session or a gap starts a new run.
type messageRun struct {
	channel string
	numbers []int
}

// UnmarshalJSON reads [channel, number, ...].
func (r *messageRun) UnmarshalJSON(b []byte) error {
	var list []any
	if err := json.Unmarshal(b, &list); err != nil {
		return err
	}
	for i, v := range list {
		switch v := v.(type) {
		case string:
			r.channel = v
		case float64:
			r.numbers = append(r.numbers, int(v))
		default:
			return fmt.Errorf("item %d of a run is a %T, want a string or a number", i, v)
		}
	}
	return nil
}

// clientReport is what one client of a fleet received.
type clientReport struct {
	Recovered int // resumed sessions
	Fresh     int // new sessions after the first
	Runs      []messageRun
}

// fleet is a large number of clients of one protocol. cut disconnects some of them.
type fleet interface {
	start(count int, nodes []*node, tokens []string)
	cut(from, to int)
	// state returns how many clients are connected, how many sessions they have resumed and started
	// anew so far, and the last number that each client received by channel.
	state() (connected, recovered, fresh int, last []map[string]int)
	report() []clientReport
}

// stockFleet runs its clients, of the stock socket.io-client package, in a Node.js process.
type stockFleet struct {
	t   *testing.T
	mu  sync.Mutex
	in  io.Writer
	out *bufio.Reader
}

func newStockFleet(t *testing.T) *stockFleet {
	t.Helper()
	in, out := startScript(t, "fleet.js")
	return &stockFleet{t: t, in: in, out: bufio.NewReader(out)}
}

// do sends a command to the script and decodes its reply.
func (f *stockFleet) do(cmd map[string]any, into any) {
	f.t.Helper()
	f.mu.Lock()
	defer f.mu.Unlock()
	raw, err := json.Marshal(cmd)
	if err == nil {
		_, err = fmt.Fprintf(f.in, "%s\n", raw)
	}
	if err != nil {
		f.t.Fatal(err)
	}
	line, err := f.out.ReadBytes('\n')
	if err == nil {
		err = json.Unmarshal(line, into)
	}
	if err != nil {
		f.t.Fatalf("%s: %v", cmd["op"], err)
	}
}

func (f *stockFleet) start(count int, nodes []*node, tokens []string) {
	f.t.Helper()
	urls := make([]string, len(nodes))
	for i, n := range nodes {
		urls[i] = n.url()
	}
	f.do(map[string]any{"op": "start", "count": count, "urls": urls, "tokens": tokens}, &struct{}{})
}

func (f *stockFleet) cut(from, to int) {
	f.t.Helper()
	f.do(map[string]any{"op": "cut", "from": from, "to": to}, &struct{}{})
}

func (f *stockFleet) state() (connected, recovered, fresh int, last []map[string]int) {
	f.t.Helper()
	var s struct {
		Connected, Recovered, Fresh int
		Last                        []map[string]int
	}
	f.do(map[string]any{"op": "state"}, &s)
	return s.Connected, s.Recovered, s.Fresh, s.Last
}

func (f *stockFleet) report() []clientReport {
	f.t.Helper()
	var r struct{ Clients []clientReport }
	f.do(map[string]any{"op": "report"}, &r)
	return r.Clients
}

// numberedSenders sends messages to several channels until stopAndWait. The messages of a channel have
// consecutive numbers. A failed message is not repeated, because it may have been stored; the next one
// goes to the next node.
type numberedSenders struct {
	t          *testing.T
	nodes      []load.API
	mu         sync.Mutex
	acked      map[string]map[int]bool // message numbers by channel
	lastNumber map[string]int
	detours    map[string]int // by how many nodes the sender of a channel has moved on
	failures   []error
	stop       context.CancelFunc
	all        sync.WaitGroup
}

func startNumberedSenders(t *testing.T, nodes []load.API, channels []string, every time.Duration) *numberedSenders {
	t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	senders := &numberedSenders{t: t, nodes: nodes, acked: map[string]map[int]bool{}, lastNumber: map[string]int{}, detours: map[string]int{}, stop: cancel}
	for _, c := range channels {
		senders.acked[c] = map[int]bool{}
	}
	for i, c := range channels {
		senders.all.Go(func() { senders.run(ctx, i, c, every) })
	}
	t.Cleanup(senders.stopAndWait)
	return senders
}

func (s *numberedSenders) stopAndWait() {
	s.stop()
	s.all.Wait()
}

// run sends to a channel, first through the given node, and after each failed send through the next one.
func (s *numberedSenders) run(ctx context.Context, node int, channel string, every time.Duration) {
	pause(ctx, rand.N(every)) // so that the senders do not all send at once
	for ctx.Err() == nil {
		s.mu.Lock()
		s.lastNumber[channel]++
		n, api := s.lastNumber[channel], s.nodes[(node+s.detours[channel])%len(s.nodes)]
		s.mu.Unlock()
		if err := s.send(ctx, api, channel, n); err != nil {
			s.mu.Lock()
			s.detours[channel]++
			s.mu.Unlock()
		}
		pause(ctx, every)
	}
}

// spread returns each sender to its first node.
func (s *numberedSenders) spread() {
	s.mu.Lock()
	defer s.mu.Unlock()
	clear(s.detours)
}

// begun returns the number of the last send that has begun, by channel.
func (s *numberedSenders) begun() map[string]int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return maps.Clone(s.lastNumber)
}

// withoutIdle opens a connection for each request. A request can cross the end of an idle connection, which no server can
// prevent. Browsers repeat it then, but Go's client does not.
var withoutIdle = &http.Client{Transport: &http.Transport{DisableKeepAlives: true}}

const numberedText = "#%d of the channel"

func (s *numberedSenders) send(ctx context.Context, api load.API, channel string, n int) error {
	api.HTTP = withoutIdle
	sendCtx, cancel := context.WithTimeout(context.WithoutCancel(ctx), testTimeout)
	defer cancel()
	err := api.Call(sendCtx, "POST", "/api/messages", load.MessageBody(channel, fmt.Sprintf(numberedText, n)), nil)
	s.mu.Lock()
	defer s.mu.Unlock()
	if err != nil {
		s.failures = append(s.failures, err)
		return err
	}
	s.acked[channel][n] = true
	return nil
}

// counts returns how many sends were acknowledged, and the errors of the failed sends.
func (s *numberedSenders) counts() (acked int, failures []error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, numbers := range s.acked {
		acked += len(numbers)
	}
	return acked, slices.Clone(s.failures)
}

// awaitProgress waits until every channel has acknowledged n more messages.
func (s *numberedSenders) awaitProgress(n int) {
	s.t.Helper()
	s.mu.Lock()
	before := map[string]int{}
	for c, numbers := range s.acked {
		before[c] = len(numbers)
	}
	s.mu.Unlock()
	await(s.t, "every channel accepts messages", func() bool {
		s.mu.Lock()
		defer s.mu.Unlock()
		for c, numbers := range s.acked {
			if len(numbers) < before[c]+n {
				return false
			}
		}
		return true
	})
}

// sendFinal stops the senders and sends one more message to each channel. It returns the numbers of
// these messages, which all clients must receive.
func (s *numberedSenders) sendFinal(api load.API) map[string]int {
	s.t.Helper()
	s.stopAndWait()
	final := s.begun()
	for c := range final {
		final[c]++
		await(s.t, "the server accepts the last message", func() bool {
			if s.send(context.Background(), api, c, final[c]) == nil {
				return true
			}
			final[c]++
			return false
		})
	}
	return final
}

// deliveryFaults counts acknowledged messages that are missing in a run, messages that came twice, and
// messages that came after a later one.
type deliveryFaults struct {
	lost, doubled, reordered int
	exampleLost              string
}

// addFaults adds the faults of a run, if it belongs to a channel of these senders.
func (s *numberedSenders) addFaults(r messageRun, f *deliveryFaults) {
	if s.acked[r.channel] == nil {
		return
	}
	received, highest := map[int]bool{}, 0
	for _, n := range r.numbers {
		switch {
		case received[n]:
			f.doubled++
		case n < highest:
			f.reordered++
		}
		received[n] = true
		highest = max(highest, n)
	}
	if len(r.numbers) == 0 {
		return
	}
	for n := r.numbers[0]; n <= highest; n++ {
		if s.acked[r.channel][n] && !received[n] {
			f.lost++
			f.exampleLost = fmt.Sprintf("number %d of channel %s, in a session with %d to %d", n, r.channel, r.numbers[0], highest)
		}
	}
}
