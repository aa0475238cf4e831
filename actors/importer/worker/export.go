package worker

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"
	"unicode"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/disk"
	"github.com/rookery-chat/rookery/protocol"
)

const maxFileName = 200 // bytes; most file systems allow 255

// folder returns the directory of the temporary copy of the export. Each import has its own, named by its id.
func (t *task) folder() string { return filepath.Join(t.Dir, t.ID.String()) }

// copyExport joins the uploaded parts in a temporary file, and returns its path.
func (t *task) copyExport(ctx context.Context) (path string, err error) {
	if err := os.MkdirAll(t.folder(), 0o700); err != nil {
		return "", fmt.Errorf("make a directory for the export: %w", err)
	}
	if err := disk.CheckRoom(t.folder(), t.FileSize); err != nil {
		return "", err
	}
	path = filepath.Join(t.folder(), localName(t.FileName))
	file, err := os.OpenFile(path, os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600) //nolint:gosec // localName has no folders
	if err != nil {
		return "", fmt.Errorf("make a copy of the export: %w", err)
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	onProgress := t.showPhase(phaseCopying)
	started := time.Now()
	for number := range t.Parts {
		if err := t.copyPart(ctx, disk.KeepReserve(t.folder(), file), number); err != nil {
			return "", err
		}
		shareDone := float64(number+1) / float64(t.Parts)
		remaining := time.Duration(float64(time.Since(started)) * (1 - shareDone) / shareDone)
		onProgress(importer.Progress{Share: shareDone, Remaining: remaining})
	}
	return path, nil
}

// copyPart copies an uploaded part from the file storage to dst. The first part has the number 0.
func (t *task) copyPart(ctx context.Context, dst io.Writer, number int) error {
	size := min(protocol.ImportPartSize, t.FileSize-int64(number)*protocol.ImportPartSize) // the last part can be smaller
	blobs, path := t.Target.Blobs, blob.ImportPartPath(t.ID, number)
	storageType := blobs.NewFileStorageType() // the parts are in the storage that this server uses for new files
	part, err := blobs.Open(ctx, storageType, path, 0 /* from the beginning */, size)
	if err == nil {
		defer part.Close()
		_, err = io.CopyN(dst, part, size)
	}
	if err == nil {
		return nil
	}
	isTooShort := err == io.EOF //nolint:errorlint // a wrapped EOF means a lost connection instead
	if isTooShort || errors.Is(err, blob.ErrNotFound) {
		return &failure{err: err, text: "A part of the uploaded export is missing in the storage of files. Delete this " +
			"import, and upload the export again."}
	}
	return fmt.Errorf("copy part %d of the export: %w", number, err)
}

// localName turns the name of an uploaded file into a file name that is safe on this machine. It keeps the extension,
// by which sources recognise the format. It also keeps the beginning, from which the Slack source takes the name of the
// workspace.
func localName(name string) string {
	name = strings.Map(func(r rune) rune {
		if r == '/' || r == '\\' || unicode.IsControl(r) {
			return '_'
		}
		return r
	}, strings.ToValidUTF8(name, "_"))
	extension := filepath.Ext(name)
	if len(extension) > 10 { // too long for a real extension
		extension = ""
	}
	name = strings.TrimSuffix(name, extension)
	name = strings.ToValidUTF8(name[:min(len(name), maxFileName)], "") // drops a character that the limit cuts in half
	if strings.Trim(name, ".") == "" {                                 // empty or only dots, such as ".."
		name = "export"
	}
	return name + extension
}
