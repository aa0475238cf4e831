package archive

import (
	"bytes"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
)

// IsJSON reports whether a path names an ordinary file that begins like JSON or JSON Lines, whatever its extension.
func IsJSON(name string) bool {
	if info, err := os.Stat(name); err != nil || !info.Mode().IsRegular() {
		return false
	}
	file, err := os.Open(name)
	if err != nil {
		return false
	}
	defer file.Close()
	head, _ := io.ReadAll(io.LimitReader(newTextReader(file), 4096)) // the next reader of the file reports an error
	head = bytes.TrimSpace(head)
	return bytes.HasPrefix(head, []byte("{")) || bytes.HasPrefix(head, []byte("["))
}

// openJSON makes an archive of one JSON file, and of the folder in which DiscordChatExporter stores its attachments.
// It leaves out everything else beside the file, which may be private.
func (a *Archive) openJSON(name string) error {
	name, err := filepath.EvalSymlinks(name)
	if err != nil {
		return err
	}
	const mediaSuffix = "_Files"
	entries := []string{filepath.Base(name)}
	if info, err := os.Stat(name + mediaSuffix); err == nil && info.IsDir() {
		entries = append(entries, entries[0]+mediaSuffix)
	}
	return a.openFolder(filepath.Dir(name), entries...)
}

// openFolder adds the given entries of a folder, with all files below them, to the archive, and sets a.open and a.close.
// It follows symbolic links to files, unless they lead out of the folder.
func (a *Archive) openFolder(folder string, entries ...string) error {
	root, err := os.OpenRoot(folder)
	if err != nil {
		return err
	}
	addEntry := func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil && name == ".":
			return err
		case err != nil:
			a.skip(name, "it cannot be read")
			return nil //nolint:nilerr // the other files can be read
		case entry.IsDir():
			return nil
		case len(a.files) >= maxFiles:
			return errTooManyFiles
		}
		if info, err := root.Stat(name); err == nil && info.Mode().IsRegular() {
			a.add(File{Name: name, Size: info.Size(), diskName: name}) // add normalises Name; diskName stays as it is
		} else {
			a.skip(name, NotRegular)
		}
		return nil
	}
	for _, entry := range entries {
		if err := fs.WalkDir(root.FS(), entry, addEntry); err != nil {
			_ = root.Close()
			return err
		}
	}
	a.close = root.Close
	a.open = func(f File) (io.ReadCloser, error) { return openRegular(root, f.diskName) }
	return nil
}

// Beside opens the attachments of an export when the user has given only the path of its main file. The attachments are
// in known folders next to that file. Beside refuses all other folders, because they may hold private files.
type Beside struct{ folders map[string]*os.Root }

// OpenBeside opens the given folders next to mainFile. It ignores folders that are missing or cannot be opened.
func OpenBeside(mainFile string, folders ...string) (*Beside, error) {
	parent, err := os.OpenRoot(filepath.Dir(mainFile))
	if err != nil {
		return nil, err
	}
	defer func() { _ = parent.Close() }()
	b := &Beside{map[string]*os.Root{}}
	for _, folder := range folders {
		if root, err := parent.OpenRoot(folder); err == nil {
			b.folders[folder] = root
		}
	}
	return b, nil
}

// Open opens a file by a path that begins with one of the folders, such as "uploads/2/cat.png". The error wraps
// fs.ErrNotExist if there is no such file.
func (b *Beside) Open(name string) (io.ReadCloser, error) {
	clean, refusal := cleanName(name) // refusal says why the name is not allowed, or is empty
	folder, inside, _ := strings.Cut(clean, "/")
	if root := b.folders[folder]; root != nil && refusal == "" && inside != "" {
		return openRegular(root, inside)
	}
	return nil, &fs.PathError{Op: "open", Path: protocol.Shorten(name, maxShown), Err: fs.ErrNotExist}
}

// Close closes the folders.
func (b *Beside) Close() error {
	var errs []error
	for _, root := range b.folders {
		errs = append(errs, root.Close())
	}
	return errors.Join(errs...)
}

var errNotRegular = errors.New("it is not an ordinary file")

// openRegular opens an ordinary file. Opening anything else, such as a named pipe, could block for ever.
func openRegular(root *os.Root, name string) (io.ReadCloser, error) {
	info, err := root.Stat(name)
	if err != nil {
		return nil, err
	}
	if !info.Mode().IsRegular() {
		return nil, errNotRegular
	}
	return root.Open(name)
}
