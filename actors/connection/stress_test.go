package connection_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/connection"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// Every client receives every event of its topics once and in order, while others connect, disconnect and
// change topics.
func TestEveryEventOnceAndInOrder(t *testing.T) {
	testenv.Part(t, "packages")
	sockets, events := 1000, 300
	if raceEnabled {
		sockets, events = 100, 100
	}
	env := newEnvironment(t, func(s *settings) {
		s.limits = connection.Limits{Off: true, ResumeWindow: -1}
		s.relay.MaxHeldBack = 1 << 20 // a slow login may miss many events before it has joined
	})
	node := env.nodes[0]
	stable, moving := newChannel(), newChannel()

	var logins, readers sync.WaitGroup
	results := make(chan error, sockets)
	slots := make(chan struct{}, 32) // logins at the same time
	users := make([]protocol.UserID, sockets)
	for i := range sockets {
		u := newUser()
		users[i] = u
		env.join(u, stable)
		slots <- struct{}{}
		logins.Add(1)
		readers.Go(func() {
			c := login(t, node, u)
			<-slots
			logins.Done()
			results <- readEvents(c, u, int64(events))
		})
	}
	logins.Wait()
	for seq := range int64(events) {
		env.publish(message(stable, seq+1, fmt.Sprintf(`{"stable":%d}`, seq+1)))
		u := users[rand.IntN(len(users))]
		change := protocol.MoveSockets{SocketsOf: protocol.UserTopic(u), Join: []protocol.Topic{protocol.ChannelTopic(moving)}}
		if rand.IntN(2) == 0 {
			change.Join, change.Leave = nil, change.Join
		}
		env.sendToRelays(&change)
		env.publish(message(moving, seq+1, fmt.Sprintf(`{"moving":%d}`, seq+1)))
		if seq%10 == 0 { // another client connects and leaves
			late := newUser()
			env.join(late, stable)
			readers.Go(func() {
				c := dial(t, node, socketIOPath, nil)
				c.next() // the open packet
				c.send(`40{"token":"Bearer ` + token(late) + `"}`)
				_, _ = c.read() // an overloaded server closes the connection, and clients connect again
				_ = c.conn.Close()
			})
		}
	}
	readers.Wait()
	for range sockets {
		if err := <-results; err != nil {
			t.Error(err)
		}
	}
}

// readEvents reads until the last event of the stable channel. It fails when events are missing, repeated
// or out of order.
func readEvents(c *client, u protocol.UserID, last int64) error {
	var stable, moving int64
	for stable < last {
		text, err := c.read()
		if err != nil {
			return fmt.Errorf("%s after %d: %w", u, stable, err)
		}
		if !strings.HasPrefix(text, `42["newMessage",`) {
			continue // another event
		}
		var m struct{ Stable, Moving int64 }
		if err := json.Unmarshal([]byte(text[len(`42["newMessage",`):len(text)-1]), &m); err != nil {
			return err
		}
		switch {
		case m.Stable == stable+1:
			stable++
		case m.Stable != 0:
			return fmt.Errorf("%s got %d after %d", u, m.Stable, stable)
		case m.Moving <= moving:
			return fmt.Errorf("%s got %d of the moving channel after %d", u, m.Moving, moving)
		default:
			moving = m.Moving
		}
	}
	return nil
}

// A client misses no event after its greeting, while an owner publishes all the time.
func TestNoEventMissedAfterGreeting(t *testing.T) {
	testenv.Part(t, "packages")
	env := newEnvironment(t, func(s *settings) {
		s.nodes, s.limits = 2, connection.Limits{Off: true, ResumeWindow: -1}
		s.relay.MaxHeldBack = 1 << 20 // a slow login may miss many events before it has joined
	})
	ch := newChannel()
	stop := make(chan struct{})
	var seq int64
	var mu sync.Mutex
	var all sync.WaitGroup
	all.Go(func() {
		pace := time.NewTicker(200 * time.Microsecond)
		defer pace.Stop()
		for {
			select {
			case <-stop:
				return
			case <-pace.C:
			}
			mu.Lock()
			seq++
			env.publish(message(ch, seq, fmt.Sprintf(`%d`, seq)))
			mu.Unlock()
		}
	})
	for round := range 50 {
		node := env.nodes[round%len(env.nodes)]
		u := newUser()
		env.join(u, ch)
		c, _ := hello(t, node, u)
		mu.Lock()
		greetedAt := seq // the client must receive all later events
		mu.Unlock()
		var firstSeq int64
		for n := int64(1); ; n++ {
			var e struct{ N, Seq int64 }
			if err := json.Unmarshal([]byte(c.next()), &e); err != nil {
				t.Fatal(err)
			}
			if e.N != n {
				t.Fatalf("event number %d, want %d", e.N, n)
			}
			if n == 1 {
				firstSeq = e.Seq
			}
			if firstSeq > greetedAt+1 {
				t.Fatalf("greeted after event %d, first event %d", greetedAt, e.Seq)
			}
			if want := firstSeq + n - 1; e.Seq != want {
				t.Fatalf("event %d instead of %d", e.Seq, want)
			}
			if e.Seq > greetedAt+20 {
				break
			}
		}
		_ = c.conn.Close()
		env.waitFor("disconnect", func() bool { return len(env.conns) == 0 })
	}
	close(stop)
	all.Wait()
}
