//go:build linux

package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/freeport"
)

// startTimeout is how long the server may take to start and to create its database.
const startTimeout = 90 * time.Second

// server is the server process that is measured.
type server struct {
	cmd         *exec.Cmd
	exited      chan error // receives the result when the process ends
	addr        string     // of the public API
	debugAddr   string     // of profiles and statistics
	dataDir     string     // data directory
	postgresPID int        // process id of its own Postgres; 0 if it uses that of another server
	profileDir  string     // directory for profiles; empty: write none
}

// startServer starts the server and waits until it is ready. It logs only warnings and errors.
func startServer(ctx context.Context, binary, data string, flags ...string) *server {
	s := &server{
		dataDir: data, exited: make(chan error, 1), addr: must(freeport.Addr()), debugAddr: must(freeport.Addr()),
	}
	args := []string{"serve", "--voice", "off", "--listen", s.addr, "--profile-listen", s.debugAddr,
		"--data", data, "--rate-limits", "off", "--log-level", "warn", "--log-format", "json", "--link-previews", "off"}
	s.cmd = exec.CommandContext(ctx, binary, append(args, flags...)...)
	s.cmd.Stderr = os.Stderr
	s.cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGTERM} // stops the server if bench dies
	s.cmd.Cancel = func() error { return s.cmd.Process.Signal(syscall.SIGTERM) }
	s.cmd.WaitDelay = 30 * time.Second
	check(s.cmd.Start())
	go func() { s.exited <- s.cmd.Wait() }()
	if err := catch(func() { s.waitUntilReady(ctx) }); err != nil {
		s.stop()
		check(err)
	}
	return s
}

// waitUntilReady waits until the server answers requests, and finds the process id of its Postgres.
func (s *server) waitUntilReady(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()
	tick := time.NewTicker(20 * time.Millisecond)
	defer tick.Stop()
	for get(ctx, "http://"+s.addr+"/readyz", io.Discard) != nil {
		select {
		case <-tick.C:
		case err := <-s.exited:
			s.exited <- err // put it back, because stop also receives from the channel
			fail("the server exited: %w", err)
		case <-ctx.Done():
			fail("the server did not become ready in time: %w", ctx.Err())
		}
	}
	pid, err := postgresPID(filepath.Join(s.dataDir, "postgres"))
	if errors.Is(err, fs.ErrNotExist) { // it uses the Postgres of another server
		return
	}
	s.postgresPID = must(pid, err)
}

// postgresPID returns the process id of the embedded Postgres that runs in dir.
func postgresPID(dir string) (int, error) {
	b, err := os.ReadFile(filepath.Join(dir, "pgdata", "postmaster.pid"))
	if err != nil {
		return 0, err
	}
	firstLine, _, _ := strings.Cut(string(b), "\n")
	return strconv.Atoi(strings.TrimSpace(firstLine))
}

// stop shuts the server down and waits until it has exited.
func (s *server) stop() {
	_ = s.cmd.Process.Signal(syscall.SIGTERM)
	<-s.exited //nolint:errcheck // the measurement is over
}

// get writes the body of a response to w.
func get(ctx context.Context, url string, w io.Writer) error {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, http.NoBody)
	if err != nil {
		return err
	}
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		return err
	}
	defer res.Body.Close()
	if res.StatusCode != http.StatusOK {
		return fmt.Errorf("GET %s: %s", url, res.Status)
	}
	_, err = io.Copy(w, res.Body)
	return err
}

// serverStats contains values of the server's /debug/stats.
type serverStats struct {
	Nodes      int // members of the cluster
	Goroutines int
	Heap       uint64 // bytes
	Sockets    struct{ Writes uint64 }
	Relay      struct{ Deliveries uint64 }
	Database   struct{ Uses float64 } // statements and transactions
	Cluster    struct {
		Activations    map[string]float64 // by kind
		Sent, Received nodeTraffic        // to and from other nodes
		SentByType     map[string]typeTraffic
	}
}

type nodeTraffic struct{ Envelopes, Messages, Events, Bytes float64 }

type typeTraffic struct{ Messages, BodyBytes float64 }

// stats reads the server's statistics.
func (s *server) stats(ctx context.Context) (stats serverStats) {
	var text bytes.Buffer
	check(get(ctx, "http://"+s.debugAddr+"/debug/stats", &text))
	check(json.Unmarshal(text.Bytes(), &stats))
	return stats
}

// cpuUsage is processor time in seconds.
type cpuUsage struct {
	server, postgres float64
}

// cpuUsage returns the processor time that the server and its Postgres have used so far.
func (s *server) cpuUsage() cpuUsage {
	return cpuUsage{
		server:   cpuOf(s.cmd.Process.Pid),
		postgres: treeCPU(s.postgresPID), // includes the child processes of Postgres
	}
}

// since returns the difference to an earlier value.
func (u cpuUsage) since(before cpuUsage) cpuUsage {
	return cpuUsage{u.server - before.server, u.postgres - before.postgres}
}

// The server is idle when it uses less than idleCPU and delivers no events.
const (
	idleCPU     = 0.15 // 15 % of one processor, for the server and its Postgres together
	idleTimeout = 25 * time.Second
)

// waitUntilIdle waits until the server has finished its work after clients have connected. It returns an error if that
// takes longer than idleTimeout.
func (s *server) waitUntilIdle(ctx context.Context) error {
	deadline := time.Now().Add(idleTimeout)
	for {
		deliveries, cpu := s.stats(ctx).Relay.Deliveries, s.cpuUsage()
		check(pause(ctx, time.Second))
		spent := s.cpuUsage().since(cpu) // processor seconds in one second, which is the number of busy processors
		if s.stats(ctx).Relay.Deliveries == deliveries && spent.server+spent.postgres < idleCPU {
			return nil
		}
		if time.Now().After(deadline) {
			return errors.New("the server did not become idle in time")
		}
	}
}

// pause waits for a duration, or until ctx ends.
func pause(ctx context.Context, d time.Duration) error {
	select {
	case <-time.After(d):
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// startCPUProfile records a CPU profile of the server if profiles are enabled. The returned
// function waits until it is written.
func (s *server) startCPUProfile(ctx context.Context, name string, seconds float64) (wait func()) {
	if s.profileDir == "" || seconds < 1 { // the server takes whole seconds
		return func() {}
	}
	done := make(chan error, 1)
	go func() {
		f, err := os.Create(filepath.Join(s.profileDir, name+".cpu.pprof"))
		if err == nil {
			url := fmt.Sprintf("http://%s/debug/pprof/profile?seconds=%d", s.debugAddr, int(seconds))
			err = errors.Join(get(ctx, url, f), f.Close())
		}
		done <- err
	}()
	return func() { check(<-done) }
}

// writeHeapProfile writes a heap profile of the server to profileDir, which must be set. Call it after the measurement,
// because it makes the server collect its garbage.
func (s *server) writeHeapProfile(ctx context.Context, name string) {
	f := must(os.Create(filepath.Join(s.profileDir, name+".heap.pprof")))
	check(errors.Join(get(ctx, "http://"+s.debugAddr+"/debug/pprof/heap?gc=1", f), f.Close()))
}
