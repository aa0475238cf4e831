package connection

import (
	"errors"
	"strings"
	"time"

	"github.com/gobwas/ws"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/rookeryws"
)

// native is the codec for the native protocol, which package rookeryws describes. In rookeryws.Request, D is the
// payload and N the number of an event.
type native struct{}

var (
	errUnknownOp = &protocol.Error{Code: protocol.CodeMethodNotFound, Reason: protocol.ReasonUnknownOperation, Message: "Unknown operation"}
	errRESTOnly  = &protocol.Error{
		Code: protocol.CodeMethodNotFound, Reason: protocol.ReasonUnknownOperation, Message: "This operation is a stream of bytes and has its HTTP form only",
	}
	errFocus = protocol.BadRequest(protocol.ReasonBadRequest, "A focus names up to 20 channels by their ids")
)

const (
	drainSpread   = 3 * time.Second // the time over which the native clients of a draining node reconnect
	sessionPrefix = "s_"            // begins the session token of a native client
)

func (native) isNative() bool { return true }

func (native) usesFlags(bool) bool { return false }
func (native) canResume() bool     { return true }

// handleFrame handles a frame of the client. It returns the request that the caller must run, if there is one.
func (native) handleFrame(c *conn, data []byte) *request {
	var isWithinLimit bool
	c.frameBucketFullAt, isWithinLimit = c.server.frameLimit.times(frameFactor(c.caller)).take(c.frameBucketFullAt, socket.Now()) // a token bucket limits the frames
	if !isWithinLimit {
		c.logRateLimit("frames")
		c.closeWithStandardReason(rookeryws.CloseTooMany)
		return nil
	}
	r, err := rookeryws.DecodeRequest(data)
	if err != nil {
		c.closeForBadFrame(err)
		return nil
	}
	switch {
	case r.Op == rookeryws.OpPing:
		c.socket.Send([]byte(rookeryws.PongFrame))
	case r.Op == rookeryws.OpHello:
		c.onHello(&r)
	case r.Op == rookeryws.OpAck:
		if c.focused && c.state == stateLive { // only focused sessions acknowledge events, and only after the login
			c.server.cfg.Relay.Ack(c.socket, c.caller, r.N)
		}
	case c.state == stateAwaitingLogin: // everything else has to follow a hello
		c.closeWithStandardReason(rookeryws.CloseNoHello)
	case r.Op == rookeryws.OpFocus:
		c.setFocus(&r)
	case r.Op == rookeryws.OpTypingStart, r.Op == rookeryws.OpTypingStop, r.Op == rookeryws.OpPresence:
		c.onTypingOrPresence(&r)
	case r.Op == rookeryws.OpWindow:
		return c.setWindow(&r)
	default:
		return c.operationRequest(&r)
	}
	return nil
}

func (c *conn) closeWithStandardReason(code ws.StatusCode) {
	c.close(code, rookeryws.CloseReason(code))
}

func (c *conn) closeForBadFrame(err error) {
	reason := rookeryws.CloseReason(rookeryws.CloseBadFrame)
	if e, ok := errors.AsType[*rookeryws.Error](err); ok {
		reason += ": " + e.Reason
	}
	c.close(rookeryws.CloseBadFrame, reason)
}

// onHello starts the login. c.handshake keeps the options that are needed only until the greeting is sent.
func (c *conn) onHello(r *rookeryws.Request) {
	hello, err := rookeryws.DecodeHello(r.D)
	if c.state != stateAwaitingLogin {
		err = rookeryws.ErrAgain // a second hello
	}
	if err != nil {
		c.closeForBadFrame(err)
		return
	}
	if c.isVersion2 {
		hello.ImplyVersion2()
	}
	if hello.Mode == rookeryws.ModeFocused {
		channels, err := channelTopics(hello.Focus)
		if err != nil {
			c.closeForBadFrame(rookeryws.ErrFocus)
			return
		}
		c.focused = true
		c.handshake.focus = &protocol.Focus{Only: true, Passive: hello.Passive, Channels: channels, MessageEndsTyping: hello.MessageEndsTyping}
	}
	c.handshake.withoutUnread = hello.UnreadCounts != nil && !*hello.UnreadCounts // only an explicit false turns them off
	c.isWebClient = hello.Client.Name == webClientName
	c.restoresFocus = hello.Resume != nil && !c.isWebClient
	c.wantsDittos, c.wantsCompression = hello.Dittos, hello.CompressedPages
	if hello.Reactions == rookeryws.ReactionCounts {
		c.wantsReactionCounts = true
		c.socket.UseReactionCounts() // for each emoji, the client gets a count and the first users instead of all users
	}
	c.logIn(hello.Token, nativeResumeRequest(hello.Resume))
}

// nativeResumeRequest returns the session that a client wants to resume, or nil for a new one.
func nativeResumeRequest(h *rookeryws.Resume) *resumeRequest {
	if h == nil {
		return nil
	}
	r := &resumeRequest{lastEvent: h.N, positions: h.At} // At: the position in each stream, to rebuild a lost session
	if token, ok := strings.CutPrefix(h.Session, sessionPrefix); ok {
		r.key, r.validKey = parseResumeToken(token)
	}
	return r
}

// setFocus sets the channels that the client shows. It has no effect in a session that gets all events.
func (c *conn) setFocus(r *rookeryws.Request) {
	focus, err := decodeFocus(r)
	if err != nil {
		c.replyError(r.ID, errFocus)
		return
	}
	if !focus.Repeat && !c.restoresFocus { // clients repeat and restore it by themselves
		c.recordActivity()
	}
	c.restoresFocus = false
	switch {
	case !c.focused: // the client gets all events
	case c.state == stateLoggingIn:
		focus.Passive, focus.MessageEndsTyping = c.handshake.focus.Passive, c.handshake.focus.MessageEndsTyping
		c.handshake.focus = focus // startSession applies it
	case c.server.cfg.Node.IsClustered() && (len(focus.Channels) > 0 || focus.Repeat):
		c.awaitFocus(r.ID, focus)
		return
	default:
		c.server.cfg.Relay.SetFocus(c.socket, c.caller, *focus, nil)
	}
	c.replyOK(r.ID)
}

// awaitFocus delays later requests until this node gets the events of the channels. Otherwise a message could fall between a
// page and the first event.
func (c *conn) awaitFocus(id int64, focus *protocol.Focus) {
	c.pendingFocuses++
	c.server.cfg.Relay.SetFocus(c.socket, c.caller, *focus, func() {
		c.post(func(c *conn) {
			c.pendingFocuses = max(c.pendingFocuses-1, 0)
			c.replyOK(id)
			c.startRequests()
		})
	})
}

// stopAwaitingFocus runs when the socket closes. On a single node, the delayed requests would have started by then.
func (c *conn) stopAwaitingFocus() {
	if c.pendingFocuses > 0 {
		c.pendingFocuses = 0
		c.startRequests()
	}
}

// decodeFocus returns the channels that a client shows, and the community if it names one.
func decodeFocus(r *rookeryws.Request) (*protocol.Focus, error) {
	f, err := rookeryws.DecodeFocus(r.D)
	if err != nil {
		return nil, err
	}
	focus := &protocol.Focus{Only: true, Repeat: f.Repeat} // Only: no messages of other channels
	if focus.Channels, err = channelTopics(f.Channels); err != nil {
		return nil, err
	}
	if f.Community != "" {
		id, err := protocol.ParseID[protocol.CommunityID](f.Community)
		if err != nil {
			return nil, err
		}
		focus.Community = id
	}
	return focus, nil
}

// channelTopics returns the topics of channels. A name is an id, with or without "channel:" before it.
func channelTopics(names []string) ([]protocol.Topic, error) {
	var topics []protocol.Topic
	for _, name := range names {
		id, err := protocol.ParseID[protocol.ChannelID](strings.TrimPrefix(name, "channel:"))
		if err != nil {
			return nil, err
		}
		topics = append(topics, protocol.ChannelTopic(id))
	}
	return topics, nil
}

// onTypingOrPresence publishes whether the user is typing or idle, and answers the request.
func (c *conn) onTypingOrPresence(r *rookeryws.Request) {
	rateLimit := protocol.MessageEvents // typing shares its rate limit with messages
	if r.Op == rookeryws.OpPresence {
		rateLimit = protocol.PresenceEvents
	}
	switch {
	case c.state != stateLive:
		c.replyError(r.ID, protocol.ErrUnavailable)
		return
	case !c.server.quotas.allow(c.eventQuota, rateLimit, socket.Now()):
		c.logRateLimit(r.Op)
		c.replyError(r.ID, errRateLimited)
		return
	}
	if r.Op == rookeryws.OpPresence {
		c.setPresence(r.D)
	} else {
		c.publishTyping(r.D, r.Op == rookeryws.OpTypingStart)
	}
	c.replyOK(r.ID)
}

// operationRequest returns the request for an operation. For an unknown or HTTP-only one, it sends an error instead.
func (c *conn) operationRequest(r *rookeryws.Request) *request {
	op := c.server.operationsByName[r.Op]
	switch {
	case op == nil:
		c.replyError(r.ID, errUnknownOp)
		return nil
	case op.RESTOnly:
		c.replyError(r.ID, errRESTOnly)
		return nil
	}
	return &request{op: op, body: r.D, id: r.ID, wantsReply: r.ID != 0}
}

// replyOK and replyError answer a request that has no other result. A request with the id 0 gets no answer.
func (c *conn) replyOK(id int64) {
	if id != 0 {
		c.socket.Send(rookeryws.AppendOK(nil, id, nil /* no result */))
	}
}

func (c *conn) replyError(id int64, e *protocol.Error) {
	if id != 0 {
		c.socket.Send(rookeryws.AppendErr(nil, id, e))
	}
}

// sendResult answers a request. A client that has sent a chat message gets back only its id, seq and time.
func (native) sendResult(c *conn, r *request, result any) {
	if !r.wantsReply {
		return
	}
	if page, ok := result.(*protocol.CompressedPage); ok {
		c.sendReply(r, rookeryws.EncodePage(r.id, page), c.socket.SendBinaryReply)
		return
	}
	if m, ok := result.(*protocol.Message); ok && r.sendsMessage() {
		result = &protocol.Sent{ID: m.ID, Seq: m.Seq, SentAt: m.SentAt}
	}
	if roster, ok := result.(*encodedRoster); ok && c.wantsDittos {
		c.replyWith(r, r.window.shared.encodeWithDittos(roster))
		return
	}
	value, err := encodeResult(result)
	if err != nil {
		c.server.cfg.Log.Error("cannot encode a result; the client gets an internal error", "op", r.op.Name, "error", err)
		c.replyError(r.id, protocol.ErrInternal)
		return
	}
	if c.wantsReactionCounts {
		value = protocol.CountReactions(value, c.caller.UserID)
	}
	if c.wantsDittos {
		value = rookeryws.WithDittos(value)
	}
	c.replyWith(r, value)
}

// replyWith answers a request with an encoded result.
func (c *conn) replyWith(r *request, value []byte) {
	frame := rookeryws.AppendOK(nil, r.id, value)
	if c.isVersion2 && rookeryws.CompressesReply(r.op.Name, len(frame)) {
		c.sendReply(r, rookeryws.Compress(frame), c.socket.SendBinaryReply)
		return
	}
	c.sendReply(r, frame, c.socket.SendReply)
}

func (native) sendError(c *conn, r *request, e *protocol.Error) {
	if e.Code == protocol.CodeRateLimited {
		c.logRateLimit(r.op.Name)
	}
	c.replyError(r.id, e)
}

// loginFailed closes the connection. The code asks the client to try again, or to get a new token.
func (native) loginFailed(c *conn, err error) {
	if e, ok := errors.AsType[*protocol.Error](err); ok && e.Retryable() && e.RetryAfter > 0 {
		c.close(rookeryws.CloseUnavailable, rookeryws.DrainReason(e.RetryAfter))
		return
	}
	if retryable(err) {
		c.closeWithStandardReason(rookeryws.CloseUnavailable)
		return
	}
	c.closeWithStandardReason(rookeryws.CloseBadToken)
}

// loginTimedOut closes the connection. The client has sent no hello, or its login takes too long.
func (native) loginTimedOut(c *conn) {
	if c.state == stateAwaitingLogin {
		c.closeWithStandardReason(rookeryws.CloseNoHello)
		return
	}
	c.closeWithStandardReason(rookeryws.CloseUnavailable)
}

// closeRevoked closes the connection because its login has ended.
func (native) closeRevoked(c *conn, reason string, hasNewLogin bool) {
	code := rookeryws.CloseRevoked
	if hasNewLogin { // as after a password change; CloseBadToken makes the client reconnect with its new token
		code = rookeryws.CloseBadToken
	}
	if reason == "" {
		reason = rookeryws.CloseReason(code)
	}
	c.close(code, reason)
}

func (native) closeReplaced(c *conn) { c.closeWithStandardReason(rookeryws.CloseReplaced) } // resumed on another socket

// drainFrame returns the close frame of a draining node, which says when the client should reconnect.
func (native) drainFrame(jitter float64) closeFrame {
	reconnectAfter := time.Duration(jitter * float64(drainSpread)) // jitter is a random number from 0 to 1
	return closeFrame{rookeryws.CloseGoingAway, rookeryws.DrainReason(reconnectAfter)}
}
