package protocol

import (
	"errors"
	"time"

	"github.com/jackc/pgx/v5/pgtype"
)

// Instant is a time in milliseconds since 1970 UTC. JSON shows it as 2006-01-02T15:04:05.000Z. 0 means "none".
type Instant int64

const instantLayout = "2006-01-02T15:04:05.000Z"

// InstantOf converts a time. It drops the fraction of a millisecond.
func InstantOf(t time.Time) Instant { return Instant(t.UnixMilli()) }

// Time returns the time in UTC.
func (i Instant) Time() time.Time { return time.UnixMilli(int64(i)).UTC() }

// Ptr returns nil for 0, and a pointer otherwise. Use it for JSON fields that may be null.
func (i Instant) Ptr() *Instant {
	if i == 0 {
		return nil
	}
	return &i
}

// String returns the JSON form without quotes.
func (i Instant) String() string { return i.Time().Format(instantLayout) }

// append appends the JSON form without quotes.
func (i Instant) append(b []byte) []byte { return i.Time().AppendFormat(b, instantLayout) }

// MarshalJSON returns the time with three digits for milliseconds.
func (i Instant) MarshalJSON() ([]byte, error) {
	buffer := make([]byte, 0, len(instantLayout)+len(`""`))
	buffer = append(buffer, '"')
	buffer = i.append(buffer)
	return append(buffer, '"'), nil
}

// UnmarshalJSON accepts every RFC 3339 time. Null leaves the value unchanged.
func (i *Instant) UnmarshalJSON(b []byte) error {
	if string(b) == "null" {
		return nil
	}
	if len(b) < 2 || b[0] != '"' {
		return errors.New("instant: not a string")
	}
	t, err := time.Parse(time.RFC3339Nano, string(b[1:len(b)-1]))
	if err != nil {
		return err
	}
	*i = InstantOf(t)
	return nil
}

// ScanTimestamptz lets pgx read a timestamptz column; NULL becomes 0.
func (i *Instant) ScanTimestamptz(v pgtype.Timestamptz) error {
	*i = 0
	if v.Valid {
		*i = InstantOf(v.Time)
	}
	return nil
}

// TimestamptzValue lets pgx write a timestamptz column; 0 becomes NULL.
func (i Instant) TimestamptzValue() (pgtype.Timestamptz, error) {
	return pgtype.Timestamptz{Time: i.Time(), Valid: i != 0}, nil
}
