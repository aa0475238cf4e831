package importer

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"mime"
	"net/http"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	maxFilename  = 255 // characters of the file name that users see
	maxMediaType = 100 // bytes
)

// fileMetadata holds the values of a file's row that do not come from the export.
type fileMetadata struct {
	id         protocol.AnyID
	resource   string  // resource type, such as protocol.FileAttachment
	uploader   *string // id of a user; nil: unknown
	uploadedAt protocol.Instant

	user, community, message *string // only one is set: the id of the user, community or message that shows the file
}

// importFile copies the content of a file into the storage, and returns the file's row. isMissing reports that the export
// has no content to copy.
//
// importFile copies nothing if an earlier import has copied the content, or if somebody has deleted the imported file.
// Then isMissing is false, and the row only counts the file for the report: storing it changes nothing, as its id is known.
func (w *recordWriter) importFile(location string, f File, meta fileMetadata) (r *Row, isMissing bool, err error) {
	r = &Row{Location: location, Kind: KindFile}
	shortKey := f.Key[:min(len(f.Key), maxKey)]
	r.ForeignID = storableText(string(shortKey)) // the file's id at the origin, without bytes that Postgres refuses
	nameWithoutFolders := f.Name[strings.LastIndexAny(f.Name, `/\`)+1:]
	// cleanName removes invisible characters and shortens the name. r.Changes collects the notes for the report.
	name := cleanName(nameWithoutFolders, maxFilename, "file" /* if the name is empty */, &r.Changes)
	id := meta.id.String()
	needsNoContent, err := w.Import.FilesNeedingNoContent(w.ctx, []string{id})
	if err != nil {
		return nil, false, err
	}
	storagePath, content, mediaType := persistence.NewBlobPath(), Content{}, protocol.TypeUnknown
	if !needsNoContent[id] {
		content, mediaType, err = w.copyFile(f, storagePath)
		if missing, ok := errors.AsType[*noContentError](err); ok {
			r.Changes = append(r.Changes, missing.reason+": only its name is imported")
		} else if err != nil {
			return nil, false, err
		}
		isMissing = content.Size == 0 // an empty file cannot be distinguished from missing content
	}
	storageType := w.Blobs.NewFileStorageType() // where new files are stored, such as "LOCAL" or "S3"

	r.Values = []*string{ // the id, and then the columns of persistence.ImportFiles
		&id, name, &mediaType, new(protocol.FileTypeOf(mediaType)),
		new(strconv.FormatInt(content.Size, 10)), &content.Checksum,
		meta.uploader, new(meta.uploadedAt.String()), &meta.resource,
		&storageType, &storagePath, nil, // no thumbnail
		meta.user, meta.community, meta.message,
	}
	return r, isMissing, nil
}

// noContentError means that an export does not have the bytes of a file.
type noContentError struct{ reason string }

func (e *noContentError) Error() string { return e.reason }

// copyFile copies a file of the export into the storage. The error is a *noContentError if there is no content.
func (w *recordWriter) copyFile(f File, storagePath string) (content Content, mediaType string, err error) {
	file, err := w.source.OpenFile(w.ctx, f.Path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return content, mediaTypeOf(f, nil), &noContentError{"its content is missing in the export"}
	case err != nil:
		return content, mediaTypeOf(f, nil), &noContentError{"its content cannot be read"}
	}
	defer func() { _ = file.Close() }()
	head := make([]byte, 512) // as much as http.DetectContentType reads, for mediaTypeOf
	n, err := io.ReadFull(file, head)
	if err != nil && !errors.Is(err, io.EOF) && !errors.Is(err, io.ErrUnexpectedEOF) {
		return content, mediaTypeOf(f, nil), &noContentError{"its content cannot be read"}
	}
	rest := &exportReader{Reader: file}
	content, err = StoreContent(w.ctx, w.Blobs, io.MultiReader(bytes.NewReader(head[:n]), rest), storagePath)
	if rest.err != nil && w.ctx.Err() == nil { // the export is damaged, and nobody has stopped the import
		return Content{}, mediaTypeOf(f, head[:n]), &noContentError{"its content cannot be read"}
	}
	return content, mediaTypeOf(f, head[:n]), err
}

// exportReader remembers a read error, so that copyFile can distinguish a damaged export from a failure of the storage.
// Only a failure of the storage stops the import.
type exportReader struct {
	io.Reader
	err error
}

func (r *exportReader) Read(p []byte) (int, error) {
	n, err := r.Reader.Read(p)
	if err != nil && !errors.Is(err, io.EOF) {
		r.err = err
	}
	return n, err
}

// mediaTypeOf returns the media type of a file whose content begins with head. It does not trust the export if the
// content is HTML: a program that downloaded the files may have stored an error page instead of a picture.
func mediaTypeOf(f File, head []byte) string {
	declared, _, _ := mime.ParseMediaType(f.MediaType)
	if declared == "" {
		declared, _, _ = mime.ParseMediaType(mime.TypeByExtension(path.Ext(f.Name)))
	}
	detected, _, _ := mime.ParseMediaType(http.DetectContentType(head))
	isUnexpectedHTML := detected == "text/html" && !strings.HasPrefix(declared, "text/")
	if declared == "" || isUnexpectedHTML {
		declared = detected
	}
	if len(declared) > maxMediaType {
		return protocol.TypeUnknown
	}
	return declared
}

// addFile copies a file into the storage, and queues its row for the next flush. If the content is missing, it queues
// nothing and returns false, so that a later import can still add the file.
func (w *recordWriter) addFile(location string, f File, meta fileMetadata) (hasContent bool, err error) {
	r, isMissing, err := w.importFile(location, f, meta)
	if err != nil || isMissing {
		return false, err
	}
	w.rows[persistence.ImportFiles] = append(w.rows[persistence.ImportFiles], r)
	w.pendingCount++ // rows and messages that wait for the flush
	return true, nil
}

// addAvatar adds the avatar of a user or community, whose key is ownerKey. In meta, the caller sets only the field
// resource, and either user or community.
func (w *recordWriter) addAvatar(location string, f File, ownerKey Key,
	meta fileMetadata) (id protocol.FileID, hasContent bool, err error) {
	meta.id = w.idOf("file", ownerKey, Key(meta.resource)) // a hash of these keys, so every import computes the same id
	meta.uploader, meta.uploadedAt = meta.user, w.now
	hasContent, err = w.addFile(location, f, meta)
	if err == nil && !hasContent {
		w.LeaveOut(location, KindFile, "the export does not have the content of this picture")
	}
	return protocol.FileID(meta.id), hasContent, err
}

// Content describes the stored bytes of a file.
type Content struct {
	Size     int64
	Checksum string // SHA-256 in hexadecimal digits
}

// StoreContent copies bytes into the storage. They are stored as a whole or not at all.
func StoreContent(ctx context.Context, blobs *persistence.Blobs, from io.Reader, path string) (Content, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	w, err := blobs.Create(ctx, blobs.NewFileStorageType(), path)
	if err != nil {
		return Content{}, err
	}
	sum := sha256.New()
	size, err := io.Copy(io.MultiWriter(w, sum), from)
	if err != nil {
		cancel() // so that Close stores nothing
		_ = w.Close()
		return Content{}, fmt.Errorf("copy a file into the storage: %w", err)
	}
	return Content{size, hex.EncodeToString(sum.Sum(nil))}, w.Close()
}

// addMessageAvatar adds an avatar that an author has only in some messages, as a webhook does, and returns the id of its
// file. It returns nil if there is no avatar, or if the export does not have the picture.
func (w *recordWriter) addMessageAvatar(location string, a *MessageAvatar) (*protocol.FileID, error) {
	if a == nil {
		return nil, nil //nolint:nilnil // a missing avatar is not an error
	}
	id := w.idOf("file", a.Community, cmp.Or(a.File.Key, Key(a.File.Path)), protocol.FileMessageAvatar)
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

// addFiles copies the uploaded files of a message, and the pictures of its embeds and stickers, into the storage. It
// appends their rows to files and attachments. stored is the message's row in the spool, and entry its decoded content.
//
// addFiles also writes the file ids of the pictures into entry.Message.Extra, which the caller then stores. An extra may
// refer only to attachments of its message, so the pictures get attachment rows too.
func (w *recordWriter) addFiles(entry spooled, stored persistence.SpooledMessage, files, attachments *Rows) error {
	m := entry.Message
	all := slices.Clone(m.Files)
	for _, p := range m.Pictures {
		all = append(all, p.File)
	}
	for i, f := range all {
		isPicture := i >= len(m.Files)
		// Uploaded files may exceed the limit on attachments, because they would be lost otherwise. Pictures come last, and
		// are left out beyond the limit: clients can show their links instead.
		if isPicture && i >= protocol.MaxAttachments {
			return nil
		}
		key := cmp.Or(f.Key, Key(strconv.Itoa(i)))
		id, messageID := w.idOf("file", m.Key, key), new(stored.ID.String())
		r, isMissing, err := w.importFile(entry.Location, f, fileMetadata{
			id: id, resource: protocol.FileAttachment, uploader: w.optionalID("app_user", m.Author), uploadedAt: stored.SentAt,
			message: messageID,
		})
		if err != nil {
			return err
		}
		if isPicture {
			if isMissing {
				continue // clients show the link of the picture, or the name of the sticker
			}
			picture := m.Pictures[i-len(m.Files)]
			if isInExtra := setPicture(m.Extra, picture, protocol.FileID(id)); !isInExtra {
				continue
			}
		}
		files.Rows = append(files.Rows, r)
		a := &Row{Location: entry.Location, Kind: kindAttachment}
		// The id, and then the columns of persistence.ImportAttachments.
		a.Values = []*string{new(w.idOf("message_attachment", m.Key, key).String()), messageID, new(id.String()),
			new(strconv.Itoa(i))}
		attachments.Rows = append(attachments.Rows, a)
	}
	return nil
}

// setPicture makes a file the picture of the embed or sticker that p names. It returns false if e has no such embed or
// sticker.
func setPicture(e *protocol.MessageExtra, p Picture, file protocol.FileID) bool {
	switch {
	case e == nil || p.Index < 0:
		return false
	case p.Of == StickerImage:
		if p.Index >= len(e.Stickers) {
			return false
		}
		e.Stickers[p.Index].FileID = &file
		return true
	case p.Index >= len(e.Embeds):
		return false
	}
	embed := &e.Embeds[p.Index]
	if p.Of == EmbedThumbnail {
		embed.Thumbnail = cmp.Or(embed.Thumbnail, &protocol.EmbedPicture{})
		embed.Thumbnail.FileID = &file
	} else {
		embed.Image = cmp.Or(embed.Image, &protocol.EmbedPicture{})
		embed.Image.FileID = &file
	}
	return true
}
