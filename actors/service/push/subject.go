package push

import (
	"net/mail"
	"net/netip"
	"net/url"
	"slices"
	"strings"
)

// DefaultSubject is this project's home page. It is the subject if the operator has configured none.
const DefaultSubject = "https://github.com/rookery-chat/rookery"

// reservedNames are top-level domains that do not exist on the public internet.
var reservedNames = []string{
	"localhost", "local", "invalid", "test", "example", "internal", "lan", "home", "corp", "arpa", "onion",
}

// FirstValidSubject returns the first candidate that is a valid subject (RFC 8292, section 2.1), or else DefaultSubject.
// Valid means an https or mailto URL with a public host name, because Apple's push service accepts nothing else.
func FirstValidSubject(candidates ...string) string {
	for _, s := range candidates {
		if isValidSubject(s) {
			return s
		}
	}
	return DefaultSubject
}

// isValidSubject reports whether push services accept a subject. "mailto:" is optional, because package webpush adds it.
func isValidSubject(subject string) bool {
	if strings.HasPrefix(subject, "https:") {
		u, err := url.Parse(subject)
		return err == nil && u.User == nil && isPublicName(u.Hostname())
	}
	address := strings.TrimPrefix(subject, "mailto:")
	parsed, err := mail.ParseAddress(address)
	if err != nil || parsed.Address != address { // refuses "Name <address>"
		return false
	}
	return isPublicName(address[strings.LastIndexByte(address, '@')+1:])
}

// isPublicName reports whether host is a domain name that can exist on the public internet. It is false for IP addresses.
func isPublicName(host string) bool {
	host = strings.ToLower(strings.TrimSuffix(host, "."))
	if _, err := netip.ParseAddr(host); err == nil || strings.HasPrefix(host, "[") { // "[": as in user@[192.0.2.1]
		return false
	}
	dot := strings.LastIndexByte(host, '.')
	return dot > 0 && !slices.Contains(reservedNames, host[dot+1:])
}
