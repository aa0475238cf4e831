package protocol

import (
	"encoding/base32"
	"encoding/binary"
	"hash/fnv"
	"strconv"
	"strings"
)

// Events.
var (
	EventGap = DefineEvent[Gap]("gap")
)

// A socket session is the state of a websocket connection on a node. If the connection breaks,
// the node keeps the session and collects events for it. The client can connect to any node, which takes the session
// over and sends the missed events. If the old node has failed, the new one gets them from the conversations (AskMissed).

// NodeTag returns a short name for a node: 8 characters of a hash of its id. The tag is part of every Socket.IO offset
// (see JoinOffset). So the offset that a reconnecting client sends also identifies the node that has its session.
func NodeTag(nodeID string) string {
	h := fnv.New64a()
	_, _ = h.Write([]byte(nodeID)) // never fails
	hash := binary.BigEndian.AppendUint64(nil, h.Sum64())
	text := base32.StdEncoding.EncodeToString(hash)
	return strings.ToLower(text[:8])
}

// JoinOffset builds the Socket.IO offset of an event, "<position in base 36>.<tag>". The position is the number that a
// relay gave to the event, and the tag is the NodeTag of the relay's node. A client that reconnects sends the offset of
// the last event that it received.
func JoinOffset(position uint64, tag string) string {
	b := strconv.AppendUint(make([]byte, 0, 24), position, 36)
	return string(append(append(b, '.'), tag...))
}

// SplitOffset parses an offset. It returns false if the offset is malformed.
func SplitOffset(offset string) (position uint64, tag string, ok bool) {
	number, tag, ok := strings.Cut(offset, ".")
	if !ok {
		return 0, "", false
	}
	position, err := strconv.ParseUint(number, 36, 64)
	return position, tag, err == nil
}

// Focus says which channels and which community a client shows.
type Focus struct {
	// If Only is true, the client receives the events of Channels, and just counts of unread messages for other channels.
	// Otherwise it receives the events of all channels. A session chooses Only when it starts.
	Only      bool
	Passive   bool        // with Only: instead of counts, the client gets one event when a channel turns unread
	Repeat    bool        // with Passive: the client gets that event again, also for channels that have had it
	Channels  []Topic     // the channels that the client shows
	Community CommunityID // the community that the client shows; with Only, it receives the presence events of this one

	MessageEndsTyping bool `cbor:",omitempty"` // with Only: the client needs no userTyping when a user has sent their message
}

// Gap reports that the client may have missed events, and lists the streams to load again. It is the first event after a resume
// that couldn't recover everything. A conversation's readers also get it when very many of its old messages are deleted at once.
type Gap struct {
	Messages  []string `json:"messages"` // streams in which messages may be missing, or that may have been deleted
	Changes   []string `json:"changes"`  // streams in which only changes, such as edits, deletions and reactions, may be missing
	OtherData bool     `json:"others"`   // anything else may be missing: other streams, communities, the user's own data
}
