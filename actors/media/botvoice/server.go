package botvoice

import (
	"context"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"sync"
	"time"

	"github.com/golang-jwt/jwt/v5"
	"github.com/gorilla/websocket"

	"github.com/rookery-chat/rookery/protocol"
)

// tokenLifetime is short, because a program outside the launcher may send the token to Discord.
const tokenLifetime = time.Minute

// Calls is the part of *media.Servers that a Server needs, which documents the methods.
type Calls interface {
	AdmitBot(ctx context.Context, bot protocol.Caller, channel protocol.ChannelID) (ticket string, err error)
	ConnectBot(ctx context.Context, bot protocol.UserID, channel protocol.ChannelID, ticket string) (url, token string, err error)
	Reconcile(channel protocol.ChannelID)
}

// Config configures a Server. All fields but Port are required.
type Config struct {
	Calls   Calls
	Key     func() []byte // signs tokens; the same on all nodes
	Address func() net.IP // at which bots in other networks reach this node
	Port    int           // UDP; 0: DefaultPort, or any free port if that is in use
	Log     *slog.Logger
}

// Server is the voice gateway of a node. It is safe for concurrent use.
type Server struct {
	cfg  Config
	port port
	ctx  context.Context // ends with Close
	stop context.CancelFunc

	sessions sync.Map // from a token to its *session
}

// New returns a Server.
func New(cfg Config) *Server {
	s := &Server{cfg: cfg, port: port{number: cfg.Port, log: cfg.Log, streams: map[uint32]*stream{}}}
	s.ctx, s.stop = context.WithCancel(context.Background())
	return s
}

// Close asks all bots to join again, which they do on another node.
func (s *Server) Close() {
	s.stop()
	s.port.close()
}

// claims are the content of a token.
type claims struct {
	jwt.RegisteredClaims
	Bot     protocol.UserID    `json:"bot"`
	Channel protocol.ChannelID `json:"channel"`
	Ticket  string             `json:"ticket"` // see protocol.VoiceGrant
}

// Admit returns the token with which a bot identifies, if it may join the call.
func (s *Server) Admit(ctx context.Context, bot protocol.Caller, channel protocol.ChannelID) (string, error) {
	ticket, err := s.cfg.Calls.AdmitBot(ctx, bot, channel)
	if err != nil {
		return "", err
	}
	c := claims{Bot: bot.UserID, Channel: channel, Ticket: ticket,
		ExpiresAt: jwt.NewNumericDate(time.Now().Add(tokenLifetime))}
	token, err := jwt.NewWithClaims(jwt.SigningMethodHS256, c).SignedString(s.cfg.Key())
	if err != nil {
		return "", fmt.Errorf("sign the voice token of a bot: %w", err)
	}
	return token, nil
}

func (s *Server) verify(token string) (c claims, isValid bool) {
	_, err := jwt.ParseWithClaims(token, &c, func(*jwt.Token) (any, error) { return s.cfg.Key(), nil },
		jwt.WithValidMethods([]string{"HS256"}), jwt.WithExpirationRequired())
	return c, err == nil
}

// upgrader accepts every origin, because the gateway accepts no cookies.
var upgrader = websocket.Upgrader{CheckOrigin: func(*http.Request) bool { return true }}

// Serve upgrades a request, and returns as soon as the connection runs.
func (s *Server) Serve(w http.ResponseWriter, r *http.Request) {
	conn, err := upgrader.Upgrade(w, r, nil)
	if err != nil {
		return // Upgrade has answered
	}
	bot := &connection{server: s, conn: conn, clientIP: clientIP(r)}
	release := protocol.PeerOf(r.Context()).CountSocket()
	go func() {
		defer release()
		bot.run(s.ctx)
	}()
}
