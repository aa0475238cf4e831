package cluster

import (
	"github.com/asynkron/protoactor-go/actor"
	"github.com/asynkron/protoactor-go/remote"

	"github.com/rookery-chat/rookery/protocol/wirepb"
)

// bundle is the content of an outbox on its way through remoting. It travels in one envelope of the type signalBundle.
type bundle struct {
	from     string // the address of this node
	messages []*queuedEnvelope
}

// bundledMessage has the fields of a wirepb.Envelope, and those that remoting would add. They are encoded by position, so
// none can be added.
type bundledMessage struct {
	_              struct{} `cbor:",toarray"`
	Type, Kind, ID string
	Body           []byte
	Node, Tally    uint64
	Answers        uint32 // a request of the receiver; 0: none
	Request        uint32 // 0: the sender expects no answer
	CanWait        bool   // and so can the answer
}

// Serialize is called by remoting when it takes the bundle from the queue.
func (b *bundle) Serialize() (remote.RootSerialized, error) {
	list := make([]bundledMessage, len(b.messages))
	for i, m := range b.messages {
		m.queue.subtract(m.size)
		e := m.envelope
		list[i] = bundledMessage{
			Type: e.Type, Kind: e.Kind, ID: e.Id, Body: e.Body, Node: e.Node, Tally: e.Tally,
			Answers: m.answers, Request: m.request, CanWait: m.canWait,
		}
	}
	body, err := encoder.Marshal(list)
	return serializedEnvelope{&wirepb.Envelope{Type: signalBundle, Id: b.from, Body: body}}, err
}

func (e *inboundEndpoint) handleBundle(env *wirepb.Envelope) {
	var list []bundledMessage
	if err := decoder.Unmarshal(env.Body, &list); err != nil {
		e.node.log.Error("messages from another node cannot be decoded and were dropped", "error", err)
		return
	}
	for _, m := range list {
		var sender *actor.PID
		if m.Request != 0 {
			sender = &actor.PID{Address: env.Id, Id: endpointName, RequestId: m.Request}
		}
		message := &wirepb.Envelope{Type: m.Type, Kind: m.Kind, Id: m.ID, Body: m.Body, Node: m.Node, Tally: m.Tally}
		e.receive(message, m.Answers, sender, m.CanWait)
	}
}
