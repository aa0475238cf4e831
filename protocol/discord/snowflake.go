package discord

import (
	"encoding/binary"
	"fmt"
	"strconv"

	"github.com/rookery-chat/rookery/protocol"
)

// Snowflake is an ID in Discord's API: the milliseconds since 2015, followed by 22 more bits. 0 means none, and is null.
type Snowflake uint64

const (
	lowBits = 22
	lowMask = 1<<lowBits - 1

	// SeqPeriod is how far apart the seqs of two messages in a conversation are if their IDs have the same low bits.
	SeqPeriod = 1 << lowBits

	epoch = 1420070400000 // 1 January 2015, in Unix milliseconds
	// Libraries require 17 digits, which IDs have from 28 January 2015. So the times from 1970 to February 2015 are
	// squeezed, in order, into that February.
	squeezeStart  = 1422748800000 // 1 February 2015
	squeezeEnd    = 1425168000000 // 1 March 2015
	squeezeFactor = 590
	latest        = epoch + 1<<(63-lowBits) - 1 // in 2084; later IDs would not fit into a signed integer
)

// DeletedUserID is the author of messages whose account was deleted. No row has it, because its time is too early.
const DeletedUserID Snowflake = 10_000_000_000_000_001

// NewSnowflake returns an ID with a time, and with the low bits of a UUID.
func NewSnowflake(at protocol.Instant, id [16]byte) Snowflake { return snowflakeAt(at, offsetOf(id)) }

func offsetOf(id [16]byte) uint64 { return uint64(binary.BigEndian.Uint32(id[12:])) & lowMask }

func snowflakeAt(at protocol.Instant, low uint64) Snowflake {
	at = min(max(at, 0), latest)
	if at < squeezeEnd {
		at = squeezeStart + at/squeezeFactor
	}
	return Snowflake(uint64(at-epoch)<<lowBits | low&lowMask)
}

// MessageID returns the ID of a message. The IDs of a conversation rise with seq, unless the clock was set back or the
// low bits wrap within one millisecond.
func MessageID(in protocol.Place, seq int64, sentAt protocol.Instant) Snowflake {
	return snowflakeAt(sentAt, uint64(seq)+offsetOf(in.ID()))
}

// Seq returns the lowest seq that a message with this ID can have in a conversation. The others follow at SeqPeriod.
func (s Snowflake) Seq(in protocol.Place) int64 {
	return int64((uint64(s) - offsetOf(in.ID())) & lowMask)
}

// Time returns the time from which the ID was made. One before March 2015 can come back up to 590 ms too early.
func (s Snowflake) Time() protocol.Instant {
	at := protocol.Instant(s>>lowBits) + epoch
	if at < squeezeEnd {
		return min(max(at-squeezeStart, 0)*squeezeFactor, squeezeEnd-1)
	}
	return at
}

// Position returns where the ID lies among the messages of a conversation, when they are ordered by time and then by
// seq. Libraries make IDs from times, with low bits that are all 0 or all 1: these lie at an end of their millisecond.
func (s Snowflake) Position(in protocol.Place) (at protocol.Instant, seq int64) {
	switch uint64(s & lowMask) {
	case 0:
		return s.Time(), 0
	case lowMask:
		return s.Time() + 1, 0
	}
	return s.Time(), s.Seq(in)
}

// ParseSnowflake parses decimal digits.
func ParseSnowflake(text string) (Snowflake, error) {
	n, err := strconv.ParseUint(text, 10, 64)
	if err != nil {
		return 0, fmt.Errorf("%.40q is not a snowflake", text)
	}
	return Snowflake(n), nil
}

func (s Snowflake) String() string { return strconv.FormatUint(uint64(s), 10) }

// MarshalJSON writes a string, because many languages read numbers as floats.
func (s Snowflake) MarshalJSON() ([]byte, error) {
	if s == 0 {
		return []byte("null"), nil
	}
	return append(strconv.AppendUint(append(make([]byte, 0, 22), '"'), uint64(s), 10), '"'), nil
}

// UnmarshalJSON accepts a string, a number and null.
func (s *Snowflake) UnmarshalJSON(b []byte) (err error) {
	*s = 0
	if text := unquote(b); text != "" {
		*s, err = ParseSnowflake(text)
	}
	return err
}
