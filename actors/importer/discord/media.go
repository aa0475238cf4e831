package discord

import (
	"context"
	"io"
	"path"
	"regexp"
	"strings"

	"github.com/rookery-chat/rookery/actors/importer"
)

// maxReference limits the length of a reference: the path or URL by which an export names a file.
const maxReference = 4096 // bytes

// longHash matches the hash and extension that end the name of a downloaded file, such as "-0123456789abcdef.png". A hash
// of this length identifies the file. Exporters before version 2.47 write shorter hashes, which are not unique.
var longHash = regexp.MustCompile(`-[0-9a-f]{16}\.[^./]*$`)

// findMedia returns the path of a downloaded file, or "" if the file is not found. base is the folder of the export
// that refers to the file. reference is the text in that export: a path relative to base, an absolute path on the
// machine that made the export, or a URL if the file was not downloaded. Paths may use slashes or backslashes.
//
// leavesFolder is true if the file is not found and reference is a relative path out of the imported folder.
func (e *Export) findMedia(base, reference string) (found string, leavesFolder bool) {
	if e.isRemote {
		return reference, false
	}
	if reference == "" || len(reference) > maxReference || strings.Contains(reference, "://") {
		return "", false
	}
	reference = strings.ReplaceAll(reference, `\`, "/")
	hasDriveLetter := len(reference) > 1 && reference[1] == ':' // such as C:/Users
	isAbsolute := path.IsAbs(reference) || hasDriveLetter
	if !isAbsolute {
		direct := path.Join(base, reference)
		leavesFolder = direct == ".." || strings.HasPrefix(direct, "../")
		if !leavesFolder && e.hasFile(direct) {
			e.usage.Use(direct)
			return direct, false
		}
	}
	if moved := e.findMovedMedia(base, reference); moved != "" {
		e.usage.Use(moved)
		return moved, false
	}
	return "", leavesFolder
}

// findMovedMedia looks for a file that is not where reference says. It returns the path, or "" if the file is not found.
func (e *Export) findMovedMedia(base, reference string) string {
	name := path.Base(reference)
	if name == "." || name == ".." || name == "/" {
		return ""
	}
	// The file's folder may have been moved or renamed.
	folderName := path.Base(path.Dir(reference))
	candidates := []string{
		path.Join(base, folderName), // next to the export
		folderName,                  // at the top of the imported folder
	}
	candidates = append(candidates, e.mediaFolders...) // the known folders with downloaded files
	for _, folder := range candidates {
		if moved := path.Join(folder, name); e.hasFile(moved) {
			return moved
		}
	}
	// A zip program may have garbled the name of the file, but not the hash at its end.
	renamed := e.byHash[longHash.FindString(name)] // "" if name has no hash, or no file is known by that hash
	if e.hasFile(renamed) {
		return renamed
	}
	return ""
}

// hasFile reports whether the imported folder has this file. It ignores hidden files and folders, because the exporter
// creates none and they can hold secrets. Package archive never finds a file outside of the folder.
func (e *Export) hasFile(name string) bool {
	if strings.HasPrefix(name, ".") || strings.Contains(name, "/.") {
		return false
	}
	_, found := e.archive.Find(name)
	return found
}

// OpenFile implements importer.Source.
func (e *Export) OpenFile(_ context.Context, name string) (io.ReadCloser, error) {
	return e.archive.Open(name)
}

// picture returns the downloaded picture of a user or guild; nil: there is none.
func (e *Export) picture(base, reference string) *importer.File {
	found, _ := e.findMedia(base, reference)
	if found == "" {
		return nil
	}
	return &importer.File{Name: path.Base(found), Path: found}
}
