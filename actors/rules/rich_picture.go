package rules

import (
	"slices"

	"github.com/rookery-chat/rookery/protocol"
)

// MissingPictures returns the different URLs in the embeds of a program's message that have no file yet.
func MissingPictures(m *protocol.Message) (urls []string) {
	for _, p := range programPictures(m.Extra) {
		if p.FileID == nil && !p.IsLocal && IsFetchable(EscapeURL(p.URL)) && !slices.Contains(urls, p.URL) {
			urls = append(urls, p.URL)
		}
	}
	return urls
}

// AddPictures returns a copy of extra, which may be nil, in which the pictures without a file are replaced by the offered
// ones with the same URL.
func AddPictures(extra *protocol.MessageExtra, offered []protocol.EmbedPicture) *protocol.MessageExtra {
	if extra == nil {
		return nil
	}
	complete := func(p *protocol.EmbedPicture) *protocol.EmbedPicture {
		for _, fetched := range offered {
			if p != nil && p.FileID == nil && p.URL == fetched.URL {
				return &fetched
			}
		}
		return p
	}
	changed := *extra
	changed.Embeds = slices.Clone(extra.Embeds)
	for i := range changed.Embeds {
		embed := &changed.Embeds[i]
		embed.Image, embed.Thumbnail = complete(embed.Image), complete(embed.Thumbnail)
	}
	return &changed
}
