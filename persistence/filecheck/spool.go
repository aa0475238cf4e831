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
	"github.com/rookery-chat/rookery/persistence/filecheck/video"
)

var (
	// ErrSpoolLimit means that a file is larger than Spool.Limit.
	ErrSpoolLimit = errors.New("the video is too large")
	// ErrSpoolFailed marks an error of the disk, as opposed to one of the sender.
	ErrSpoolFailed = errors.New("write a temporary copy of a video")
)

// scanSlots limits the memory that video.Scan takes for new files.
var scanSlots = make(chan struct{}, 2)

// Spool holds one video in a temporary file, because its metadata can be located only after all of it has arrived. The file has no
// name, so not even a crash leaves it behind.
type Spool struct {
	Dir   string // "": the system's directory for temporary files
	Limit int64  // bytes

	file *os.File
}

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

// mask reads a whole video, and returns it without the metadata that video.Scan finds. A HEIC or AVIF image, which may contain
// a video, loses its own metadata too.
func (s *Spool) mask(in io.Reader, detectedType string) (io.Reader, error) {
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
	mask, err := video.Scan(s.file, size)
	masked := mask.Apply(io.NewSectionReader(s.file, 0, size))
	if err == nil && picture.IsHEIF(detectedType) {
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
