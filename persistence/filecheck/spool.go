package filecheck

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/rookery-chat/rookery/persistence/disk"
	"github.com/rookery-chat/rookery/persistence/filecheck/picture"
	"github.com/rookery-chat/rookery/persistence/filecheck/raw"
	"github.com/rookery-chat/rookery/persistence/filecheck/video"
)

var (
	// ErrSpoolLimit means that a file is larger than Spool.Limit.
	ErrSpoolLimit = errors.New("the file is too large")
	// ErrSpoolFailed marks an error of the disk, as opposed to one of the sender.
	ErrSpoolFailed = errors.New("write a temporary copy of a file")
)

// scanSlots limits the memory that the scans of new files take.
var scanSlots = make(chan struct{}, 2)

// Spool holds one video or raw photo in a temporary file, because its metadata can be located only after all of it has arrived.
// The file has no name, so not even a crash leaves it behind.
type Spool struct {
	Dir   string // "": the system's directory for temporary files
	Limit int64  // bytes

	file            *os.File
	mayHaveLocation bool
}

// MayHaveLocation reports whether the content that was read is a TIFF or raw photo that couldn't be parsed completely.
func (s *Spool) MayHaveLocation() bool { return s.mayHaveLocation }

// Close frees the disk space.
func (s *Spool) Close() {
	if s.file != nil {
		_ = s.file.Close() // its content is not needed anymore
	}
}

// Write appends to the temporary file.
func (s *Spool) Write(p []byte) (n int, err error) {
	if s.file == nil {
		s.file, err = os.CreateTemp(s.Dir, ".spool-")
		if err == nil {
			err = os.Remove(s.file.Name())
		}
	}
	if err == nil {
		n, err = s.file.Write(p)
	}
	if err != nil {
		return n, fmt.Errorf("%w: %w", ErrSpoolFailed, err)
	}
	return n, nil
}

// mask reads a whole file, and returns it without the metadata that a scan finds. A HEIC or AVIF image, which may contain
// a video, loses its own metadata too.
func (s *Spool) mask(in io.Reader, head []byte) (io.Reader, error) {
	buffered := bufio.NewWriterSize(disk.KeepReserve(cmp.Or(s.Dir, os.TempDir()), s), 64<<10)
	size, err := buffered.ReadFrom(io.LimitReader(in, s.Limit+1))
	if err != nil {
		return nil, err
	}
	if size > s.Limit {
		return nil, ErrSpoolLimit
	}
	if err := buffered.Flush(); err != nil {
		return nil, err
	}
	scanSlots <- struct{}{}
	defer func() { <-scanSlots }()
	if raw.NeedsScan(head) {
		mask, isComplete, err := raw.Scan(s.file, size)
		s.mayHaveLocation = !isComplete
		return mask.Apply(io.NewSectionReader(s.file, 0, size)), err
	}
	mask, err := video.Scan(s.file, size)
	masked := mask.Apply(io.NewSectionReader(s.file, 0, size))
	if err == nil && picture.IsHEIF(detectedTypeName(head)) {
		return picture.StripHEIF(masked, io.NewSectionReader(s.file, 0, size))
	}
	return masked, err
}

// lazyReader reads from what its function returns, which must be the same each time.
type lazyReader func() (io.Reader, error)

func (open lazyReader) Read(p []byte) (int, error) {
	r, err := open()
	if err != nil {
		return 0, err
	}
	return r.Read(p)
}
