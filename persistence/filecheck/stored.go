package filecheck

import (
	"errors"
	"io"

	"github.com/rookery-chat/rookery/persistence/filecheck/patch"
	"github.com/rookery-chat/rookery/persistence/filecheck/picture"
	"github.com/rookery-chat/rookery/persistence/filecheck/raw"
	"github.com/rookery-chat/rookery/persistence/filecheck/video"
	"github.com/rookery-chat/rookery/protocol/panics"
)

// Scan finds the bytes to overwrite in a stored file.
type Scan func(file io.ReadSeeker, size int64) (patch.Mask, error)

// scanRaw has no sender to tell about a gap, and withholding the file would lose it.
func scanRaw(file io.ReadSeeker, size int64) (patch.Mask, error) {
	mask, _, err := raw.Scan(file, size)
	return mask, err
}

// CleanStored returns what Clean would have stored of a file, which must be at its start. The size stays, so a picture that gets
// shorter ends with zeros. If the file needs a scan, maskOf runs it or returns its earlier result.
//
// Like Clean, it refuses some files with picture.ErrFormat or video.ErrTooComplex.
func CleanStored(file io.ReadSeeker, size int64, maskOf func(Scan) (patch.Mask, error)) (io.ReadSeeker, error) {
	head, err := io.ReadAll(io.LimitReader(file, sniffLength))
	if err != nil {
		return nil, err
	}
	c := &cleanedFile{file: file, size: size, head: head, mimeType: detectedTypeName(head)}
	switch {
	case raw.NeedsScan(head):
		c.head = nil // so that video.Filter can't take its pixels for a stream
		c.mask, err = maskOf(scanRaw)
	case video.NeedsScan(head):
		c.mask, err = maskOf(video.Scan)
	}
	if err != nil {
		return nil, err
	}
	return io.NewSectionReader(c, 0, size), c.restart(0)
}

// cleanedFile gives random access to cleaners that read only forward. Unlike most of io.ReaderAt, it is for one goroutine.
type cleanedFile struct {
	file     io.ReadSeeker
	size     int64
	head     []byte
	mimeType string
	mask     patch.Mask

	stream io.Reader
	offset int64 // of the next byte of stream
}

func (c *cleanedFile) ReadAt(p []byte, offset int64) (n int, err error) {
	defer panics.Recover(&err) // http.ServeContent reads multiple ranges on a goroutine of its own
	if offset != c.offset {
		if err := c.moveTo(offset); err != nil {
			return 0, err
		}
	}
	n, err = io.ReadFull(c.stream, p)
	c.offset += int64(n)
	return n, err
}

func (c *cleanedFile) moveTo(offset int64) error {
	var start int64
	if !picture.CanStrip(c.mimeType) && !picture.IsHEIF(c.mimeType) {
		start = video.FilterStart(c.head, offset)
	}
	if c.offset < start || c.offset > offset {
		if err := c.restart(start); err != nil {
			return err
		}
	}
	skipped, err := io.CopyN(io.Discard, c.stream, offset-c.offset)
	c.offset += skipped
	return err
}

func (c *cleanedFile) restart(offset int64) (err error) {
	var content io.Reader = c.mask.Apply(c.file)
	switch {
	case picture.CanStrip(c.mimeType):
		content = paddedPicture{picture.Strip(c.mimeType, content), c}
	case picture.IsHEIF(c.mimeType):
		if _, err = c.file.Seek(0, io.SeekStart); err != nil {
			return err
		}
		if content, err = picture.StripHEIF(content, c.file); err != nil {
			return err
		}
	}
	c.stream = video.Filter(c.head, content)
	c.offset, err = c.file.Seek(offset, io.SeekStart)
	return err
}

// paddedPicture continues with zeros where a picture ends or is damaged, but not where the storage has lost the rest of the file.
type paddedPicture struct {
	stripped *picture.Reader
	source   *cleanedFile
}

func (r paddedPicture) Read(p []byte) (int, error) {
	n, err := r.stripped.Read(p)
	if errors.Is(err, io.EOF) {
		if end, _ := r.source.file.Seek(0, io.SeekCurrent); end < r.source.size {
			return 0, io.ErrUnexpectedEOF
		}
	} else if !errors.Is(err, picture.ErrFormat) {
		return n, err
	}
	clear(p)
	return len(p), nil
}
