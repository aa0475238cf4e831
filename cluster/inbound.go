package cluster

import (
	"context"
	"encoding/binary"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/rookery-chat/rookery/protocol/wirepb"
)

// inboundEndpoint receives everything that other nodes send. It implements actor.Process. Its methods run on the
// goroutine that reads the connection and must not block. So they leave the decoding to the receiving actor.
type inboundEndpoint struct{ node *Node }

// SendUserMessage receives a message. If the target has a request id, the message answers an ask of this node.
func (e *inboundEndpoint) SendUserMessage(target *actor.PID, message any) {
	_, content, sender := actor.UnwrapEnvelope(message)
	env, isEnvelope := content.(*wirepb.Envelope)
	if isEnvelope {
		e.node.counters.fromPeers.envelopes.Add(1)
	}
	switch {
	case env.GetType() == signalBundle:
		e.handleBundle(env)
	case isEnvelope:
		e.receive(env, target.GetRequestId(), sender, false /* canWait */)
	case target.GetRequestId() != 0:
		e.handleAnswer(target.RequestId, nil)
	default:
		e.node.log.Error("a message that this package did not send was dropped", "type", fmt.Sprintf("%T", content))
	}
}

func (e *inboundEndpoint) SendSystemMessage(*actor.PID, any) {}
func (e *inboundEndpoint) Stop(*actor.PID)                   {}

func (e *inboundEndpoint) receive(env *wirepb.Envelope, answers uint32, sender *actor.PID, canWait bool) {
	e.node.counters.fromPeers.add(env)
	if answers != 0 {
		e.handleAnswer(answers, env)
	} else {
		e.handleMessage(env, sender, canWait)
	}
}

// handleAnswer passes an answer to the pending ask. env is nil if remoting could not connect to the other node and
// answered with a DeadLetterResponse.
func (e *inboundEndpoint) handleAnswer(request uint32, env *wirepb.Envelope) {
	pending := e.node.pendingAsks
	if env == nil {
		pending.answer(request, askResult{status: statusLost})
	} else if failure := slices.Index(statusSignals, env.Type); failure > 0 { // for example, "!full" is at index statusFull
		pending.answer(request, askResult{status: status(failure)})
	} else {
		pending.answer(request, askResult{encodedReply: env})
	}
}

// handleMessage delivers a message to its actor, or handles a signal. sender is nil if no answer is expected.
func (e *inboundEndpoint) handleMessage(env *wirepb.Envelope, sender *actor.PID, canWait bool) {
	n := e.node
	if env.Node != n.topology.Load().self().idHash { // the message is for a former node that had the same address
		n.sendAnswer(sender, askResult{status: statusNotHere})
		return
	}
	if strings.HasPrefix(env.Type, "!") { // only signal names begin with "!"
		e.handleSignal(env, sender)
		return
	}
	if env.Kind != "" && env.Id == "" { // a kind without an id addresses all activations of that kind
		n.activations.sendToAll(env.Kind, env)
		return
	}
	if env.Tally != 0 { // both nodes count messages to named actors, to detect losses; Tally selects the counter
		n.lossDetector.received.counter(env.Tally).Add(1)
	}
	target := actorKey{env.Kind, env.Id}
	if sender == nil {
		n.deliverOrDrop(target, env)
		return
	}
	ask := &receivedAsk{message: env, remoteAsker: sender, canWait: canWait}
	if isNew := n.askFilter.recordReceived(ask); !isNew {
		return // a duplicate; the answer to the original ask covers it
	}
	if result := n.deliver(target, ask); result != statusDone {
		n.askFilter.recordAnswered(ask) // the actor did not get the ask, so this node answers in its place
		n.sendAnswer(sender, askResult{status: result})
	}
}

func (e *inboundEndpoint) handleSignal(env *wirepb.Envelope, sender *actor.PID) {
	n := e.node
	switch env.Type {
	case signalRelease: // the sender runs the actor now
		released := n.activations.handOver(actorKey{env.Kind, env.Id}) // nil: the actor is not running here
		go func() {
			if released != nil {
				released.running.Wait() // until the activation has stopped
			}
			n.Flush() // wait until the actor's last messages have arrived, even if it had stopped earlier
			n.sendAnswer(sender, askResult{status: statusDone})
		}()
	case signalSentCount: // the sender reports how many messages it has sent to this node's named actors
		sent, _ := binary.Varint(env.Body)
		n.checkSentCount(env.Tally, sent)
		n.sendAnswer(sender, askResult{status: statusDone})
	case signalPing:
		_ = n.enqueue(sender, n.membership.handlePing(env), nil /* replyTo */, essential) // or the ping is repeated
	case signalInterest:
		n.sendAnswer(sender, askResult{status: n.handleAnnouncement(env)})
	case signalExtendInterest:
		if size := len(Key{}); len(env.Body) == 2*size {
			n.extendOwnInterest(Key(env.Body), Key(env.Body[size:]), func() { n.sendAnswer(sender, askResult{status: statusDone}) })
		}
	}
}

// requestSignal sends the signal env to m and waits for the answer. It repeats the signal, because the answer travels over
// another connection, whose failure this node doesn't notice.
func (n *Node) requestSignal(ctx context.Context, m *Member, env *wirepb.Envelope) askResult {
	env.Node = m.idHash // a later node at the same address refuses the signal
	answered := make(chan askResult, 1)
	request := n.pendingAsks.add(m, func(result askResult) { answered <- result })
	defer n.pendingAsks.answer(request, askResult{}) // removes the request if no answer came
	for n.enqueue(m.endpoint, env, n.answerAddress(request), essential) == nil {
		select {
		case result := <-answered:
			return result
		case <-ctx.Done():
			return askResult{status: statusLost}
		case <-time.After(defaultResendDelay):
		}
	}
	return askResult{status: statusFull}
}
