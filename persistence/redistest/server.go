package redistest

import (
	"context"
	"net"
	"os/exec"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/rookery-chat/rookery/deploy/dev/freeport"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// timeout is for the start of servers and for each command. It is long, because machines that run tests are busy.
const timeout = time.Minute

// Server is a Redis server on a port of 127.0.0.1. It stores its data only in memory.
type Server struct {
	t    testing.TB
	addr string
	args []string // extra arguments for redis-server
	cmd  *exec.Cmd
}

// New starts a server, which ends with the test.
func New(t testing.TB) *Server {
	t.Helper()
	return start(t)
}

// start is New with additional arguments for redis-server.
func start(t testing.TB, args ...string) *Server {
	t.Helper()
	addr, err := freeport.Addr()
	if err != nil {
		t.Fatal(err)
	}
	s := &Server{t: t, addr: addr, args: args}
	t.Cleanup(s.Kill)
	s.Start()
	return s
}

// Addr returns host:port.
func (s *Server) Addr() string { return s.addr }

// URL returns the address in the form of the flag --redis-url.
func (s *Server) URL() string { return "redis://" + s.addr }

// Start starts the server again after Kill, on the same port and without the data, and waits until it answers.
func (s *Server) Start() {
	s.t.Helper()
	_, port, err := net.SplitHostPort(s.addr)
	if err != nil {
		s.t.Fatal(err)
	}
	args := append([]string{"--port", port, "--bind", "127.0.0.1", "--save", "" /* never */, "--appendonly", "no"}, s.args...)
	s.cmd = exec.CommandContext(context.Background(), testenv.Program(s.t, "redis-server"), args...)
	if err := s.cmd.Start(); err != nil {
		s.cmd = nil
		s.t.Fatalf("start redis-server: %v", err)
	}
	c := s.Client()
	deadline := time.Now().Add(timeout)
	for c.Ping(context.Background()).Err() != nil {
		if time.Now().After(deadline) {
			s.t.Fatal("redis-server does not answer")
		}
	}
}

// Kill ends the server at once. Its data is lost.
func (s *Server) Kill() {
	if s.cmd == nil {
		return
	}
	_ = s.cmd.Process.Kill()
	_ = s.cmd.Wait()
	s.cmd = nil
}

// Client returns a client without retries, so that a test notices every failure.
func (s *Server) Client() *redis.Client {
	c := redis.NewClient(&redis.Options{
		Addr: s.addr, MaxRetries: -1, ContextTimeoutEnabled: true,
		DialTimeout: timeout, ReadTimeout: timeout, PoolTimeout: timeout,
	})
	s.t.Cleanup(func() { _ = c.Close() })
	return c
}
