package servertest

import (
	"bytes"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestSlowReader has one of many sockets stop reading. The others must receive everything. The server must
// close the slow socket, and not keep the messages that it does not read.
func TestSlowReader(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	readers := testenv.Size(4, 249)
	const (
		senders     = 8
		rounds      = 100
		messages    = senders * rounds
		messageSize = 19_000   // all messages together have 14 MiB, their events 20 MiB
		maxGrowth   = 12 << 20 // of the heap: the channel keeps its last messages
	)
	// Without a resume window only the slow socket can make the server keep messages.
	n := startNode(t, "--database-url", pgtest.URL(t), "--resume-window", "0")
	w := newWorkload(t, n, 1)
	ctx := within(t)

	// The slow socket reads until stopReading is closed, and again after readAgain is closed.
	stopReading, readAgain := make(chan struct{}), make(chan struct{})
	slow, err := load.Dial(ctx, n.addr, load.Options{Token: w.owner.Token, ReadBuffer: 64 << 10, OnFrame: func([]byte) {
		select {
		case <-stopReading:
			<-readAgain
		default:
		}
	}})
	if err != nil {
		t.Fatal(err)
	}
	fast := connectReaders(t, n, w.owner, readers, senders, rounds)
	before := heapInUse(t, n)
	largest := before
	close(stopReading)
	sockets := make([]*load.Socket, senders)
	for i := range sockets {
		if sockets[i], err = load.Dial(ctx, n.addr, load.Options{Token: w.owner.Token}); err != nil {
			t.Fatal(err)
		}
	}
	text := strings.Repeat("x", messageSize)
	// A round begins when all other sockets have received the last one. So the server can't consider them
	// slow, even if the machine is busy.
	for r := range rounds {
		var sends sync.WaitGroup
		for i, s := range sockets {
			sends.Go(func() {
				if _, err := s.SendMessage(ctx, w.owner.General, fmt.Sprint(r, i, text)); err != nil {
					t.Error(err)
				}
			})
		}
		sends.Wait()
		select {
		case <-fast.roundDone:
		case <-ctx.Done():
			t.Fatalf("timeout in round %d: %d of %d events arrived", r, fast.total.Load(), (r+1)*senders*readers)
		}
		if r%5 == 4 { // each measurement costs a garbage collection
			largest = max(largest, heapInUse(t, n))
		}
	}
	for i := range fast.received {
		if c := fast.received[i].Load(); c != messages {
			t.Errorf("socket %d received %d messages, want %d", i, c, messages)
		}
	}
	t.Logf("heap with %d sockets: %d KiB before, up to %d KiB during %d messages", readers+1, before>>10, largest>>10, messages)
	if largest > before+maxGrowth {
		t.Errorf("the heap grew from %d to %d KiB, want at most %d KiB more", before>>10, largest>>10, maxGrowth>>10)
	}
	await(t, "the server closes the slow socket", func() bool {
		f, err := n.stats()
		return err == nil && f.Sockets.SlowReaders == 1
	})
	close(readAgain)
	mustClose(t, slow, "the slow reader")
	expectCleanLogs(t, n)
}

// fastReaders are sockets that count the messages they receive.
type fastReaders struct {
	received  []atomic.Int64 // by socket
	total     atomic.Int64
	roundDone chan struct{} // one for each round that all sockets have received
}

// connectReaders connects sockets of up to ten users, because a user has a limited number. messages is the number of messages
// in each round.
func connectReaders(t *testing.T, n *node, owner *load.Owner, count, messages, rounds int) *fastReaders {
	t.Helper()
	tokens := []string{owner.Token}
	for i := range min(count, 10) - 1 {
		_, token, err := n.api().Register(within(t), fmt.Sprint("user", i), owner.Invite)
		if err != nil {
			t.Fatal(err)
		}
		tokens = append(tokens, token)
	}
	r := &fastReaders{received: make([]atomic.Int64, count), roundDone: make(chan struct{}, rounds)}
	var dialing sync.WaitGroup
	slots := make(chan struct{}, 50) // limits concurrent connects
	for i := range count {
		dialing.Go(func() {
			slots <- struct{}{}
			defer func() { <-slots }()
			_, err := load.Dial(within(t), n.addr, load.Options{Token: tokens[i%len(tokens)], SourceIP: fmt.Sprintf("127.0.1.%d", 1+i%200), OnFrame: func(frame []byte) {
				if !bytes.HasPrefix(frame, []byte(`42["newMessage"`)) {
					return
				}
				r.received[i].Add(1)
				if total := r.total.Add(1); total%int64(count*messages) == 0 {
					r.roundDone <- struct{}{}
				}
			}})
			if err != nil {
				t.Error(err)
			}
		})
	}
	dialing.Wait()
	if t.Failed() {
		t.FailNow()
	}
	return r
}

// heapInUse returns the size of the server's heap in bytes, after a garbage collection.
func heapInUse(t *testing.T, n *node) (size int64) {
	t.Helper()
	_, rest, _ := strings.Cut(getOK(t, "http://"+n.profile+"/debug/pprof/heap?gc=1&debug=1"), "# HeapAlloc = ")
	if _, err := fmt.Sscan(rest, &size); err != nil {
		t.Fatalf("the heap profile has no size: %v", err)
	}
	return size
}
