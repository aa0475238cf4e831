package servertest

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestNetworkSchedule draws faults that overlap at times, while clients send, resume and lose permissions. Then it checks
// the history.
func TestNetworkSchedule(t *testing.T) {
	testenv.Part(t, "long")
	t.Parallel()
	for _, size := range []int{3, 5} {
		t.Run(fmt.Sprint(size, " nodes"), func(t *testing.T) {
			t.Parallel()
			s := &schedule{random: rand.New(rand.NewPCG(testSeed(t), uint64(size))), postgres: pgtest.NewServer(t), down: map[host]bool{}}
			s.network = startNetwork(t, s.postgres.URL(), size)
			s.history = s.recordHistory()
			// Every kind of fault begins one episode.
			kinds := []faultKind{s.split, s.breakLink, s.loseOneWay, s.cutPostgres, s.pauseNode, s.killNode, s.restartPostgres, s.isolate}
			for _, first := range s.random.Perm(len(kinds)) {
				episode := []faultKind{kinds[first]}
				for range s.random.IntN(size/2 + 1) { // so that a node remains that runs and reaches Postgres
					episode = append(episode, pick(s.random, kinds))
				}
				s.run(episode)
			}
			s.history.violations().report(t.Errorf)
			for _, n := range s.nodes {
				for _, line := range n.logLines("panic") {
					t.Errorf("%s logged %s", n.addr, line)
				}
			}
		})
	}
}

// schedule runs episodes of faults. Its random choices don't depend on what the cluster does, so a seed repeats them.
type schedule struct {
	*network
	history  *history
	postgres *pgtest.Server
	random   *rand.Rand
	down     map[host]bool // killed or paused
}

// faultKind causes a fault, and returns its repair.
type faultKind func() (repair func())

func pick[T any](random *rand.Rand, list []T) T { return list[random.IntN(len(list))] }

func (s *schedule) logf(format string, args ...any) {
	s.t.Helper()
	s.t.Logf("%s %s", time.Now().Format("15:04:05.000"), fmt.Sprintf(format, args...)) // to find the moment in the nodes' logs
}

// wait lets a random time pass.
func (s *schedule) wait(limit time.Duration) {
	pause(s.t.Context(), time.Duration(s.random.Int64N(int64(limit))))
}

// run causes the faults of an episode, repairs them, and waits for the recovery. Some episodes end at a random moment, before
// or while the nodes decide.
func (s *schedule) run(episode []faultKind) {
	s.t.Helper()
	losses := []loss{lossByBan, lossByBan, lossByKick, lossByLogout, lossOfChannel}
	early, late := s.history.newVictim(pick(s.random, losses)), s.history.newVictim(pick(s.random, losses))
	s.history.senders.spread()
	var repairs []func()
	for i, cause := range episode {
		if i > 0 {
			s.wait(8 * time.Second)
		}
		repairs = append(repairs, cause())
	}
	elapsed := stopwatch(s.t, "the last fault")
	s.history.revoke(early, pick(s.random, s.hosts))
	s.wait(4 * time.Second)
	s.cutClients()
	s.wait(5 * time.Second)
	s.history.revoke(late, pick(s.random, s.hosts))
	if lasts := s.random.IntN(3) > 0; lasts {
		elapsed(fmt.Sprint(s.awaitHealthyGroup(len(episode) == 1), " are ready and serve every channel"))
	}
	for i, next := range s.random.Perm(len(repairs)) {
		if i > 0 {
			s.wait(3 * time.Second)
		}
		repairs[next]()
	}
	s.logf("all faults are repaired")
	elapsed = stopwatch(s.t, "the repair")
	s.startStopped()
	s.restartPenalized()
	awaitCluster(s.t, s.nodes)
	s.history.awaitService(s.hosts)
	elapsed("all nodes serve every channel")
	s.cutClients()
	s.history.dismiss(early, late)
}

// cutClients breaks the connections of some clients, which then resume at their next node.
func (s *schedule) cutClients() {
	from := s.random.IntN(len(s.nodes))
	to := from + 1 + s.random.IntN(len(s.nodes)-from)
	for _, f := range s.history.receivers.fleets {
		f.cut(from, to)
	}
}

func (s *schedule) startStopped() {
	s.t.Helper()
	for _, n := range s.nodes {
		if n.cmd == nil {
			n.start()
		}
	}
}

// restartPenalized restarts the nodes that are out and have been before, because they would wait for up to minutes.
func (s *schedule) restartPenalized() {
	s.t.Helper()
	for i, n := range s.nodes {
		if stats := n.mustStats().Cluster; stats.Out != "" && stats.Rejoins > 1 {
			s.logf("restart %v, which is out: %s", host(i), stats.Out)
			if err := n.stop(); err != nil {
				s.t.Errorf("%v, which was out, ended with %v", host(i), err)
			}
			n.start()
		}
	}
}

// awaitHealthyGroup waits until the ready nodes reach each other and Postgres, and serve every channel. After a single fault,
// it also waits until no larger group is possible: when Postgres restarts, the nodes get ready one by one.
func (s *schedule) awaitHealthyGroup(mustBeLargest bool) (ready []host) {
	s.t.Helper()
	mustBeLargest = mustBeLargest && !slices.ContainsFunc(s.rules, func(r firewallRule) bool { return r.filter == dropGossip })
	await(s.t, "enough nodes are ready, reach each other and Postgres, and serve every channel", func() bool {
		pause(s.t.Context(), 200*time.Millisecond) // nodes log each probe that fails
		ready = slices.DeleteFunc(slices.Clone(s.hosts), func(h host) bool { return s.down[h] || !isReady(s.t, s.nodes[h]) })
		return len(ready) > 0 && s.isHealthy(ready) && (!mustBeLargest || s.isLargest(ready)) && s.history.serves(ready)
	})
	return ready
}

func (s *schedule) isLargest(ready []host) bool {
	for subset := range 1 << len(s.hosts) {
		group := slices.DeleteFunc(slices.Clone(s.hosts), func(h host) bool { return subset>>h&1 == 0 })
		if len(group) > len(ready) && s.isHealthy(group) {
			return false
		}
	}
	return true
}

// isHealthy reports whether these nodes run, and reach each other and Postgres. They may do without gossip.
func (s *schedule) isHealthy(group []host) bool {
	isNeeded := func(h host) bool { return h == postgresHost || slices.Contains(group, h) }
	return !slices.ContainsFunc(group, func(h host) bool { return s.down[h] }) &&
		!slices.ContainsFunc(s.rules, func(r firewallRule) bool { return r.filter != dropGossip && isNeeded(r.from) && isNeeded(r.to) })
}

func (s *schedule) shuffledHosts() []host {
	hosts := slices.Clone(s.hosts)
	s.random.Shuffle(len(hosts), func(i, j int) { hosts[i], hosts[j] = hosts[j], hosts[i] })
	return hosts
}

// filterBetween filters both directions between two groups.
func (s *schedule) filterBetween(these, those []host, filters ...filter) (repair func()) {
	f := pick(s.random, filters)
	s.logf("between %v and %v: %s", these, those, f)
	rules := between(these, those, f)
	s.block(rules...)
	return func() { s.unblock(rules...) }
}

func (s *schedule) split() (repair func()) {
	hosts, smaller := s.shuffledHosts(), 1+s.random.IntN(len(s.hosts)/2)
	return s.filterBetween(hosts[:smaller], hosts[smaller:], dropAll, dropAll, rejectAll, rejectAll, dropRemoting, dropGossip)
}

func (s *schedule) breakLink() (repair func()) {
	hosts := s.shuffledHosts()
	return s.filterBetween(hosts[:1], hosts[1:2], dropAll, rejectAll, dropRemoting)
}

func (s *schedule) cutPostgres() (repair func()) {
	return s.filterBetween(s.shuffledHosts()[:1], []host{postgresHost}, dropAll, rejectAll)
}

// isolate leaves a node only its clients, so it can't learn that it is out.
func (s *schedule) isolate() (repair func()) {
	hosts := s.shuffledHosts()
	return s.filterBetween(hosts[:1], append(hosts[1:], postgresHost), dropAll, rejectAll)
}

// loseOneWay filters what one node sends to some others, or what it receives from them.
func (s *schedule) loseOneWay() (repair func()) {
	hosts, f, isOutbound := s.shuffledHosts(), pick(s.random, []filter{dropAll, rejectAll, dropRemoting}), s.random.IntN(2) == 0
	var rules []firewallRule
	for _, other := range hosts[1 : 2+s.random.IntN(len(hosts)-1)] {
		r := firewallRule{other, hosts[0], f}
		if isOutbound {
			r.from, r.to = r.to, r.from
		}
		s.logf("from %v to %v: %s", r.from, r.to, f)
		rules = append(rules, r)
	}
	s.block(rules...)
	return func() { s.unblock(rules...) }
}

// takeDown applies a fault to a node that runs.
func (s *schedule) takeDown(name string, cause, repair func(*node)) func() {
	h := pick(s.random, slices.DeleteFunc(slices.Clone(s.hosts), func(h host) bool { return s.down[h] }))
	s.logf("%s %v", name, h)
	s.down[h] = true
	cause(s.nodes[h])
	return func() {
		delete(s.down, h)
		repair(s.nodes[h])
	}
}

func (s *schedule) pauseNode() (repair func()) {
	return s.takeDown("pause", func(n *node) { n.signal(syscall.SIGSTOP) }, func(n *node) { n.signal(syscall.SIGCONT) })
}

func (s *schedule) killNode() (repair func()) {
	return s.takeDown("kill", (*node).crash, func(n *node) {
		if !slices.ContainsFunc(s.rules, func(r firewallRule) bool { return r.to == postgresHost }) {
			n.start() // otherwise it might wait for Postgres, and startStopped does this
		}
	})
}

// restartPostgres needs no repair, because no node is ready without Postgres.
func (s *schedule) restartPostgres() (repair func()) {
	s.logf("stop Postgres")
	s.postgres.Stop()
	s.wait(12 * time.Second)
	s.logf("start Postgres")
	s.postgres.Start()
	return func() {}
}

// TestNetworkFlapping breaks a link again and again. The node that is out must not return each time.
func TestNetworkFlapping(t *testing.T) {
	testenv.Part(t, "long")
	t.Parallel()
	nw := startNetwork(t, pgtest.URL(t), 3)
	h := nw.recordHistory()
	rules := between([]host{0}, []host{2}, dropAll)
	for range 4 {
		nw.block(rules...)
		awaitMembers(t, nw.nodes[0], 2)
		h.awaitService([]host{0, 1})
		pause(t.Context(), 3*time.Second)
		nw.unblock(rules...)
		pause(t.Context(), 10*time.Second)
	}
	if returns := nw.nodes[2].logLines(logsReturn); len(returns) > 1 {
		t.Errorf("the node returned %d times while its link flapped, want at most once", len(returns))
	}
	elapsed := stopwatch(t, "the link has been up for 10 s")
	awaitCluster(t, nw.nodes)
	elapsed("all nodes are ready")
	h.awaitService(nw.hosts)
	h.awaitDelivery()
	h.violations().report(t.Errorf)
	expectNeverOut(t, nw.nodes[:2]...)
}

// TestNetworkViolationsAreFound shows that the check of a history can fail: it records a ban that never happened.
func TestNetworkViolationsAreFound(t *testing.T) {
	testenv.Part(t, "long")
	t.Parallel()
	h := startNetwork(t, pgtest.URL(t), 2).recordHistory()
	v := h.newVictim(lossByBan)
	ban := &moment{len(h.attemptsSoFar()) - 1, h.senders.begun()}
	v.confirmation.Store(ban)
	close(v.answered)
	await(t, "the member sends and receives", func() bool {
		return h.try(v.pinnedUser, h.hosts, v.channels[:1], sendByREST) &&
			slices.ContainsFunc(v.deliveries(), func(d delivery) bool { return ban.precedes(d.channelMessage) })
	})
	h.dismiss(v)

	found := h.violations()
	found.report(t.Logf)
	for _, kind := range []string{acceptedAfterLoss, receivedAfterLoss} {
		if len(found[kind]) == 0 {
			t.Errorf("the check did not find that %s", kind)
		}
	}
}
