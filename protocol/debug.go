package protocol

import (
	"encoding/json"
	"slices"
	"strings"
)

// DebugEnabled is the reply to DebugStatus.
type DebugEnabled struct {
	Enabled bool `json:"enabled"`
}

// EmitEvent sends an event with any name and data to the sockets of one room. It is for testing clients.
type EmitEvent struct {
	Event    string          `json:"event" rule:"string"`
	RoomType string          `json:"roomType" rule:"enum=channel;dmGroup;user;community;raw"`
	RoomID   string          `json:"roomId" rule:"string"` // for "raw" the room's name, else the ID of the channel, DM, user or community
	Payload  json.RawMessage `json:"payload" rule:"object"`
}

// Emitted is the answer to EmitEvent.
type Emitted struct {
	Success bool `json:"success"`
	// The full name of the room, such as "user:<ID>".
	//
	// See EmitEvent.Room.
	Room  string `json:"room"`
	Event string `json:"event"`
}

// Room returns the room's name in Socket.IO: "user:<id>", "community:<id>", "dm:<id>", or only the id of a channel.
func (e *EmitEvent) Room() string {
	switch e.RoomType {
	case "dmGroup":
		return "dm:" + e.RoomID
	case "user", "community":
		return e.RoomType + ":" + e.RoomID
	default:
		return e.RoomID
	}
}

// Topic returns the topic of the room. It returns false if the id is malformed. It also returns false for an unknown
// prefix, such as "x:", which is possible with the RoomType "raw".
func (e *EmitEvent) Topic() (Topic, bool) {
	kindName, idText, hasPrefix := strings.Cut(e.Room(), ":")
	if !hasPrefix { // only the room of a channel has no prefix
		kindName, idText = "channel", e.Room()
	}
	id, err := ParseID[AnyID](idText)
	// topicPrefixes has "user:", "channel:" and so on, each at the index of its TopicKind.
	kind := slices.Index(topicPrefixes[:], kindName+":")
	if err != nil || kind < 0 {
		return Topic{}, false
	}
	return Topic{TopicKind(kind), id}, true // #nosec G115 -- an index of topicPrefixes
}

// ErrDebugOwners is the error for callers who are not instance owners.
var ErrDebugOwners = Forbidden(ReasonOwnerRequired, "Debug endpoints are admin-only")

// Operations to debug clients. They exist only when the operator has enabled them.
var (
	// DebugStatus confirms that the debug operations are turned on. Otherwise it fails.
	DebugStatus = Define[None, DebugEnabled](Operation{
		Name: "debug.status", Method: "GET", Path: "/api/debug/status", Home: KindEdge, Debug: true,
	})
	DebugEmit = Define[EmitEvent, Emitted](Operation{
		Name: "debug.emit", Method: "POST", Path: "/api/debug/emit", Status: 200,
		Home: KindInstance, Key: KeySingleton, Debug: true,
	})
)
