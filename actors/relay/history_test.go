package relay

import (
	"encoding/binary"
	"fmt"
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/protocol"
)

// A parked session survives 20,000 messages of a channel that it is not in, even if they do not fit into the history.
// If they fit, the readers of that channel can resume too, in however many shards they are.
func TestParkedSessionSurvivesForeignMessages(t *testing.T) {
	const messages = 20_000
	payload := `"` + strings.Repeat("x", 1200) + `"`
	for _, shards := range []int{2, 32} {
		for _, maxBytes := range []int{0 /* the default */, 1 << 20} {
			t.Run(fmt.Sprintf("%d shards, limit %d", shards, maxBytes), func(t *testing.T) {
				n := startNode(t, Config{Shards: shards, ResumeWindow: time.Hour, MaxHistoryBytes: maxBytes})
				parkIn := func(shard int, channel protocol.Topic) *client {
					c := n.connect(socket.Native)
					binary.LittleEndian.PutUint32(c.caller.UserID[12:], uint32(shard)) // see front.shardOf
					c.open(channel)
					n.relay.Park(c.socket, c.caller)
					return c
				}
				own, foreign := newChannel(), newChannel()
				away := parkIn(0, own)
				var reader *client
				for shard := range shards {
					reader = parkIn(shard, foreign)
				}
				n.publish(event("before", own))
				for seq := range int64(messages) {
					n.publish(ofStream("newMessage", foreign, 1, seq+1, payload))
				}
				n.publish(event("after", own))
				expectMissed(t, away.takeWith(&protocol.TakeSocketSession{Native: true}), "before", "after")

				want := protocol.ResumeSucceeded
				if maxBytes > 0 {
					want = protocol.ResumeOverflow
				}
				if taken := reader.takeWith(&protocol.TakeSocketSession{Native: true, LastEvent: messages - 800}); taken.Fate != want {
					t.Errorf("a reader that has missed 800 messages: fate %v, want %v", taken.Fate, want)
				}
			})
		}
	}
}

func TestHistoryExpiry(t *testing.T) {
	busy, quiet := newChannel(), newChannel()
	const single, shared = deliveryOverhead, deliveryOverhead + topicOverhead
	for name, c := range map[string]struct {
		expire func(*history) expiry
		want   expiry
		bytes  int
		oldest uint64
	}{
		"all events fit":                      {func(h *history) expiry { return h.shrinkTo(4*single + shared) }, expiry{}, 4*single + shared, 1},
		"a shared event counts until its end": {func(h *history) expiry { return h.shrinkTo(3*single + shared) }, expiry{busy: 3}, 3*single + shared, 1},
		"no event fits":                       {func(h *history) expiry { return h.shrinkTo(0) }, expiry{busy: 5, quiet: 2}, 0, 6},
		"by age":                              {func(h *history) expiry { return h.expireBefore(4) }, expiry{busy: 3, quiet: 2}, 2 * single, 4},
	} {
		h := &history{byTopic: map[protocol.Topic]*topicHistory{}}
		for i, topics := range [][]protocol.Topic{{quiet}, {busy, quiet}, {busy}, {busy}, {busy}} {
			h.add(&delivery{topics: topics, position: uint64(i + 1), at: int64(i + 1), frame: socket.NewFrame(socket.Event{})})
		}
		if got := c.expire(h); !maps.Equal(got, c.want) || h.bytes != c.bytes || h.oldestPosition(6) != c.oldest {
			t.Errorf("%s: expired %v, %d bytes are left, the oldest event is %d", name, got, h.bytes, h.oldestPosition(6))
		}
	}
}
