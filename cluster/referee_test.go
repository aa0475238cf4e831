package cluster

import (
	"cmp"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// situationOf describes members in the order of their admission. "a>bc" means that a reports b and c as unreachable.
func situationOf(members string) *situation {
	s := &situation{connectedFor: time.Hour, isLost: map[string]bool{}}
	for member := range strings.FieldsSeq(members) {
		id, unreachable, _ := strings.Cut(member, ">")
		s.nodes = append(s.nodes, row{reportAge: reportsSettle,
			ID: id, Name: id, Address: id + ":2", GossipAddress: id + ":1", IsMember: true, Unreachable: strings.Split(unreachable, "")})
	}
	return s
}

func (s *situation) node(id rune) *row { return findRow(s.nodes, string(id)) }

func idsOf(nodes []protocol.NodeRecord) (ids string) {
	for i := range nodes {
		ids += nodes[i].ID
	}
	return strings.Join(slices.Sorted(strings.SplitSeq(ids, "")), "")
}

func TestWhoIsPutOut(t *testing.T) {
	for _, c := range []struct {
		name, members       string
		lost, late, silent  string // by gossip; without a heartbeat for deadSilence; for maxSilence
		draining, newReport string
		connectedFor        time.Duration
		want, problem       string
	}{
		{name: "healthy", members: "a b c"},
		{name: "killed", members: "a b", lost: "b", late: "b", want: "b", problem: problemDead},
		{name: "two of three killed", members: "a b c", lost: "ab", late: "ab", want: "ab"},
		{name: "lost by gossip, but alive", members: "a b", lost: "b"},
		{name: "cut off, while one of the others is late", members: "a b c", lost: "ab", late: "a"},
		{name: "late", members: "a b", late: "b"},
		{name: "without Postgres", members: "a b c", silent: "c", want: "c", problem: problemNoReferee},
		{name: "paused", members: "a b>a c>a", late: "a", want: "a", problem: problemDead},
		{name: "Postgres has just returned", members: "a b>a c", silent: "ac", lost: "a", connectedFor: time.Second},
		{name: "the oldest node is cut off", members: "a>bc b>a c>a", want: "a", problem: "it can't reach b at b:1 or b:2"},
		{name: "only the smaller side has reported", members: "a>bc b c", want: "a"},
		{name: "one link", members: "a>c b c", want: "c", problem: "it can't reach a at a:1 or a:2"},
		{name: "two nodes", members: "a>b b>a", want: "b"},
		{name: "two nodes, the older one drained", members: "a>b b>a", draining: "a", want: "a"},
		{name: "two against three", members: "a>cde b>cde c d e", want: "ab"},
		{name: "two against two", members: "a>bc b c d>bc", want: "ad"},
		{name: "the larger side has no Postgres", members: "a b c>ab", late: "ab", want: "ab"},
		{name: "everyone is alone", members: "a>bc b>ac c>ab", want: "bc"},
		{name: "reports are still coming in", members: "a>d b c d>a e", newReport: "d"},
		{name: "a link is healing", members: "a b>c c", newReport: "a"},
	} {
		s := situationOf(c.members)
		s.connectedFor = cmp.Or(c.connectedFor, s.connectedFor)
		for _, id := range c.lost {
			s.isLost[string(id)] = true
		}
		for _, id := range c.late {
			s.node(id).silence = deadSilence
		}
		for _, id := range c.silent {
			s.node(id).silence = maxSilence
		}
		for _, id := range c.draining {
			s.node(id).IsDraining = true
		}
		for _, id := range c.newReport {
			s.node(id).reportAge = 0
		}
		if out := s.decide(); idsOf(out) != c.want || c.problem != "" && out[0].Problem != c.problem {
			t.Errorf("%s: %+v, want %q %s", c.name, out, c.want, c.problem)
		}
	}
}

func TestRemainingMembersReachEachOther(t *testing.T) {
	testenv.Check(t, func(t *rapid.T) {
		ids := strings.Split("abcdefghi", "")[:rapid.IntRange(1, 9).Draw(t, "nodes")]
		s := situationOf(strings.Join(ids, " "))
		side, sizes := map[string]int{}, map[int]int{}
		for _, id := range ids {
			side[id] = rapid.IntRange(0, 2).Draw(t, "side")
			sizes[side[id]]++
		}
		isPartition := rapid.Bool().Draw(t, "is partition")
		for i := range s.nodes {
			n := &s.nodes[i]
			for _, id := range ids {
				if isPartition && side[id] != side[n.ID] || !isPartition && id != n.ID && rapid.Bool().Draw(t, "is broken") {
					n.Unreachable = append(n.Unreachable, id)
				}
			}
		}
		out := idsOf(s.decide())
		remaining := strings.Join(slices.DeleteFunc(ids, func(id string) bool { return strings.Contains(out, id) }), "")
		for _, id := range remaining {
			if strings.ContainsAny(strings.Join(s.node(id).Unreachable, ""), remaining) {
				t.Fatalf("%c can't reach all of %s", id, remaining)
			}
		}
		if remaining == "" || isPartition && len(remaining) != max(sizes[0], sizes[1], sizes[2]) {
			t.Fatalf("%q remain of sides with %v", remaining, sizes)
		}
	})
}

func TestTakeoverAfterCrash(t *testing.T) {
	for _, c := range []struct {
		name                  string
		silence, connectedFor time.Duration
		restarted, want       string
	}{
		{"the members run", time.Second, time.Hour, "ab", ""},
		{"all have restarted", deadSilence, time.Hour, "ab", "ab"},
		{"one may only be late", deadSilence, time.Hour, "a", ""},
		{"none comes back", maxSilence, time.Hour, "", "ab"},
		{"Postgres was down", time.Hour, time.Second, "", ""},
	} {
		s := situationOf("a b")
		s.nodes[0].silence, s.nodes[1].silence, s.connectedFor = c.silence, c.silence, c.connectedFor
		for _, id := range c.restarted {
			s.nodes = append(s.nodes, row{ID: "new", GossipAddress: s.node(id).GossipAddress})
		}
		if got := idsOf(s.decideAfterCrash()); got != c.want {
			t.Errorf("%s: %q, want %q", c.name, got, c.want)
		}
	}
}

func TestSilenceIgnoresClockOfReferee(t *testing.T) {
	for _, jump := range []time.Duration{-time.Hour, 0, time.Hour} {
		nodes := []protocol.NodeRecord{{ID: "a", Age: jump}, {ID: "b", Age: jump}}
		rows := observe(nil, nodes, time.Now(), time.Hour)
		for range 3 {
			nodes[0].HeartbeatAt = nodes[0].HeartbeatAt.Add(time.Second)
			rows = observe(rows, nodes, time.Now(), time.Second)
		}
		if alive, dead := rows[0].silence, rows[1].silence; alive < 0 || alive > time.Second || dead != 3*time.Second {
			t.Errorf("after a jump by %v: %v for a node with heartbeats, and %v for one without", jump, alive, dead)
		}
	}
}
