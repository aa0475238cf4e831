package connection_test

import (
	"bytes"
	"fmt"
	"net"
	"os"
	"runtime/debug"
	"sync"
	"syscall"
	"testing"

	"github.com/rookery-chat/rookery/actors/connection"
	"github.com/rookery-chat/rookery/protocol"
)

// BenchmarkIdle measures the memory of an idle connection that is logged in and in five topics: its
// share of the relay, the actor and the socket. The clients are open file descriptors in the same
// process, so they need almost none.
func BenchmarkIdle(b *testing.B) {
	for _, path := range []string{socketIOPath, "/ws"} {
		b.Run(map[string]string{socketIOPath: "socketio", "/ws": "native"}[path], func(b *testing.B) { benchIdle(b, path) })
	}
}

func benchIdle(b *testing.B, path string) {
	const n = 4000
	env := newEnvironment(b, func(s *settings) { s.limits = connection.Limits{Off: true} })
	node := env.nodes[0]
	channels := []protocol.ChannelID{newChannel(), newChannel(), newChannel(), newChannel()}
	users := make([]protocol.UserID, 64) // few, so that their actors do not count
	for i := range users {
		users[i] = newUser()
		env.join(users[i], channels...)
	}
	var mu sync.Mutex
	descriptors := make([]int, 0, 2*n)
	connect := func(n int) {
		var all sync.WaitGroup
		slots := make(chan struct{}, 16)
		for i := range n {
			slots <- struct{}{}
			all.Go(func() {
				defer func() { <-slots }()
				fd, err := env.idleClient(node, path, users[i%len(users)])
				if err != nil {
					b.Error(err)
					return
				}
				mu.Lock()
				descriptors = append(descriptors, fd)
				mu.Unlock()
			})
		}
		all.Wait()
		// The memory of the fakes must not count, so they get new maps.
		env.update(func() { env.conns, env.idle = map[protocol.ConnID]protocol.Connect{}, map[protocol.ConnID]bool{} })
	}
	connect(500) // creates what all connections share, such as actors of users and pools
	heap, rss := heapSize(), resident(b)
	connect(n)
	b.ReportMetric(float64(heapSize()-heap)/n, "heap-B/conn")
	b.ReportMetric(float64(resident(b)-rss)/n, "rss-B/conn")
	b.ReportMetric(0, "ns/op")
	for _, fd := range descriptors {
		_ = syscall.Close(fd)
	}
	eventually(b, "connections", func() bool { return node.server.Len() == 0 })
}

// idleClient logs in and returns the file descriptor of the connection.
func (env *environment) idleClient(node *testNode, path string, u protocol.UserID) (fd int, err error) {
	c, err := tryDial(env.t, node, path, nil)
	if err != nil {
		return 0, err
	}
	defer c.conn.Close()
	if path == "/ws" {
		c.hello(u)
	} else {
		c.login(u)
	}
	raw, err := c.conn.(*net.TCPConn).SyscallConn()
	if err != nil {
		return 0, err
	}
	if failed := raw.Control(func(own uintptr) { fd, err = syscall.Dup(int(own)) }); failed != nil {
		return 0, failed
	}
	return fd, err
}

// resident returns the memory of the process in bytes.
func resident(b *testing.B) uint64 {
	b.Helper()
	debug.FreeOSMemory()
	status, err := os.ReadFile("/proc/self/status")
	if err != nil {
		b.Skip("no /proc")
	}
	var kb uint64
	for line := range bytes.Lines(status) {
		if _, err := fmt.Sscanf(string(line), "VmRSS: %d kB", &kb); err == nil {
			return kb << 10
		}
	}
	b.Skip("no VmRSS")
	return 0
}
