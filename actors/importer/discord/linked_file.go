package discord

import (
	"net/url"
	"regexp"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/discord/rest"
	"github.com/rookery-chat/rookery/actors/importer/markup"
	"github.com/rookery-chat/rookery/protocol"
)

// attachmentLink matches the address of an attachment, with its ID and name. Outside of Discord's apps, it expires within a day.
var attachmentLink = regexp.MustCompile(
	`^https?://(?:cdn|media)\.discordapp\.(?:com|net)/(?:ephemeral-)?attachments/\d+/(\d{1,19})/([^/?#]+)(?:\?.*)?$`)

// LinkedFile implements importer.FileLinkable.
func (*Export) LinkedFile(address string) importer.Key {
	if found := attachmentLink.FindStringSubmatch(address); found != nil {
		return importer.Key(found[1])
	}
	return ""
}

// linkedFiles returns the attachments to which these links of the message lead.
func (c *content) linkedFiles(links []string) (files []importer.File) {
	for _, link := range links {
		found := attachmentLink.FindStringSubmatch(link)
		if found == nil || len(files) == maxAttachments ||
			slices.ContainsFunc(files, func(f importer.File) bool { return string(f.Key) == found[1] }) {
			continue
		}
		f := importer.File{Key: importer.Key(found[1]), Name: found[2]}
		if name, err := url.PathUnescape(f.Name); err == nil {
			f.Name = name
		}
		if strings.Contains(markup.Plain(c.text.Spans()), "||") { // the link may be in a spoiler
			f.Name = protocol.SpoilerPrefix + strings.TrimPrefix(f.Name, protocol.SpoilerPrefix)
		}
		if c.reader.isRemote {
			f.Path = rest.FileAt(link).String()
		}
		for _, p := range c.previewed { // Discord renews the signatures of these, but not those in the text
			if path, _ := c.reader.findMedia(folderOf(c.reader.file), p.URL); path != "" && c.reader.LinkedFile(p.CanonicalURL) == f.Key {
				f.Path = path
			}
		}
		files = append(files, f)
	}
	return files
}
