package servertest

import (
	"errors"
	"fmt"
	"syscall"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// resumeTest has many clients of both protocols on the same nodes.
type resumeTest struct {
	fleets map[string]fleet // by name of the protocol
	count  int              // clients in each fleet
}

// sessionCounts is how often the clients of a fleet resumed a session, and how often they got a new one.
type sessionCounts struct{ resumed, fresh int }

func (c sessionCounts) total() int { return c.resumed + c.fresh }

// newResumeTest connects clients of both protocols to all nodes, for several users.
func newResumeTest(t *testing.T, w *workload, count int, nodes []*node) *resumeTest {
	t.Helper()
	tokens := []string{w.owner.Token}
	for i := range count/5 - 1 { // five clients for each user: a node keeps at most 16 sessions of a user without a connection
		_, token, err := nodes[0].api().Register(within(t), fmt.Sprintf("listener%d", i), w.owner.Invite)
		if err != nil {
			t.Fatal(err)
		}
		tokens = append(tokens, token)
	}
	s := &resumeTest{map[string]fleet{"stock": newStockFleet(t), "native": newNativeFleet(t)}, count}
	for _, f := range s.fleets {
		f.start(count, nodes, tokens)
	}
	return s
}

// TestResume runs the tests that drain a node with clients. It is not parallel to other tests, because these clients have
// only seconds to resume their sessions. Its parts mostly wait, so they run side by side.
func TestResume(t *testing.T) {
	testenv.Part(t, "network")
	t.Run("faults", testResumeAfterFaults)
	t.Run("rolling restart", testRollingRestart)
	t.Run("gateway", testGatewayResume)
}

// testResumeAfterFaults disconnects clients, drains a node and kills one, while others send messages. Every client
// must resume its session, or learn that it got a new one. As long as sessions are resumed, clients receive
// all messages once and in order.
func testResumeAfterFaults(t *testing.T) {
	t.Parallel()
	count, interval := 30, 100*time.Millisecond
	if testenv.IsSoak() {
		count, interval = 500, 200*time.Millisecond
	}
	nodes := startCluster(t, pgtest.URL(t), 3)
	w := newWorkload(t, nodes[0], 4)
	s := newResumeTest(t, w, count, nodes)
	senders := startNumberedSenders(t, w.apis(nodes[:1]), w.channels, interval)

	t.Run("cut", func(t *testing.T) {
		for range 3 {
			before := s.sessions()
			s.disconnect(t)
			s.mustResume(t, before, "stock", "native")
		}
	})
	t.Run("drain", func(t *testing.T) {
		s.restart(t, nodes, 2)
	})
	t.Run("kill", func(t *testing.T) {
		s.disconnect(t) // so that all nodes have clients again
		before := s.sessions()
		nodes[1].crash()
		s.awaitReconnect(t, "kill -9", 1, before)
		s.mustResume(t, before, "native") // the stock protocol has no sessions that survive a crash
	})

	s.awaitLastMessages(t, senders.sendFinal(nodes[0].api().WithToken(w.owner.Token)))
	s.checkDelivery(t, senders)
	expectCleanLogs(t, nodes...)
}

// testRollingRestart restarts all nodes one after the other, while others send messages to many channels. All
// clients must resume their sessions and receive all messages once and in order. Each send must be answered.
func testRollingRestart(t *testing.T) {
	t.Parallel()
	count, channels, interval := 20, 30, time.Second
	if testenv.IsSoak() {
		count, channels, interval = 200, 200, 5*time.Second
	}
	nodes := startCluster(t, pgtest.URL(t), 3)
	nodes[0].args = append(nodes[0].args, "--join", nodes[1].gossip+","+nodes[2].gossip) // for its restart
	w := newWorkload(t, nodes[0], channels)
	s := newResumeTest(t, w, count, nodes)
	senders := startNumberedSenders(t, w.apis(nodes), w.channels, interval)
	for i := range nodes { // the clients of each go to the next one
		s.restart(t, nodes, i)
	}
	senders.awaitProgress(1)
	acked, failures := senders.counts()
	t.Logf("%d sends were acknowledged", acked)
	for _, err := range failures {
		if !errors.Is(err, syscall.ECONNREFUSED) { // otherwise nothing was sent, because no node listened at the address
			t.Errorf("a send got no answer, or was refused: %v", err)
		}
	}
	s.awaitLastMessages(t, senders.sendFinal(nodes[0].api().WithToken(w.owner.Token)))
	s.checkDelivery(t, senders)
	expectCleanLogs(t, nodes...)
}

// restart stops a node as an operator does and starts it again. Its clients must resume their sessions at the others.
func (s *resumeTest) restart(t *testing.T, nodes []*node, i int) {
	t.Helper()
	before := s.sessions()
	if err := nodes[i].stop(); err != nil {
		t.Errorf("the drained node ended with %v", err)
	}
	s.awaitReconnect(t, fmt.Sprintf("drain of node %d", i), 1, before)
	s.mustResume(t, before, "stock", "native")
	nodes[i].start()
	for _, n := range nodes {
		awaitMembers(t, n, len(nodes))
	}
}

// checkDelivery fails the test if a client missed a message of the senders, received one twice, or received
// them in another order.
func (s *resumeTest) checkDelivery(t *testing.T, senders ...*numberedSenders) {
	t.Helper()
	for name, f := range s.fleets {
		var faults deliveryFaults
		resumed, fresh, events := 0, 0, 0
		for _, c := range f.report() {
			resumed += c.Recovered
			fresh += c.Fresh
			for _, r := range c.Runs {
				for _, group := range senders {
					group.addFaults(r, &faults)
				}
				events += len(r.numbers)
			}
		}
		t.Logf("%d %s clients received %d events, resumed %d sessions and got %d new ones", s.count, name, events, resumed, fresh)
		if faults != (deliveryFaults{}) {
			t.Errorf("%s clients: %d messages were lost (such as %s), %d received twice, %d out of order",
				name, faults.lost, faults.exampleLost, faults.doubled, faults.reordered)
		}
	}
}

func (s *resumeTest) sessions() map[string]sessionCounts {
	counts := map[string]sessionCounts{}
	for name, f := range s.fleets {
		_, resumed, fresh, _ := f.state()
		counts[name] = sessionCounts{resumed, fresh}
	}
	return counts
}

// disconnect breaks the connections of all clients, and waits until they are connected again.
func (s *resumeTest) disconnect(t *testing.T) {
	t.Helper()
	before := s.sessions()
	for _, f := range s.fleets {
		f.cut(0, s.count)
	}
	s.awaitReconnect(t, "cut", s.count, before)
}

// awaitReconnect waits until all clients are connected, and at least as many clients of each fleet as least says have
// reconnected.
func (s *resumeTest) awaitReconnect(t *testing.T, cause string, least int, before map[string]sessionCounts) {
	t.Helper()
	for name, f := range s.fleets {
		var now sessionCounts
		await(t, "all "+name+" clients reconnect after "+cause, func() bool {
			connected, resumed, fresh, _ := f.state()
			now = sessionCounts{resumed, fresh}
			return connected == s.count && now.total() >= before[name].total()+least
		})
		t.Logf("%s: %d %s clients resumed, %d got a new session", cause, now.resumed-before[name].resumed, name, now.fresh-before[name].fresh)
	}
}

// mustResume fails the test if clients of the fleets got new sessions.
func (s *resumeTest) mustResume(t *testing.T, before map[string]sessionCounts, fleets ...string) {
	t.Helper()
	now := s.sessions()
	for _, name := range fleets {
		if fresh := now[name].fresh - before[name].fresh; fresh != 0 {
			t.Errorf("%d %s clients got a new session, want all to resume", fresh, name)
		}
	}
}

// awaitLastMessages waits until all clients have received the last message of each channel.
func (s *resumeTest) awaitLastMessages(t *testing.T, last map[string]int) {
	t.Helper()
	for name, f := range s.fleets {
		await(t, "all "+name+" clients receive the last messages", func() bool {
			connected, _, _, received := f.state()
			for _, c := range received {
				for channel, n := range last {
					if c[channel] != n {
						return false
					}
				}
			}
			return connected == s.count
		})
	}
}
