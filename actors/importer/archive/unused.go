package archive

import (
	"context"
	"strings"

	"github.com/rookery-chat/rookery/actors/importer"
)

// Usage remembers which files of an archive a source has used, so that the report can name the others.
type Usage struct {
	archive *Archive
	isUsed  []bool // by index in archive.files
}

// NewUsage returns a Usage in which no file is used.
func NewUsage(a *Archive) *Usage { return &Usage{a, make([]bool, len(a.files))} }

// Use marks the file that Archive.Find returns for name, and reports whether there is one. Of several files with exactly
// the same name, only the first can be opened, so the others stay unused.
func (u *Usage) Use(name string) bool {
	f, found := u.archive.Find(name)
	if !found {
		return false
	}
	i := u.archive.search(f.Name)
	for u.archive.files[i] != f { // skips names that differ only in case
		i++
	}
	u.isUsed[i] = true
	return true
}

// ReportUnused calls leaveOut for each file that was not marked.
func (u *Usage) ReportUnused(leaveOut func(location string, kind importer.Kind, reason string)) {
	for i, f := range u.archive.files {
		if !u.isUsed[i] {
			leaveOut(strings.TrimPrefix(f.Name, u.archive.Top), KindExport, "nothing that is imported uses it")
		}
	}
}

// LastPart returns the part that calls ReportUnused. It also works in a resumed import, which skips completed parts,
// because the core first reads all parts to count their records.
func (u *Usage) LastPart() importer.Part {
	total := int64(0)
	for _, f := range u.archive.files {
		total += f.Size
	}
	return importer.Part{Name: importer.SizedName("other files", total), Read: func(_ context.Context, out importer.Output) error {
		u.ReportUnused(out.LeaveOut)
		return nil
	}}
}
