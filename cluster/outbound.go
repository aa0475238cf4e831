package cluster

import (
	"sync"
	"sync/atomic"

	"github.com/asynkron/protoactor-go/actor"
	"github.com/asynkron/protoactor-go/remote"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/wirepb"
)

// endpointName is the process name of the inboundEndpoint of every node.
const endpointName = "rookery"

func endpointOf(address string) *actor.PID { return actor.NewPID(address, endpointName) }

// Signals are messages from this package to the same package on another node. Envelope.Type has their name, which is
// part of the protocol between nodes.
const (
	signalBundle = "!bundle" // the body is a list of bundledMessage, and the id is the address of the sender

	// Requests:
	signalRelease   = "!release" // the sender now runs the actor named in the envelope; answered when that actor has stopped
	signalSentCount = "!told"    // the body is the number of messages sent to the receiver's named actors
	signalPing      = "!ping"    // the body is a ping

	signalInterest       = "!interest" // the body is an announcement
	signalExtendInterest = "!extend"   // the body is the two keys of ExtendInterest; answered when all nodes know the second

	// Answers:
	signalPong  = "!pong"  // the body is a pong
	signalError = "!error" // the body is a protocol.Error
)

// statusSignals has a signal for each reason why an ask got no answer from its actor. The index is the askResult.status.
var statusSignals = []string{
	statusNotHere: "!moved", statusLost: "!lost", statusFull: "!full", statusUnknownKind: "!unknown",
}

// handling says how enqueue treats a message.
type handling struct {
	isEssential bool // an answer or a signal, which may fill the queue further
	canWait     bool // see protocol.Deferrable
}

var essential = handling{isEssential: true}

// enqueue passes a message to remoting, which writes it to another node. It fails if the message is too large or the
// queue to that node is full. replyTo gets any answer.
func (n *Node) enqueue(receiver *actor.PID, env *wirepb.Envelope, replyTo *actor.PID, how handling) error {
	size := envelopeSize(env)
	if size > maxMessage {
		n.counters.dropped.Add(1)
		n.log.Error("a message is too large to send to another node and was dropped",
			"type", env.Type, "bytes", size, "limit", maxMessage)
		return protocol.ErrTooLarge
	}
	q := n.peerQueues.queue(receiver.Address)
	if !q.reserve(size, how.isEssential) {
		return protocol.ErrUnavailable
	}
	n.counters.toPeers.add(env)
	queued := &queuedEnvelope{
		envelope: env, queue: q, size: size, answers: receiver.RequestId, request: replyTo.GetRequestId(), canWait: how.canWait,
	}
	if o := n.topology.Load().view.outboxes[receiver.Address]; o != nil {
		o.add(queued)
	} else {
		n.write(receiver, queued, replyTo)
	}
	return nil
}

func (n *Node) write(receiver *actor.PID, envelope remote.RootSerializable, replyTo *actor.PID) {
	n.counters.toPeers.envelopes.Add(1)
	n.system.Root.RequestWithCustomSender(receiver, envelope, replyTo)
}

// envelopeSize estimates the bytes of an envelope on the network.
func envelopeSize(env *wirepb.Envelope) int64 {
	const overhead = 64 // the envelope's other fields, and those of remoting
	return int64(len(env.Body) + len(env.Type) + len(env.Kind) + len(env.Id) + overhead)
}

// answerAddress returns where other nodes send the answer to a request of this node.
func (n *Node) answerAddress(request uint32) *actor.PID {
	return &actor.PID{Address: n.system.Address(), Id: endpointName, RequestId: request}
}

// sendAnswer answers an ask or a signal of another node, unless asker is nil: then no answer is expected. If the answer
// cannot be sent, the other node repeats the ask or continues after its timeout.
func (n *Node) sendAnswer(asker *actor.PID, result askResult) {
	if asker == nil {
		return
	}
	err := n.enqueue(asker, n.encodeResult(result), nil /* replyTo */, handling{isEssential: true, canWait: result.canWait})
	if protocol.HasCode(err, protocol.CodeTooLarge) { // send the error instead of the answer
		_ = n.enqueue(asker, encodeError(protocol.ErrTooLarge), nil /* replyTo */, essential)
	}
}

// encodeResult returns the envelope that answers an ask. inboundEndpoint.handleAnswer decodes it.
func (n *Node) encodeResult(result askResult) *wirepb.Envelope {
	if result.status != statusDone { // the actor has not answered
		return &wirepb.Envelope{Type: statusSignals[result.status]}
	}
	if result.err != nil {
		return encodeError(result.err)
	}
	env, err := encode(result.reply)
	if err != nil {
		n.dropUnencodable(err)
		return encodeError(protocol.ErrInternal)
	}
	return env
}

// encodeError returns the envelope that answers an ask with err, which must be a *protocol.Error.
func encodeError(err error) *wirepb.Envelope {
	body, _ := encoder.Marshal(err) // cannot fail: a protocol.Error has only strings and numbers
	return &wirepb.Envelope{Type: signalError, Body: body}
}

// queuedEnvelope wraps an envelope, so that its peerQueue learns when it leaves remoting's queue.
type queuedEnvelope struct {
	envelope *wirepb.Envelope
	queue    *peerQueue // counts the envelope while it waits in remoting's queue
	size     int64

	// See bundledMessage.
	answers, request uint32
	canWait          bool
}

// Serialize is called by remoting when it takes the envelope from the queue.
func (q *queuedEnvelope) Serialize() (remote.RootSerialized, error) {
	q.queue.subtract(q.size)
	return serializedEnvelope{q.envelope}, nil
}

// serializedEnvelope is what remoting writes.
type serializedEnvelope struct{ *wirepb.Envelope }

// Deserialize implements remote.RootSerialized. It is never called: the receiving node decodes a plain wirepb.Envelope.
func (s serializedEnvelope) Deserialize() (remote.RootSerializable, error) { return nil, nil }

// peerQueues limits the messages that wait in remoting's queue to each other node, because remoting does not.
type peerQueues struct {
	maxMessages atomic.Int64  // for each node; only tests change it
	maxBytes    int64         // for each node
	dropped     *atomic.Int64 // counts refused messages
	byAddress   sync.Map      // address -> *peerQueue
}

// peerQueue counts the messages in remoting's queue to one other node.
type peerQueue struct {
	queues          *peerQueues
	messages, bytes atomic.Int64
}

func (p *peerQueues) queue(address string) *peerQueue {
	q, ok := p.byAddress.Load(address)
	if !ok {
		q, _ = p.byAddress.LoadOrStore(address, &peerQueue{queues: p})
	}
	return q.(*peerQueue)
}

// forget deletes the peerQueue of an address, so that the next one starts empty. It is called when a connection has
// ended, because remoting has then dropped the messages in its queue.
func (p *peerQueues) forget(address string) { p.byAddress.Delete(address) }

// reserve counts a message that is about to be queued. It returns false if the queue is full. An empty queue accepts a
// message of any size. Essential messages have higher limits, so that a node can answer although its queue is full of asks.
func (q *peerQueue) reserve(size int64, isEssential bool) bool {
	maxMessages, maxBytes := q.queues.maxMessages.Load(), q.queues.maxBytes
	if isEssential {
		maxMessages, maxBytes = 4*maxMessages, 2*maxBytes
	}
	messages, bytes := q.messages.Add(1), q.bytes.Add(size)
	if messages <= maxMessages && (bytes <= maxBytes || messages == 1) {
		return true
	}
	q.subtract(size)
	q.queues.dropped.Add(1)
	return false
}

// subtract stops counting a message, because it left the queue.
func (q *peerQueue) subtract(size int64) {
	q.messages.Add(-1)
	q.bytes.Add(-size)
}
