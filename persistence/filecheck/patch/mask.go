package patch

import (
	"cmp"
	"io"
	"slices"
	"sort"
)

// Edit replaces the bytes from the offset From up to To with Prefix and then zeros.
type Edit struct {
	From, To int64
	Prefix   string
}

// Mask lists the bytes to overwrite in one file, in order. An element takes 32 bytes.
type Mask []Edit

// NewMask sorts edits in place, and returns those that aren't inside another one.
func NewMask(edits []Edit) (mask Mask) {
	slices.SortFunc(edits, func(a, b Edit) int { return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(b.To, a.To)) })
	for _, e := range edits {
		isInsidePrevious := len(mask) > 0 && e.To <= mask[len(mask)-1].To
		if !isInsidePrevious {
			mask = append(mask, e)
		}
	}
	return mask
}

// Apply returns the file with the edits.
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
	first := sort.Search(len(f.mask), func(i int) bool { return f.mask[i].To > from })
	for _, e := range f.mask[first:] {
		if e.From >= to {
			break
		}
		start := max(e.From, from)
		part := p[start-from : min(e.To, to)-from]
		clear(part)
		copy(part, e.Prefix[min(start-e.From, int64(len(e.Prefix))):])
	}
	return n, err
}
