package names

import (
	"strings"
	"unicode"

	"golang.org/x/net/idna"
)

// IsASCII reports whether a text has only ASCII characters.
func IsASCII(text string) bool {
	return !strings.ContainsFunc(text, func(r rune) bool { return r > unicode.MaxASCII })
}

// ASCIIHost returns an international domain name in Punycode, as DNS, mail servers and the origins of browsers have it.
// Other hosts, and names that have no such form, stay as they are.
func ASCIIHost(host string) string {
	if encoded, err := idna.Lookup.ToASCII(host); err == nil && !IsASCII(host) {
		return encoded
	}
	return host
}

// ASCIIAddress applies ASCIIHost to an email address, which may have a name.
func ASCIIAddress(address string) string {
	start, end := strings.LastIndexByte(address, '@')+1, len(strings.TrimRight(address, "> "))
	return address[:start] + ASCIIHost(address[start:end]) + address[end:]
}
