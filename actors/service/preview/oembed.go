package preview

import (
	"cmp"
	"encoding/json"
	"html"
	"net/url"
	"regexp"
	"strings"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

// oEmbedProviders are the sites whose pages often show servers only a consent form, a login or an empty app.
var oEmbedProviders = []struct {
	links    *regexp.Regexp // host and path
	endpoint string
}{
	{regexp.MustCompile(`^(youtu\.be/|(\w+\.)?youtube\.com/(watch$|playlist$|shorts/|live/))`), "https://www.youtube.com/oembed?format=json&url="},
	{regexp.MustCompile(`^(\w+\.)?reddit\.com/(r|user)/[^/]+/comments/`), "https://www.reddit.com/oembed?url="},
	{regexp.MustCompile(`^(\w+\.)?(x|twitter)\.com/\w+/status/\d`), "https://publish.x.com/oembed?url="},
}

// knownOEmbedURL returns where to ask about a link before its page, or "".
func knownOEmbedURL(link *url.URL) string {
	for _, p := range oEmbedProviders {
		if p.links.MatchString(strings.ToLower(link.Hostname()) + link.Path) {
			return p.endpoint + url.QueryEscape(link.String())
		}
	}
	return ""
}

var (
	entity     = regexp.MustCompile(`&#?\w+;`) // with the semicolon, so that "cut&copy" stays
	quotedPost = regexp.MustCompile(`(?s)^<blockquote class="twitter-tweet"[^>]*>\s*<p[^>]*>(.*?)</p>`)
	markup     = regexp.MustCompile(`<[^>]*>`)
)

// plainLine decodes entities, which WordPress and others leave in their answers.
func plainLine(text string, limit int) string {
	return rules.FitLine(entity.ReplaceAllStringFunc(text, html.UnescapeString), limit)
}

// parseOEmbed reads an answer in the format of https://oembed.com.
func parseOEmbed(text []byte) metadata {
	var answer struct {
		Type         string `json:"type"`
		Title        string `json:"title"`
		AuthorName   string `json:"author_name"`
		ProviderName string `json:"provider_name"`
		ThumbnailURL string `json:"thumbnail_url"`
		URL          string `json:"url"`
		HTML         string `json:"html"`
	}
	_ = json.Unmarshal(text, &answer) // a field of the wrong type stays empty, and so do all if the text isn't JSON
	if answer.Type != "photo" {
		answer.URL = ""
	}
	m := metadata{
		title:    plainLine(answer.Title, protocol.MaxEmbedTitle),
		author:   plainLine(answer.AuthorName, protocol.MaxEmbedTitle),
		site:     plainLine(answer.ProviderName, protocol.MaxEmbedTitle),
		imageURL: resolve(&url.URL{}, cmp.Or(answer.URL, answer.ThumbnailURL)),
	}
	if post := quotedPost.FindStringSubmatch(answer.HTML); post != nil && m.title == "" { // posts on X have no title
		m.title, m.author = m.author, ""
		m.description = plainLine(markup.ReplaceAllString(strings.ReplaceAll(post[1], "<br", " <br"), ""), maxDescription)
	}
	return m
}
