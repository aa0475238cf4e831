package gateway

import (
	"context"
	"fmt"
	"net/url"
	"time"

	"golang.org/x/time/rate"

	"github.com/rookery-chat/rookery/actors/connection"
	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// client is one connection of a bot. It implements connection.GatewayClient.
type client struct {
	*session
	conn       connection.GatewayConn
	urlRefusal *connection.Refusal // nil: the URL's options are supported

	frames         *rate.Limiter
	heartbeatTimer *time.Timer // nil before OnOpen
	lastHeartbeat  int64       // the sequence number in the latest heartbeat
	presences      chan presence
	storedPresence presence // at the login, as far as known
	isConnected    bool     // logged in, and counted among the bot's sessions

	ctx    context.Context // ends with the socket, or with a hand-over
	cancel context.CancelFunc
}

func newClient(s *Server, address discord.Address, query url.Values) *client {
	options, refusal := parseURLOptions(query)
	c := &client{
		session: newSession(s, address, options), urlRefusal: refusal,
		frames: s.newLimiter(frameLimit), presences: make(chan presence, 1),
	}
	c.ctx, c.cancel = context.WithCancel(context.Background())
	return c
}

// OnOpen sends hello.
func (c *client) OnOpen(s *socket.Socket, conn connection.GatewayConn) {
	c.socket, c.conn = s, conn
	if c.urlRefusal != nil {
		c.close(c.urlRefusal)
		return
	}
	hello := appendFrame(nil, discord.OpHello, fmt.Sprintf(`{"heartbeat_interval":%d}`, c.server.cfg.HeartbeatInterval.Milliseconds()))
	s.SendMessage(c.compression.opCode(), c.compression.appendMessage(c.compression.streamHeader(), hello))
	c.heartbeatTimer = time.AfterFunc(c.heartbeatTimeout(), func() { s.Close(discord.CloseRetry, "No heartbeat arrived in time.") })
}

func (c *client) heartbeatTimeout() time.Duration { return 2 * c.server.cfg.HeartbeatInterval }

func (c *client) close(r *connection.Refusal) { c.conn.Close(r.Code, r.Reason) }

// send sends a message that is not a dispatch. It overtakes the dispatches that wait.
func (c *client) send(op discord.Opcode, data string) {
	c.socket.SendMessage(c.compression.opCode(), c.compression.appendMessage(nil, appendFrame(nil, op, data)))
}

// OnFrame handles a message of the bot.
func (c *client) OnFrame(data []byte) {
	if !c.frames.Allow() {
		c.close(refuse(discord.CloseRateLimited, "Too many messages: at most 120 a minute."))
		return
	}
	message, refusal := decodeFrame(data)
	if refusal == nil {
		refusal = c.checkOrder(message)
	}
	if refusal != nil {
		c.close(refusal)
		return
	}
	switch m := message.(type) {
	case heartbeat:
		c.onHeartbeat(m)
	case identify:
		if c.intents = m.intents; c.version == 9 { // Discord has this intent only from version 10 on
			c.intents |= discord.IntentMessageContent
		}
		c.wantPresence(m.presence)
		c.conn.Identify(m.token)
	case resume:
		c.conn.Resume(m.Token, m.SessionID, m.LastEvent)
	case presence:
		c.wantPresence(m)
	case []discord.MemberRequest:
		for i := range m {
			c.enqueue(task{Members: &m[i]})
		}
	case discord.VoiceRequest:
		c.enqueue(task{Voice: &m})
	case soundRequest:
		refusal := discord.ErrorDispatch(discord.OpRequestSoundboardSounds, "Rookery does not support the soundboard for bots.")
		c.enqueue(task{Dispatch: &refusal})
	}
}

// checkOrder refuses a second login, and everything but heartbeats before the first.
func (c *client) checkOrder(message any) *connection.Refusal {
	switch message.(type) {
	case heartbeat:
	case identify, resume:
		if !c.conn.AwaitsLogin() {
			return refuse(discord.CloseAlreadyAuthenticated, "Already authenticated.")
		}
	default:
		if c.conn.AwaitsLogin() {
			return refuse(discord.CloseNotAuthenticated, "Identify or resume first.")
		}
	}
	return nil
}

// onHeartbeat confirms the number of the heartbeat before, for bots that resume from a stored number that lags a little.
func (c *client) onHeartbeat(m heartbeat) {
	c.heartbeatTimer.Reset(c.heartbeatTimeout())
	if c.isConnected {
		c.confirm(c.lastHeartbeat)
		c.lastHeartbeat = m.lastEvent
	}
	c.send(discord.OpHeartbeatAck, "null")
}

// Admit refuses people, and bots beyond their limits. A resumed session replaces another, and so has no limit.
func (c *client) Admit(caller protocol.Caller, resumes bool) *connection.Refusal {
	switch bots := &c.server.bots; {
	case !caller.Bot:
		return refuse(discord.CloseAuthenticationFailed, "The gateway accepts only the tokens of bots.")
	case resumes:
	case !bots.allowIdentify(caller.UserID, c.server.newLimiter(identifyLimit)):
		return refuse(discord.CloseRateLimited, "Too many identifies: wait 5 seconds.")
	case !bots.hasRoomForSession(caller.UserID):
		return refuse(discord.CloseRateLimited, "This bot has too many connections.")
	}
	return nil
}

// Prepare creates or restores the session.
func (c *client) Prepare(s connection.GatewaySession) (err error) {
	c.id, c.bot = s.ID, s.Caller
	c.bot.Conn = protocol.ConnID{} // so that no operation leaves this connection out of its events
	if s.User.Status != nil {
		c.storedPresence.status = *s.User.Status
	}
	if s.State != nil {
		return c.restore(s.State)
	}
	c.feed, err = c.server.cfg.NewFeed(c.bot, c.intents, nil)
	return err
}

// OnLoggedIn starts the goroutines.
func (c *client) OnLoggedIn() {
	c.isConnected = true
	c.server.bots.addSessions(c.bot.UserID, 1)
	c.running.Go(func() { c.run(c.ctx) })
	go c.server.storePresences(c.ctx, c.bot, c.storedPresence, c.presences)
}

// OnResumeFailed leaves the socket open, because Eris and discordgo identify on it.
func (c *client) OnResumeFailed() { c.send(discord.OpInvalidSession, "false") }

// OnClosed stops the goroutines.
func (c *client) OnClosed() {
	c.cancel()
	if c.heartbeatTimer != nil {
		c.heartbeatTimer.Stop()
	}
	if c.isConnected {
		c.isConnected = false
		c.server.bots.addSessions(c.bot.UserID, -1)
	}
}

// HandOver stops the session and saves it.
func (c *client) HandOver(lastEvent int64) []byte {
	c.cancel()
	c.running.Wait()
	return c.save(lastEvent)
}
