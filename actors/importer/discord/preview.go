package discord

import (
	"bytes"
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/markup"
	"github.com/rookery-chat/rookery/protocol"
)

// previewFinder tells link previews from the embeds of bots. An export has only the address at which a link has ended.
type previewFinder struct {
	text         string
	links        markup.Links
	unclaimed    []string // shown links that match the address of no embed
	unmatched    int      // embeds whose address matches no link
	isFromPerson bool     // people can't send other embeds than previews
}

func newPreviewFinder(text string, links markup.Links, embeds []embed, isFromPerson bool) *previewFinder {
	f := &previewFinder{text: text, links: links, unclaimed: slices.Clone(links.Shown), isFromPerson: isFromPerson}
	for i := range embeds {
		claimed, _ := links.Find(embeds[i].URL)
		if claimed == "" {
			f.unmatched++
		}
		f.unclaimed = slices.DeleteFunc(f.unclaimed, func(link string) bool { return link == claimed })
	}
	return f
}

// linkOf takes the embeds in their order. The link is empty for a preview that must not be shown.
func (f *previewFinder) linkOf(e *embed) (link string, isPreview bool) {
	link, isInSpoiler := f.links.Find(e.URL)
	hasFields := bytes.ContainsRune(e.Fields, '{')
	switch {
	case isInSpoiler:
		return "", true
	case e.URL != "" && strings.Contains(f.text, e.URL), link != "" && (f.isFromPerson || !hasFields):
		return link, true
	case len(f.links.InSpoilers) > 0 && (f.isFromPerson || (e.URL != "" && !hasFields)): // it may belong to one of them
		return "", true
	case !f.isFromPerson || len(f.links.Shown) == 0:
		return "", false
	case len(f.unclaimed) != f.unmatched:
		return "", true
	}
	f.unmatched--
	link, f.unclaimed = f.unclaimed[0], f.unclaimed[1:] // it has redirected
	return link, true
}

var gifProvider = regexp.MustCompile(`^https://([\w-]+\.)?(tenor|giphy|klipy)\.com/`)

// isGIF reports whether Discord plays the video like a GIF. Exports don't have the type.
func (e *embed) isGIF() bool {
	return e.Video != nil && (e.Type == "gifv" || gifProvider.MatchString(e.URL))
}

func (c *content) addPreview(exported embed, link string) {
	if link == "" {
		c.reader.reportRepair(c.id, "the link of a preview is in a spoiler, in code, or uncertain: only the link is imported")
		return
	}
	if slices.ContainsFunc(c.extra.Embeds, func(e protocol.Embed) bool { return e.Link == link }) {
		c.reader.reportRepair(c.id, "a link has several previews: only the first is imported")
		return
	}
	preview := protocol.Embed{Link: link, Author: exported.Author.Name, Title: exported.Title, Description: exported.Description}
	c.previewed = append(c.previewed, cmp.Or(exported.Video, exported.Image, exported.Thumbnail, &embedPicture{}))
	if exported.isGIF() {
		preview = protocol.Embed{Link: link}
		c.addPicture(importer.PreviewVideo, len(c.extra.Embeds), "GIF", exported.Video.URL)
	}
	// Discord calls the image of a page a thumbnail, and also the image to which a link leads.
	if isImageLink := preview.Title == "" && preview.Description == ""; isImageLink || exported.Image != nil {
		preview.Image = c.addEmbedPicture(importer.EmbedImage, cmp.Or(exported.Image, exported.Thumbnail))
	} else {
		preview.Thumbnail = c.addEmbedPicture(importer.EmbedThumbnail, exported.Thumbnail)
	}
	c.extra.Embeds = append(c.extra.Embeds, preview)
}
