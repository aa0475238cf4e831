package servertest

import (
	"context"
	"fmt"
	"math/rand/v2"
	"sync/atomic"
	"time"
)

// loss is a way in which a user loses the permission to send and read messages.
type loss string

const (
	lossByBan     loss = "ban"
	lossByKick    loss = "kick"
	lossByLogout  loss = "logout"
	lossOfChannel loss = "removal from the private channel"
)

// victim is a member who is connected to every node with both protocols, and who goes on trying after a loss.
type victim struct {
	*pinnedUser
	id           string
	loss         loss
	native       *nativeFleet
	ctx          context.Context
	cancel       context.CancelFunc
	answered     chan struct{} // closed when the loss is confirmed, or can't be anymore
	confirmation atomic.Pointer[moment]
}

// moment is a point in a history. Requests with higher numbers have begun after it.
type moment struct {
	attempt  int
	numbered map[string]int // by channel
}

// precedes reports whether the send of a message began after the moment.
func (m *moment) precedes(message channelMessage) bool {
	var n int
	if _, err := fmt.Sscanf(message.text, attemptText, &n); err == nil {
		return n > m.attempt
	}
	_, err := fmt.Sscanf(message.text, numberedText, &n)
	return err == nil && n > m.numbered[message.channel]
}

// newVictim registers a member, who then uses every node successfully. So all of them have the member in their caches.
func (h *history) newVictim(l loss) *victim {
	h.t.Helper()
	name := fmt.Sprint("victim", len(h.victims))
	id, token, err := h.nodes[0].api().Register(within(h.t), name, h.owner.Invite)
	if err != nil {
		h.t.Fatal(err)
	}
	channels := h.channels[:len(h.channels)-1]
	if l == lossOfChannel {
		channels = []string{h.private}
		h.mustCall("POST", "/api/channel-membership", map[string]any{"userId": id, "channelId": h.private}, nil)
	}
	v := &victim{id: id, loss: l, native: newNativeFleet(h.t), answered: make(chan struct{})}
	v.ctx, v.cancel = context.WithCancel(h.t.Context())
	v.pinnedUser = h.pin(v.ctx, fmt.Sprintf("%s (%s)", name, l), token, channels)
	v.native.start(len(h.nodes), h.nodes, []string{token})
	await(h.t, v.name+" sends and receives", func() bool {
		return h.try(v.pinnedUser, h.hosts, channels[:1], sendByREST, sendBySocket, readByREST) && len(v.deliveries()) > 0
	})
	h.victims = append(h.victims, v)
	return v
}

// revoke requests the victim's loss through a node, in the background. Once it is confirmed, the victim keeps trying all nodes.
func (h *history) revoke(v *victim, via host) {
	h.background.Go(func() {
		elapsed := stopwatch(h.t, "the request through "+via.String())
		err := h.requestLoss(v, via)
		if err != nil {
			elapsed(fmt.Sprintf("%s is not confirmed: %v", v.name, err))
			close(v.answered)
			return
		}
		v.confirmation.Store(&moment{len(h.attemptsSoFar()) - 1, h.senders.begun()})
		elapsed(v.name + " is confirmed")
		close(v.answered)
		for channels := v.channels; v.ctx.Err() == nil; pause(v.ctx, time.Second) {
			h.challenge(v, channels)
			channels = v.channels[rand.N(len(v.channels)):][:1]
		}
	})
}

// requestLoss repeats the request, through one node after the other, until one confirms or refuses it. A request that failed
// may have taken effect, so the next one may be refused.
func (h *history) requestLoss(v *victim, via host) error {
	method, path, token := "POST", "/api/moderation/"+string(v.loss)+"/"+h.owner.Community+"/"+v.id, h.owner.Token
	switch v.loss {
	case lossByLogout:
		path, token = "/api/auth/logout", v.token
	case lossOfChannel:
		method, path = "DELETE", "/api/channel-membership/channel/"+h.private+"/user/"+v.id
	default:
	}
	for node := int(via); ; node++ {
		err := h.nodes[node%len(h.nodes)].api().WithToken(token).Call(v.ctx, method, path, struct{}{}, nil)
		if err == nil || status(err)/100 == 4 || v.ctx.Err() != nil {
			return err
		}
		pause(v.ctx, 100*time.Millisecond)
	}
}

// challenge has the victim send and read through every node, while the owner sends messages that the victim must not receive.
func (h *history) challenge(v *victim, channels []string) {
	h.background.Go(func() { h.try(v.pinnedUser, h.hosts, channels, sendByREST, sendBySocket, readByREST) })
	h.background.Go(func() { h.try(h.witness, h.hosts, channels[:1], sendByREST) })
}

// awaitAnswer reports whether the loss was confirmed.
func (h *history) awaitAnswer(v *victim) bool {
	h.t.Helper()
	select {
	case <-v.answered:
	case <-within(h.t).Done():
		h.t.Fatalf("no node has confirmed or refused the request for %s", v.name)
	}
	return v.confirmation.Load() != nil
}

// dismiss gives victims a last try on a cluster that has recovered, and disconnects them.
func (h *history) dismiss(victims ...*victim) {
	h.t.Helper()
	for _, v := range victims {
		if !h.awaitAnswer(v) {
			continue
		}
		if v.loss != lossByLogout {
			await(h.t, v.name+" reconnects to all nodes", v.isConnected)
		}
		h.challenge(v, v.channels)
	}
	h.awaitDelivery()
	for _, v := range victims {
		v.cancel()
		v.native.stop()
	}
}
