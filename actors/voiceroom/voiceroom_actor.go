package voiceroom

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"sync"
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Media reaches the media servers of the nodes.
type Media interface {
	// Configured reports whether there are media servers.
	Configured() bool
	// IsUsable reports whether a node is in the cluster and its media server can be used.
	IsUsable(node string) bool
	// HostFor returns the node that takes a room without a usable media server: thisNode, unless only others have one.
	HostFor(room protocol.AnyID, thisNode string) string
	// Participants lists the participants of a room, without programs that record it. The list is empty if the room does
	// not exist. If the node is not usable (see IsUsable), the error is ErrNodeLost itself: the actor compares it with ==.
	Participants(ctx context.Context, node, room string) ([]protocol.VoiceParticipant, error)
	// Remove disconnects a participant.
	Remove(ctx context.Context, node, room, identity string) error
	// SetBlocked sets what a participant may not publish; see protocol.BlockedSources.
	SetBlocked(ctx context.Context, node, room, identity string, blocked protocol.ActionSet) error
}

// ErrNodeLost means that a node has left the cluster, or is about to, and that the rooms of its media server must move.
var ErrNodeLost = errors.New("the node of the media server has left the cluster")

// ErrNodeUnreachable means that a media server may well be running, but its node doesn't answer.
var ErrNodeUnreachable = errors.New("the node of the media server can't be reached")

// DefaultReconcileInterval is the default of Config.ReconcileInterval.
const DefaultReconcileInterval = 15 * time.Second

// Config configures the actors. Media is required. The zero value of each other field selects its default.
type Config struct {
	Media Media
	Log   *slog.Logger // nil: discard
	Calls *Calls       // counts the calls of this node

	// OnCallStarted is called when a call in a direct message group starts to ring. It must not block.
	OnCallStarted func(protocol.CallStarted)
	// OnRingStopped is called when a user joins or declines such a call, and when it ends. It must not block.
	OnRingStopped func(protocol.RingStop)

	ReconcileInterval time.Duration // between reconciliations while somebody is in the call; default DefaultReconcileInterval
	OutageTolerance   time.Duration // how long users are shown while the media server does not answer; default 20 s
	ReconnectTime     time.Duration // how long participants may take to reconnect after an outage of the media server; default 10 s
	LeaveTime         time.Duration // how long a connection is ignored after its user said that they left; default 5 s
	SeatTime          time.Duration // how long a seat is held for a user who connects or reconnects; default 15 s
	EmptyTime         time.Duration // how long a call without users lasts; default 60 s
}

func (c *Config) setDefaults() {
	c.Log = cmp.Or(c.Log, slog.New(slog.DiscardHandler))
	c.Calls = cmp.Or(c.Calls, &Calls{})
	if c.OnCallStarted == nil {
		c.OnCallStarted = func(protocol.CallStarted) {}
	}
	if c.OnRingStopped == nil {
		c.OnRingStopped = func(protocol.RingStop) {}
	}
	c.ReconcileInterval = cmp.Or(c.ReconcileInterval, DefaultReconcileInterval)
	c.OutageTolerance = cmp.Or(c.OutageTolerance, 20*time.Second)
	c.ReconnectTime = cmp.Or(c.ReconnectTime, 10*time.Second)
	c.LeaveTime = cmp.Or(c.LeaveTime, 5*time.Second)
	c.SeatTime = cmp.Or(c.SeatTime, 15*time.Second)
	c.EmptyTime = cmp.Or(c.EmptyTime, time.Minute)
}

// State is a room in memory.
type State struct {
	cfg       *Config
	db        *persistence.DB
	ask       func(ctx context.Context, kind, id string, msg any) (any, error) // sends a request to another actor
	id        protocol.AnyID
	place     protocol.Place       // the channel or group with this id; zero: there is none, so nobody may be in the call
	community protocol.CommunityID // of the channel
	node      string               // the node whose media server has the room; empty: not assigned

	users       []protocol.VoiceUser                 // in the call, as last published
	connections map[protocol.UserID]string           // each user's SID; the user's id stands in for an unknown SID
	leaving     map[string]protocol.Instant          // by SID: until when to ignore the connection of a user who left
	hiddenOnce  map[protocol.UserID]string           // the SID of the connection that a user's own hint has hidden
	deafened    map[protocol.UserID]deafening        // whether each user has turned off the sound of the call
	muted       map[protocol.UserID]bool             // users who are muted until this call ends
	timeouts    map[protocol.UserID]protocol.Instant // see persistence.VoiceProfile.SilencedUntil

	claims       map[protocol.UserID]claim
	missingSince map[protocol.UserID]protocol.Instant // users whom the media server does not list but who are still shown
	seats        map[protocol.UserID]protocol.Instant // until when a seat is held for a user who is expected

	admitted    admissions
	tracks      trackCheck
	callMessage persistence.CallMessage
	ring        *protocol.VoiceRing // of the last call that this activation saw start

	checks         int // reconciliations started so far
	finishedChecks int
	corrections    *sync.Map // a *correction by user, shared by the checks in progress

	reconciling bool              // a reconciliation is in progress
	repeat      bool              // another reconciliation must follow soon
	toRemove    []protocol.UserID // users whom the next reconciliation removes from the call
	nextAt      protocol.Instant  // time of the scheduled reconciliation; 0: none is scheduled

	outageSince protocol.Instant // when the media server stopped answering; 0: it answers
	lastOutage  protocol.Instant // when the media server last did not answer or was replaced
	emptySince  protocol.Instant // when the last user left; 0: somebody is in the call or about to join
}

// New describes the voice room actor to package turn.
func New(cfg Config) *turn.Kind[State] {
	cfg.setDefaults()
	k := &turn.Kind[State]{
		Name: protocol.KindVoiceRoom,
		Load: func(ctx context.Context, env *turn.Env, t turn.Turn) (*State, error) { return load(ctx, &cfg, env, t) },
		FirstTurn: func(s *State, t turn.Turn) turn.Outcome {
			s.cfg.Calls.countChange(0 /* users before */, len(s.users)) // adds the call and its users to the node's counts
			return s.reconcile(t)
		},
		LastTurn: func(s *State, _ turn.Turn) turn.Outcome {
			s.cfg.Calls.countChange(len(s.users), 0 /* users after */)
			return turn.Outcome{}
		},
		// The few events of a call in a group go to all nodes, because only the group's actor knows the members.
		Readers:          func(s *State) []cluster.Key { return turn.CommunityReaders(s.community) },
		MustStayInMemory: func(s *State) bool { return len(s.users) > 0 || s.reconciling },
		IdleAfter:        2 * time.Minute,
	}
	// Handlers marked Structural run one at a time: each waits until the previous one has finished its slow work.
	turn.OnMessage(k, (*State).prepareToken, turn.Structural)
	turn.OnMessage(k, (*State).listUsers)
	turn.OnMessage(k, (*State).handleHint)
	turn.OnMessage(k, (*State).handleReport)
	turn.OnMessage(k, (*State).handleTimer)
	turn.OnMessage(k, (*State).checkTracks)
	turn.OnMessage(k, (*State).setDeafened)
	turn.OnMessage(k, (*State).setMuted, turn.Structural)
	turn.OnMessage(k, (*State).removeUser)
	turn.OnMessage(k, (*State).reserveSeat)
	turn.OnMessage(k, (*State).endCall, turn.Structural)
	turn.OnMessage(k, (*State).findNode, turn.Structural)
	return k
}

func load(ctx context.Context, cfg *Config, env *turn.Env, t turn.Turn) (*State, error) {
	s := &State{
		cfg: cfg, db: env.DB, ask: env.Node.Ask,
		connections: map[protocol.UserID]string{}, leaving: map[string]protocol.Instant{}, deafened: map[protocol.UserID]deafening{},
		muted: map[protocol.UserID]bool{}, timeouts: map[protocol.UserID]protocol.Instant{}, claims: map[protocol.UserID]claim{},
		seats: map[protocol.UserID]protocol.Instant{}, hiddenOnce: map[protocol.UserID]string{},
	}
	id, err := protocol.ParseID[protocol.AnyID](t.Self.ID)
	if err != nil {
		return s, nil //nolint:nilerr // an invalid id has no call
	}
	s.id = id
	room, err := env.DB.VoiceRoom(ctx, s.id)
	if err != nil {
		return nil, err
	}
	s.place, s.community, s.node, s.users = room.Place, room.Community, room.Node, room.Members
	s.callMessage, s.tracks.isInherited = room.CallMessage, len(s.users) > 0
	for _, u := range room.Muted {
		s.muted[u] = true
	}
	for i, u := range s.users {
		s.users[i].IsServerMuted = s.muted[u.ID]
		s.connections[u.ID] = u.ID.String() // stands in for the SID until the media server lists the connection
	}
	return s, nil
}
