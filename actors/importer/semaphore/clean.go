package semaphore

import (
	"crypto/sha256"
	"encoding/json"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/names"
)

// value is a value of the old server's database while a check examines it.
type value struct {
	text    *string // nil: NULL
	source  *source
	changes *[]string // what the checks of the row have changed, for the report
	refused *string   // why the row cannot be stored; empty if no check has refused it
}

// change notes for the report that the check has replaced the value.
func (v value) change(text string) { *v.changes = append(*v.changes, text) }

// refuse marks the row as one that cannot be stored. Only the first reason is kept.
func (v value) refuse(why string) {
	if *v.refused == "" {
		*v.refused = why
	}
}

// check examines a value, and returns the text to store in its place, or nil to store NULL.
type check func(v value) *string

// Times outside of these limits count as impossible, although Postgres accepts them. The unit is Unix milliseconds.
const (
	earliestTime = protocol.Instant(315532800000)    // 1980
	latestTime   = protocol.Instant(253402300799999) // the end of 9999
)

// idOf converts an id of the source to a UUID. The source stores ids as texts, so an id may not be a UUID. In that case
// idOf derives a UUID from a hash, so that the same text always gets the same id.
func (s *source) idOf(text string) protocol.AnyID {
	if id, err := protocol.ParseID[protocol.AnyID](text); err == nil {
		return id
	}
	sum := sha256.Sum256([]byte(s.origin + "\x00" + text)) // origin identifies the old server
	id := protocol.AnyID(sum[:16])
	id[6], id[8] = id[6]&0x0f|0x80, id[8]&0x3f|0x80 // the version and variant bits of a custom UUID (v8, RFC 9562)
	return id
}

// foreignKey is the check for a column that has the id of another row, or NULL.
func foreignKey(v value) *string {
	if v.text == nil || *v.text == "" {
		return nil
	}
	return new(v.source.idOf(*v.text).String())
}

// parseTime parses a Postgres timestamp. ok is false if the text is invalid, or not between earliestTime and
// latestTime.
func parseTime(text string) (at protocol.Instant, ok bool) {
	t, err := time.Parse("2006-01-02 15:04:05.999999", text)
	at = protocol.InstantOf(t)
	return at, err == nil && at >= earliestTime && at <= latestTime
}

// pastTime is the check for the time of something that has happened. It replaces NULL, an impossible time and a time in
// the future by the time of the import.
func pastTime(v value) *string {
	if v.text != nil {
		if at, ok := parseTime(*v.text); ok && at <= v.source.now {
			return new(at.String())
		}
		v.change("its time is impossible: replaced by that of the import")
	}
	return new(v.source.now.String())
}

// pastTimeOrNull is like pastTime, but returns NULL instead of the time of the import.
func pastTimeOrNull(v value) *string {
	if v.text == nil {
		return nil
	}
	if at, ok := parseTime(*v.text); ok && at <= v.source.now {
		return new(at.String())
	}
	v.change("a time is impossible: left empty")
	return nil
}

// endTime is the check for the time at which something ends, or NULL. An impossible time becomes earliestTime or
// latestTime, whichever is nearer.
func endTime(v value) *string {
	if v.text == nil {
		return nil
	}
	at, ok := parseTime(*v.text)
	if ok {
		return new(at.String())
	}
	v.change("the time at which it ends is impossible: changed to the nearest possible one")
	if isBefore1980(*v.text) {
		return new(earliestTime.String())
	}
	return new(latestTime.String())
}

// isBefore1980 reports whether a Postgres timestamp is before 1980. It also accepts the forms that parseTime cannot parse.
func isBefore1980(timestamp string) bool {
	isMinusInfinity := strings.HasPrefix(timestamp, "-") // "-infinity"
	isBC := strings.HasSuffix(timestamp, "BC")           // "0044-03-15 00:00:00 BC"
	if isMinusInfinity || isBC {
		return true
	}
	year, _, hasYear := strings.Cut(timestamp, "-")   // "1970-01-01 00:00:00" has a year, "infinity" has none
	return hasYear && len(year) == 4 && year < "1980" // a longer year, such as 12000, is later
}

// textUpTo returns a check that shortens a text to limit characters. NULL stays NULL.
func textUpTo(limit int) check {
	return func(v value) *string {
		if v.text == nil {
			return nil
		}
		short := firstRunes(*v.text, limit)
		if len(short) < len(*v.text) {
			v.change("a text is too long: shortened")
		}
		return &short
	}
}

func firstRunes(s string, limit int) string {
	if len(s) <= limit {
		return s
	}
	count := 0
	for byteOffset := range s {
		if count == limit {
			return s[:byteOffset]
		}
		count++
	}
	return s
}

// nameOrDefault returns a check that removes invisible characters from a name and shortens it to limit characters. If
// nothing visible remains, the name becomes byDefault.
func nameOrDefault(limit int, byDefault string) check {
	return func(v value) *string {
		given := ""
		if v.text != nil {
			given = *v.text
		}
		clean := strings.TrimSpace(firstRunes(names.Clean(given), limit))
		if !names.Visible(clean) {
			clean = byDefault
		}
		if clean != given {
			v.change("its name is too long, empty, or has invisible characters: changed")
		}
		return &clean
	}
}

// username is the check for the name with which a user logs in. It converts the name to lower case, because this server
// stores usernames that way and ignores case at login.
func username(v value) *string {
	given := ""
	if v.text != nil {
		given = strings.ToLower(*v.text)
	}
	clean := firstRunes(strings.ReplaceAll(names.Clean(given), " ", "_"), maxUsername)
	if !names.Visible(clean) {
		clean = "user"
	}
	if clean != given {
		v.change("its username is not valid: changed")
	}
	return &clean
}

// maxUsername is the longest username, in characters.
const maxUsername = 32

// passwordHash is the check for the bcrypt hash of a password. It replaces an unusable hash by "", which matches no
// password. A hash with a cost above 14 is unusable too, because each login would keep a processor busy for seconds.
func passwordHash(v value) *string {
	switch {
	case v.text == nil: // reportLockedOut reports the account unless it has single sign-on
		return new("")
	case v.source.dropsPasswords():
		v.change("password login was off on the old server, but this server keeps its own settings: the password is left out")
		return new("")
	case usableHash.MatchString(*v.text):
		return v.text
	}
	v.change("its password is not usable: rookery user reset-password prints a link for a new one")
	return new("")
}

// usableHash matches a bcrypt hash with a cost from 4 to 14.
var usableHash = regexp.MustCompile(`^\$2[aby]\$(0[4-9]|1[0-4])\$[./A-Za-z0-9]{53}$`)

// intInRange returns a check that clamps an integer to the range from least to most. NULL and a text that is not an
// integer become byDefault.
func intInRange(least, most, byDefault int64) check {
	return func(v value) *string {
		if v.text == nil {
			return new(strconv.FormatInt(byDefault, 10))
		}
		n, err := strconv.ParseInt(*v.text, 10, 64)
		switch {
		case err != nil:
			v.change("a number is not valid: replaced by the default")
			n = byDefault
		case n < least || n > most:
			v.change("a number is outside of the limits: changed to the nearest possible one")
			n = min(max(n, least), most)
		}
		return new(strconv.FormatInt(n, 10))
	}
}

// asIs is the check that accepts any value. Only the constraints of this instance's database apply.
func asIs(v value) *string { return v.text }

// boolOrDefault returns a check for a boolean. NULL becomes byDefault.
func boolOrDefault(byDefault bool) check {
	return func(v value) *string {
		if v.text == nil {
			return new(strconv.FormatBool(byDefault))
		}
		return v.text
	}
}

// oneOfOrFirst returns a check that accepts only the given words. Any other value becomes the first of them.
func oneOfOrFirst(words ...string) check {
	return func(v value) *string {
		if v.text != nil && slices.Contains(words, *v.text) {
			return v.text
		}
		if v.text != nil {
			v.change("a word is not known here: replaced by " + words[0])
		}
		return &words[0]
	}
}

// oneOfOrRefuse returns a check that accepts only the given words. It refuses a row with any other value.
func oneOfOrRefuse(words ...string) check {
	return func(v value) *string {
		if v.text == nil || !slices.Contains(words, *v.text) {
			v.refuse("its type is not known here")
		}
		return v.text
	}
}

// hexColor is the check for a color such as #2ecc71. An invalid color becomes NULL.
func hexColor(v value) *string {
	if v.text == nil {
		return nil
	}
	if color := strings.ToLower(*v.text); validColor.MatchString(color) {
		return &color
	}
	v.change("a color is not valid: left empty")
	return nil
}

var validColor = regexp.MustCompile(`^#[0-9a-f]{6}$`)

// timeOfDay is the check for a time such as 22:00. An invalid time becomes NULL.
func timeOfDay(v value) *string {
	if v.text == nil {
		return nil
	}
	if _, err := time.Parse("15:04", *v.text); err != nil {
		v.change("a time of day is not valid: left empty")
		return nil
	}
	return v.text
}

// timeZone is the check for a name such as Europe/Paris. It refuses a row with any other value.
func timeZone(v value) *string {
	name := protocol.ValueOr(v.text, "")
	if _, err := time.LoadLocation(name); err != nil || name == "" || name == "Local" {
		v.refuse("this server does not know it")
	}
	return v.text
}

// jsonObject returns a check for a JSON object with at most limit bytes. Any other value becomes NULL.
func jsonObject(limit int) check {
	return func(v value) *string {
		if v.text == nil {
			return nil
		}
		var fields map[string]any
		if len(*v.text) > limit || json.Unmarshal([]byte(*v.text), &fields) != nil || fields == nil {
			v.change("its details are not valid: left empty")
			return nil
		}
		return v.text
	}
}

// knownActions is the check for the permissions of a role, a Postgres array such as {BAN_USER,KICK_USER}. It removes
// the permissions that do not exist here, and splits, which roleSettings imports.
func knownActions(v value) *string {
	var known []string
	unknown := false
	for _, action := range parseList(v.text) {
		if _, ok := protocol.ParseAction(action); !ok {
			unknown = true
			continue
		}
		known = append(known, action)
	}
	if unknown {
		v.change("some of its permissions do not exist here: removed")
	}
	return formatList(protocol.WithoutSplits(known))
}

// parseList returns the words in a Postgres array such as {BAN_USER,KICK_USER}, which may be NULL.
func parseList(text *string) []string {
	return strings.FieldsFunc(protocol.ValueOr(text, ""), func(r rune) bool { return r == '{' || r == ',' || r == '}' })
}

func formatList(words []string) *string { return new("{" + strings.Join(words, ",") + "}") }

const ownerDemoted = "this instance has other owners: it is an ordinary user here (see rookery user make-owner)"

// instanceRole is the check for the role of a user in the whole instance: owner or ordinary user. An owner of the old
// server stays an owner only if this instance has no owners of its own.
func instanceRole(v value) *string {
	if v.text == nil || *v.text != protocol.RoleOwner {
		return new(protocol.RoleUser)
	}
	if v.source.hasOtherOwners {
		v.change(ownerDemoted)
		return new(protocol.RoleUser)
	}
	return v.text
}

// roleCommunity is the check for the community in which a user has a role. The query for UserRoles in tables.go yields
// the id of the community, "" for a role of the whole instance, or NULL for an invalid assignment.
func roleCommunity(v value) *string {
	switch {
	case v.text == nil:
		v.refuse("its role does not exist, or belongs to another community")
	case *v.text == "" && v.source.hasOtherOwners:
		v.refuse("it gives rights in the whole instance, which has other owners")
	}
	return foreignKey(v) // "" becomes NULL
}

// email is the check for an e-mail address. An invalid address becomes NULL. Spaces and invisible characters make an
// address invalid, because two different addresses could otherwise look the same.
func email(v value) *string {
	if v.text == nil {
		return nil
	}
	isAllVisible := strings.ReplaceAll(names.Clean(*v.text), " ", "") == *v.text // Clean removes invisible characters
	hasNameBeforeAt := strings.IndexByte(*v.text, '@') > 0
	if !hasNameBeforeAt || len(*v.text) > maxEmail || !isAllVisible {
		v.change("its e-mail address is not valid: left empty")
		return nil
	}
	return v.text
}

// maxEmail is the longest e-mail address, in bytes (RFC 5321).
const maxEmail = 254

// pushEndpoint is the check for the URL of a push service.
func pushEndpoint(v value) *string {
	if v.text == nil || len(*v.text) > protocol.MaxEndpoint || !strings.HasPrefix(*v.text, "https://") {
		v.refuse("it does not name a push service")
	}
	return v.text
}
