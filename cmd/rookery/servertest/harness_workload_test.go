package servertest

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/cmd/load"
)

// workload sends messages from many clients and records which were acknowledged.
type workload struct {
	t        *testing.T
	owner    *load.Owner
	channels []string
	interval time.Duration // between the messages of a client; 0: as fast as the servers answer

	mu        sync.Mutex
	acked     map[string]string    // channel by message id
	lastAcked map[string]time.Time // time of the last acknowledged send, by channel
	phase     atomic.Int64         // number that the text of each message contains
	sent      atomic.Int64
	failed    atomic.Int64
	stop      context.CancelFunc
	clients   sync.WaitGroup
}

// newWorkload sets up a new instance with a community that has the given number of channels.
func newWorkload(t *testing.T, n *node, channels int) *workload {
	t.Helper()
	ctx := within(t)
	owner, err := n.api().Setup(ctx)
	if err != nil {
		t.Fatal(err)
	}
	w := &workload{t: t, owner: owner, acked: map[string]string{}, lastAcked: map[string]time.Time{}}
	w.channels = append(w.channels, owner.General)
	api := n.api().WithToken(owner.Token)
	for i := 1; i < channels; i++ {
		var c struct{ ID string }
		body := map[string]any{"name": fmt.Sprint("channel-", i), "communityId": owner.Community, "type": "TEXT", "isPrivate": false}
		if err := api.Call(ctx, "POST", "/api/channels", body, &c); err != nil {
			t.Fatal(err)
		}
		w.channels = append(w.channels, c.ID)
	}
	return w
}

// apis returns the owner's access to the REST API of each node.
func (w *workload) apis(nodes []*node) []load.API {
	var list []load.API
	for _, n := range nodes {
		list = append(list, n.api().WithToken(w.owner.Token))
	}
	return list
}

// run starts clients that send until stopClients. Client i connects to one of the nodes and sends to its share of
// the channels in turn. When its socket closes, it connects to the next node.
func (w *workload) run(clients int, nodes ...*node) {
	ctx, cancel := context.WithCancel(context.Background())
	w.stop = cancel
	w.t.Cleanup(w.stopClients)
	for i := range clients {
		w.clients.Add(1)
		go func() {
			defer w.clients.Done()
			w.runClient(ctx, i, clients, nodes)
		}()
	}
}

// stopClients stops the clients and waits for them.
func (w *workload) stopClients() {
	w.stop()
	w.clients.Wait()
}

func (w *workload) runClient(ctx context.Context, i, clients int, nodes []*node) {
	n := i // number of the next message; the client's numbers continue on its next socket
	for try := 0; ctx.Err() == nil; try++ {
		target := nodes[(i+try)%len(nodes)]
		s, err := load.Dial(ctx, target.addr, load.Options{Token: w.owner.Token})
		if err != nil {
			pause(ctx, 100*time.Millisecond)
			continue
		}
		n = w.sendUntilClosed(ctx, s, i, n, clients)
		s.Close()
	}
}

// sendUntilClosed sends to the client's channels in turn, starting with message n, until the socket closes.
// It returns the number of the next message.
func (w *workload) sendUntilClosed(ctx context.Context, s *load.Socket, i, n, clients int) int {
	for ; ctx.Err() == nil; n += clients {
		channel := w.channels[n%len(w.channels)]
		w.sent.Add(1)
		// The server may acknowledge this message after stopClients. Wait for the answer, because an acknowledged
		// message must be stored.
		try, cancel := context.WithTimeout(context.WithoutCancel(ctx), 40*time.Second)
		id, err := s.SendMessage(try, channel, fmt.Sprintf("phase %d client %d message %d", w.phase.Load(), i, n))
		cancel()
		if err != nil {
			w.failed.Add(1)
			return n + clients
		}
		w.mu.Lock()
		if _, repeated := w.acked[id]; repeated {
			w.t.Errorf("message %s was acknowledged twice", id)
		}
		w.acked[id] = channel
		w.lastAcked[channel] = time.Now()
		w.mu.Unlock()
		pause(ctx, w.interval)
	}
	return n
}

func (w *workload) ackedCount() int {
	w.mu.Lock()
	defer w.mu.Unlock()
	return len(w.acked)
}

// awaitProgress waits until n more sends are acknowledged.
func (w *workload) awaitProgress(n int) {
	w.t.Helper()
	want := w.ackedCount() + n
	await(w.t, fmt.Sprint(want, " sends are acknowledged"), func() bool { return w.ackedCount() >= want })
}

// awaitRecovery waits until every channel has acknowledged a send after the given time. It returns how long the
// last channel took.
func (w *workload) awaitRecovery(since time.Time) time.Duration {
	w.t.Helper()
	var last time.Time
	await(w.t, "every channel accepts messages", func() bool {
		w.mu.Lock()
		defer w.mu.Unlock()
		last = since
		for _, c := range w.channels {
			at := w.lastAcked[c]
			if !at.After(since) {
				return false
			}
			if at.After(last) {
				last = at
			}
		}
		return true
	})
	return last.Sub(since)
}

// verify fetches all messages. Every acknowledged message must be stored, no message may be stored twice,
// and the sequence numbers of each channel must have no gap.
func (w *workload) verify(n *node, databaseURL string) {
	w.t.Helper()
	ctx := within(w.t)
	var token string
	var err error
	// A node that owns no channel may learn only from this request that a restart of Postgres has closed its connections.
	await(w.t, n.addr+" reaches Postgres", func() bool {
		token, err = n.api().Login(ctx, "owner")
		return status(err) != http.StatusServiceUnavailable
	})
	if err != nil {
		w.t.Fatal(err)
	}
	found := map[string]int{}
	for _, c := range w.channels {
		history, err := n.api().WithToken(token).History(ctx, c)
		if err != nil {
			w.t.Fatal(err)
		}
		texts := map[string]string{}
		for _, m := range history {
			found[m.ID]++
			if other := texts[m.Text()]; other != "" {
				w.t.Errorf("%q is stored twice: %s and %s", m.Text(), other, m.ID)
			}
			texts[m.Text()] = m.ID
		}
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	for id, channel := range w.acked {
		if found[id] != 1 {
			w.t.Errorf("acknowledged message %s of channel %s is in the history %d times, want once", id, channel, found[id])
		}
	}
	w.verifySequence(ctx, databaseURL)
	w.t.Logf("%d sends, %d acknowledged, %d failed or unknown, %d stored", w.sent.Load(), len(w.acked), w.failed.Load(), len(found))
}

// verifySequence checks in the database that the sequence numbers of each channel have no gap.
func (w *workload) verifySequence(ctx context.Context, databaseURL string) {
	w.t.Helper()
	db, err := pgx.Connect(ctx, databaseURL)
	if err != nil {
		w.t.Fatal(err)
	}
	defer db.Close(ctx)
	rows, err := db.Query(ctx, `SELECT channel_id::text, count(*), min(seq), max(seq) FROM message
		WHERE channel_id IS NOT NULL GROUP BY 1 HAVING count(*) <> max(seq) OR min(seq) <> 1`)
	if err != nil {
		w.t.Fatal(err)
	}
	defer rows.Close()
	for rows.Next() {
		var channel string
		var count, lowest, highest int64
		if err := rows.Scan(&channel, &count, &lowest, &highest); err != nil {
			w.t.Fatal(err)
		}
		w.t.Errorf("channel %s has %d messages with numbers from %d to %d, want 1 to %d", channel, count, lowest, highest, count)
	}
	if err := rows.Err(); err != nil {
		w.t.Fatal(err)
	}
}

// listener is a client that records the messages it receives.
type listener struct {
	socket *load.Socket
	mu     sync.Mutex
	ids    map[string]int // how often each message was received
	texts  []string       // in the order of arrival
}

func newListener(t *testing.T, n *node, token string) *listener {
	t.Helper()
	l := &listener{ids: map[string]int{}}
	var err error
	l.socket, err = load.Dial(within(t), n.addr, load.Options{Token: token, OnEvent: l.receive})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(l.socket.Close)
	return l
}

func (l *listener) receive(name string, payload json.RawMessage) {
	if name != "newMessage" {
		return
	}
	var m struct{ Message load.Message }
	if json.Unmarshal(payload, &m) != nil {
		return
	}
	l.mu.Lock()
	l.ids[m.Message.ID]++
	l.texts = append(l.texts, m.Message.Text())
	l.mu.Unlock()
}

// textsWithPrefix returns the texts with a prefix that were received so far.
func (l *listener) textsWithPrefix(prefix string) []string {
	l.mu.Lock()
	defer l.mu.Unlock()
	var list []string
	for _, text := range l.texts {
		if strings.HasPrefix(text, prefix) {
			list = append(list, text)
		}
	}
	return list
}

// pause waits for a duration, or until the context ends.
func pause(ctx context.Context, d time.Duration) {
	t := time.NewTimer(d)
	defer t.Stop()
	select {
	case <-ctx.Done():
	case <-t.C:
	}
}
