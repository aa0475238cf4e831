package importer

import (
	"cmp"
	"encoding/json"
	"mime"
	"path"
	"slices"
	"strconv"
	"unicode/utf8"

	"github.com/rookery-chat/rookery/persistence/filecheck"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

const maxMediaType = 100 // bytes

// fileMetadata holds the values of a file's row that do not come from the export.
type fileMetadata struct {
	id         protocol.AnyID
	resource   string  // resource type, such as protocol.FileAttachment
	uploader   *string // id of a user; nil: unknown
	uploadedAt protocol.Instant

	user, community, message *string // only one is set: the id of the user, community or message that shows the file
}

// importFile copies the content of a file into the storage, and returns the file's row. whyMissing is not empty if no
// content is copied; the row then has only the name.
//
// importFile copies nothing if an earlier import has copied the content, or if somebody has deleted the imported file.
// Then whyMissing is empty, and the row only counts the file for the report: storing it changes nothing, as its id is known.
func (w *recordWriter) importFile(location string, f File, meta fileMetadata) (r *Row, whyMissing string, err error) {
	r, _, whyMissing, err = w.importContent(location, f, meta)
	return r, whyMissing, err
}

// importContent is importFile, but also describes the content that it has copied.
func (w *recordWriter) importContent(location string, f File, meta fileMetadata) (r *Row, content Content, whyMissing string, err error) {
	r = &Row{Location: location, Kind: KindFile}
	shortKey := f.Key[:min(len(f.Key), maxKey)]
	r.ForeignID = storableText(string(shortKey)) // the file's id at the origin, without bytes that Postgres refuses
	name := filecheck.CleanName(f.Name)
	if utf8.RuneCountInString(f.Name) > protocol.MaxFilename {
		r.Changes = append(r.Changes, "its name is too long: shortened")
	}
	id := meta.id.String()
	c, err := w.copyOnce(f, meta)
	if err != nil {
		return nil, content, "", err
	}
	content, storagePath := c.content, c.storagePath
	r.Changes = append(r.Changes, content.Changes...)
	switch needsContent := isEmojiOrSticker(meta.resource) || meta.resource == protocol.FileSound; {
	case c.whyMissing == reasonUnavailable && !needsContent:
		content.isPostponed = true
		w.queueUpdate(importdb.Download{File: meta.id, Origin: w.remote.RunName(), Path: f.Path})
	case c.whyMissing == reasonUnavailable: // each import passes on all emoji, stickers and sounds
		w.report.of(KindFile).Missing++
		fallthrough
	case c.whyMissing != "":
		whyMissing = c.whyMissing
		r.Changes = append(r.Changes, whyMissing+": only its name is imported")
	}
	mediaType := cmp.Or(content.MediaType, declaredType(f), protocol.TypeUnknown)
	r.Values = []*string{ // the id, and then the columns of importdb.Files
		&id, &name, &mediaType, new(cmp.Or(content.FileType, protocol.FileTypeOf(mediaType))),
		new(strconv.FormatInt(content.Size, 10)), &content.Checksum,
		meta.uploader, new(meta.uploadedAt.String()), &meta.resource,
		new(w.StorageType()), &storagePath, nil, // no thumbnail
		meta.user, meta.community, meta.message, memoValue(f.Memo, mediaType),
	}
	return r, content, whyMissing, nil
}

// memoValue returns the value for the column memo, which only audio has.
func memoValue(memo *protocol.Memo, mediaType string) *string {
	if memo == nil || protocol.FileTypeOf(mediaType) != "AUDIO" {
		return nil
	}
	encoded, _ := json.Marshal(memo) // a number and a string can't fail
	return new(string(encoded))
}

// declaredType returns the media type that the export or the name of the file suggests, or "".
func declaredType(f File) string {
	declared, _, _ := mime.ParseMediaType(f.MediaType)
	if declared == "" {
		declared, _, _ = mime.ParseMediaType(mime.TypeByExtension(path.Ext(f.Name)))
	}
	if len(declared) > maxMediaType {
		return ""
	}
	return declared
}

// addFile copies an avatar into the storage, and queues its row for the next flush. If the content is missing, it reports
// that, queues nothing and returns false, so that a later import can still add the file.
func (w *recordWriter) addFile(location string, f File, meta fileMetadata) (hasContent bool, err error) {
	r, whyMissing, err := w.importFile(location, f, meta)
	if err != nil {
		return false, err
	}
	if whyMissing != "" {
		w.LeaveOut(location, KindFile, "avatar or icon: "+whyMissing)
		return false, nil
	}
	w.rows[importdb.Files] = append(w.rows[importdb.Files], r)
	w.pendingCount++ // rows and messages that wait for the flush
	return true, nil
}

// ownFileID returns the id of the one file that a user, community, emoji or sound has.
func (w *recordWriter) ownFileID(owner Key, resource string) protocol.AnyID {
	return w.idOf("file", owner, Key(resource))
}

func (w *recordWriter) messageAvatarID(a *MessageAvatar) protocol.AnyID {
	return w.idOf("file", a.Community, cmp.Or(a.File.Key, Key(a.File.Path)), protocol.FileMessageAvatar)
}

// addAvatar adds the avatar of a user or community, whose key is ownerKey. In meta, the caller sets only the field
// resource, and either user or community.
func (w *recordWriter) addAvatar(location string, f File, ownerKey Key,
	meta fileMetadata) (id protocol.FileID, hasContent bool, err error) {
	meta.id = w.ownFileID(ownerKey, meta.resource)
	meta.uploader, meta.uploadedAt = meta.user, w.now
	hasContent, err = w.addFile(location, f, meta)
	return protocol.FileID(meta.id), hasContent, err
}

// addMessageAvatar adds an avatar that an author has only in some messages, as a webhook does, and returns the id of its
// file. It returns nil if there is no avatar, or if the export does not have the picture.
func (w *recordWriter) addMessageAvatar(location string, a *MessageAvatar) (*protocol.FileID, error) {
	if a == nil {
		return nil, nil //nolint:nilnil // a missing avatar is not an error
	}
	id := w.messageAvatarID(a)
	hasContent, isKnown := w.avatarHasContent[id]
	if !isKnown {
		var err error
		hasContent, err = w.addFile(location, a.File, fileMetadata{
			id: id, resource: protocol.FileMessageAvatar, uploadedAt: w.now, community: w.optionalID("community", a.Community),
		})
		if err != nil {
			return nil, err
		}
		w.avatarHasContent[id] = hasContent
	}
	if !hasContent {
		return nil, nil //nolint:nilnil // a missing avatar is not an error
	}
	return new(protocol.FileID(id)), nil
}

const kindAttachment Kind = "attachments"

// attachment is a file that becomes an attachment of a message.
type attachment struct {
	File
	key      Key      // unique in the message
	picture  *Picture // nil unless it belongs to the extra
	isLinked bool
}

// attachmentsOf lists the files of a message, except the images of its link previews.
func attachmentsOf(entry *spooled) (list []attachment) {
	m := entry.Message
	var optional, videos []attachment
	for i, f := range m.Files { // these may exceed the limit on attachments, because they would be lost otherwise
		list = append(list, attachment{File: f, key: cmp.Or(f.Key, Key(strconv.Itoa(i)))})
	}
	for _, p := range m.Pictures {
		if p.Of == PreviewVideo {
			videos = append(videos, attachment{File: p.File, key: "video " + Key(strconv.Itoa(p.Index)), picture: &p})
		} else if !isOfPreview(m.Extra, p) {
			key := cmp.Or(p.File.Key, Key(strconv.Itoa(len(list)+len(optional))))
			optional = append(optional, attachment{File: p.File, key: key, picture: &p})
		}
	}
	for _, f := range m.LinkedFiles {
		optional = append(optional, attachment{File: f, key: "link " + f.Key, isLinked: true})
	}
	for _, a := range slices.Concat(optional, videos) {
		switch {
		case len(list) >= protocol.MaxAttachments:
			addChange(&entry.Changes, "it has too many images in embeds and stickers: the last ones are links or names")
		case a.picture != nil && !hasPlaceFor(m.Extra, *a.picture):
			addChange(&entry.Changes, "an image belongs to no embed or sticker: left out")
		default:
			list = append(list, a)
		}
	}
	return list
}

// addFiles copies the uploaded files of a message, and the pictures of its embeds and stickers, into the storage. It
// appends their rows to files and attachments. stored is the message's row in the spool, and entry its decoded content.
//
// addFiles also writes the file ids of the pictures into entry.Message.Extra, which the caller then stores. An extra may
// refer only to attachments of its message, so the pictures get attachment rows too.
func (w *recordWriter) addFiles(entry *spooled, stored importdb.SpooledMessage, files, attachments, altTexts *Rows) error {
	m := entry.Message
	for i, f := range attachmentsOf(entry) {
		id, messageID := w.idOf("file", m.Key, f.key), new(stored.ID.String())
		r, whyMissing, err := w.importFile(entry.Location, f.File, fileMetadata{
			id: id, resource: protocol.FileAttachment, uploader: w.optionalID("app_user", m.Author), uploadedAt: stored.SentAt,
			message: messageID,
		})
		switch {
		case err != nil:
			return err
		case whyMissing != "" && f.picture != nil:
			addChange(&entry.Changes, "image of an embed or sticker: "+whyMissing+": it is a link or name")
			continue
		case whyMissing != "" && f.isLinked:
			addChange(&entry.Changes, changeDeadLink)
			continue
		case f.picture != nil:
			setPicture(m.Extra, *f.picture, protocol.FileID(id))
		case f.isLinked:
			w.redirectToFile(m, f.Key, id)
		}
		files.Rows = append(files.Rows, r)
		if text := optionalText("alt text", f.AltText, protocol.MaxFileDescription, &r.Changes); text != nil {
			altTexts.Rows = append(altTexts.Rows, &Row{Location: entry.Location, Kind: "alt texts", Values: []*string{r.Values[0], text}})
		}
		a := &Row{Location: entry.Location, Kind: kindAttachment}
		// The id, and then the columns of importdb.Attachments.
		a.Values = []*string{new(w.idOf("message_attachment", m.Key, f.key).String()), messageID, new(id.String()),
			new(strconv.Itoa(i))}
		attachments.Rows = append(attachments.Rows, a)
	}
	return nil
}

// hasPlaceFor reports whether e has the embed or sticker that p names.
func hasPlaceFor(e *protocol.MessageExtra, p Picture) bool {
	switch {
	case e == nil || p.Index < 0:
		return false
	case p.Of == StickerImage:
		return p.Index < len(e.Stickers)
	}
	return p.Index < len(e.Embeds)
}

// setPicture makes a file the picture of the embed or sticker that p names.
func setPicture(e *protocol.MessageExtra, p Picture, file protocol.FileID) {
	if p.Of == StickerImage {
		e.Stickers[p.Index].FileID = &file
		return
	}
	embed := &e.Embeds[p.Index]
	switch p.Of {
	case PreviewVideo:
		embed.VideoID = &file
	case EmbedThumbnail:
		embed.Thumbnail = cmp.Or(embed.Thumbnail, &protocol.EmbedPicture{})
		embed.Thumbnail.FileID = &file
	default:
		embed.Image = cmp.Or(embed.Image, &protocol.EmbedPicture{})
		embed.Image.FileID = &file
	}
}
