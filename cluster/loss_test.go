package cluster

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"github.com/asynkron/protoactor-go/remote"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/wirepb"
)

// startSenderAndReceiver starts two nodes. The actor "receiver" of the second one passes its messages to
// texts, and its OnLoss function sends to losses.
func startSenderAndReceiver(t *testing.T) (sender, receiver *Node, texts chan string, losses chan struct{}) {
	t.Helper()
	sender, receiver = startPair(t)
	texts, losses = make(chan string, 4096), make(chan struct{}, 16)
	if _, err := receiver.Spawn("receiver", actor.PropsFromFunc(func(ctx actor.Context) {
		if m, ok := ctx.Message().(text); ok {
			texts <- m.Text
		}
	})); err != nil {
		t.Fatal(err)
	}
	receiver.OnLoss(func() { losses <- struct{}{} })
	return sender, receiver, texts, losses
}

func allMembers(*Member) bool { return true }

// When a full queue has refused messages, the receiving node is notified: once for many messages, and
// again after the next loss.
func TestRefusedMessagesAreReported(t *testing.T) {
	sender, receiver, _, losses := startSenderAndReceiver(t)
	sender.compareTimeout.set(time.Minute)
	for range 2 {
		blocker := make(connectionBlocker) // fills the queue
		sender.system.Root.Send(sender.topology.Load().view.find(receiver.ID()).endpoint, blocker)
		sender.peerQueues.maxMessages.Store(8)
		before := sender.Stats().Dropped
		for sender.Stats().Dropped < before+10 {
			sender.SendToNode(receiver.ID(), "receiver", text{})
		}
		close(blocker)
		sender.compareCounts(allMembers)
		<-losses
		sender.compareCounts(allMembers)
		if receiver.lossDetector.recoveryPlanned.Load() || len(losses) > 0 {
			t.Error("the same loss was reported twice")
		}
		receiver.lossDetector.lastRecovery.Store(0) // so that the next recovery need not wait
	}
}

// Messages that were written to a connection can get lost when it breaks. The receiving node is notified of them too.
func TestMessagesOfBrokenConnectionAreReported(t *testing.T) {
	sender, receiver, texts, losses := startSenderAndReceiver(t)
	sender.compareTimeout.set(time.Minute)
	address := receiver.topology.Load().self().Address()
	m := sender.topology.Load().view.find(receiver.ID())
	log := receiver.log.Handler()
	const written = 64
	for { // again if the receiver was fast enough to read everything before the connection ended
		// An unexpected message makes the inbound endpoint log an error, and the log blocks. So the
		// receiver does not read the messages that follow on this connection.
		reached, resume := make(chan struct{}), make(chan struct{})
		receiver.log = slog.New(blockingLog{log, reached, resume})
		sender.system.Root.Send(m.endpoint, &actor.PID{})
		<-reached
		for range written {
			sender.SendToNode(receiver.ID(), "receiver", text{})
			for sender.peerQueues.queue(address).messages.Load() > 0 {
				time.Sleep(100 * time.Microsecond)
			}
		}
		sender.disconnect(m)
		for !sender.isAnswered(m) { // over the next connection
		}
		close(resume)
		sender.compareCounts(allMembers)
		if receiver.lossDetector.recoveryPlanned.Load() || len(losses) > 0 {
			<-losses
			break
		}
		for range written {
			<-texts
		}
	}
	if len(sender.View().Members) != 2 || len(receiver.View().Members) != 2 {
		t.Error("a node is no longer a member after its connection broke")
	}
}

// isAnswered reports whether the member answers a signal within a second.
func (n *Node) isAnswered(m *Member) bool {
	ctx, cancel := context.WithTimeout(n.ctx, time.Second)
	defer cancel()
	return n.requestSignal(ctx, m, &wirepb.Envelope{Type: signalSentCount, Node: m.idHash}).status == statusDone
}

// blockingLog blocks every goroutine that logs an error until resume is closed.
type blockingLog struct {
	slog.Handler
	reached chan<- struct{}
	resume  <-chan struct{}
}

func (blockingLog) Enabled(context.Context, slog.Level) bool { return true }

func (l blockingLog) Handle(ctx context.Context, r slog.Record) error {
	if r.Level == slog.LevelError {
		l.reached <- struct{}{}
		<-l.resume
	}
	return l.Handler.Handle(ctx, r)
}

// The end of a connection must not end the next ones, even with much traffic.
func TestConnectionEndsOnce(t *testing.T) {
	testenv.Part(t, "packages")
	sender, receiver, texts, _ := startSenderAndReceiver(t)
	var ended atomic.Int64
	sender.system.EventStream.Subscribe(func(e any) {
		if _, ok := e.(*remote.EndpointTerminatedEvent); ok {
			ended.Add(1)
		}
	})
	stop := make(chan struct{})
	var traffic sync.WaitGroup
	for range 4 {
		traffic.Go(func() {
			for {
				select {
				case <-stop:
					return
				default:
					sender.SendToNode(receiver.ID(), "receiver", text{})
					time.Sleep(100 * time.Microsecond)
				}
			}
		})
	}
	<-texts
	sender.disconnect(receiver.topology.Load().self())
	for range 10_000 {
		<-texts
	}
	close(stop)
	traffic.Wait()
	if n := ended.Load(); n > 3 { // a connection that begins at the same moment may end too
		t.Errorf("%d connections ended", n)
	}
}

// If an actor may have handled an ask, the caller must not get ErrUnavailable, which means that no node accepted it.
func TestAskAfterLostTry(t *testing.T) {
	n := newNode(Config{Log: slog.New(slog.DiscardHandler)})
	defer n.close()
	for first, want := range map[status]error{statusLost: protocol.ErrDeadline, statusNotHere: protocol.ErrUnavailable} {
		ended := make(chan error, 1)
		// The actor does not exist, so all further tries are refused.
		a := n.newAsk(actorKey{id: "absent"}, n.ID(), nil)
		a.onEnd = func(result askResult) { ended <- result.err }
		a.mayHaveArrived.Add(1) // as the first try does
		a.onTryDone(askResult{status: first})
		a.try()
		a.expire()
		if err := <-ended; !errors.Is(err, want) {
			t.Errorf("after a try with status %d: %v, want %v", first, err, want)
		}
	}
}

// If the reply to an ask gets lost, the actor receives the ask again.
func TestLostReply(t *testing.T) {
	testenv.Part(t, "packages")
	a, b := startPair(t)
	a.resendDelay.set(time.Millisecond)
	first := true
	if _, err := b.Spawn("forgetful", actor.PropsFromFunc(func(ctx actor.Context) {
		if _, ok := ctx.Message().(text); !ok {
			return
		}
		if first {
			first = false
			b.askFilter.recordAnswered(hostedActorOf(ctx).currentAsk) // as if the reply had been sent and lost
			return
		}
		Reply(ctx, text{"answer"})
	})); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	if got, err := a.AskNode(ctx, b.ID(), "forgetful", text{}); got != (text{"answer"}) {
		t.Fatal(got, err)
	}
}
