package preview

import (
	"cmp"
	"encoding/json"
	"net/url"
	"strings"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

// knownOEmbedURL returns where to ask about a video on YouTube, whose pages often show servers only a consent form. For
// other links it returns "".
func knownOEmbedURL(link *url.URL) string {
	isVideo := false
	switch strings.ToLower(link.Hostname()) {
	case "youtu.be":
		isVideo = true
	case "youtube.com", "www.youtube.com", "m.youtube.com", "music.youtube.com":
		isVideo = link.Path == "/watch" || link.Path == "/playlist" || strings.HasPrefix(link.Path, "/shorts/")
	}
	if !isVideo {
		return ""
	}
	return "https://www.youtube.com/oembed?format=json&url=" + url.QueryEscape(link.String())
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
	}
	_ = json.Unmarshal(text, &answer) // a field of the wrong type stays empty, and so do all if the text isn't JSON
	if answer.Type != "photo" {
		answer.URL = ""
	}
	return metadata{
		title:    rules.FitLine(answer.Title, protocol.MaxEmbedTitle),
		author:   rules.FitLine(answer.AuthorName, protocol.MaxEmbedTitle),
		site:     rules.FitLine(answer.ProviderName, protocol.MaxEmbedTitle),
		imageURL: resolve(&url.URL{}, cmp.Or(answer.URL, answer.ThumbnailURL)),
	}
}
