package media

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"sync/atomic"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/rookery-chat/rookery/actors/media/sfu"
	"github.com/rookery-chat/rookery/actors/voiceroom"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

const (
	actorName     = "media"          // of the actor on each node that answers protocol.AskMediaServerAddress
	startTimeout  = 5 * time.Second  // how long another node waits for the start of this node's media server
	reportTimeout = 10 * time.Second // how long an actor may take to handle a report of a media server
)

// errIdle means that a media server has not been started because nobody has needed it yet. Such a server has no calls.
var errIdle = errors.New("the media server is idle")

// Config configures a Servers. DB and Log are required.
type Config struct {
	DB        *persistence.DB
	Log       *slog.Logger
	PublicURL string // the URL at which browsers reach Rookery; empty: they keep using the URL that they requested
}

// Servers finds and uses the media servers of all nodes.
type Servers struct {
	cfg  Config
	node *cluster.Node
	own  atomic.Pointer[sfu.Server] // this node's media server, or the external one; nil until Start
}

// New returns a Servers. Call Join before actors start, and Start when the node is a member of the cluster.
func New(cfg Config) *Servers { return &Servers{cfg: cfg} }

// Join starts the actor that replies to other nodes with the address of this node's media server.
func (s *Servers) Join(n *cluster.Node) error {
	s.node = n
	_, err := n.Spawn(actorName, actor.PropsFromFunc(func(ctx actor.Context) {
		ask, ok := ctx.Message().(*protocol.AskMediaServerAddress)
		if !ok {
			return
		}
		reply := cluster.Replier(ctx)
		go func() { // the media server may need a second to start
			defer panics.Log(nil, "find the address of the media server")
			starting, cancel := context.WithTimeout(context.Background(), startTimeout)
			defer cancel()
			url, err := s.ownURL(starting, ask.StayIdle)
			address := &protocol.MediaServerAddress{URL: url, Idle: errors.Is(err, errIdle)} // no URL and not idle: a failure
			if url != "" {
				address.TURN = s.OwnServer().TURNAddress()
			}
			reply(address, nil)
		}()
	}))
	return err
}

// Start starts this node's media server, or connects to the external one that cfg names.
func (s *Servers) Start(cfg sfu.Config) error {
	own, err := sfu.Start(cfg)
	if err != nil {
		return fmt.Errorf("start voice: %w", err)
	}
	s.own.Store(own)
	return nil
}

// Stop stops this node's media server. It is safe to call before Start, and more than once.
func (s *Servers) Stop() {
	if own := s.OwnServer(); own != nil {
		own.Stop()
	}
}

// OwnServer returns this node's media server; nil before Start.
func (s *Servers) OwnServer() *sfu.Server { return s.own.Load() }

func (s *Servers) isExternal() bool {
	own := s.OwnServer()
	return own != nil && own.ExternalURL() != ""
}

// ownURL returns the API URL of this node's media server. Normally it starts an idle server and waits until it is ready.
// With stayIdle it returns at once, and an idle server gives errIdle.
func (s *Servers) ownURL(ctx context.Context, stayIdle bool) (string, error) {
	own := s.OwnServer()
	switch {
	case own == nil: // Start has not finished yet
		return "", nil
	case stayIdle && own.IsIdle():
		return "", errIdle
	case stayIdle:
		return own.APIURL(), nil // empty if the server is down
	}
	return own.AwaitReady(ctx)
}

// apiURL returns the API URL of a node's media server. It starts an idle server, or returns errIdle if stayIdle is set.
func (s *Servers) apiURL(ctx context.Context, node string, stayIdle bool) (url string, err error) {
	switch {
	case node == s.node.ID() && stayIdle && !s.Configured(): // no other node can take the room, so its call is over
		return "", errIdle
	case node == s.node.ID() && s.OwnServer() != nil && !s.OwnServer().Configured():
		return "", voiceroom.ErrNodeLost
	case s.isExternal() || node == s.node.ID():
		url, err = s.ownURL(ctx, stayIdle)
	case !s.IsUsable(node):
		return "", voiceroom.ErrNodeLost // then the actor of the room moves it to another media server
	default:
		ask := &protocol.AskMediaServerAddress{StayIdle: stayIdle}
		address, askErr := cluster.ReplyAs[protocol.MediaServerAddress](s.node.AskNode(ctx, node, actorName, ask))
		switch {
		case askErr != nil:
			return "", fmt.Errorf("%w: %w", voiceroom.ErrNodeUnreachable, askErr)
		case address.Idle:
			return "", errIdle
		}
		url = address.URL
	}
	if err == nil && url == "" {
		err = errors.New("there is no LiveKit server at the moment")
	}
	return url, err
}

// unlessIdle calls request with the API URL of a node's media server. It does nothing if that server is idle.
func (s *Servers) unlessIdle(ctx context.Context, node string, request func(api string) error) error {
	if s.OwnServer() == nil { // Start has not finished yet
		return voiceroom.ErrNodeUnreachable
	}
	api, err := s.apiURL(ctx, node, true /* stayIdle */)
	switch {
	case errors.Is(err, errIdle):
		return nil
	case err != nil:
		return err
	}
	return request(api)
}

// Participants lists the people in a room. Like Remove and SetBlocked, it uses OwnServer as the API client for any
// node's server, because all servers share their credentials.
func (s *Servers) Participants(ctx context.Context, node, room string) (people []protocol.VoiceParticipant, err error) {
	err = s.unlessIdle(ctx, node, func(api string) (err error) {
		people, err = s.OwnServer().Participants(ctx, api, room)
		return err
	})
	return people, err
}

// Remove disconnects a participant from a room of a node's media server.
func (s *Servers) Remove(ctx context.Context, node, room, identity string) error {
	return s.unlessIdle(ctx, node, func(api string) error { return s.OwnServer().Remove(ctx, api, room, identity) })
}

// SetBlocked sets what a participant may not publish.
func (s *Servers) SetBlocked(ctx context.Context, node, room, identity string, blocked protocol.ActionSet) error {
	return s.unlessIdle(ctx, node, func(api string) error {
		return s.OwnServer().SetBlocked(ctx, api, room, identity, blocked)
	})
}

// StartRoomActors starts the voice room actors that belong on this node. Each node calls it every few seconds, because only a
// running actor notices who joins or leaves, and after a node failure there might be no request that restarts the actor.
func (s *Servers) StartRoomActors(ctx context.Context) {
	rooms, err := s.cfg.DB.VoiceRooms(ctx)
	if err != nil {
		s.cfg.Log.Debug("calls of failed nodes are taken over later: the list of calls can't be read", "error", err)
		return
	}
	for _, id := range rooms {
		if _, belongsHere := s.node.Locate(string(protocol.KindVoiceRoom), id.String()); belongsHere {
			s.node.Send(string(protocol.KindVoiceRoom), id.String(), &protocol.AskVoice{}) // any message starts the actor
		}
	}
}

// SignalURL returns the URL for the signalling of clients: the external media server, or else a path below Config.PublicURL.
// Without either it is empty, and clients use their own URL of Rookery. Call it only after Start.
func (s *Servers) SignalURL() string {
	return cmp.Or(s.OwnServer().ExternalURL(), protocol.SignalURL(s.cfg.PublicURL))
}

// Token returns a signed token with which a user joins a room. grant is the permission from the room's actor. The token
// includes grant.Ticket, a random id that this actor accepts only until the user's login ends.
func (s *Servers) Token(room, identity, name string, grant *protocol.VoiceGrant, expires time.Time) (string, error) {
	return s.OwnServer().Sign(sfu.Token{
		Identity: identity, Name: name, Room: room, Ticket: grant.Ticket.String(), Expires: expires,
		Blocked: grant.Refused(),
	})
}

// Signalling returns the handler that forwards the signalling of browsers to the media server of
// their room. It is nil if there is no media server, or an external one to which browsers connect directly.
func (s *Servers) Signalling() http.HandlerFunc {
	if s.isExternal() || !s.Configured() && !s.node.IsClustered() { // a node with a media server may join later
		return nil
	}
	return s.OwnServer().Forwarder(s.locateRoom)
}

// locateRoom returns the API URL of the server that hosts the token's room, or ErrForbidden if the user must not join.
func (s *Servers) locateRoom(ctx context.Context, token *sfu.Token) (string, error) {
	if room, isTest := parseTestRoom(token.Room); isTest {
		return s.locateTestRoom(ctx, room)
	}
	id, err := protocol.ParseID[protocol.AnyID](token.Room) // of a channel or a direct message group
	if err != nil {
		return "", fmt.Errorf("room %q: %w", token.Room, err)
	}
	user, err := protocol.ParseID[protocol.UserID](token.Identity) // a participant's identity is the user's id
	if err != nil {
		return "", protocol.ErrForbidden
	}
	ask := &protocol.AskVoiceNode{User: user, Ticket: token.Ticket}
	voiceNode, err := cluster.ReplyAs[protocol.VoiceNode](s.node.Ask(ctx, string(protocol.KindVoiceRoom), id.String(), ask))
	if err != nil {
		return "", err
	}
	token.Blocked = protocol.ValueOr(voiceNode.Refused, token.Blocked)
	return s.apiURL(ctx, voiceNode.ID, false /* stayIdle */)
}

// Reports returns the webhook handler for the reports of media servers. It passes each report to the actor of the room. If
// that fails, the media server sends the report again.
func (s *Servers) Reports() http.HandlerFunc {
	return s.OwnServer().WebhookHandler(func(r *http.Request, report sfu.Report) error {
		ctx, cancel := context.WithTimeout(r.Context(), reportTimeout)
		defer cancel()
		id, err := protocol.ParseID[protocol.AnyID](report.Room)
		if err != nil || id.IsZero() {
			return nil // the room of a connection test, or of another application on an external media server
		}
		_, err = s.node.Ask(ctx, string(protocol.KindVoiceRoom), id.String(), &report.Voice)
		return err
	})
}
