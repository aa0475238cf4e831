package importer

import (
	"context"
	"fmt"
	"io"
)

// Source is an export of another server, open for reading.
type Source interface {
	// Origin identifies the server from which the export comes, such as "slack/T0123". Two servers may use the same
	// keys, but not the same origin. An origin has at most 200 bytes.
	Origin() string

	// Parts lists the parts of the export, in the order in which the core reads them. The list is the same each time.
	Parts(ctx context.Context) ([]Part, error)

	// OpenFile opens an uploaded file in the export. path is the field Path of a File record. An error that wraps
	// fs.ErrNotExist means that the export lacks the file. The export may come from anybody, so OpenFile must refuse paths
	// that lead outside the export, including through symbolic links. os.Root makes this check.
	OpenFile(ctx context.Context, path string) (io.ReadCloser, error)
}

// Damageable is a Source that can tell whether its archive is intact.
type Damageable interface {
	// Damage returns an error if the export is truncated, or if anything that was read from it so far is corrupt.
	Damage() error
}

// Part is a part of an export that is read in one go.
type Part struct {
	// Name must be unique within the export and contain the size of the part: use SizedName. After an interruption, an
	// import skips the parts whose names it has completed. If the user continues with a newer export, a part that has
	// grown has a new name, and so is read again.
	Name string
	Size int64 // how much work it is, in any unit, such as bytes: for the estimate of the remaining time
	Read func(ctx context.Context, out Output) error
}

// SizedName returns a name that changes with the size of the part.
func SizedName(name string, bytes int64) string { return fmt.Sprintf("%s (%d bytes)", name, bytes) }

// Output receives what a source reads.
type Output interface {
	// Add passes on a record. An error means that the import stops: Part.Read must return it.
	Add(location string, r Record) error

	// LeaveOut reports something that the source cannot pass on. kind says what it is, such as KindMessage. reason
	// completes the sentence "It was left out because ...". Reports with the same kind and reason are counted together,
	// so a reason must not contain names or numbers.
	LeaveOut(location string, kind Kind, reason string)

	// Repaired reports that the source passes on a record incompletely, or with a changed value. change says what was
	// wrong and what was done, such as "it has no title: left empty". It is counted like the reasons of LeaveOut.
	Repaired(location string, kind Kind, change string)

	// Progress reports how much of Part.Size was read so far.
	Progress(done int64)
}
