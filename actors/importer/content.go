package importer

import (
	"bufio"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"log/slog"

	"github.com/rookery-chat/rookery/persistence/filecheck"
	"github.com/rookery-chat/rookery/persistence/filecheck/picture"
	"github.com/rookery-chat/rookery/persistence/filecheck/video"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

// Content describes the stored bytes of a file.
type Content struct {
	MediaType     string
	FileType      string // such as "IMAGE"
	Size          int64
	Width, Height int    // of an image, in pixels
	Checksum      string // SHA-256 in hexadecimal digits
	// OriginalChecksum is that of the file before its metadata was removed.
	OriginalChecksum string
	Changes          []string // for the report

	isPostponed bool // the download has failed, and retryDownloads adds the bytes
}

// NoContentError means that the bytes of a file are not imported, because they are missing or fail a check.
type NoContentError struct{ Reason string }

func (e *NoContentError) Error() string { return e.Reason }

var (
	errUnreadable  = &NoContentError{"its content cannot be read"}
	errRefusedType = &NoContentError{"this server does not accept its type"}
	errBlocked     = &NoContentError{"the admins of this server have blocked it"}
	errTooLarge    = &NoContentError{"it is larger than 1 GB"}
	errBadImage    = &NoContentError{"it is a damaged image whose metadata cannot be removed"}
	errBadVideo    = &NoContentError{"it is a video whose metadata cannot be removed"}
	errNoAvatar    = &NoContentError{"it is no valid JPEG, PNG, GIF or WebP image, or is too large"}
	errNoSound     = &NoContentError{"it is no audio file, or is larger than 1 MB"}
	errCheckFailed = &NoContentError{"the server failed to check it"}
)

// FilesNeedingNoContent returns the ids of those files that have their content already, or were deleted after an import.
func (s *Store) FilesNeedingNoContent(ctx context.Context, ids []string) (map[string]bool, error) {
	if s.Import == nil {
		return map[string]bool{}, nil
	}
	return s.Import.FilesNeedingNoContent(ctx, ids)
}

// StorageType returns where new files are stored, such as "LOCAL" or "S3".
func (s *Store) StorageType() string {
	if s.IsDryRun() {
		return ""
	}
	return s.Blobs.NewFileStorageType()
}

// StoreContent checks a file and removes its metadata as an upload does, and stores it at a path of the storage, as a
// whole or not at all. resource says what the file is for, such as protocol.FileAttachment. Quotas and the size limits
// of attachments do not apply, because the file would be lost. A dry run only checks the file.
//
// Any error other than a *NoContentError must stop the import. StoreContent is safe for concurrent use.
func (s *Store) StoreContent(ctx context.Context, from io.Reader, declaredType, resource, path string) (Content, error) {
	in := &exportReader{from: from, ctx: ctx}
	content, err := s.storeContent(ctx, in, declaredType, resource, path)
	_, hasPanicked := errors.AsType[*panics.Error](err)
	switch {
	case ctx.Err() != nil:
		return Content{}, ctx.Err()
	case hasPanicked:
		slog.Error("the check of an imported file panicked, so only its name is imported", "error", err)
		return Content{}, errCheckFailed
	case err != nil && in.err != nil:
		return Content{}, in.err
	case errors.Is(err, picture.ErrFormat):
		return Content{}, errBadImage
	case errors.Is(err, video.ErrTooComplex):
		return Content{}, errBadVideo
	}
	return content, err
}

func (s *Store) storeContent(ctx context.Context, in io.Reader, declaredType, resource, path string) (c Content, err error) {
	defer panics.Recover(&err)
	originalSum, storedSum := sha256.New(), sha256.New()
	spool := &filecheck.Spool{Limit: protocol.MaxUpload}
	defer spool.Close()
	if !s.IsDryRun() {
		spool.Dir, _ = s.Blobs.LocalPath(protocol.StorageLocal, "")
	}
	mediaType, clean, err := filecheck.Clean(io.TeeReader(in, originalSum), declaredType, s.RefusedTypes, spool)
	if _, isRefused := errors.AsType[*protocol.Error](err); isRefused {
		return c, errRefusedType
	} else if err != nil {
		return c, err
	}
	f := &protocol.File{MimeType: mediaType, FileType: protocol.FileTypeOf(mediaType), ResourceType: rulesFor(resource)}
	err = s.writeBlob(ctx, path, func(to io.Writer) error {
		if err := copyAndCheck(io.MultiWriter(to, storedSum), clean, f); err != nil {
			return err
		}
		c.Width, c.Height = protocol.ValueOr(f.Width, 0), protocol.ValueOr(f.Height, 0)
		// Browsers also play the sound of a video that was saved as an audio file.
		if resource == protocol.FileSound && (f.Size > protocol.MaxSoundBytes || f.FileType != "AUDIO" && f.FileType != "VIDEO") {
			return errNoSound
		}
		if isEmojiOrSticker(resource) && (f.Size > maxEmojiBytes || max(c.Width, c.Height) > protocol.MaxEmojiSide) {
			return errNoAvatar
		}
		return s.refuseBlocked(ctx, hex.EncodeToString(storedSum.Sum(nil)))
	})
	if err != nil {
		return c, err
	}
	if f.MimeType != mediaType {
		c.Changes = append(c.Changes, "the image is damaged or too large to show: it is a download")
	}
	if spool.MayHaveLocation() {
		c.Changes = append(c.Changes, "the photo is damaged or unusual: it may still have its GPS position")
	}
	c.MediaType, c.FileType, c.Size = f.MimeType, f.FileType, f.Size
	c.Checksum, c.OriginalChecksum = hex.EncodeToString(storedSum.Sum(nil)), hex.EncodeToString(originalSum.Sum(nil))
	return c, nil
}

func (s *Store) refuseBlocked(ctx context.Context, checksum string) error {
	if s.IsDryRun() {
		return nil
	}
	isBlocked, err := s.DB.IsBlockedFile(ctx, checksum)
	if isBlocked {
		return errBlocked
	}
	return err
}

// rulesFor returns the resource type whose checks apply to a file. Users cannot upload all resource types.
func rulesFor(resource string) string {
	switch resource {
	case protocol.FileMessageAvatar, protocol.FileEmoji, protocol.FileSticker, protocol.FilePreview:
		return protocol.FileUserAvatar
	case protocol.FileClip, protocol.FileSound:
		return protocol.FileAttachment
	}
	return resource
}

// copyAndCheck copies the content of f and sets its size. It changes the type of an attachment that must not be shown.
func copyAndCheck(to io.Writer, content io.Reader, f *protocol.File) error {
	counted := &countingWriter{to: to}
	buffered := bufio.NewWriterSize(counted, 64<<10) // it also keeps a write error that CheckImage ignores
	var imageErr error
	if f.FileType != "VIDEO" { // videos pass anyway, and a periodic job measures them
		imageErr = filecheck.CheckImage(f, forwardOnly{io.TeeReader(content, buffered)})
	}
	if _, err := buffered.ReadFrom(content); err != nil {
		return err
	}
	if err := buffered.Flush(); err != nil {
		return err
	}
	f.Size = counted.size
	if imageErr != nil || protocol.CheckResourceLimits(f.ResourceType, f.MimeType, f.Size) != nil {
		return errNoAvatar
	}
	if f.FileType == "IMAGE" && protocol.CheckFileType(f.ResourceType, f.MimeType, f.Size) != nil {
		f.MimeType, f.FileType = protocol.TypeUnknown, protocol.FileTypeOf(protocol.TypeUnknown)
	}
	return nil
}

// writeBlob stores what write writes, unless write fails.
func (s *Store) writeBlob(ctx context.Context, path string, write func(io.Writer) error) error {
	if s.IsDryRun() {
		return write(io.Discard)
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	w, err := s.Blobs.Create(ctx, s.StorageType(), path)
	if err != nil {
		return err
	}
	panicErr := panics.Catch(func() { err = write(w) })
	if err = errors.Join(err, panicErr); err != nil {
		cancel() // so that Close stores nothing
		_ = w.Close()
		return fmt.Errorf("copy a file into the storage: %w", err)
	}
	return w.Close()
}

// exportReader remembers why a file of the export cannot be read, to distinguish that from a failure of the storage.
type exportReader struct {
	ctx  context.Context //nolint:containedctx // Read has none
	from io.Reader
	size int64
	err  error // a *NoContentError
}

func (r *exportReader) Read(p []byte) (int, error) {
	if err := cmp.Or(r.err, r.ctx.Err()); err != nil {
		return 0, err
	}
	n, err := r.from.Read(p)
	r.size += int64(n)
	switch {
	case r.size > protocol.MaxUpload:
		r.err = errTooLarge
	case err != nil && !errors.Is(err, io.EOF):
		r.err = errUnreadable
	}
	return n, cmp.Or(r.err, err)
}

type countingWriter struct {
	to   io.Writer
	size int64
}

func (w *countingWriter) Write(p []byte) (int, error) {
	n, err := w.to.Write(p)
	w.size += int64(n)
	return n, err
}

// forwardOnly is an io.ReadSeeker for code that does not seek. Files in a zip file cannot.
type forwardOnly struct{ io.Reader }

func (forwardOnly) Seek(int64, int) (int64, error) { return 0, errors.ErrUnsupported }
