package validate

import (
	"bytes"
	"fmt"
	"math"
	"net/mail"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/protocol"
)

// maxEmail is the highest number of bytes in an email address (RFC 5321, section 4.5.3.1.3).
const maxEmail = 254

// bareEmail excludes what mail.ParseAddress accepts beyond name@example.org: display names, comments, IP addresses and
// hosts without a top-level domain.
var bareEmail = regexp.MustCompile(`(?i)^(".*"|[^ "(<]+)@([^[:punct:] ]+(-+[^[:punct:] ]+)*\.)+([^[:punct:] \d]+|xn--[a-z\d-]+)$`)

func isEmail(v jsonValue) bool {
	isInvisible := func(r rune) bool { return !unicode.IsPrint(r) } // net/mail accepts U+200B, for instance
	if v.Type != gjson.String || len(v.Str) > maxEmail || strings.ContainsFunc(v.Str, isInvisible) {
		return false
	}
	_, err := mail.ParseAddress(v.Str)
	return err == nil && bareEmail.MatchString(v.Str)
}

// isUUID reports whether a value is a UUID of RFC 9562: its version and variant are valid, or its digits are all 0 or
// all f. Ids in paths are checked with the more lenient isID, as existing clients expect.
func isUUID(v jsonValue) bool {
	id, err := protocol.ParseID[protocol.AnyID](v.Str)
	if err != nil {
		return false
	}
	version, variant := id[6]>>4, id[8]>>6 // the first 4 bits of byte 6, and the first 2 bits of byte 8
	isStandard := version >= 1 && version <= 8 && variant == 0b10
	isAllF := bytes.Count(id[:], []byte{0xff}) == len(id)
	return isStandard || id.IsZero() || isAllF
}

// isID reports whether a value has the form of a UUID, with any hexadecimal digits.
func isID(v jsonValue) bool {
	_, err := protocol.ParseID[protocol.AnyID](v.Str)
	return err == nil
}

func isOneOf(v jsonValue, allowed []string) bool {
	return v.Type == gjson.String && slices.Contains(allowed, v.Str)
}

// arrayLength returns the number of elements of an array, and 0 for other values.
func arrayLength(v jsonValue) (n int) {
	if v.IsArray() {
		v.ForEach(func(_, _ jsonValue) bool { n++; return true })
	}
	return n
}

// readSpan parses one span of a message. If the span is invalid, failed holds exactly one error. Unknown fields are
// ignored, because clients also send id and position.
func readSpan(v jsonValue) (span protocol.SpanInput, failed []protocol.FieldError) {
	if !v.IsObject() {
		return span, spanError("nestedValidation", "each value in spans must be an object")
	}
	textFields := [...]struct {
		name string
		dest **string // the field of span that receives the value
	}{
		{"text", &span.Text}, {"userId", &span.UserID},
		{"specialKind", &span.SpecialKind}, {"communityId", &span.CommunityID}, {"aliasId", &span.AliasID}, {"roleId", &span.RoleID},
		{"channelId", &span.ChannelID}, {"emojiId", &span.EmojiID},
	}
	flags := [...]struct {
		name string
		dest *bool
	}{
		{"bold", &span.Bold}, {"italic", &span.Italic}, {"strikethrough", &span.Strikethrough}, {"code", &span.Code}, {"literal", &span.Literal},
	}
	v.ForEach(func(name, given jsonValue) bool {
		if name.Str == "type" && isOneOf(given, protocol.SpanTypes) {
			i := slices.Index(protocol.SpanTypes, given.Str)
			span.Type = protocol.SpanTypes[i] // equal to given.Str, but does not keep the whole request body in memory
		}
		for _, f := range flags {
			if f.name == name.Str {
				*f.dest = given.Type == gjson.True
			}
		}
		for _, f := range textFields {
			switch {
			case f.name != name.Str: // another field
			case given.Type == gjson.Null: // counts as absent
			case given.Type == gjson.String:
				*f.dest = new(copyText(given)) // a copy of given.Str, in valid UTF-8
			default:
				failed = spanError("isString", "%s of each span must be a string", f.name)
			}
		}
		return true
	})
	switch {
	case span.Type == "":
		failed = spanError("isEnum", "type of each span must be one of the following values: %s", strings.Join(protocol.SpanTypes, ", "))
	case span.Type == protocol.SpanPlaintext && span.Text == nil: // mentions need no text
		failed = spanError("isString", "text of each span must be a string")
	}
	return span, failed
}

// spanFailures checks the number of spans in a message, then each span, then the total length of their text. It returns
// the first error that it finds. It returns nil if v is not an array, because another rule reports that.
func spanFailures(v jsonValue) (failed []protocol.FieldError) {
	if !v.IsArray() {
		return nil
	}
	if arrayLength(v) > protocol.MaxSpans {
		return spanError("arrayMaxSize", "spans must contain no more than %d elements", protocol.MaxSpans)
	}
	characters := 0
	v.ForEach(func(_, element jsonValue) bool {
		var span protocol.SpanInput
		span, failed = readSpan(element)
		characters += protocol.CountCharacters(protocol.ValueOr(span.Text, ""))
		return failed == nil
	})
	if failed == nil && characters > protocol.MaxMessageText {
		return spanError("maxLength", "the text of all spans must be shorter than or equal to %d characters", protocol.MaxMessageText)
	}
	return failed
}

func spanError(rule, format string, args ...any) []protocol.FieldError {
	return []protocol.FieldError{{Field: "spans", Rule: rule, Message: fmt.Sprintf(format, args...)}}
}

// maxJSDate is the latest time that a JavaScript Date can hold, in milliseconds since 1970 (ECMA-262, 21.4.1.1).
const maxJSDate = 8.64e15

// Forms in which clients send dates: ISO 8601, also shortened, and the output of JavaScript's Date.
var (
	layoutsWithoutTime = []string{
		"2006-01-02", "2006-01", "2006", "2006/01/02", "01/02/2006",
		"Mon Jan 02 2006", "Jan 2, 2006", "January 2, 2006", "2 Jan 2006", "2 January 2006",
	}
	allLayouts = append([]string{
		time.RFC3339Nano, "2006-01-02T15:04Z07:00", "2006-01-02T15:04:05.999999999", "2006-01-02T15:04",
		"2006-01-02 15:04:05.999999999Z07:00", "2006-01-02 15:04:05.999999999", "2006-01-02 15:04",
		time.RFC1123, time.RFC1123Z, "Mon Jan 02 2006 15:04:05 GMT-0700", "Jan 2, 2006 15:04:05",
	}, layoutsWithoutTime...)
)

func parseTime(s string, layouts []string) (time.Time, bool) {
	s = strings.TrimSpace(s)
	for _, layout := range layouts {
		if t, err := time.Parse(layout, s); err == nil {
			return t, true
		}
	}
	return time.Time{}, false
}

// jsDate reads a date like JavaScript's new Date(x): from text or from milliseconds since 1970. Text without a time
// zone is taken as UTC, because the server does not know the client's zone. It returns false if v is not a date.
func jsDate(v jsonValue) (protocol.Instant, bool) {
	if v.Type == gjson.Number && math.Abs(v.Num) <= maxJSDate {
		return toInstant(time.UnixMilli(int64(v.Num)).UTC())
	}
	s, _, _ := strings.Cut(v.Str, " (") // drops the name of the zone from "... GMT+0100 (CET)"
	if t, ok := parseTime(s, allLayouts); ok {
		return toInstant(t.UTC())
	}
	return 0, false
}

// toInstant converts a time. It returns false for a year outside 1 to 9999, which the API cannot represent.
func toInstant(t time.Time) (protocol.Instant, bool) {
	return protocol.InstantOf(t), t.Year() >= 1 && t.Year() <= 9999
}

// endOfDay replaces a date without a time by the last millisecond of that day in the server's time zone: an invite that
// is valid until today must work today. It returns other values unchanged.
func endOfDay(v jsonValue) jsonValue {
	day, ok := parseTime(v.Str, layoutsWithoutTime)
	if !ok {
		return v
	}
	nextDay := time.Date(day.Year(), day.Month(), day.Day()+1, 0, 0, 0, 0, time.Local)
	return textValue(nextDay.Add(-time.Millisecond).UTC().Format(time.RFC3339Nano))
}

// hourMinute matches a time of day, such as 23:59.
var hourMinute = regexp.MustCompile(`^([01][0-9]|2[0-3]):[0-5][0-9]$`)

// isTimeZone reports whether the server knows a time zone. LoadLocation would also accept "" and "Local".
func isTimeZone(v jsonValue) bool {
	if v.Str == "" || v.Str == "Local" {
		return false
	}
	_, err := time.LoadLocation(v.Str)
	return err == nil
}

// isoDate matches dates in ISO 8601. It also matches dates that do not exist, such as 2025-02-31; jsDate refuses those.
var isoDate = regexp.MustCompile(`^\d{4}(-\d{2}(-\d{2}([T ]\d{2}:\d{2}(:\d{2}(\.\d+)?)?(Z|[+-]\d{2}:\d{2})?)?)?)?$`)

func isISODate(v jsonValue) bool {
	_, ok := jsDate(v)
	return ok && isoDate.MatchString(v.Str)
}
