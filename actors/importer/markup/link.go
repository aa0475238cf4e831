package markup

import (
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/protocol/markdown"
)

// PreviewedLink returns the link in a text to which a preview of this address belongs, as it stands in the text. It returns ""
// if there is none. Links in spoilers, code and angle brackets get no preview.
func PreviewedLink(text []importer.Span, address string) string {
	if address == "" {
		return ""
	}
	pieces := make([]markdown.Span, len(text))
	for i, s := range text {
		pieces[i] = markdown.Span{Text: s.Text, IsMention: s != importer.Span{Text: s.Text}}
	}
	links := appendLinks(nil, markdown.Parse(pieces...))
	if slices.Contains(links, address) {
		return address
	}
	for _, link := range links {
		if strings.HasPrefix(link, address) { // the other server has dropped a query or a fragment
			return link
		}
	}
	return ""
}

func appendLinks(links []string, tree []markdown.Node) []string {
	for _, n := range tree {
		if n.Type == markdown.Link && !n.NoPreview {
			links = append(links, n.Detail)
		} else if n.Type != markdown.Spoiler {
			links = appendLinks(links, n.Children)
		}
	}
	return links
}
