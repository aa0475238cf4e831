package cluster_test

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// child is a node in a process of its own, which runs childMain.
type child struct {
	cmd    *exec.Cmd
	id     string
	newIDs chan string
}

func spawnChild(t *testing.T, databaseURL string) *child {
	t.Helper()
	c := &child{cmd: exec.Command(os.Args[0]), newIDs: make(chan string, 8)}
	c.cmd.Env = append(os.Environ(), "ROOKERY_CLUSTER_TEST="+databaseURL)
	c.cmd.Stderr = os.Stderr
	out, err := c.cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := c.cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = c.cmd.Process.Kill()
		_, _ = c.cmd.Process.Wait()
	})
	started := make(chan string, 1)
	go func() {
		lines := bufio.NewScanner(out)
		for lines.Scan() {
			switch words := strings.Fields(lines.Text()); {
			case len(words) == 3 && words[0] == "started":
				started <- words[2]
			case len(words) == 2 && words[0] == "rejoined":
				c.newIDs <- words[1]
			}
		}
		close(started)
	}()
	if c.id = <-started; c.id == "" {
		t.Fatal("the child process did not start a node")
	}
	return c
}

// currentID returns the id of the child's node. The node gets a new one when it rejoins. On a busy machine
// that can happen at any time.
func (c *child) currentID() string {
	for {
		select {
		case c.id = <-c.newIDs:
		default:
			return c.id
		}
	}
}

func (c *child) signal(t *testing.T, s syscall.Signal) {
	t.Helper()
	if err := c.cmd.Process.Signal(s); err != nil {
		t.Fatal(err)
	}
}

const probedActors = 128

// latencyProbe asks all probedActors again and again until end.
type latencyProbe struct {
	slowest, asked, failed atomic.Int64 // since the last report; slowest in nanoseconds
	stop                   chan struct{}
	wg                     sync.WaitGroup
}

func startProbe(n *cluster.Node) *latencyProbe {
	const workers = 16
	p := &latencyProbe{stop: make(chan struct{})}
	for w := range workers {
		p.wg.Go(func() {
			tick := time.NewTicker(4 * time.Millisecond)
			defer tick.Stop()
			for i := w; ; i += workers {
				select {
				case <-p.stop:
					return
				case <-tick.C:
				}
				p.ask(n, fmt.Sprintf("id-%d", i%probedActors))
			}
		})
	}
	return p
}

func (p *latencyProbe) ask(n *cluster.Node, id string) {
	begin := time.Now()
	ctx, cancel := context.WithTimeout(context.Background(), 20*time.Second)
	defer cancel()
	p.asked.Add(1)
	if _, err := n.Ask(ctx, "counter", id, whoami{}); err != nil {
		p.failed.Add(1)
	}
	took := int64(time.Since(begin))
	for { // set slowest to the maximum, although other goroutines may change it
		slowest := p.slowest.Load()
		if took <= slowest || p.slowest.CompareAndSwap(slowest, took) {
			return
		}
	}
}

// report logs the results since the last report and fails the test if an ask failed.
func (p *latencyProbe) report(t *testing.T, phase string) {
	t.Helper()
	failed := p.failed.Swap(0)
	t.Logf("%-12s %6d asks, %d failed, slowest %v", phase, p.asked.Swap(0), failed, time.Duration(p.slowest.Swap(0)).Round(time.Millisecond))
	if failed > 0 {
		t.Errorf("%s: %d asks failed", phase, failed)
	}
}

func (p *latencyProbe) end() {
	close(p.stop)
	p.wg.Wait()
}

func isMember(n *cluster.Node, id string) bool {
	_, ok := n.View().Member(id)
	return ok
}

// One node asks actors on three others, of which one is killed, one paused and one terminated. Every ask
// must be answered, and after each change every actor must run exactly once.
func TestProcesses(t *testing.T) {
	testenv.Part(t, "network")
	url := pgtest.FewConnections(pgtest.URL(t))
	db, err := persistence.Open(t.Context(), persistence.Config{URL: url, IsClustered: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(db.Close)
	n := startNode(t, memberConfig(db.Referee()))
	killed, paused, terminated := spawnChild(t, url), spawnChild(t, url), spawnChild(t, url)
	eventually(t, "all four nodes are members", func() bool { return len(n.View().Members) == 4 })
	p := startProbe(n)
	defer p.end()
	allRunOnce := func() bool {
		nodes, err := locateActivations(n)
		if err != nil || len(nodes) != probedActors {
			return false
		}
		for _, list := range nodes {
			if len(list) != 1 {
				return false
			}
		}
		return true
	}
	eventually(t, "every actor runs once", allRunOnce)
	p.report(t, "start")

	killed.signal(t, syscall.SIGKILL)
	eventually(t, "the killed node is no member", func() bool { return !isMember(n, killed.currentID()) })
	eventually(t, "every actor runs once after the kill", allRunOnce)
	p.report(t, "SIGKILL")

	busy := paused.currentID()
	paused.signal(t, syscall.SIGSTOP) // as if it waited for a processor
	eventually(t, "gossip has lost the busy node", func() bool { return n.HasLost(busy) })
	paused.signal(t, syscall.SIGCONT)
	eventually(t, "gossip has found the busy node again", func() bool { return !n.HasLost(busy) })
	if id := paused.currentID(); id != busy || !isMember(n, busy) {
		t.Errorf("a node that was busy for two seconds has rejoined as %s, want %s", id, busy)
	}
	eventually(t, "every actor runs once after the wait", allRunOnce)
	p.report(t, "busy")

	paused.signal(t, syscall.SIGSTOP)
	eventually(t, "the paused node is no member", func() bool { return !isMember(n, paused.currentID()) })
	p.report(t, "SIGSTOP")
	paused.signal(t, syscall.SIGCONT)
	resumed, oldID := time.Now(), paused.id
	eventually(t, "the paused node has rejoined under a new id", func() bool {
		id := paused.currentID()
		return id != oldID && isMember(n, id) && !isMember(n, oldID)
	})
	t.Logf("the node rejoined after %v", time.Since(resumed).Round(time.Millisecond))
	eventually(t, "every actor runs once after the rejoin", allRunOnce)
	p.report(t, "SIGCONT")

	begin := time.Now()
	terminated.signal(t, syscall.SIGTERM)
	if err := terminated.cmd.Wait(); err != nil {
		t.Errorf("SIGTERM: %v", err)
	}
	t.Logf("the process ended after %v", time.Since(begin).Round(time.Millisecond))
	eventually(t, "the terminated node is no member", func() bool { return !isMember(n, terminated.currentID()) })
	eventually(t, "every actor runs once after the termination", allRunOnce)
	p.report(t, "SIGTERM")
}
