package protocol

import (
	"database/sql/driver"
	"errors"
	"fmt"
	"time"

	"github.com/google/uuid"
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
	categoryTag   struct{}
	messageTag    struct{}
	groupTag      struct{}
	roleTag       struct{}
	fileTag       struct{}
	emojiTag      struct{}
	stickerTag    struct{}
	soundTag      struct{}
	sessionTag    struct{}
	inviteTag     struct{}
	aliasGroupTag struct{}
	friendshipTag struct{}
	connTag       struct{}
	webhookTag    struct{}
	anyTag        struct{}
)

// Ids by what they name. AnyID is for everything else.
type (
	UserID       = ID[userTag]
	CommunityID  = ID[communityTag]
	ChannelID    = ID[channelTag]
	CategoryID   = ID[categoryTag]
	MessageID    = ID[messageTag]
	GroupID      = ID[groupTag]
	RoleID       = ID[roleTag]
	FileID       = ID[fileTag]
	EmojiID      = ID[emojiTag]
	StickerID    = ID[stickerTag]
	SoundID      = ID[soundTag]
	SessionID    = ID[sessionTag]
	InviteID     = ID[inviteTag]
	AliasGroupID = ID[aliasGroupTag]
	FriendshipID = ID[friendshipTag]
	ConnID       = ID[connTag]
	WebhookID    = ID[webhookTag]
	AnyID        = ID[anyTag]
)

// ErrBadID is the error for text that is not a UUID.
var ErrBadID = errors.New("not a UUID")

// TypedID is any of the id types, such as UserID.
type TypedID interface {
	~[16]byte
	IsZero() bool
}

// NewID returns a new UUIDv7 (RFC 9562), as in NewID[UserID](). Each id that a process creates is greater than the
// previous one, so rows that are written together are close to each other in an index.
func NewID[I TypedID]() I { return I(uuid.Must(uuid.NewV7())) }

// NewRandomID returns a new UUIDv4. Use it for ids that must not reveal when they were created.
func NewRandomID[I TypedID]() I { return I(uuid.New()) }

// ParseID parses the form xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx, in upper or lower case, and no other.
func ParseID[I TypedID](s string) (I, error) {
	if len(s) != idTextLength { // uuid.Parse also accepts braces, URNs and text without hyphens
		return I{}, ErrBadID
	}
	id, err := uuid.Parse(s)
	if err != nil {
		return I{}, ErrBadID
	}
	return I(id), nil
}

const idTextLength = 36

// IsZero reports whether the id is the zero ID.
func (id ID[T]) IsZero() bool { return id == ID[T]{} }

// String returns the form xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx in lower case.
func (id ID[T]) String() string { return uuid.UUID(id).String() }

// append appends the text form to b.
func (id ID[T]) append(b []byte) []byte {
	text, _ := uuid.UUID(id).MarshalText() // never fails
	return append(b, text...)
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
	const size = idTextLength + len(`""`)
	return appendID(make([]byte, 0, size), &id), nil // appendID adds the quotes
}

// MarshalText lets ids be keys of JSON objects.
func (id ID[T]) MarshalText() ([]byte, error) { return id.append(nil), nil }

// UnmarshalText parses the text form.
func (id *ID[T]) UnmarshalText(b []byte) (err error) {
	*id, err = ParseID[ID[T]](string(b))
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
	if uuid.UUID(id).Version() != 7 {
		return time.Time{}
	}
	return time.Unix(uuid.UUID(id).Time().UnixTime()).UTC()
}

// Format makes package fmt print ids as text for every verb. Otherwise verbs such as %d would print 16 numbers.
func (id ID[T]) Format(f fmt.State, _ rune) { _, _ = f.Write(id.append(nil)) }
