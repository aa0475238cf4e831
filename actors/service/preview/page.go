package preview

import (
	"bytes"
	"cmp"
	"net/url"
	"regexp"
	"strings"

	"golang.org/x/net/html"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/charsets"
)

const maxDescription = 350 // characters

// metadata is what a page or its oEmbed answer says about it. Texts are plain, short and in one line. URLs are absolute.
type metadata struct {
	title, description, author, site string
	pageTitle                        string // the element <title>, which counts only if nothing else gives a title
	imageURL, oEmbedURL, refreshURL  string
}

// fillFrom takes from other what m lacks.
func (m *metadata) fillFrom(other metadata) {
	m.title, m.author, m.site = cmp.Or(m.title, other.title), cmp.Or(m.author, other.author), cmp.Or(m.site, other.site)
	m.imageURL = cmp.Or(m.imageURL, other.imageURL)
}

// parsePage reads the metadata of an HTML page, which may be cut off. base is its URL after redirects.
func parsePage(page []byte, contentType string, base *url.URL) metadata {
	page = bytes.TrimRight(page, "\ufffd") // half a character at the end would make the page invalid as UTF-8
	tags := readTags(charsets.Decode(page, contentType))
	own := base.String()
	if declared, err := base.Parse(rules.EscapeURL(tags[baseElement])); err == nil {
		base = declared
	}
	refreshURL := ""
	if found := promptRefresh.FindStringSubmatch(tags[refreshElement]); found != nil && resolve(base, found[1]) != own {
		refreshURL = resolve(base, found[1])
	}
	title := func(text string) string { return rules.FitLine(text, protocol.MaxEmbedTitle) }
	return metadata{
		title:       cmp.Or(title(tags["og:title"]), title(tags["twitter:title"])),
		description: rules.FitLine(cmp.Or(tags["og:description"], tags["twitter:description"], tags["description"]), maxDescription),
		site:        title(tags["og:site_name"]),
		pageTitle:   title(tags[titleElement]),
		imageURL:    resolve(base, cmp.Or(tags["og:image"], tags["og:image:url"], tags["twitter:image"], tags["twitter:image:src"])),
		oEmbedURL:   resolve(base, tags[oEmbedLink]),
		refreshURL:  refreshURL,
	}
}

// promptRefresh matches a refresh within ten seconds. A page that waits longer is meant to be read.
var promptRefresh = regexp.MustCompile(`(?i)^(?:\d|10)(?:\.\d*)?[\s;,]+(?:url\s*=\s*)?['"]?(.*?)['"]?$`)

// Keys of readTags for what is no <meta>. Names of <meta> are in lower case, so they differ from these.
const (
	titleElement   = "TITLE"
	baseElement    = "BASE"
	oEmbedLink     = "OEMBED"
	refreshElement = "REFRESH"
)

// readTags returns the first value of each <meta> name. It reads the body too, where some frameworks put them.
func readTags(page []byte) map[string]string {
	tags := map[string]string{}
	add := func(key, value string) { tags[key] = cmp.Or(tags[key], strings.TrimSpace(value)) }
	tokens := html.NewTokenizer(bytes.NewReader(page))
	for isInHead := true; ; {
		kind := tokens.Next()
		if kind == html.ErrorToken {
			return tags
		}
		if kind != html.StartTagToken && kind != html.SelfClosingTagToken {
			continue
		}
		switch name, _ := tokens.TagName(); string(name) {
		case "meta":
			a := attributes(tokens)
			add(strings.ToLower(cmp.Or(a["property"], a["name"])), a["content"])
			if strings.EqualFold(a["http-equiv"], "refresh") {
				add(refreshElement, a["content"])
			}
		case "base":
			add(baseElement, attributes(tokens)["href"])
		case "link":
			if a := attributes(tokens); strings.EqualFold(a["type"], "application/json+oembed") {
				add(oEmbedLink, a["href"])
			}
		case "body", "svg": // an SVG image has a <title> of its own
			isInHead = false
		case "title":
			if isInHead && tokens.Next() == html.TextToken {
				add(titleElement, string(tokens.Text()))
			}
		}
	}
}

func attributes(tokens *html.Tokenizer) map[string]string {
	all := map[string]string{}
	for more := true; more; {
		var name, value []byte
		name, value, more = tokens.TagAttr()
		all[string(name)] = string(value)
	}
	return all
}

// resolve returns the absolute form of a reference, or "" if the server must not fetch it.
func resolve(base *url.URL, reference string) string {
	target, err := base.Parse(rules.EscapeURL(reference))
	if reference == "" || err != nil || !rules.IsFetchable(target.String()) {
		return ""
	}
	return target.String()
}
