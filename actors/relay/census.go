package relay

import (
	"sync"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
)

// listSubscribers replies when all shards have added their users. The shards that a reset stops never do.
func (f *front) listSubscribers(m *protocol.AskSubscribers) {
	var mu sync.Mutex
	answer, missing, reply := &protocol.ConnectedUsers{}, len(f.shards), cluster.Replier(f.ctx)
	f.onAllShards(func(s *shard) {
		mu.Lock()
		defer mu.Unlock()
		s.audiences.eachSubscriber([]protocol.Topic{m.Topic}, func(sub *subscriber) {
			answer.Users = append(answer.Users, sub.caller.UserID)
		})
		if missing--; missing == 0 {
			reply(answer, nil)
		}
	})
}
