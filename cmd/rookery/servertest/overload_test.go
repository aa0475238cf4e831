package servertest

import (
	"crypto/rand"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/actors/relay"
	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/cmd/load/crowd"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// TestOverload measures what a node with one core can carry, and then offers it three times as much.
func TestOverload(t *testing.T) {
	testenv.Part(t, "long")
	event := newLiveEvent(t, 2000, 500, variablePrefix+"GOMAXPROCS=1", defaultGOGC)
	o := &overloadRun{liveEvent: event, outcomes: map[string]*overloadOutcome{}}
	for _, p := range o.people {
		p.Hide()
	}
	for _, p := range o.people[:100] {
		o.request(p, "message.send")
	}
	answers := func() float64 { return float64(o.answers.Load()) }
	o.overload("Postgres", "start.get", answers)
	o.overload("the core", "message.list", answers)

	o.exec(`CREATE FUNCTION meter.wait() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(0.001); RETURN NEW; END';
		CREATE TRIGGER slow_disk BEFORE INSERT ON message FOR EACH ROW EXECUTE FUNCTION meter.wait()`)
	o.overload("a slow disk", "message.send", answers)
	o.exec(`DROP TRIGGER slow_disk ON message`)

	readers := o.connect(o.added.Members[len(o.people):])
	for _, p := range readers {
		p.Discard()
	}
	relayStats := func() relay.Stats {
		stats, err := o.node.stats()
		o.check(err)
		return stats.Relay
	}
	o.overload("delivery", "message.send", func() float64 { return float64(relayStats().Deliveries) / float64(len(readers)) })
	if stats := relayStats(); int(stats.Sockets-stats.Parked) != len(o.people)+len(readers) {
		t.Errorf("clients were disconnected: %+v", stats)
	}

	stored := o.count(`SELECT count(*) FROM message WHERE id = ANY ($1::uuid[])`, o.acknowledged)
	if all := o.count(`SELECT count(*) FROM message WHERE channel_id = $1`, o.channel); stored != len(o.acknowledged) || all != stored {
		t.Errorf("%d of %d acknowledged messages are stored, and %d in all", stored, len(o.acknowledged), all)
	}
}

// overload floods the node with an operation. done returns how many of them the node has carried out so far.
func (o *overloadRun) overload(bottleneck, op string, done func() float64) {
	const duration, maxMiB = 20 * time.Second, 1024
	capacity := o.measureCapacity(op, done)
	o.awaitRecovery()
	clear(o.outcomes)
	var offers sync.WaitGroup
	offers.Go(func() { o.offer(op, 3*capacity, duration) })
	dispensable := []string{"receipt.mark", "member.roster", "typing.show"}
	for _, sampled := range append(dispensable, "message.send") {
		offers.Go(func() { o.offer(sampled, 10, duration) })
	}
	var peakMiB int64
	for range duration / time.Second {
		time.Sleep(time.Second)
		peakMiB = max(peakMiB, residentKiB(o.t, o.node)>>10)
	}
	ended := time.Now()
	offers.Wait()
	for op, r := range o.outcomes {
		o.t.Logf("%s: %s: %d answered (p99 %.0f ms), %d refused (p99 %.0f ms)",
			bottleneck, op, r.answered.Total(), r.answered.Quantile(0.99), r.refused.Total(), r.refused.Quantile(0.99))
		if slices.Contains(dispensable, op) && r.refusedShare() <= o.outcomes["message.send"].refusedShare() {
			o.t.Errorf("%s wasn't refused before messages", op)
		}
	}
	o.awaitRecovery()
	recovery, carried := time.Since(ended), float64(o.outcomes[op].answered.Total())/duration.Seconds()
	report := o.t.Logf
	if carried < capacity/4 || peakMiB > maxMiB || recovery > duration {
		report = o.t.Errorf
	}
	report("%s: %.0f per second of %.0f; peak of %d MiB; normal after %.1f s", bottleneck, carried, capacity, peakMiB, recovery.Seconds())
}

func (o *overloadRun) awaitRecovery() {
	await(o.t, "the node refuses nothing", func() bool {
		o.check(o.failure)
		return o.request(o.people[0], "member.roster")
	})
}

type overloadRun struct {
	*liveEvent
	answers atomic.Int64

	mu           sync.Mutex
	outcomes     map[string]*overloadOutcome // by operation
	acknowledged []string
	failure      error // other than a refusal with a time to retry
}

type overloadOutcome struct{ answered, refused load.Histogram }

func (r *overloadOutcome) refusedShare() float64 {
	return float64(r.refused.Total()) / float64(r.refused.Total()+r.answered.Total())
}

func (o *overloadRun) bodyOf(op string) map[string]any {
	switch op {
	case "message.send":
		spans := []map[string]string{{"type": "PLAINTEXT", "text": "What a goal!"}}
		return map[string]any{"channelId": o.channel, "spans": spans, "attachments": []string{}, "nonce": rand.Text()}
	case "receipt.mark":
		o.mu.Lock()
		defer o.mu.Unlock()
		return map[string]any{"channelId": o.channel, "lastReadMessageId": o.acknowledged[len(o.acknowledged)-1]}
	case "message.list": // each reader gets a page of their own
		return map[string]any{"channelId": o.channel, "limit": 99}
	case "typing.show":
		return map[string]any{"channelId": o.channel}
	}
	return map[string]any{"communityId": o.community}
}

func (o *overloadRun) request(p *crowd.Person, op string) (isAnswered bool) {
	began := time.Now()
	reply, err := p.Request(op, o.bodyOf(op))
	took := time.Since(began).Nanoseconds()
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.outcomes[op] == nil {
		o.outcomes[op] = &overloadOutcome{}
	}
	switch {
	case err == nil:
		o.answers.Add(1)
		o.outcomes[op].answered.Add(took)
		if op == "message.send" {
			o.acknowledged = append(o.acknowledged, gjson.GetBytes(reply, "ok.id").Str)
		}
	case strings.Contains(err.Error(), `"retryAfterMs"`):
		o.outcomes[op].refused.Add(took)
	case o.failure == nil:
		o.failure = err
	}
	return err == nil
}

// measureCapacity returns what is done per second for people who send their next request when they have a reply.
func (o *overloadRun) measureCapacity(op string, done func() float64) float64 {
	began, before := time.Now(), done()
	var people sync.WaitGroup
	for _, p := range o.people[:100] {
		people.Go(func() {
			for isAnswered := true; isAnswered && time.Since(began) < 4*time.Second; {
				isAnswered = o.request(p, op)
			}
		})
	}
	people.Wait()
	return (done() - before) / time.Since(began).Seconds()
}

// offer sends requests at a fixed rate, whatever becomes of them.
func (o *overloadRun) offer(op string, perSecond float64, duration time.Duration) {
	began := time.Now()
	var requests sync.WaitGroup
	for i := range int(perSecond * duration.Seconds()) {
		time.Sleep(time.Duration(float64(i)/perSecond*float64(time.Second)) - time.Since(began))
		requests.Go(func() { o.request(o.people[i%len(o.people)], op) })
	}
	requests.Wait()
}
