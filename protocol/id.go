package protocol

import (
	"crypto/rand"
	"database/sql/driver"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/jackc/pgx/v5/pgtype"
)

// ID is a UUID whose Go type says what it names. So the compiler refuses a UserID where a ChannelID
// is needed. The zero ID means "none", and NewID never returns it. JSON shows ids as text, nodes
// exchange them as 16 bytes, and Postgres stores them as uuid.
type ID[T any] [16]byte

// These empty types only serve as type parameters, to make the ids below distinct types.
type (
	userTag       struct{}
	communityTag  struct{}
	channelTag    struct{}
	messageTag    struct{}
	groupTag      struct{}
	roleTag       struct{}
	fileTag       struct{}
	sessionTag    struct{}
	inviteTag     struct{}
	aliasGroupTag struct{}
	friendshipTag struct{}
	connTag       struct{}
	anyTag        struct{}
)

// Ids by what they name. AnyID is for everything else.
type (
	UserID       = ID[userTag]
	CommunityID  = ID[communityTag]
	ChannelID    = ID[channelTag]
	MessageID    = ID[messageTag]
	GroupID      = ID[groupTag]
	RoleID       = ID[roleTag]
	FileID       = ID[fileTag]
	SessionID    = ID[sessionTag]
	InviteID     = ID[inviteTag]
	AliasGroupID = ID[aliasGroupTag]
	FriendshipID = ID[friendshipTag]
	ConnID       = ID[connTag]
	AnyID        = ID[anyTag]
)

// ErrBadID is the error for text that is not a UUID.
var ErrBadID = errors.New("not a UUID")

// NewID returns a new UUIDv7 (RFC 9562): the time in milliseconds, a counter and random bits. Each id that a process
// creates is greater than the previous one, so rows that are written together are close to each other in an index.
//
// Other packages cannot write NewID[userTag](), because userTag is unexported. They write UserID(NewID[struct{}]()).
func NewID[T any]() ID[T] {
	var id ID[T]
	idClock.next((*[16]byte)(&id))
	return id
}

// NewRandomID returns a new UUIDv4. Use it for ids that must not reveal when they were created.
func NewRandomID[T any]() ID[T] {
	var id ID[T]
	_, _ = rand.Read(id[:])   // never fails
	id[6] = id[6]&0x0f | 0x40 // version 4
	id[8] = id[8]&0x3f | 0x80 // variant of RFC 9562
	return id
}

// clock produces the first 64 bits of ids: the time in milliseconds, and a counter of 12 bits for
// ids of the same millisecond (RFC 9562 section 6.2, method 1).
type clock struct {
	mu   sync.Mutex
	last uint64 // of the previous id: milliseconds << counterBits | counter
}

const counterBits = 12

var idClock clock

// next fills an id. The result is greater than the previous one, even if the system's clock was set back.
func (c *clock) next(id *[16]byte) {
	_, _ = rand.Read(id[8:]) // never fails
	c.mu.Lock()
	now := uint64(time.Now().UnixMilli()) << counterBits // with a counter of 0
	// If the time has not advanced, count up from the previous id. A full counter carries over into the milliseconds.
	stamp := max(now, c.last+1)
	c.last = stamp
	c.mu.Unlock()
	counter := stamp % (1 << counterBits)
	var ms [8]byte
	binary.BigEndian.PutUint64(ms[:], stamp>>counterBits)
	copy(id[:6], ms[2:])            // the low 48 bits
	id[6] = 0x70 | byte(counter>>8) // version 7 and the first 4 bits of the counter
	id[7] = byte(counter)           // the other 8 bits of the counter
	id[8] = id[8]&0x3f | 0x80       // variant of RFC 9562
}

// ParseID parses the form xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx, in upper or lower case, and no other.
func ParseID[T any](s string) (ID[T], error) {
	var id ID[T]
	if len(s) != 36 || s[8] != '-' || s[13] != '-' || s[18] != '-' || s[23] != '-' {
		return id, ErrBadID
	}
	var digits [32]byte
	copy(digits[0:8], s[0:8])
	copy(digits[8:12], s[9:13])
	copy(digits[12:16], s[14:18])
	copy(digits[16:20], s[19:23])
	copy(digits[20:32], s[24:36])
	if _, err := hex.Decode(id[:], digits[:]); err != nil {
		return ID[T]{}, ErrBadID
	}
	return id, nil
}

// IsZero reports whether the id is the zero ID.
func (id ID[T]) IsZero() bool { return id == ID[T]{} }

// String returns the form xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx in lower case.
func (id ID[T]) String() string { return string(id.append(make([]byte, 0, 36))) }

// append appends the text form to b.
func (id ID[T]) append(b []byte) []byte {
	var t [36]byte
	hex.Encode(t[0:8], id[0:4])
	t[8] = '-'
	hex.Encode(t[9:13], id[4:6])
	t[13] = '-'
	hex.Encode(t[14:18], id[6:8])
	t[18] = '-'
	hex.Encode(t[19:23], id[8:10])
	t[23] = '-'
	hex.Encode(t[24:36], id[10:16])
	return append(b, t[:]...)
}

// Ptr returns nil for the zero ID, and a pointer otherwise. Use it for JSON fields that may be null.
func (id ID[T]) Ptr() *ID[T] {
	if id.IsZero() {
		return nil
	}
	return &id
}

// MarshalJSON returns the text form in quotes.
func (id ID[T]) MarshalJSON() ([]byte, error) {
	const size = 36 + len(`""`)
	return appendID(make([]byte, 0, size), &id), nil // appendID adds the quotes
}

// MarshalText lets ids be keys of JSON objects.
func (id ID[T]) MarshalText() ([]byte, error) { return id.append(nil), nil }

// UnmarshalText parses the text form.
func (id *ID[T]) UnmarshalText(b []byte) (err error) {
	*id, err = ParseID[T](string(b))
	return err
}

// MarshalBinary returns the 16 bytes that nodes exchange.
func (id ID[T]) MarshalBinary() ([]byte, error) { return append([]byte(nil), id[:]...), nil }

// UnmarshalBinary reads the 16 bytes that nodes exchange.
func (id *ID[T]) UnmarshalBinary(b []byte) error {
	if len(b) != 16 {
		return ErrBadID
	}
	copy(id[:], b)
	return nil
}

// ScanUUID lets pgx read a uuid column. NULL becomes the zero ID, because pgx then leaves all of v.Bytes at 0.
func (id *ID[T]) ScanUUID(v pgtype.UUID) error {
	*id = v.Bytes
	return nil
}

// UUIDValue lets pgx write a uuid column. The zero ID becomes NULL.
func (id ID[T]) UUIDValue() (pgtype.UUID, error) {
	return pgtype.UUID{Bytes: id, Valid: !id.IsZero()}, nil
}

// Value implements driver.Valuer for database/sql. The zero ID becomes NULL.
func (id ID[T]) Value() (driver.Value, error) {
	if id.IsZero() {
		return nil, nil
	}
	return id.String(), nil
}

// Time returns when a UUIDv7 was created, and the zero time for other versions.
func (id ID[T]) Time() time.Time {
	if version := id[6] >> 4; version != 7 {
		return time.Time{}
	}
	var ms [8]byte
	copy(ms[2:], id[:6])
	return time.UnixMilli(int64(binary.BigEndian.Uint64(ms[:]))).UTC()
}

// Format makes package fmt print ids as text for every verb. Otherwise verbs such as %d would print 16 numbers.
func (id ID[T]) Format(f fmt.State, _ rune) { _, _ = f.Write(id.append(nil)) }
