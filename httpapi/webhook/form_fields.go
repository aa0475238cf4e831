package webhook

import (
	"net/url"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/rookery-chat/rookery/protocol/charsets"
)

const maxFormFields = 1000 // the rest belongs to the last one

var (
	fieldStart = regexp.MustCompile(`(?:^|&+)([\w.%\[\]-]+)=`)
	escapes    = regexp.MustCompile(`(?:%[[:xdigit:]]{2})+`)
)

// parseForm reads a URL-encoded form, and also one whose values nobody has encoded, as curl -d sends them. A space
// shows that a value is one of these.
func parseForm(body, contentType string) url.Values {
	form, name, start := url.Values{}, "", 0
	keep := func(value string) {
		if isKnownField(name) && !form.Has(name) {
			form.Set(name, decodeValue(value, contentType))
		}
	}
	for _, found := range fieldStart.FindAllStringSubmatchIndex(body, maxFormFields) {
		if value, next := body[start:found[0]], body[found[2]:found[3]]; isKnownField(next) || !endsInQuery(value) {
			keep(value)
			name, start = next, found[1]
		}
	}
	keep(strings.TrimRight(body[start:], "&"))
	return form
}

// isKnownField reports whether scripts for Discord and Slack send such a field.
func isKnownField(name string) bool {
	others := []string{"avatar_url", "tts", "channel", "icon_url", "icon_emoji", "token", "payload", "payload_json"}
	return slices.Contains(formFields, name) || slices.Contains(others, name)
}

// endsInQuery reports whether a value ends with an unencoded link that has a query.
func endsInQuery(value string) bool {
	const maxLink = 2048
	end := value[max(0, len(value)-maxLink):]
	_, link, _ := strings.Cut(end[strings.LastIndexAny(end, " \n")+1:], "://")
	return strings.Contains(link, "?")
}

func decodeValue(value, contentType string) string {
	isEncoded := !strings.Contains(value, " ")
	if isEncoded {
		value = strings.ReplaceAll(value, "+", " ")
	}
	value = escapes.ReplaceAllStringFunc(value, func(escaped string) string {
		decoded, _ := url.PathUnescape(escaped)
		if !isEncoded && !utf8.ValidString(decoded) { // as in "is 100%dead"
			return escaped
		}
		return decoded
	})
	return string(charsets.Decode([]byte(value), contentType))
}
