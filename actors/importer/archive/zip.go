package archive

import (
	"archive/zip"
	"errors"
	"io"
	"os"
	"strings"
)

const (
	maxListSize = 1 << 30 // bytes of the list of files at the end of a zip file

	// A file counts as a decompression bomb if it unpacks to more than minBomb bytes, and to more than maxRatio times
	// its packed size. Deflate reaches a ratio of 1032; messages and pictures stay below 100.
	minBomb  = 64 << 20
	maxRatio = 300
)

var (
	errNotZip     = errors.New("it is neither a zip file nor a JSON file, or only the beginning of one")
	errOverlap    = errors.New("its files overlap, as only those of a decompression bomb do")
	errLongList   = errors.New("its list of files is too long")
	errCompressed = errors.New("it contains nearly nothing but repetitions")
)

// openZip opens a zip file and adds its files to the archive. It also sets the functions a.open, which opens one of these
// files, and a.close, which closes the zip file.
func (a *Archive) openZip(name string, size int64) error {
	file, err := os.Open(name)
	if err != nil {
		return err
	}
	// zip.NewReader reads the whole list of files into memory, so limit how much it may read.
	limited := &limitedReaderAt{file: file, remaining: maxListSize}
	r, err := zip.NewReader(limited, size)
	if err == nil {
		err = a.listZip(r, size)
	}
	if errors.Is(err, zip.ErrFormat) || errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, io.EOF) {
		// The list at the end is missing or damaged. rescue finds the files by the header in front of each one instead, and
		// sets a.open and a.close itself.
		if err = a.rescue(file, size); err == nil {
			return nil
		}
	}
	if err != nil {
		_ = file.Close()
		return err
	}
	limited.unlimited = true // the limit was only for the list of files
	a.close = file.Close
	a.open = func(f File) (io.ReadCloser, error) {
		from := r.File[f.index]
		unpacked, packed := from.UncompressedSize64, from.CompressedSize64
		if isBomb := unpacked > minBomb && unpacked/maxRatio > packed; isBomb {
			return nil, errCompressed
		}
		content, err := from.Open() // it returns at most UncompressedSize64 bytes
		if err != nil {
			a.noteDamage(f, err)
			return nil, err
		}
		return &checkedFile{content, f.Size, func(err error) { a.noteDamage(f, err) }}, nil
	}
	return nil
}

// listZip adds the files in a zip file to the archive. size is that of the whole zip file.
func (a *Archive) listZip(r *zip.Reader, size int64) error {
	if len(r.File) > maxFiles {
		return errTooManyFiles
	}
	packed := uint64(0)
	for i, f := range r.File {
		// Files that do not overlap cannot be larger together than the zip file. Each file is checked on its own too,
		// because a huge size could overflow the sum.
		packed += f.CompressedSize64
		if f.CompressedSize64 > uint64(size) || packed > uint64(size) {
			return errOverlap
		}
		switch {
		case strings.HasSuffix(f.Name, "/"), f.Mode().IsDir(): // a folder
		case !f.Mode().IsRegular():
			a.skip(f.Name, NotRegular)
		case f.Flags&isEncrypted != 0:
			a.skip(f.Name, "it is encrypted")
		case f.UncompressedSize64 > 1<<62: // the size must fit into an int64
			a.skip(f.Name, "its size is impossible")
		default:
			a.add(File{Name: f.Name, Size: int64(f.UncompressedSize64), index: i})
		}
	}
	return nil
}

// limitedReaderAt limits how much is read from a file.
type limitedReaderAt struct {
	file      io.ReaderAt
	remaining int64 // bytes that may still be read
	unlimited bool  // if true, remaining is ignored
}

func (r *limitedReaderAt) ReadAt(b []byte, at int64) (int, error) {
	if !r.unlimited {
		if int64(len(b)) > r.remaining {
			r.remaining = 0 // later reads fail too
			return 0, errLongList
		}
		r.remaining -= int64(len(b))
	}
	return r.file.ReadAt(b, at)
}
