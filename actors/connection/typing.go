package connection

import (
	"bytes"
	"encoding/json"
	"time"

	"github.com/rookery-chat/rookery/actors/overload"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/boundedjson"
)

// publishTyping informs a topic that the user is typing, or has stopped. A payload that names no topic is ignored.
// The relay checks that the user is in the topic.
func (c *conn) publishTyping(payload json.RawMessage, active bool) {
	var m struct {
		Channel *string `json:"channelId"`
		Group   *string `json:"directMessageGroupId"`
		Thread  string  `json:"parentMessageId"`
		Sent    any     `json:"sent"`
	}
	if active { // clients stop by a timer
		c.recordActivity()
	}
	if c.server.cfg.Gate.Check(overload.Low) != nil || boundedjson.Unmarshal(payload, &m) != nil {
		return
	}
	kind, idText := protocol.TopicKindChannel, m.Channel
	if m.Group != nil {
		kind, idText = protocol.TopicKindGroup, m.Group
	}
	if idText == nil {
		return
	}
	if id, err := protocol.ParseID[protocol.AnyID](*idText); err == nil {
		typing := protocol.Typing{Active: active, Sent: !active && m.Sent == true}
		if thread, err := protocol.ParseID[protocol.MessageID](m.Thread); err == nil {
			typing.Thread = &thread
		}
		if active && c.server.cfg.Accounts.Generation(c.caller.UserID) == c.accountGeneration { // otherwise the name may be old
			typing.Profile = c.caller.Profile
		}
		c.publishHeldTyping()
		c.heldTyping = &heldTyping{protocol.Topic{Kind: kind, ID: id}, typing}
		if typing.Sent && c.server.cfg.Node.IsClustered() {
			time.AfterFunc(maxTypingHold, func() { c.post((*conn).publishHeldTyping) })
		} else {
			c.publishHeldTyping()
		}
	}
}

// heldTyping is the end of an indicator, which waits for its message so that both travel to another node as one.
type heldTyping struct {
	topic protocol.Topic
	protocol.Typing
}

const maxTypingHold = 200 * time.Millisecond

func (c *conn) publishHeldTyping() {
	if held := c.heldTyping; held != nil {
		c.heldTyping = nil
		c.server.cfg.Relay.Typing(c.socket, c.caller, held.topic, held.Typing)
	}
}

// takeHeldTyping reports whether a request is the message that the held indicator waits for.
func (c *conn) takeHeldTyping(r *request) bool {
	held := c.heldTyping
	if held == nil || !r.sendsMessage() {
		return false
	}
	place := protocol.AnyID(held.topic.ID)
	if held.Thread != nil {
		place = protocol.AnyID(*held.Thread)
	}
	if bytes.Contains(r.body, []byte(place.String())) {
		c.heldTyping = nil
	}
	return c.heldTyping == nil
}
