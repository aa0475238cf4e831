package discord

import (
	"encoding/json"
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// List is a slice that is never null in JSON.
type List[T any] []T

// MarshalJSON implements json.Marshaler.
func (l List[T]) MarshalJSON() ([]byte, error) {
	if len(l) == 0 {
		return []byte("[]"), nil
	}
	return json.Marshal([]T(l))
}

// Empty is a list of something that this server doesn't have.
type Empty = List[Ignored]

// Null is a required field that never has a value here.
type Null = *Ignored

// Ignored is a value that only Discord has. Imports read whether it is there.
type Ignored struct{}

// UnmarshalJSON accepts any value.
func (*Ignored) UnmarshalJSON([]byte) error { return nil }

// Name is the name of a channel. A DM has none, which is null.
type Name string

// MarshalJSON implements json.Marshaler.
func (n Name) MarshalJSON() ([]byte, error) {
	if n == "" {
		return []byte("null"), nil
	}
	return json.Marshal(string(n))
}

// Optional is a field of a request that can be absent, null, or have a value. A string is decoded like a String.
type Optional[T any] struct {
	Given bool // false: the field is absent
	Value *T   // nil: the field is absent or null
}

// Some returns a field that has a value.
func Some[T any](v T) Optional[T] { return Optional[T]{Given: true, Value: &v} }

// WrappedType implements boundedjson.Wrapper.
func (Optional[T]) WrappedType() reflect.Type { return reflect.TypeFor[T]() }

// UnmarshalJSON implements json.Unmarshaler.
func (o *Optional[T]) UnmarshalJSON(b []byte) error {
	o.Given = true
	if _, isString := any(o.Value).(*string); isString {
		b = quoteScalar(b)
	}
	return unmarshalPart(b, &o.Value)
}

// OrZero returns the value, or the zero value if the field is absent or null.
func (o Optional[T]) OrZero() (zero T) { return protocol.ValueOr(o.Value, zero) }

// unquote returns a JSON number, or the content of a simple string. It returns "" for null.
func unquote(b []byte) string {
	if string(b) == "null" {
		return ""
	}
	return strings.Trim(string(b), `"`)
}

// quoteScalar turns a JSON number or boolean into a string, and returns any other value as it is.
func quoteScalar(b []byte) []byte {
	switch b[0] {
	case '"', 'n', '{', '[':
		return b
	}
	return strconv.AppendQuote(nil, string(b))
}

// String is a text of a request, which may also be a number or a boolean.
type String string

// UnmarshalJSON implements json.Unmarshaler.
func (s *String) UnmarshalJSON(b []byte) error { return json.Unmarshal(quoteScalar(b), (*string)(s)) }

// Bool is a boolean of a request, which may also be 1 or 0.
type Bool bool

// UnmarshalJSON implements json.Unmarshaler.
func (v *Bool) UnmarshalJSON(b []byte) error {
	text := unquote(b)
	parsed, err := strconv.ParseBool(text)
	if err != nil && text != "" {
		return fmt.Errorf("%.40s is not a boolean", b)
	}
	*v = Bool(parsed)
	return nil
}

// Color is 0xRRGGBB; 0 means none. Requests may also send it as a decimal string, or as "#rrggbb".
type Color int

// ParseColor parses the forms that requests may send. It returns 0 for any other text.
func ParseColor(text string) Color {
	base := 10
	if digits, isHex := strings.CutPrefix(text, "#"); isHex {
		text, base = digits, 16
	} else if n, isWhole := ParseInt(text); isWhole {
		text = strconv.Itoa(n)
	}
	n, err := strconv.ParseUint(text, base, 24)
	if err != nil {
		return 0
	}
	return Color(n)
}

// UnmarshalJSON implements json.Unmarshaler.
func (c *Color) UnmarshalJSON(b []byte) error {
	*c = ParseColor(unquote(b))
	return nil
}

// Time is an instant in the form that Discord writes. 0 is null.
type Time protocol.Instant

// TimeOf converts an optional instant.
func TimeOf(i *protocol.Instant) Time { return Time(protocol.ValueOr(i, 0)) }

// MarshalJSON writes an offset in place of Z, which Python before 3.11 can't parse.
func (t Time) MarshalJSON() ([]byte, error) {
	if t == 0 {
		return []byte("null"), nil
	}
	return protocol.Instant(t).Time().AppendFormat(nil, `"2006-01-02T15:04:05.000000-07:00"`), nil
}

// UnmarshalJSON accepts ISO 8601, also with a space for the T. A time without a zone is in UTC.
func (t *Time) UnmarshalJSON(b []byte) error {
	text := strings.Replace(unquote(b), " ", "T", 1)
	if text == "" {
		*t = 0
		return nil
	}
	for _, layout := range []string{time.RFC3339, "2006-01-02T15:04:05", "2006-01-02T15:04:05Z0700", time.DateOnly} {
		if parsed, err := time.Parse(layout, text); err == nil {
			*t = Time(protocol.InstantOf(parsed))
			return nil
		}
	}
	return fmt.Errorf("%.40s is not a time in ISO 8601", b)
}
