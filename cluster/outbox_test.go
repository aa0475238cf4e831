package cluster

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

type timedMessage struct {
	after   time.Duration // the one before
	canWait bool
	size    int64
}

// runOutbox passes messages through an outbox in simulated time. It numbers them from 0.
func runOutbox(messages []timedMessage, onWrite func(at time.Duration, numbers []uint32)) {
	start := time.Now()
	o := newOutbox(func(written []*queuedEnvelope) {
		var numbers []uint32
		for _, m := range written {
			numbers = append(numbers, m.request)
		}
		onWrite(time.Since(start), numbers)
	})
	for i, m := range messages {
		time.Sleep(m.after)
		o.add(&queuedEnvelope{request: uint32(i), canWait: m.canWait, size: m.size})
	}
	time.Sleep(time.Minute)
	synctest.Wait()
}

func TestOutbox(t *testing.T) {
	const ms = time.Millisecond
	for name, c := range map[string]struct {
		messages []timedMessage
		want     string
	}{
		"quiet":                      {[]timedMessage{{}, {after: 2 * ms}}, "0s [0], 2ms [1]"},
		"a burst":                    {[]timedMessage{{}, {}, {after: ms}}, "0s [0], 1.5ms [1 2]"},
		"deferred while idle":        {[]timedMessage{{canWait: true}}, "5ms [0]"},
		"deferred after a write":     {[]timedMessage{{}, {canWait: true}, {after: 199 * ms, canWait: true}}, "0s [0], 200ms [1 2]"},
		"a message takes them along": {[]timedMessage{{canWait: true}, {after: ms}}, "1ms [0 1]"},
		"full":                       {[]timedMessage{{}, {canWait: true, size: fullBundle}}, "0s [0], 0s [1]"},
	} {
		synctest.Test(t, func(t *testing.T) {
			var writes []string
			runOutbox(c.messages, func(at time.Duration, numbers []uint32) { writes = append(writes, fmt.Sprint(at, numbers)) })
			if got := strings.Join(writes, ", "); got != c.want {
				t.Errorf("%s: got %s, want %s", name, got, c.want)
			}
		})
	}
}

func TestOutboxKeepsOrderAndDeadlines(t *testing.T) {
	pauses := rapid.SampledFrom([]time.Duration{0, 0, time.Millisecond, writeInterval, 70 * time.Millisecond, deferredInterval})
	message := rapid.Custom(func(t *rapid.T) timedMessage {
		return timedMessage{pauses.Draw(t, "after"), rapid.Bool().Draw(t, "canWait"), rapid.Int64Range(0, fullBundle).Draw(t, "size")}
	})
	testenv.Check(t, func(rt *rapid.T) {
		messages := rapid.SliceOfN(message, 20, 200).Draw(rt, "messages")
		var order []uint32
		writtenAt := map[int]time.Duration{}
		synctest.Test(t, func(*testing.T) {
			runOutbox(messages, func(at time.Duration, numbers []uint32) {
				for _, n := range numbers {
					order, writtenAt[int(n)] = append(order, n), at
				}
			})
		})
		if len(order) != len(messages) || len(writtenAt) != len(messages) || !slices.IsSorted(order) {
			rt.Fatalf("%d messages were written as %v", len(messages), order)
		}
		var addedAt time.Duration
		for i, m := range messages {
			addedAt += m.after
			if wait := writtenAt[i] - addedAt; wait > deferredInterval || !m.canWait && wait > writeInterval {
				rt.Fatalf("message %d waited %v", i, wait)
			}
		}
	})
}
