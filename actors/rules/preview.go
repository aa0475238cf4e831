package rules

import (
	"cmp"
	"net/url"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/markdown"
	"github.com/rookery-chat/rookery/protocol/names"
)

// IsFetchable reports whether the server may request an address: an http(s) URL without a password that can be stored.
func IsFetchable(address string) bool {
	u, err := url.Parse(address)
	return err == nil && u.User == nil && address != "" && FitURL(address) == address
}

var escapeOrUnescaped = regexp.MustCompile(`%[[:xdigit:]]{2}|[% ]`)

// EscapeURL escapes the spaces and stray percent signs of an address, which browsers accept and package url doesn't.
func EscapeURL(address string) string {
	return escapeOrUnescaped.ReplaceAllStringFunc(address, func(found string) string {
		if len(found) > 1 {
			return found
		}
		return url.PathEscape(found)
	})
}

// FitLine returns a text from another server as one line of at most limit visible characters.
func FitLine(text string, limit int) string {
	const maxBytesPerCharacter = 16 // leaves room for white space, and bounds the work
	return fitText(names.Clean(text[:min(len(text), limit*maxBytesPerCharacter)]), limit)
}

// previewLinks returns the first different links of a message's own text, except those in spoilers, in code and in
// angle brackets.
func previewLinks(m *protocol.Message) []string {
	spans := OwnSpans(m)
	if m.Extra != nil && m.Extra.NoPreviews || !slices.ContainsFunc(spans, mayHaveLink) { // spares most messages the parser
		return nil
	}
	return appendLinks(nil, protocol.ParseSpans(spans))
}

func mayHaveLink(s protocol.Span) bool {
	text := protocol.ValueOr(s.Text, "")
	return strings.Contains(text, "://") || strings.Contains(text, "w.") || strings.Contains(text, "W.") // as in "www."
}

// eventLink matches the address of a scheduled event. The client shows its card, with the reader's own access.
var eventLink = regexp.MustCompile(`^https?://[^/]+/c/[\w-]{36}/events/[\w-]{36}\b`)

func appendLinks(links []string, nodes []markdown.Node) []string {
	for _, n := range nodes {
		switch {
		case n.Type == markdown.Spoiler || len(links) == protocol.MaxPreviews:
		case n.Type != markdown.Link:
			links = appendLinks(links, n.Children)
		case !n.NoPreview && IsFetchable(EscapeURL(n.Detail)) && !hasLinkToPage(links, n.Detail) && !eventLink.MatchString(n.Detail):
			links = append(links, n.Detail)
		}
	}
	return links
}

// hasLinkToPage reports whether one of links equals link, apart from the fragments.
func hasLinkToPage(links []string, link string) bool {
	page, _, _ := strings.Cut(link, "#")
	return slices.ContainsFunc(links, func(other string) bool { return other == page || strings.HasPrefix(other, page+"#") })
}

// MissingPreviews returns the links of a message that should get a preview and have none.
func MissingPreviews(m *protocol.Message) []string {
	links := previewLinks(m)
	if m.Extra == nil {
		return links
	}
	return slices.DeleteFunc(links, func(link string) bool {
		hasEmbed := slices.ContainsFunc(m.Extra.Embeds, func(e protocol.Embed) bool { return cmp.Or(e.Link, e.URL) == link })
		return hasEmbed || slices.Contains(m.Extra.RemovedPreviews, link)
	})
}

// AddPreviews returns the extra of m with those of the offered previews that are missing, in the order of their links.
func AddPreviews(m *protocol.Message, offered []protocol.Embed) *protocol.MessageExtra {
	extra, missing, links := copyExtra(m), MissingPreviews(m), previewLinks(m)
	for _, preview := range offered {
		if i := slices.Index(missing, preview.Link); i >= 0 && len(extra.Embeds) < protocol.MaxEmbeds {
			extra.Embeds, missing = append(extra.Embeds, preview), slices.Delete(missing, i, i+1)
		}
	}
	slices.SortStableFunc(extra.Embeds, func(a, b protocol.Embed) int { // other embeds have the index -1
		return slices.Index(links, a.Link) - slices.Index(links, b.Link)
	})
	return nilIfEmpty(extra)
}

// RemovePreview returns the extra of m without the preview of a link, and with a note that keeps it from coming back.
func RemovePreview(m *protocol.Message, link string) *protocol.MessageExtra {
	extra := copyExtra(m)
	extra.Embeds = slices.DeleteFunc(extra.Embeds, func(e protocol.Embed) bool { return e.IsPreview() && e.Link == link })
	if slices.Contains(previewLinks(m), link) && !slices.Contains(extra.RemovedPreviews, link) {
		extra.RemovedPreviews = append(extra.RemovedPreviews, link)
	}
	return nilIfEmpty(extra)
}

// PrunePreviews returns the extra of an edited message without the previews of links that no longer get one. It also
// forgets the removals of links that have left the text, so that nothing of the old text remains.
func PrunePreviews(m *protocol.Message) *protocol.MessageExtra {
	if m.Extra == nil {
		return nil
	}
	extra, links, text := copyExtra(m), previewLinks(m), textOf(m.Spans)
	extra.Embeds = slices.DeleteFunc(extra.Embeds, func(e protocol.Embed) bool { return e.IsPreview() && !slices.Contains(links, e.Link) })
	extra.RemovedPreviews = slices.DeleteFunc(extra.RemovedPreviews, func(link string) bool {
		return !slices.Contains(links, link) && !strings.Contains(text, link)
	})
	return nilIfEmpty(extra)
}

func copyExtra(m *protocol.Message) protocol.MessageExtra {
	extra := protocol.ValueOr(m.Extra, protocol.MessageExtra{})
	extra.Embeds, extra.RemovedPreviews = slices.Clone(extra.Embeds), slices.Clone(extra.RemovedPreviews)
	return extra
}

func nilIfEmpty(extra protocol.MessageExtra) *protocol.MessageExtra {
	if len(extra.Embeds) == 0 {
		extra.Embeds = nil
	}
	if len(extra.RemovedPreviews) == 0 {
		extra.RemovedPreviews = nil
	}
	if reflect.ValueOf(extra).IsZero() {
		return nil
	}
	return &extra
}
