package gateway

import (
	"cmp"
	"context"
	"log/slog"
	"net/http"
	"sync/atomic"
	"time"

	"github.com/rookery-chat/rookery/actors/connection"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// Feed translates for one session. *translate.Feed implements it. A method that fails leaves the state unchanged.
type Feed interface {
	// Start returns READY, and a GUILD_CREATE for each community.
	Start(ctx context.Context, sessionID string, address discord.Address, version int) ([]discord.Dispatch, error)
	// Translate returns what the bot gets for an event. position is the event's number on this node, and queuedAt when it
	// entered the inbox. Both are zero if an earlier connection has received it.
	Translate(ctx context.Context, e protocol.Event, position uint64, queuedAt time.Time) ([]discord.Dispatch, error)
	// Members passes the chunks that answer a request to emit, and stops at its first error.
	Members(ctx context.Context, r discord.MemberRequest, emit func(discord.Dispatch) error) error
	// Voice answers a request to join or leave a call.
	Voice(ctx context.Context, r discord.VoiceRequest) ([]discord.Dispatch, error)
	// Save returns the state for Config.NewFeed.
	Save() []byte
}

// Config configures a Server. Connections, NewFeed, Do and IsOutage are required.
type Config struct {
	Connections *connection.Server
	// NewFeed returns the Feed of a session. saved is nil for a new one.
	NewFeed func(bot protocol.Caller, intents discord.Intents, saved []byte) (Feed, error)
	// Do runs an operation.
	Do func(ctx context.Context, op *protocol.Operation, caller protocol.Caller, in protocol.Input) (any, error)
	// IsOutage reports whether an error of a Feed means that the database cannot be reached.
	IsOutage func(error) bool
	Log      *slog.Logger // default slog.Default()

	NoRateLimits      bool          // for tests and benchmarks: no limits of frames, identifies and changes of presence
	HeartbeatInterval time.Duration // a bot that sends none for twice as long is disconnected; default 41.25 s
	MaxInboxBytes     int           // default 32 MiB
}

// Server accepts the websockets of bots. It is safe for concurrent use.
type Server struct {
	cfg  Config
	bots botLimits

	dispatches, skipped, resumed, fellBehind atomic.Uint64 // see Stats
}

// NewServer returns a Server. Config.Connections drains and closes its connections.
func NewServer(cfg Config) *Server {
	cfg.Log = cmp.Or(cfg.Log, slog.Default())
	cfg.HeartbeatInterval = cmp.Or(cfg.HeartbeatInterval, 41250*time.Millisecond)
	cfg.MaxInboxBytes = cmp.Or(cfg.MaxInboxBytes, 32<<20)
	s := &Server{cfg: cfg}
	s.bots.init()
	return s
}

// Serve upgrades a request, and returns as soon as the connection runs.
func (s *Server) Serve(w http.ResponseWriter, r *http.Request, address discord.Address) {
	s.cfg.Connections.ServeGateway(w, r, newClient(s, address, r.URL.Query()))
}

// Stats are the figures of a Server. Except for Sessions they count since the start.
type Stats struct {
	Sessions   int    // sessions whose bot is connected
	Dispatches uint64 // written to sockets
	Skipped    uint64 // events and member requests that a Feed could not translate
	Resumed    uint64 // sessions that resumed on this node
	FellBehind uint64 // sessions that ended because their inbox was full
}

// Stats returns the present figures.
func (s *Server) Stats() Stats {
	return Stats{
		Sessions: s.bots.sessionCount(), Dispatches: s.dispatches.Load(), Skipped: s.skipped.Load(),
		Resumed: s.resumed.Load(), FellBehind: s.fellBehind.Load(),
	}
}
