package automod

import (
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/net/idna"

	"github.com/rookery-chat/rookery/protocol"
)

const maxHost = 253 // bytes of a domain name

// address is where a link leads.
type address struct {
	host   string // normalized, in Unicode
	path   string // normalized; empty, or with a slash at the start and none at the end
	isLink bool   // false for a name without a scheme or www., which may as well be that of a file
}

// parseAddress reads an address as browsers do: https://a.example@b.example leads to b.example.
func parseAddress(text string) address {
	text = strings.ReplaceAll(text, `\`, "/")
	scheme, rest, hasScheme := strings.Cut(text, "://")
	if hasScheme = hasScheme && !strings.ContainsAny(scheme, "/?#"); hasScheme {
		text = strings.TrimLeft(rest, "/")
	}
	text, _, _ = strings.Cut(text, "?")
	text, fragment, _ := strings.Cut(text, "#")
	host, file, _ := strings.Cut(text, "/")
	host, _, _ = strings.Cut(host[strings.LastIndex(host, "@")+1:], ":")
	host = strings.Trim(strings.ReplaceAll(normalize(percentDecoded(host)), "。", "."), ".")
	if len(host) <= maxHost && strings.Contains(host, "xn--") {
		if decoded, err := idna.ToUnicode(host); err == nil {
			host = normalize(decoded)
		}
	}
	file = strings.TrimSuffix(path.Clean("/"+percentDecoded(file)), "/")
	if fragment != "" { // some chats have their invites there
		file += "/#" + percentDecoded(fragment)
	}
	return address{host: host, path: normalize(file), isLink: hasScheme || strings.HasPrefix(host, "www.")}
}

// appendAddresses appends what a reader could copy from a reading into a browser, also from code.
func appendAddresses(list []address, reading string) []address {
	isSeparator := func(r rune) bool {
		return !isWordPart(r) && !strings.ContainsRune(`.-_~:/\?#@%+=&`, r)
	}
	isSign := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	for word := range strings.FieldsFuncSeq(reading, isSeparator) {
		if word = strings.TrimFunc(word, isSign); !strings.Contains(word, ".") {
			continue
		}
		if !strings.Contains(word, "://") { // drops what precedes the name in "join:chat.example"
			beforeDot, _, _ := strings.Cut(word, ".")
			word = word[strings.LastIndexAny(beforeDot, `:/\?#=&+~`)+1:]
		}
		a := parseAddress(word)
		a.host = withoutParticle(a.host)
		list = append(list, a)
	}
	return list
}

// withoutParticle removes what Korean attaches to a name, as in example.org에서. No top-level domain mixes the two scripts.
func withoutParticle(host string) string {
	name := strings.TrimRightFunc(host, func(r rune) bool { return unicode.Is(unicode.Hangul, r) })
	if name == "" || strings.HasSuffix(name, ".") {
		return host
	}
	return name
}

// siteList has paths by host. An entry includes the subdomains of its host, and everything below its path.
type siteList map[string][]string

func parseSite(entry string) address {
	a := parseAddress(entry)
	a.host, a.path = strings.TrimPrefix(strings.TrimPrefix(a.host, "*."), "www."), strings.TrimSuffix(a.path, "/*")
	return a
}

func newSiteList(entries []string) siteList {
	list := siteList{}
	for _, entry := range entries {
		a := parseSite(entry)
		list[a.host] = append(list[a.host], a.path)
	}
	return list
}

func (l siteList) has(a address) bool {
	isAbove := func(parent string) bool {
		rest, hasPrefix := strings.CutPrefix(a.path, parent)
		return hasPrefix && (rest == "" || rest[0] == '/')
	}
	for host := a.host; host != ""; _, host, _ = strings.Cut(host, ".") {
		if len(host) <= maxHost && slices.ContainsFunc(l[host], isAbove) {
			return true
		}
	}
	return false
}

var inviteSites = newSiteList([]string{
	"discord.gg", "discord.com/invite", "discordapp.com/invite", "dsc.gg", "discord.me", "t.me", "telegram.me", "chat.whatsapp.com",
	"whatsapp.com/channel", "signal.group", "matrix.to", "join.slack.com", "rvlt.gg", "stt.gg",
})

// selfHostedInvite is the path of an invite to Rookery or Semaphore Chat, on any host.
var selfHostedInvite = regexp.MustCompile(`^(/#)?/join/([\w-]{8}|[\w-]{12})$`)

func (a address) isInvite() bool {
	return a.path != "" && (inviteSites.has(a) || selfHostedInvite.MatchString(a.path))
}

// linkMatcher has the sites of a rule on links or invites.
type linkMatcher struct {
	catches func(address) bool
	allowed siteList
	// A rule on all links needs no other readings, in which an allowed müller.example would become another site.
	readsLookAlikes bool
}

func newLinkMatcher(rule *protocol.AutoModSettings) *linkMatcher {
	m := &linkMatcher{allowed: newSiteList(rule.Allowed), readsLookAlikes: true}
	switch {
	case rule.Kind == protocol.AutoModInvites:
		m.catches = address.isInvite
	case len(rule.Sites) > 0:
		m.catches = newSiteList(rule.Sites).has
	default:
		m.catches, m.readsLookAlikes = func(a address) bool { return a.isLink }, false
	}
	return m
}

// match returns the first address that the rule catches, or "".
func (m *linkMatcher) match(addresses []address) string {
	for _, a := range addresses {
		if m.catches(a) && !m.allowed.has(a) {
			return a.host + a.path
		}
	}
	return ""
}
