package slack

import (
	"cmp"
	"net/url"
	"strings"
)

// Link returns a link with a text that has no markup, as Markdown. It returns only the text if IsPublicURL refuses the address.
func Link(address, text string) string { return Unescape(linkTo(address, Literal(text))) }

// linkTo returns a link in tagged Markdown, or only the text if IsPublicURL refuses the address.
func linkTo(address, tagged string) string {
	if !IsPublicURL(address) {
		return tagged
	}
	return markdownLink(escape.Replace(address), tagged)
}

// IsPublicURL reports whether an address is an HTTP(S) URL that cannot contain a token of Slack, with which anybody could
// read the files.
func IsPublicURL(address string) bool {
	const tokenPrefix = "xoxe-" // of the tokens in exports
	u, err := url.Parse(address)
	isHTTP := err == nil && (u.Scheme == "http" || u.Scheme == "https")
	return isHTTP && !isSlackHost(u.Hostname()) && !strings.Contains(address, tokenPrefix)
}

func isSlackHost(host string) bool {
	host = "." + strings.ToLower(host)
	return strings.HasSuffix(host, ".slack.com") || strings.HasSuffix(host, ".slack-files.com") ||
		strings.HasSuffix(host, ".slack-edge.com")
}

// plainLink returns "text (address)", or only one of them if the other adds nothing.
func plainLink(address, text string) string {
	scheme, rest, _ := strings.Cut(address, ":")
	switch {
	case scheme == "mailto" && (text == "" || text == rest):
		return rest
	case scheme == "tel" && (text == "" || digitsOf(text) == digitsOf(rest)): // Slack makes links of what looks like a number
		return cmp.Or(text, rest)
	case text == "" || text == address || (!strings.Contains(text, "/") && rest == "//"+text):
		return address
	}
	return text + " (" + address + ")"
}

func digitsOf(text string) string {
	return strings.Map(func(r rune) rune {
		if r < '0' || r > '9' {
			return -1
		}
		return r
	}, text)
}

// markdownLink returns "[text](address)" if clients can show that, and otherwise the result of plainLink. Both arguments
// and the result are tagged Markdown.
func markdownLink(address, text string) string {
	const maxTextBytes = 300
	scheme, _, _ := strings.Cut(address, ":")
	isClickable := scheme == "http" || scheme == "https" || scheme == "mailto"
	breaksSyntax := strings.ContainsAny(text, "[]\n") || strings.ContainsAny(unescape.Replace(address), " ()<>")
	if withoutEscapes := strings.ReplaceAll(text, `\`, ""); plainLink(address, withoutEscapes) == address {
		return address
	}
	plain := plainLink(address, text)
	if !isClickable || breaksSyntax || len(text) > maxTextBytes || plain != text+" ("+address+")" {
		return plain
	}
	return "[" + text + "](" + address + ")"
}
