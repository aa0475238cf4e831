//go:build linux

package main

import (
	"bytes"
	"encoding/json"
	"os"
	"testing"
	"time"

	"github.com/gobwas/ws"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol/socketio"
)

// TestMain lets the test binary run the commands that openSession starts.
func TestMain(m *testing.M) {
	if len(os.Args) > 1 && commands[os.Args[1]] != nil {
		main()
		return
	}
	os.Exit(m.Run())
}

func TestNoEventIsLost(t *testing.T) {
	testenv.Part(t, "packages")
	l := load{Conns: 20, Rate: 200, Size: 400, EventSize: 700, Seconds: 0.5}
	for _, target := range []target{childTarget{command: "floor"}, childTarget{"floor", []string{"--tick=5ms"}}, childTarget{command: "transport"}} {
		session := openSession(t.Context(), target, l.Conns, 8)
		defer session.close()
		for range 3 {
			round := session.runRound(t.Context(), l)
			if round.received.Frames != 2000 || round.received.Lost != 0 || round.received.Repeated != 0 || round.sent.Deliveries != 2000 || round.sent.CPU <= 0 {
				t.Errorf("%s: %+v", target.name(), round)
			}
		}
	}
}

func TestMarker(t *testing.T) {
	before := monotonic()
	n, sent, ok := parseMarker(payload(4711, 400, 0, monotonic()))
	if !ok || n != 4711 || sent < before || sent > monotonic() {
		t.Errorf("marker = %d, %d, %v", n, sent, ok)
	}
	for _, b := range []string{"", "~", "~1:2", "~x:2~", `42["userOnline",{}]`} {
		if _, _, ok := parseMarker([]byte(b)); ok {
			t.Errorf("%q has a marker", b)
		}
	}
}

func TestEventSize(t *testing.T) {
	for _, full := range []int{0, 10, 600, 1300} {
		l := load{Rate: 1, Size: 400, EventSize: full}
		packet := socketio.AppendEventOffset(nil, "newMessage", l.event(3, monotonic()), "abcd.abcdefgh")
		if full > 500 && len(packet) != full {
			t.Errorf("the packet has %d bytes, want %d", len(packet), full)
		}
		if !json.Valid(l.event(3, 0)) {
			t.Errorf("invalid JSON: %s", l.event(3, 0))
		}
	}
}

func TestFramesInPieces(t *testing.T) {
	testenv.Part(t, "packages")
	all := bytes.Join([][]byte{serverFrame([]byte("one")), serverFrame(make([]byte, 200)), serverFrame(make([]byte, 70000)), clientFrame(ws.OpText, "two")}, nil)
	for _, step := range []int{1, 7, 1000, len(all)} {
		var s frameReader
		var got []int
		for b := bytes.Clone(all); len(b) > 0; b = b[min(step, len(b)):] {
			s.eachFrame(b[:min(step, len(b))], func(_ ws.OpCode, p []byte) { got = append(got, len(p)) })
		}
		if len(got) != 4 || got[0] != 3 || got[1] != 200 || got[2] != 70000 || got[3] != 3 {
			t.Errorf("in pieces of %d bytes: frames of %v bytes", step, got)
		}
	}
}

// TestSimulatedCluster checks that each event reaches every node. publish fails otherwise.
func TestSimulatedCluster(t *testing.T) {
	testenv.Part(t, "packages")
	c := &simulatedCluster{}
	defer c.stop()
	var results resultTable
	if err := catch(func() {
		c.grow(t.Context(), 2)
		c.grow(t.Context(), 4)
		c.publish(t.Context(), 50)
		c.measure(t.Context(), &results, 100*time.Millisecond)
	}); err != nil {
		t.Fatal(err)
	}
	if received := c.received.Load(); received < 50*4*4 {
		t.Errorf("the nodes received %d events", received)
	}
	if len(results) != 3 {
		t.Errorf("got %d results, want 3", len(results))
	}
	for _, r := range results {
		if r.value <= 0 {
			t.Errorf("%s: %v", r.name, r.value)
		}
	}
}

func TestMediansAndGoals(t *testing.T) {
	runs := resultTable{
		{name: "a", value: 9, base: 3, goal: ratioAtMost(2)}, {name: "b", value: 0.2, base: 0.05, goal: atMost(0.25)},
		{name: "a", value: 4, base: 4, goal: ratioAtMost(2)}, {name: "a", value: 5, base: 2, goal: ratioAtMost(2)},
	}
	table := runs.medians()
	if len(table) != 2 || table[0].value != 5 || table[0].base != 2 || table[0].note != "4.00 to 9.00" {
		t.Fatalf("medians = %+v", table)
	}
	if a, b := table[0].verdict(), table[1].verdict(); a != "short" || b != "PASS" {
		t.Errorf("verdicts = %s, %s; want short, PASS", a, b)
	}
	table.replaceBases(resultTable{{name: "a", value: 10}}, "old")
	if table[0].ratio() != 0.5 || table[0].verdict() != "-" || table[1].base != 0.05 {
		t.Errorf("compared with another build: %+v", table)
	}
}
