package rules

import (
	"fmt"
	"strings"
	"time"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/rookery-chat/rookery/protocol"
)

// TruncateReason returns a moderator's reason in the form in which it is stored: valid UTF-8 and at most
// protocol.MaxReason characters. Longer text is cut off. nil means that the moderator gave no reason.
func TruncateReason(text *string) *string {
	if text == nil {
		return nil
	}
	characters := []rune(strings.ToValidUTF8(*text, "\uFFFD"))
	return new(string(characters[:min(len(characters), protocol.MaxReason)]))
}

// CheckExpiry returns an error if expiry is not in the future. nil means "never", and is valid. The error names field.
func CheckExpiry(field string, expiry *protocol.Instant, now protocol.Instant) error {
	if expiry == nil || *expiry > now {
		return nil
	}
	return invalid(field, "minDate", field+" must be in the future") // "minDate" names the rule that the field breaks
}

// ExemptFromSlowmode reports whether a user may ignore slow mode. actions are the permissions of that user.
func ExemptFromSlowmode(isInstanceOwner bool, actions protocol.ActionSet) bool {
	return isInstanceOwner || actions.Has(protocol.ActionDeleteAnyMessage) || actions.Has(protocol.ActionUpdateChannel)
}

// CheckSlowmode returns an error if a user must still wait before sending another message. seconds is the pause that
// the channel requires. lastSent is the time of the user's last message, or 0.
func CheckSlowmode(seconds int, lastSent, now protocol.Instant) error {
	until := lastSent + protocol.Instant(seconds)*1000 // an Instant counts milliseconds
	const text = "Slowmode is enabled. Please wait %d seconds before sending another message."
	return RefuseUntil(until, now, protocol.CodeSlowMode, protocol.ReasonSlowmode, text)
}

// CheckTimeout returns an error while a user's timeout lasts. until is the end of the timeout, or 0 if there is none.
func CheckTimeout(until, now protocol.Instant) error {
	const text = "You are timed out in this community. Time remaining: %d seconds"
	return RefuseUntil(until, now, protocol.CodeTimedOut, protocol.ReasonTimedOut, text)
}

// RefuseUntil returns an error if now is before until. The remaining seconds replace %d in text.
func RefuseUntil(until, now protocol.Instant, code protocol.Code, reason protocol.Reason, text string) error {
	if until <= now {
		return nil
	}
	wait := time.Duration(until-now) * time.Millisecond
	seconds := int64((wait + time.Second - 1) / time.Second) // rounded up
	return &protocol.Error{Code: code, Reason: reason, Message: fmt.Sprintf(text, seconds), RetryAfter: wait}
}

// ReservedRole reports whether a name is forbidden for custom roles, because it looks like the name of a default role.
// Invisible characters, accents and full-width letters make no difference.
func ReservedRole(name string) bool {
	plain := strings.Map(func(r rune) rune {
		if unicode.In(r, unicode.Cf, unicode.Mn) { // invisible characters and accents
			return -1 // removes the character
		}
		return r
	}, norm.NFKD.String(name)) // NFKD separates letters and accents, and replaces full-width letters
	switch strings.ToLower(strings.Join(strings.Fields(plain), " ")) {
	case "owner", "community admin", "admin", "moderator", "member":
		return true
	}
	return false
}
