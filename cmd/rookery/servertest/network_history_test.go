package servertest

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/rookery-chat/rookery/cmd/load"
)

// history runs clients on a cluster during its faults, and records what they send and receive. violations checks the record.
//
// Numbered senders and the fleets behave like real clients: they move to the next node after a failure. Pinned users stay
// with each node, to find out what a node does that should not serve them.
type history struct {
	*workload
	hosts      []host
	nodes      []*node
	directURL  string
	private    string // the last of the channels
	senders    *numberedSenders
	receivers  *resumeTest
	witness    *pinnedUser // the owner
	victims    []*victim
	background sync.WaitGroup

	attemptsMu sync.Mutex
	attempts   []*attempt // by number
}

// attempt is a request of a pinned user.
type attempt struct {
	user      *pinnedUser
	node      host
	channel   string
	way       way
	succeeded atomic.Bool
}

type way string

const (
	sendByREST   way = "send by REST"
	sendBySocket way = "send by socket"
	readByREST   way = "read by REST"
)

const attemptText = "attempt %d"

const sendInterval = 400 * time.Millisecond // of each numbered sender

// attemptTimeout is short, because a socket doesn't acknowledge a message that it refuses.
const attemptTimeout = 2 * time.Second

// recordHistory sets up the server, and starts the clients.
func (nw *network) recordHistory() *history {
	t, nodes := nw.t, nw.nodes
	t.Helper()
	h := &history{workload: newWorkload(t, nodes[0], 2*len(nodes)+1), hosts: nw.hosts, nodes: nodes, directURL: nw.directURL}
	t.Cleanup(h.background.Wait)
	var private struct{ ID string }
	h.mustCall("POST", "/api/channels", map[string]any{"name": "private", "communityId": h.owner.Community, "type": "TEXT", "isPrivate": true}, &private)
	h.private, h.channels = private.ID, append(h.channels, private.ID)
	h.receivers = &resumeTest{map[string]fleet{"stock": newStockFleet(t), "native": newNativeFleet(t)}, len(nodes)}
	for _, f := range h.receivers.fleets {
		f.start(len(nodes), nodes, []string{h.owner.Token})
	}
	h.witness = h.pin(t.Context(), "the owner", h.owner.Token, h.channels)
	h.senders = startNumberedSenders(t, h.apis(nodes), h.channels, sendInterval)
	h.awaitDelivery()
	return h
}

// mustCall sends a request of the owner to the first node.
func (h *history) mustCall(method, path string, body, reply any) {
	h.t.Helper()
	if err := h.apis(h.nodes)[0].Call(within(h.t), method, path, body, reply); err != nil {
		h.t.Fatal(err)
	}
}

// pinnedUser has a Socket.IO client on every node. Each client reconnects only to its own node.
type pinnedUser struct {
	name, token string
	channels    []string                      // that the user tries to use
	sockets     []atomic.Pointer[load.Socket] // by node; nil while disconnected

	mu       sync.Mutex
	received []delivery
}

// delivery is a message that a pinned user has received.
type delivery struct {
	node host
	channelMessage
}

type channelMessage struct{ channel, text string }

// pin connects a user to all nodes until the context ends.
func (h *history) pin(ctx context.Context, name, token string, channels []string) *pinnedUser {
	h.t.Helper()
	u := &pinnedUser{name: name, token: token, channels: channels, sockets: make([]atomic.Pointer[load.Socket], len(h.nodes))}
	for i, n := range h.nodes {
		addr := n.addr
		h.background.Go(func() { u.stayConnected(ctx, host(i), addr) })
	}
	await(h.t, name+" connects to all nodes", u.isConnected)
	return u
}

func (u *pinnedUser) stayConnected(ctx context.Context, node host, addr string) {
	options := load.Options{Token: u.token, OnEvent: func(name string, payload json.RawMessage) {
		var e struct {
			Message struct {
				load.Message
				ChannelID string
			}
		}
		if name == "newMessage" && json.Unmarshal(payload, &e) == nil {
			u.mu.Lock()
			defer u.mu.Unlock()
			u.received = append(u.received, delivery{node, channelMessage{e.Message.ChannelID, e.Message.Text()}})
		}
	}}
	for ; ctx.Err() == nil; pause(ctx, 300*time.Millisecond) {
		socket, err := load.Dial(ctx, addr, options)
		if err != nil {
			continue
		}
		u.sockets[node].Store(socket)
		stop := context.AfterFunc(ctx, socket.Close)
		options.Resume = socket.Session() // waits for the end of the connection
		stop()
		u.sockets[node].Store(nil)
	}
}

func (u *pinnedUser) isConnected() bool {
	for i := range u.sockets {
		if u.sockets[i].Load() == nil {
			return false
		}
	}
	return true
}

func (u *pinnedUser) deliveries() []delivery {
	u.mu.Lock()
	defer u.mu.Unlock()
	return slices.Clip(u.received)
}

// try makes an attempt for each combination of node, channel and way, all at once. It reports whether all have succeeded.
func (h *history) try(u *pinnedUser, nodes []host, channels []string, ways ...way) bool {
	var all sync.WaitGroup
	var failed atomic.Bool
	for _, node := range nodes {
		for _, channel := range channels {
			for _, way := range ways {
				all.Go(func() {
					if h.perform(&attempt{user: u, node: node, channel: channel, way: way}) != nil {
						failed.Store(true)
					}
				})
			}
		}
	}
	all.Wait()
	return !failed.Load()
}

func (h *history) perform(a *attempt) (err error) {
	h.attemptsMu.Lock()
	text := fmt.Sprintf(attemptText, len(h.attempts))
	h.attempts = append(h.attempts, a)
	h.attemptsMu.Unlock()
	ctx, cancel := context.WithTimeout(h.t.Context(), attemptTimeout)
	defer cancel()
	api := h.nodes[a.node].api().WithToken(a.user.token)
	switch socket := a.user.sockets[a.node].Load(); {
	case a.way == sendByREST:
		err = api.Call(ctx, "POST", "/api/messages", load.MessageBody(a.channel, text), nil)
	case a.way == readByREST:
		err = api.Call(ctx, "GET", "/api/messages/channel/"+a.channel+"?limit=1", nil, nil)
	case socket == nil:
		err = load.ErrClosed
	default:
		_, err = socket.SendMessage(ctx, a.channel, text)
	}
	a.succeeded.Store(err == nil)
	return err
}

// attemptsSoFar returns the attempts that have begun.
func (h *history) attemptsSoFar() []*attempt {
	h.attemptsMu.Lock()
	defer h.attemptsMu.Unlock()
	return slices.Clip(h.attempts)
}

// serves reports whether each of these nodes accepts a message for every channel, and delivers those of all these nodes.
func (h *history) serves(nodes []host) bool {
	first, earlier := len(h.attemptsSoFar()), len(h.witness.deliveries())
	if !h.try(h.witness, nodes, h.channels, sendByREST) {
		pause(h.t.Context(), 200*time.Millisecond) // callers repeat this, and most of its messages may succeed
		return false
	}
	var wanted []delivery
	for i, a := range h.attemptsSoFar()[first:] {
		if a.user == h.witness && a.succeeded.Load() {
			for _, node := range nodes {
				wanted = append(wanted, delivery{node, channelMessage{a.channel, fmt.Sprintf(attemptText, first+i)}})
			}
		}
	}
	// A client that is just reconnecting misses them.
	for deadline := time.Now().Add(attemptTimeout); len(wanted) > 0 && time.Now().Before(deadline); pause(h.t.Context(), 20*time.Millisecond) {
		received := h.witness.deliveries()[earlier:]
		wanted = slices.DeleteFunc(wanted, func(d delivery) bool { return slices.Contains(received, d) })
	}
	return len(wanted) == 0
}

func (h *history) awaitService(nodes []host) {
	h.t.Helper()
	await(h.t, fmt.Sprint(nodes, " serve every channel"), func() bool { return h.serves(nodes) })
}

// awaitDelivery waits until all clients of the fleets have received a new message from every channel.
func (h *history) awaitDelivery() {
	h.t.Helper()
	before := h.senders.begun()
	for name, f := range h.receivers.fleets {
		await(h.t, "all "+name+" clients receive new messages", func() bool {
			_, _, _, clients := f.state()
			return !slices.ContainsFunc(clients, func(last map[string]int) bool {
				return slices.ContainsFunc(h.channels, func(c string) bool { return last[c] <= before[c] })
			})
		})
	}
}
