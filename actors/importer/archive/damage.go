package archive

import (
	"archive/zip"
	"compress/flate"
	"errors"
	"fmt"
	"io"

	"github.com/rookery-chat/rookery/protocol"
)

// Damage returns an error if the zip file is truncated, or if a file that was read from it so far is corrupt.
func (a *Archive) Damage() error {
	if a.Incomplete {
		return ErrIncomplete
	}
	if name := a.corruptFile.Load(); name != nil {
		return fmt.Errorf("the zip file is damaged in %q: download or copy it again", protocol.Shorten(*name, maxShown))
	}
	return nil
}

// noteDamage remembers the file if err means that it is corrupt.
func (a *Archive) noteDamage(f File, err error) {
	_, isCorrupt := errors.AsType[flate.CorruptInputError](err)
	if isCorrupt || errors.Is(err, zip.ErrChecksum) || errors.Is(err, zip.ErrFormat) || errors.Is(err, io.ErrUnexpectedEOF) {
		a.corruptFile.CompareAndSwap(nil, &f.Name)
	}
}

// checkedFile reads a file of a zip file. Package zip compares the checksum only at the end of the input, which a
// parser does not reach: it stops at the closing bracket. So checkedFile withholds the last bytes of a corrupt file.
type checkedFile struct {
	io.ReadCloser
	remaining int64 // bytes
	onError   func(error)
}

func (f *checkedFile) Read(p []byte) (int, error) {
	n, err := f.ReadCloser.Read(p)
	if f.remaining -= int64(n); f.remaining == 0 && err == nil {
		_, err = io.ReadFull(f.ReadCloser, make([]byte, 1))
	}
	if err == nil || errors.Is(err, io.EOF) {
		return n, err
	}
	f.onError(err)
	if f.remaining == 0 {
		return 0, err
	}
	return n, err
}

// missingEnd follows the beginning of a truncated file, which must not pass for the whole file.
type missingEnd struct{}

func (missingEnd) Read([]byte) (int, error) { return 0, io.ErrUnexpectedEOF }
