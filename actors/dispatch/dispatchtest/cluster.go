package dispatchtest

import (
	"context"
	"sync"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// Cluster replaces the cluster. It records the last message to an actor and answers with Reply and Err, or with the
// validation error of a command, as a real actor does.
type Cluster struct {
	mu    sync.Mutex
	Kind  string // of the actor that was asked last
	ID    string
	Msg   any
	Asked int // number of messages
	Reply any
	Err   error
}

// Ask implements dispatch.Asker.
func (s *Cluster) Ask(_ context.Context, kind, id string, msg any) (any, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.Kind, s.ID, s.Msg = kind, id, msg
	s.Asked++
	if cmd, ok := msg.(protocol.AnyCommand); ok && cmd.Parts().Invalid != nil {
		return nil, cmd.Parts().Invalid
	}
	return s.Reply, s.Err
}

// AskAsync implements dispatch.Asker.
func (s *Cluster) AskAsync(kind, id string, msg any, _ time.Duration, onAnswer func(any, error)) func() {
	onAnswer(s.Ask(context.Background(), kind, id, msg))
	return nil
}

// Send implements dispatch.Asker.
func (s *Cluster) Send(kind, id string, msg any) { _, _ = s.Ask(context.Background(), kind, id, msg) }
