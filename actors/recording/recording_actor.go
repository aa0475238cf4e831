package recording

import (
	"context"
	"log/slog"
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Recorders reaches the recorders of the nodes.
type Recorders interface {
	// Start makes a node record. Its errors may be *protocol.Error.
	Start(ctx context.Context, node string, m *protocol.StartRecording) (*protocol.StartedRecording, error)
	// Stop ends a recording and deletes its segments. A recorder that has already stopped is no error, unless
	// m.OnlyIfRunning is set: then Stop returns protocol.ErrNoReplay. Any node can stop a recording of LiveKit Egress.
	Stop(ctx context.Context, node string, m *protocol.StopRecording) error
	// RecordingNode returns the node that records a call: mediaServerNode, or this node if that one has left the cluster.
	RecordingNode(mediaServerNode string) string
}

// Config configures the actors. All fields are required.
type Config struct {
	Recorders       Recorders
	MaxPerCommunity int // how many recordings a community can have at the same time
	Log             *slog.Logger
}

// State is the state of the actor that owns one user's recording. The recording itself is in Postgres.
type State struct {
	cfg  *Config
	db   *persistence.DB
	ask  func(ctx context.Context, kind, id string, msg any) (any, error) // sends a request to another actor
	user protocol.UserID
}

// New describes the actors for package turn, with the handler of each message. Structural handlers run one at a time.
func New(cfg Config) *turn.Kind[State] {
	k := &turn.Kind[State]{
		Name: protocol.KindReplay,
		Load: func(_ context.Context, env *turn.Env, t turn.Turn) (*State, error) {
			id, err := protocol.ParseID[protocol.UserID](t.Self.ID)
			return &State{cfg: &cfg, db: env.DB, ask: env.Node.Ask, user: id}, err
		},
		IdleAfter:      time.Minute,
		SmallMailboxes: true, // there may be many users, with few messages each
	}
	turn.OnMessage(k, (*State).begin, turn.Structural)
	turn.OnMessage(k, (*State).recorderReported, turn.Structural)
	turn.OnMessage(k, (*State).endAfterUserLeft, turn.Structural)
	turn.OnMessage(k, (*State).expire, turn.Structural)
	turn.On(k, protocol.ReplayStop, (*State).stop, turn.Structural) // a client's operation; the others come from the server
	return k
}
