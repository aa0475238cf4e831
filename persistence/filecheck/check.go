package filecheck

import (
	"bytes"
	"io"
	"sync"

	"github.com/rookery-chat/rookery/persistence/filecheck/picture"
	"github.com/rookery-chat/rookery/persistence/filecheck/raw"
	"github.com/rookery-chat/rookery/persistence/filecheck/video"
	"github.com/rookery-chat/rookery/protocol"
)

// Clean returns the type with which a file is stored, and its content without metadata. contentType is the type
// that the sender declares, or "". The error is a *protocol.Error if refusedTypes has the type of the file, and
// otherwise an error of in.
//
// Reading content fails with picture.ErrFormat if the file is an image whose metadata can't be removed. For a video or raw photo,
// it can fail with video.ErrTooComplex, ErrSpoolLimit or ErrSpoolFailed. Such files must not be stored. Afterward, the caller
// tells the sender if spool.MayHaveLocation, and closes spool.
func Clean(in io.Reader, contentType string, refusedTypes []string, spool *Spool) (mimeType string, content io.Reader, err error) {
	head, err := io.ReadAll(io.LimitReader(in, sniffLength))
	if err != nil {
		return "", nil, err
	}
	declared := declaredType(contentType)
	if err := checkRefused(refusedTypes, declared, head); err != nil {
		return "", nil, err
	}
	content = io.MultiReader(bytes.NewReader(head), in)
	detected := detectedTypeName(head)
	if stripped := picture.Strip(detected, content); stripped != nil {
		content = stripped
	}
	if needsScan(head) {
		original := content // not read yet, so that the caller can still refuse the file by its type
		content = lazyReader(sync.OnceValues(func() (io.Reader, error) { return spool.mask(original, head) }))
	}
	if !raw.NeedsScan(head) {
		content = video.Filter(head, content)
	}
	return storedType(declared, head), content, nil
}

func needsScan(head []byte) bool { return raw.NeedsScan(head) || video.NeedsScan(head) }

// CheckImage sets the width and height of an image or video. f needs its MimeType, FileType and ResourceType.
//
// It returns a *protocol.Error for an image whose header is damaged, or that has too many pixels to be decoded safely.
// An attachment becomes a file of unknown type instead, which clients offer as a download.
//
// An attachment of unknown type becomes an image if it is a HEIC photo. See IsHEIC.
func CheckImage(f *protocol.File, content io.ReadSeeker) error {
	if !HasDimensions(f) {
		return nil
	}
	width, height := Measure(f, content)
	if f.MimeType == protocol.TypeUnknown {
		if protocol.CheckPixels(width, height) == nil {
			f.FileType, f.Width, f.Height = "IMAGE", &width, &height
		}
		return nil
	}
	f.Width, f.Height = &width, &height
	if f.FileType == "VIDEO" || f.MimeType == "image/svg+xml" { // accepted even if their size is unknown
		return nil
	}
	err := protocol.CheckPixels(width, height)
	switch {
	case err != nil && f.ResourceType == protocol.FileAttachment:
		f.MimeType, f.FileType = protocol.TypeUnknown, protocol.FileTypeOf(protocol.TypeUnknown)
		return nil
	case width == 0:
		return protocol.ErrWrongFileType(f.ResourceType)
	}
	return err
}

// HasDimensions reports whether CheckImage reads the content of f.
func HasDimensions(f *protocol.File) bool {
	mayBeHEIC := f.MimeType == protocol.TypeUnknown && f.ResourceType == protocol.FileAttachment
	return f.FileType == "IMAGE" || f.FileType == "VIDEO" || mayBeHEIC
}

// IsHEIC reports whether a stored file is an image that most browsers show only after picture.ConvertHEIC. Its media type stays
// unknown, so that clients that never request previews offer a download instead of a broken image.
func IsHEIC(fileType, mimeType string) bool {
	return fileType == "IMAGE" && mimeType == protocol.TypeUnknown
}

// Measure returns the width and height with which an image or video is shown, or zeros if they are unknown. It reads
// only the header.
func Measure(f *protocol.File, content io.ReadSeeker) (width, height int) {
	var err error
	switch {
	case f.FileType == "VIDEO":
		width, height, err = picture.VideoSize(content)
	case f.MimeType == protocol.TypeUnknown:
		width, height, err = picture.HEICSize(content)
	default:
		width, height, err = picture.Size(content)
	}
	if err != nil {
		return 0, 0
	}
	return width, height
}
