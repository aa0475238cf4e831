package importer

import (
	"cmp"
	"slices"

	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

const changeNoPreviewImage = "the export doesn't have the image of a link preview: left out"

// isOfPreview reports whether p is the image of a link preview of e.
func isOfPreview(e *protocol.MessageExtra, p Picture) bool {
	return hasPlaceFor(e, p) && p.Of != StickerImage && p.Of != PreviewVideo && e.Embeds[p.Index].IsPreview()
}

func (w *recordWriter) previewImageID(m *Message, embed int) protocol.AnyID {
	return w.idOf("file", m.Key, protocol.FilePreview, Key(m.Extra.Embeds[embed].Link))
}

// addPreviewImages copies the images of a message's link previews into the storage, and appends their rows to images.
// A preview whose image the export lacks gets none, because an import contacts no other host.
func (w *recordWriter) addPreviewImages(entry *spooled, stored importdb.SpooledMessage, images *Rows) error {
	m := entry.Message
	if m.Extra == nil {
		return nil
	}
	for i := range m.Extra.Embeds {
		preview := &m.Extra.Embeds[i]
		picture := cmp.Or(preview.Image, preview.Thumbnail)
		if !preview.IsPreview() || picture == nil {
			continue
		}
		*picture = protocol.EmbedPicture{} // rules.FitExtra drops it unless it gets a file
		if preview.Image != nil {          // a preview shows one image
			preview.Thumbnail = nil
		}
		found := slices.IndexFunc(m.Pictures, func(p Picture) bool { return p.Index == i && isOfPreview(m.Extra, p) })
		if found < 0 {
			addChange(&entry.Changes, changeNoPreviewImage)
			continue
		}
		id := w.previewImageID(m, i)
		r, content, whyMissing, err := w.importContent(entry.Location, m.Pictures[found].File, fileMetadata{
			id: id, resource: protocol.FilePreview, uploadedAt: stored.SentAt, message: new(stored.ID.String()),
		})
		switch {
		case err != nil:
			return err
		case whyMissing != "":
			addChange(&entry.Changes, changeNoPreviewImage)
		case content.Size > 0 || content.isPostponed: // otherwise an earlier import has copied it, and the stored preview stays
			*picture = protocol.EmbedPicture{
				FileID: new(protocol.FileID(id)), MimeType: content.MediaType, Width: content.Width, Height: content.Height,
			}
			images.Rows = append(images.Rows, r)
		}
	}
	return nil
}
