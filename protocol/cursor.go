package protocol

import (
	"encoding/binary"
	"hash/fnv"
	"strconv"
	"time"
)

// Cursor is a position in a conversation. A page of newer messages begins after the message with this seq, and a page
// of older ones before it. The cursor stays valid if that message is deleted.
type Cursor struct {
	In  Place
	Seq int64
}

const (
	cursorSeqBits = 56 // size of the seq in a token
	maxCursorSeq  = 1<<cursorSeqBits - 1
)

// Token returns the continuation token that clients send back for the next page.
//
// The token has the form of a UUID, because clients treat it as a message id. It has version 8 (vendor specific, RFC
// 9562), and contains the seq in 56 bits and a checksum that ties it to the conversation. The checksum only detects
// mistakes. Forging a token would gain nothing: a caller who may read the conversation may start at any message.
func (c Cursor) Token() string { return AnyID(c.bytes()).String() }

// bytes returns the token as the 16 bytes of a UUID. In hexadecimal, with c for the checksum and s for the seq:
//
//	cccccccc-cccc-8ccc-80ss-ssssssssssss
func (c Cursor) bytes() [16]byte {
	var b [16]byte
	binary.BigEndian.PutUint64(b[8:], uint64(c.Seq&maxCursorSeq))
	binary.BigEndian.PutUint64(b[:8], c.checksum())
	b[6] = b[6]&0x0f | 0x80 // version 8; it replaces four bits of the checksum
	b[8] = 0x80             // variant of RFC 9562; the seq has only 56 bits, so it does not use this byte
	return b
}

// checksum returns the FNV-1a hash of the conversation's id and the seq.
func (c Cursor) checksum() uint64 {
	id, hash := c.In.ID(), fnv.New64a()
	_, _ = hash.Write(binary.LittleEndian.AppendUint64(id[:], uint64(c.Seq))) // never fails
	return hash.Sum64()
}

// TokenKind says what a continuation token from a client contains.
type TokenKind uint8

// Kinds of tokens.
const (
	TokenNone    TokenKind = iota // the token is empty: begin with the first page
	TokenCursor                   // a position in this conversation
	TokenMessage                  // any other UUID: the page is empty unless it is the id of a message in this conversation
	TokenInvalid                  // the page is empty
)

// ReadToken parses a continuation token for a conversation. Native clients may also send the seq of the last message
// that they received, in decimal. The Cursor is set only for TokenCursor, and the message id only for TokenMessage.
func ReadToken(place Place, token string) (TokenKind, Cursor, MessageID) {
	if token == "" {
		return TokenNone, Cursor{}, MessageID{}
	}
	if seq, err := strconv.ParseUint(token, 10, cursorSeqBits); err == nil && seq > 0 {
		return TokenCursor, Cursor{In: place, Seq: int64(seq)}, MessageID{}
	}
	id, err := ParseID[MessageID](token) // parses a MessageID
	if err != nil || id.IsZero() {
		return TokenInvalid, Cursor{}, MessageID{}
	}
	c := Cursor{In: place, Seq: int64(binary.BigEndian.Uint64(id[8:]) & maxCursorSeq)}
	if c.bytes() != id { // the version alone says nothing: the ids of imported messages have version 8 too
		return TokenMessage, Cursor{}, id
	}
	return TokenCursor, c, MessageID{}
}

// ReadTimeToken parses a continuation token that is a time in the format of RFC 3339. Such a token asks for the page that
// begins with the earliest message since then.
func ReadTimeToken(token string) (since Instant, isTime bool) {
	if len(token) < len("2006-01-02T") || token[10] != 'T' { // spares the usual tokens the allocation of an error
		return 0, false
	}
	t, err := time.Parse(time.RFC3339, token)
	return InstantOf(t), err == nil
}
