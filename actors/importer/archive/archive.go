package archive

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"iter"
	"os"
	"path"
	"slices"
	"sort"
	"strings"
	"sync/atomic"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/unicode/norm"

	"github.com/rookery-chat/rookery/protocol"
)

// Archive is an open export.
type Archive struct {
	// Skipped are the files that were refused when the export was opened. The caller reports them.
	Skipped []Skipped
	// Top is a prefix that error reports leave out of paths. If the caller sets it to "export/", they show "users.json"
	// instead of "export/users.json". Unlike StripEnclosingFolder, it does not change the paths of the files.
	Top string
	// Incomplete is true for a zip file whose end is missing.
	Incomplete bool
	// Unread is optional. ReadList uses it to report the fields that its caller does not read.
	Unread *UnreadFields

	isZip bool
	files []File // sorted by compareNames
	open  func(f File) (io.ReadCloser, error)
	close func() error

	corruptFile atomic.Pointer[string] // name of the first file that turned out to be corrupt
}

// File is a file of an export.
type File struct {
	Name string // path with slashes from the top of the export
	Size int64  // in bytes, unpacked

	diskName string // if the export is a folder: the path on the disk, before cleanName
	index    int    // if it is a zip file: the position in its list of files
}

// Skipped is a file that cannot be read.
type Skipped struct {
	Name   string // shortened to maxShown characters
	Reason string // completes the sentence "It was left out because ..."
}

// NotRegular is the Reason for devices, and for symbolic links that do not lead to a file inside the export.
const NotRegular = "it is a link or no ordinary file"

const (
	maxName  = 1000      // bytes of a path; longer ones exist only to do harm
	maxShown = 200       // characters of a path in Skipped
	maxFiles = 5_000_000 // of an export: each needs about 200 bytes of memory
)

// ErrIncomplete means that a zip file is truncated, and that no export was found in the part that exists.
var ErrIncomplete = errors.New("the end of the zip file is missing: download or copy it again")

var errTooManyFiles = fmt.Errorf("it has more than %d files", maxFiles)

// Open opens a zip file, a folder, or a single JSON file.
func Open(name string) (*Archive, error) {
	info, err := os.Stat(name)
	if err != nil {
		return nil, err
	}
	a := &Archive{}
	switch {
	case info.IsDir():
		err = a.openFolder(name, ".")
	case IsJSON(name):
		err = a.openJSON(name)
	case info.Mode().IsRegular():
		a.isZip = true
		err = a.openZip(name, info.Size())
	default:
		err = errors.New("it is neither a file nor a folder")
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	slices.SortStableFunc(a.files, func(x, y File) int { return compareNames(x.Name, y.Name) })
	a.files = slices.CompactFunc(a.files, func(later, earlier File) bool {
		if later.Name == earlier.Name {
			a.skip(later.Name, "another file has the same name")
		}
		return later.Name == earlier.Name
	})
	return a, nil
}

// StripEnclosingFolder makes the paths in a zip file the same as those in the folder that was packed: if all files lie in one
// folder, it removes that folder from their paths, and repeats this with the next folder. Call it before other methods,
// because their paths change.
func (a *Archive) StripEnclosingFolder() {
	for a.isZip && len(a.files) > 0 {
		folder, _, found := strings.Cut(a.files[0].Name, "/")
		top := folder + "/"
		// The files are sorted: if the first and the last one are in the folder, all are.
		if !found || !hasPrefixIgnoringCase(a.files[len(a.files)-1].Name, top) {
			return
		}
		for i := range a.files {
			a.files[i].Name = a.files[i].Name[len(top):]
		}
		for i := range a.Skipped {
			a.Skipped[i].Name = strings.TrimPrefix(a.Skipped[i].Name, top)
		}
	}
}

// IncompleteOr returns ErrIncomplete if the zip file is truncated, because that is the likely cause of err. Otherwise
// it returns err.
func (a *Archive) IncompleteOr(err error) error {
	if a.Incomplete {
		return ErrIncomplete
	}
	return err
}

// Close closes the export.
func (a *Archive) Close() error { return a.close() }

// Open opens the file that Find returns for name. If there is none, the error wraps fs.ErrNotExist.
func (a *Archive) Open(name string) (io.ReadCloser, error) {
	f, found := a.Find(name)
	if !found {
		return nil, &fs.PathError{Op: "open", Path: protocol.Shorten(name, maxShown), Err: fs.ErrNotExist}
	}
	return a.open(f)
}

// Find returns the file whose path is name. It prefers an exact match, and otherwise ignores the case of ASCII letters.
func (a *Archive) Find(name string) (f File, found bool) {
	name, whyRefused := cleanName(name)
	if whyRefused != "" {
		return f, false
	}
	for _, candidate := range a.files[a.search(name):] {
		if compareIgnoringCase(candidate.Name, name) != 0 { // the files are sorted, so no later one matches
			break
		}
		if candidate.Name == name {
			return candidate, true
		}
		if !found { // keep the first name that differs only in case; an exact match may still follow
			f, found = candidate, true
		}
	}
	return f, found
}

// WithPrefix returns the files whose paths begin with a text, in the order of their names. With "general/" they are the
// files in this folder and below.
func (a *Archive) WithPrefix(prefix string) iter.Seq[File] {
	prefix = norm.NFC.String(prefix)
	return func(yield func(File) bool) {
		for i := a.search(prefix); i < len(a.files) && hasPrefixIgnoringCase(a.files[i].Name, prefix); i++ {
			if !yield(a.files[i]) {
				return
			}
		}
	}
}

// search returns the index of the first file whose name is not before name.
func (a *Archive) search(name string) int {
	return sort.Search(len(a.files), func(i int) bool { return compareIgnoringCase(a.files[i].Name, name) >= 0 })
}

// add lists a file, unless its name is unsafe or it is clutter such as .DS_Store.
func (a *Archive) add(f File) {
	name, reason := cleanName(f.Name)
	switch {
	case reason != "":
		a.skip(f.Name, reason)
	case !isClutter(name):
		f.Name = name
		a.files = append(a.files, f)
	}
}

// skip reports a file that cannot be read.
func (a *Archive) skip(name, reason string) {
	shown := strings.Clone(protocol.Shorten(name, maxShown)) // a copy, so that what the name is a part of can be freed
	a.Skipped = append(a.Skipped, Skipped{shown, reason})
}

// cleanName returns a path in the form of File.Name, or the reason for which it is refused.
func cleanName(name string) (clean, reason string) {
	if len(name) > maxName {
		return "", "its name is too long"
	}
	if !utf8.ValidString(name) {
		// Names in zip files are in UTF-8 or in code page 437 (zip specification APPNOTE.TXT, D.1). That code page has a
		// character for every byte, so decoding cannot fail.
		name, _ = charmap.CodePage437.NewDecoder().String(name)
	}
	clean = norm.NFC.String(strings.ReplaceAll(name, `\`, "/")) // programs for Windows write backslashes
	if strings.HasPrefix(clean, "/") || strings.ContainsRune(clean, 0) ||
		slices.Contains(strings.Split(clean, "/"), "..") {
		return "", "its name leads out of the export"
	}
	if clean = path.Clean(clean); clean == "." {
		return "", "it has no name"
	}
	return clean, ""
}

// isClutter reports whether an operating system has added a file to the export.
func isClutter(name string) bool {
	base := path.Base(name)
	switch strings.ToLower(base) {
	case ".ds_store", "thumbs.db", "desktop.ini":
		return true
	}
	return strings.HasPrefix(base, "._") || strings.HasPrefix(name, "__MACOSX/") || strings.Contains(name, "/__MACOSX/")
}

// compareNames sorts paths without regard to the case of letters. If only the case differs, it compares the bytes.
func compareNames(a, b string) int {
	if c := compareIgnoringCase(a, b); c != 0 {
		return c
	}
	return strings.Compare(a, b)
}

// compareIgnoringCase compares texts without regard to the case of letters from A to Z. It returns less than 0 if a is first.
func compareIgnoringCase(a, b string) int {
	for i := range min(len(a), len(b)) {
		if x, y := fold(a[i]), fold(b[i]); x != y {
			return int(x) - int(y)
		}
	}
	return len(a) - len(b)
}

func hasPrefixIgnoringCase(name, prefix string) bool {
	return len(name) >= len(prefix) && compareIgnoringCase(name[:len(prefix)], prefix) == 0
}

func fold(c byte) byte {
	if c >= 'A' && c <= 'Z' {
		c += 'a' - 'A'
	}
	return c
}
