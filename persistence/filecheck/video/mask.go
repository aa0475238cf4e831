package video

import (
	"io"
	"sort"
)

// span is a range of offsets in a file. It includes from and excludes to.
type span struct{ from, to int64 }

func (s span) size() int64 { return s.to - s.from }

// edit replaces a span with a prefix and then zeros.
type edit struct {
	span
	prefix string
}

// Mask lists the bytes to overwrite in one file, in order and without overlaps. An element takes 32 bytes.
type Mask []edit

// Apply returns the file without its metadata.
func (m Mask) Apply(file io.ReadSeeker) io.ReadSeeker { return maskedFile{file, m} }

type maskedFile struct {
	io.ReadSeeker
	mask Mask
}

func (f maskedFile) Read(p []byte) (int, error) {
	from, err := f.Seek(0, io.SeekCurrent)
	if err != nil {
		return 0, err
	}
	n, err := f.ReadSeeker.Read(p)
	to := from + int64(n)
	first := sort.Search(len(f.mask), func(i int) bool { return f.mask[i].to > from })
	for _, e := range f.mask[first:] {
		if e.from >= to {
			break
		}
		start := max(e.from, from)
		part := p[start-from : min(e.to, to)-from]
		clear(part)
		copy(part, e.prefix[min(start-e.from, int64(len(e.prefix))):])
	}
	return n, err
}
