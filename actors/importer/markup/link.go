package markup

import (
	"net/url"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/protocol/markdown"
)

// Links are the links of a text as they stand in it, except those in code and angle brackets, which get no preview.
type Links struct{ Shown, InSpoilers []string }

// LinksOf finds the links of a text.
func LinksOf(text []importer.Span) (links Links) {
	pieces := make([]markdown.Span, len(text))
	for i, s := range text {
		pieces[i] = markdown.Span{Text: s.Text, IsMention: s != importer.Span{Text: s.Text}}
	}
	links.add(markdown.Parse(pieces...), &links.Shown)
	return links
}

func (l *Links) add(tree []markdown.Node, to *[]string) {
	for _, n := range tree {
		switch {
		case n.Type == markdown.Link && !n.NoPreview:
			*to = append(*to, n.Detail)
		case n.Type == markdown.Spoiler:
			l.add(n.Children, &l.InSpoilers)
		default:
			l.add(n.Children, to)
		}
	}
}

// Find returns the link to which a preview of this address belongs, or "".
func (l *Links) Find(address string) (link string, isInSpoiler bool) {
	all, page, barePage := slices.Concat(l.Shown, l.InSpoilers), pageOf(address), pageOf(withoutPunctuation(address))
	for _, fits := range []func(string) bool{
		func(link string) bool { return link == address },
		func(link string) bool { return pageOf(link) == page },
		func(link string) bool { return pageOf(withoutPunctuation(link)) == barePage },
		func(link string) bool { return strings.HasPrefix(link, address) }, // the other server has dropped the end
	} {
		if i := slices.IndexFunc(all, fits); i >= 0 && address != "" {
			return all[i], i >= len(l.Shown)
		}
	}
	return "", false
}

// withoutPunctuation removes the end of a link that one server takes for a part of the sentence, and another doesn't.
func withoutPunctuation(link string) string {
	return strings.TrimRightFunc(link, func(r rune) bool { return unicode.IsPunct(r) || r == '~' || r == '|' })
}

var (
	schemeAndEdition = regexp.MustCompile(`^(https?://)?((www|m|mobile|old|music)\.)?`)
	youTubeVideo     = regexp.MustCompile(`^(?:youtu\.be/|youtube\.com/(?:shorts/|live/|watch\?(?:.*&)?v=))([\w-]+)`)
	postOnX          = regexp.MustCompile(`^(?:x|twitter)\.com/\w+/status/(\d+)`)
)

// pageOf returns what stays the same when a chat server replaces a link by its canonical address.
func pageOf(link string) string {
	link, _, _ = strings.Cut(link, "#")
	if decoded, err := url.PathUnescape(link); err == nil {
		link = decoded
	}
	link = schemeAndEdition.ReplaceAllString(strings.ToLower(link), "")
	for _, site := range []*regexp.Regexp{youTubeVideo, postOnX} {
		if id := site.FindStringSubmatch(link); id != nil {
			return id[1]
		}
	}
	path, query, _ := strings.Cut(link, "?")
	return strings.TrimRight(path, "/") + "?" + query
}
