package cluster

import (
	"crypto/rand"
	"fmt"
	"testing"
	"time"
)

func members(ids ...string) []Member {
	list := make([]Member, len(ids))
	for i, id := range ids {
		list[i] = Member{ID: id, Host: "h", Port: i, kinds: []string{"k"}}
	}
	return list
}

// Every member runs an equal share of the actors, within three per cent, for any form of the ids.
func TestPlacementIsEven(t *testing.T) {
	random := []string{rand.Text(), rand.Text(), rand.Text(), rand.Text(), rand.Text()}
	for name, ids := range map[string][]string{
		"random":  random,
		"alike":   {"node-1", "node-2", "node-3", "node-4"},
		"minimal": {"a", "b"},
	} {
		for _, form := range []string{"%d", "0190c42e-1111-7000-8000-%012d", "%064d"} {
			t.Run(name+form[:2], func(t *testing.T) {
				const n = 200_000
				v := newView(ids[0], members(ids...))
				share := map[string]int{}
				for i := range n {
					share[v.nodeFor(actorKey{"k", fmt.Sprintf(form, i)}).ID]++
				}
				want := float64(n) / float64(len(ids))
				for id, got := range share {
					if off := float64(got)/want - 1; off > 0.03 || off < -0.03 {
						t.Errorf("the share of %s differs by %+.1f %%", id, 100*off)
					}
				}
			})
		}
	}
}

// When a member joins, only the actors that it gets move.
func TestPlacementMovesLittle(t *testing.T) {
	before := newView("a", members("a", "b", "c"))
	after := newView("a", members("a", "b", "c", "d"))
	for i := range 10_000 {
		id := fmt.Sprint(i)
		was, is := before.nodeFor(actorKey{"k", id}).ID, after.nodeFor(actorKey{"k", id}).ID
		if was != is && is != "d" {
			t.Fatalf("%s moved from %s to %s", id, was, is)
		}
	}
}

func TestNodeAcceptsKind(t *testing.T) {
	list := members("a", "b", "c")
	list[0].Draining = true
	list[1].kinds = []string{"other"}
	v := newView("a", list)
	for i := range 100 {
		if m := v.nodeFor(actorKey{"k", fmt.Sprint(i)}); m.ID != "c" {
			t.Fatal(m.ID)
		}
	}
	if m := v.nodeWithout("c", actorKey{"k", "1"}); m != nil {
		t.Fatal(m.ID)
	}
	if m := v.nodeFor(actorKey{"no-such-kind", "1"}); m != nil {
		t.Fatal(m.ID)
	}
}

func TestPreviousNodes(t *testing.T) {
	now := time.Now()
	first := &topology{view: newView("a", members("a"))}
	if got := first.previousNodes(actorKey{"k", "1"}); got != nil {
		t.Fatal("a node that is alone has no previous owners to ask", got)
	}
	// Node c joins a and b. Its actors may still run on the node that owned them before.
	topo := (&topology{view: newView("c", members("a", "b"))}).next(newView("c", members("a", "b", "c")), now)
	old := newView("c", members("a", "b"))
	for i := range 100 {
		k := actorKey{"k", fmt.Sprint(i)}
		got := topo.previousNodes(k)
		if len(got) != 1 || got[0].ID != old.nodeFor(k).ID {
			t.Fatalf("%v: %v", k, got)
		}
	}
	// A previous node is not asked after previousNodeWindow, or if it has left.
	topo.former[0].replacedAt = now.Add(-2 * previousNodeWindow)
	if got := topo.previousNodes(actorKey{"k", "1"}); len(got) != 0 {
		t.Fatal(got)
	}
	topo = topo.next(newView("c", members("c")), now)
	if got := topo.previousNodes(actorKey{"k", "1"}); len(got) != 0 {
		t.Fatal(got)
	}
}

func BenchmarkNode(b *testing.B) {
	v := newView("a", members("a", "b", "c", "d", "e", "f", "g", "h"))
	for b.Loop() {
		v.nodeFor(actorKey{"k", "0190c42e-1111-7000-8000-000000000001"})
	}
}

// TestFormerNode: the actors of a node that failed are reported as moved for some time, and no others.
func TestFormerNode(t *testing.T) {
	start := time.Now()
	all := newView("a", members("a", "b"))
	topo := (&topology{view: all}).next(newView("a", members("a")), start)
	moved := 0
	for i := range 100 {
		key := actorKey{"k", fmt.Sprint(i)}
		want := all.nodeFor(key)
		got := topo.lastOtherNode(key)
		if want.ID == "b" {
			moved++
			if got == nil || got.ID != "b" {
				t.Fatalf("%v ran on b before, got %v", key, got)
			}
		} else if got != nil {
			t.Fatalf("%v did not move, got %v", key, got)
		}
	}
	if moved == 0 || moved == 100 {
		t.Errorf("%d of 100 actors moved", moved)
	}
	topo.former[0].replacedAt = start.Add(-previousNodeWindow)
	for i := range 100 {
		if got := topo.lastOtherNode(actorKey{"k", fmt.Sprint(i)}); got != nil {
			t.Fatalf("a move is reported after the window: %v", got)
		}
	}
}
