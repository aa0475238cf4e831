package cluster

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/rookery-chat/rookery/cluster/workers"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

// Ask sends msg to the virtual actor and returns its reply. It waits until the deadline of ctx, or for five seconds if
// ctx has none.
//
// Ask sends msg again if the node leaves the cluster, or if msg or the reply may have been lost. So msg must be
// idempotent or carry an id by which the actor recognizes it.
//
// The error is a *protocol.Error: the actor's own; protocol.ErrDeadline if no reply came in time although the actor may
// have handled msg; or protocol.ErrUnavailable if no node accepted msg or this node stops.
func (n *Node) Ask(ctx context.Context, kind, id string, msg any) (any, error) {
	return n.await(ctx, n.newAsk(actorKey{kind, id}, "" /* any node */, msg))
}

// AskAsync is Ask with a callback, so actors may call it. onAnswer runs once, on any goroutine, possibly before AskAsync
// returns. It must not block.
//
// Usually msg is in the actor's mailbox or in the queue to its node when AskAsync returns, and the result is nil.
// Otherwise awaitSent blocks until it is there. A message that the caller sends afterwards arrives second, unless the
// actor stops or moves before it has handled msg.
func (n *Node) AskAsync(kind, id string, msg any, timeout time.Duration, onAnswer func(any, error)) (awaitSent func()) {
	a := n.newAsk(actorKey{kind, id}, "" /* any node */, msg)
	a.onEnd = func(result askResult) {
		a.markSentOrEnded()
		if result.encodedReply == nil {
			n.callOnAnswer(onAnswer, result)
			return
		}
		workers.Go(func() { n.callOnAnswer(onAnswer, result) }) // a large reply must not delay the connection
	}
	a.timeout = time.AfterFunc(timeout, a.expire)
	a.try()
	if a.isSentOrEnded.Load() {
		return nil
	}
	return a.untilSent.Wait
}

// callOnAnswer keeps a panic of the callback from the goroutine that ended the ask: a timer, or the actor that replied.
func (n *Node) callOnAnswer(onAnswer func(any, error), result askResult) {
	defer panics.Log(n.log, "handle the answer of an actor")
	onAnswer(n.replyOf(result))
}

// AskNode sends msg to a named actor of one node and returns its reply, like Ask. It returns protocol.ErrUnavailable at
// once if the node is not a member.
func (n *Node) AskNode(ctx context.Context, nodeID, name string, msg any) (any, error) {
	return n.await(ctx, n.newAsk(actorKey{id: name}, nodeID, msg))
}

// NodeAnswer is the result of AskNode for one member.
type NodeAnswer struct {
	Node  Member
	Reply any
	Err   error
}

// AskAllNodes calls AskNode for all members in parallel, this node included. The results are sorted by member id.
func (n *Node) AskAllNodes(ctx context.Context, name string, msg any) []NodeAnswer {
	return n.AskNodes(ctx, n.View().Members, name, msg)
}

// AskNodes calls AskNode for the members in parallel. The results have the order of the members.
func (n *Node) AskNodes(ctx context.Context, members []Member, name string, msg any) []NodeAnswer {
	answers := make([]NodeAnswer, len(members))
	var asks sync.WaitGroup
	for i, m := range members {
		asks.Go(func() {
			reply, err := n.AskNode(ctx, m.ID, name, msg)
			answers[i] = NodeAnswer{m, reply, err}
		})
	}
	asks.Wait()
	return answers
}

// ReplyAs converts the result of Ask or AskNode to the type of the expected reply.
func ReplyAs[T any](reply any, err error) (*T, error) {
	if err != nil {
		return nil, err
	}
	typed, ok := reply.(*T)
	if !ok {
		return nil, fmt.Errorf("unexpected reply %T", reply)
	}
	return typed, nil
}

// await sends an ask and waits until it has ended.
func (n *Node) await(ctx context.Context, a *sentAsk) (any, error) {
	ended := make(chan askResult, 1)
	a.onEnd = func(result askResult) { ended <- result }
	if _, hasDeadline := ctx.Deadline(); !hasDeadline {
		a.timeout = time.AfterFunc(defaultAskTimeout, a.expire)
	}
	a.try()
	select {
	case result := <-ended:
		return n.replyOf(result)
	case <-ctx.Done():
	case <-n.ctx.Done(): // this node stops
	}
	a.expire()
	return n.replyOf(<-ended)
}

// replyOf returns the reply or the error in the result of an ask. It decodes what another node has sent.
func (n *Node) replyOf(result askResult) (any, error) {
	env := result.encodedReply
	if env == nil {
		return result.reply, result.err
	}
	if env.Type == signalError {
		e := &protocol.Error{}
		if err := decoder.Unmarshal(env.Body, e); err != nil {
			n.log.Error("cannot decode an error from another node; the request fails", "error", err)
			return nil, protocol.ErrInternal
		}
		return nil, e
	}
	v, err := decode(env)
	if err != nil {
		n.log.Error("cannot decode a reply from another node; the request fails", "type", env.Type, "error", err)
		return nil, protocol.ErrInternal
	}
	return v, nil
}
