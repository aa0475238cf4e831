package connection_test

import (
	"runtime"
	"sync"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/connection"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// Idle connections have no goroutine, and closed connections release all memory.
func TestClosedConnectionsReleaseMemory(t *testing.T) {
	testenv.Part(t, "packages")
	testenv.Linux(t, "epoll")
	env := newEnvironment(t, func(s *settings) { s.limits = connection.Limits{Off: true, ResumeWindow: -1} })
	node := env.nodes[0]
	ch := newChannel()
	const n = 500
	users := make([]protocol.UserID, n)
	for i := range users {
		users[i] = newUser()
	}
	connectAll(t, env, users, ch)() // creates what stays: the users' actors, pools
	waitForNoConnections(t, env)
	goroutines, heap := runtime.NumGoroutine(), heapSize()

	leave := connectAll(t, env, users, ch)
	env.publish(message(ch, 1, `{}`))
	eventually(t, "idle goroutines", func() bool { return runtime.NumGoroutine() < goroutines+n/10 })
	leave()
	waitForNoConnections(t, env)
	eventually(t, "goroutines", func() bool { return runtime.NumGoroutine() <= goroutines+5 })
	if got := heapSize(); got > heap+n*1024 {
		t.Errorf("heap grew from %d to %d KiB", heap>>10, got>>10)
	}
	if st := node.relay.Stats(); st.Sockets != 0 {
		t.Errorf("relay %+v", st)
	}
}

// connectAll logs users in. The returned function closes their connections, some with a DISCONNECT.
func connectAll(t *testing.T, env *environment, users []protocol.UserID, ch protocol.ChannelID) (leave func()) {
	t.Helper()
	node := env.nodes[0]
	clients := make([]*client, len(users))
	var all sync.WaitGroup
	slots := make(chan struct{}, 32)
	for i := range clients {
		u := users[i]
		env.join(u, ch)
		slots <- struct{}{}
		all.Go(func() {
			defer func() { <-slots }()
			path := socketIOPath
			if i%2 == 0 {
				path = "/ws"
			}
			c, err := tryDial(t, node, path, nil)
			switch clients[i] = c; {
			case err != nil:
				t.Error(err)
			case i%2 == 0:
				c.hello(u)
			default:
				c.login(u)
			}
		})
	}
	all.Wait()
	return func() {
		for i, c := range clients {
			if i%4 == 0 {
				c.send(`41`)
			}
			_ = c.conn.Close()
		}
		env.waitFor("disconnects", func() bool { return len(env.conns) == 0 })
		env.update(func() { clear(env.topics); clear(env.idle) })
	}
}

func waitForNoConnections(t *testing.T, env *environment) {
	t.Helper()
	eventually(t, "connections", func() bool { return env.nodes[0].server.Len() == 0 && env.nodes[0].poller.Stats().Open == 0 })
}

// eventually polls a condition that is not part of the environment.
func eventually(t testing.TB, what string, ok func() bool) {
	t.Helper()
	tick := time.NewTicker(10 * time.Millisecond)
	defer tick.Stop()
	limit := time.After(testTimeout)
	for !ok() {
		select {
		case <-tick.C:
		case <-limit:
			t.Fatalf("%s: not within %v, %d goroutines", what, testTimeout, runtime.NumGoroutine())
		}
	}
}

func heapSize() uint64 {
	runtime.GC()
	runtime.GC() // frees the content of pools, which survives the first collection
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return m.HeapAlloc
}
