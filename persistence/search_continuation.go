package persistence

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"encoding/binary"

	"github.com/rookery-chat/rookery/protocol"
)

var errBadContinuation = protocol.BadRequest(protocol.ReasonValidationFailed, "continuationToken must come from an earlier search")

// segmentPosition is the place of a segment in the order of selectSearchSegments.
type segmentPosition struct {
	newest       protocol.Instant // time of the newest message
	firstSeq     int64
	conversation protocol.AnyID
}

func (p segmentPosition) isBefore(other segmentPosition) bool {
	return cmp.Or(cmp.Compare(other.newest, p.newest), cmp.Compare(other.firstSeq, p.firstSeq),
		bytes.Compare(p.conversation[:], other.conversation[:])) < 0
}

// continuation says where a search has stopped. A time alone would not do: each channel has a segment that spans that time,
// and a search of many channels might spend all its time on these again. A client that makes up a continuation only skips
// segments that it may read.
type continuation struct {
	next          segmentPosition  // the first segment that the search has not finished
	newestIndexed protocol.Instant // the newest message in all segments at that moment
}

// hasSearched reports whether the search that stopped at c has covered seg.
func (c *continuation) hasSearched(seg segment) bool {
	// Merging with new messages moves an unfinished segment to the front of the order.
	mayBeMerged := seg.newest > c.newestIndexed && seg.oldest <= c.next.newest
	return seg.isBefore(c.next) && !mayBeMerged
}

// encodedContinuation is a continuation in the form that package binary needs. Nodes of all releases must agree on it.
type encodedContinuation struct {
	Newest, NewestIndexed protocol.Instant
	FirstSeq              int64
	Conversation          protocol.AnyID
}

func (c continuation) String() string {
	e := encodedContinuation{c.next.newest, c.newestIndexed, c.next.firstSeq, c.next.conversation}
	data, _ := binary.Append(nil, binary.BigEndian, e) // fails only for types without a fixed size
	return base64.RawURLEncoding.EncodeToString(data)
}

// parseContinuation reverses String. It returns nil for an empty token.
func parseContinuation(token string) (*continuation, error) {
	if token == "" {
		return nil, nil //nolint:nilnil // most searches continue nothing
	}
	var e encodedContinuation
	data, err := base64.RawURLEncoding.DecodeString(token)
	if err != nil || len(data) != binary.Size(e) {
		return nil, errBadContinuation
	}
	_, err = binary.Decode(data, binary.BigEndian, &e)
	return &continuation{segmentPosition{e.Newest, e.FirstSeq, e.Conversation}, e.NewestIndexed}, err
}
