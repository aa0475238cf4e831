package relay

import (
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/protocol"
)

func TestPace(t *testing.T) {
	const ms, shards = time.Millisecond, 2
	for name, tt := range map[string]struct {
		readers        int
		interval, want time.Duration
	}{
		"a flood in a small room":       {400, ms, 0},
		"a lively channel":              {1000, 100 * ms, 0},
		"a flood there":                 {1000, ms, 50 * ms},
		"announcements to a huge crowd": {100_000, time.Second, 0},
		"a live event":                  {5000, 100 * ms, maxCollectTime},
	} {
		var p pace
		var now, got time.Duration
		for range 1000 {
			now += tt.interval
			got = p.collectTime(tt.readers/shards, shards, int64(now))
		}
		beside, after := p.collectTime(10, shards, int64(now)), p.collectTime(tt.readers/shards, shards, int64(now+time.Second))
		if got != tt.want || beside != 0 || after != 0 {
			t.Errorf("%s waits %s, a small room beside it %s, and a second later %s", name, got, beside, after)
		}
	}
}

func TestLateEvents(t *testing.T) {
	t.Parallel()
	n := startNode(t, Config{})
	c, channel := n.connect(socket.SocketIO), newChannel()
	c.open(channel)
	for _, tt := range []struct {
		lag            time.Duration
		isTyping, want bool
		sockets        int64
	}{{dropTypingAfter, false, true, 1}, {dropTypingAfter, true, false, 1}, {abortAfter, false, false, 0}} {
		var got bool
		n.relay.onShard(c.caller, func(s *shard) {
			got = s.checkLag(&delivery{topics: []protocol.Topic{channel}, isTyping: tt.isTyping, at: socket.Now() - int64(tt.lag)})
		})
		n.relay.AwaitQueued(t.Context())
		if sockets := n.relay.Stats().Sockets; got != tt.want || sockets != tt.sockets {
			t.Errorf("%+v: delivered: %t, sockets: %d", tt, got, sockets)
		}
	}
}
