package connection

import (
	"encoding/json"

	"github.com/rookery-chat/rookery/actors/overload"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/boundedjson"
)

// setPresence records whether the user is idle: {"idle":true} means idle, and any other payload means active. Clients
// resend the same value as a heartbeat. Such repeats are ignored, because the server refreshes connections itself.
func (c *conn) setPresence(payload json.RawMessage) {
	var m struct {
		Idle any `json:"idle"`
	}
	_ = boundedjson.Unmarshal(payload, &m) // after an error, m says active
	idle := m.Idle == true                 // Idle can be any JSON value
	if idle != c.idle {
		c.idle = idle
		c.refresh() // sends c.idle to the user actor
	}
}

// publishTyping informs a topic that the user is typing, or has stopped. A payload that names no topic is ignored.
// The relay checks that the user is in the topic.
func (c *conn) publishTyping(payload json.RawMessage, active bool) {
	var m struct {
		Channel *string `json:"channelId"`
		Group   *string `json:"directMessageGroupId"`
		Sent    any     `json:"sent"`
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
		if active && c.server.cfg.Accounts.Revision(c.caller.UserID) == c.accountRevision { // otherwise the name may be old
			typing.Profile = c.caller.Profile
		}
		c.server.cfg.Relay.Typing(c.socket, c.caller, protocol.Topic{Kind: kind, ID: id}, typing)
	}
}
