package worker

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/persistence"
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
	err = t.copyParts(ctx, disk.KeepReserve(t.folder(), file))
	if errors.Is(err, blob.ErrNotFound) {
		return "", &failure{err: err, text: "A part of the uploaded export is missing in the storage of files. Delete this " +
			"import, and upload the export again."}
	}
	return path, err
}

func (t *task) copyParts(ctx context.Context, dst io.Writer) error {
	parts, err := t.listParts(ctx)
	if err != nil {
		return err
	}
	export := t.Target.Blobs.Join(ctx, parts, t.FileSize)
	defer export.Close()
	onProgress := t.showPhase(phaseCopying)
	started := time.Now()
	for copied := int64(0); copied < t.FileSize; {
		n, err := io.CopyN(dst, export, min(protocol.MaxPartSize, t.FileSize-copied))
		if err != nil {
			return fmt.Errorf("copy the export: %w", err)
		}
		copied += n
		shareDone := float64(copied) / float64(t.FileSize)
		remaining := time.Duration(float64(time.Since(started)) * (1 - shareDone) / shareDone)
		onProgress(importer.Progress{Share: shareDone, Remaining: remaining})
	}
	return nil
}

// listParts includes the numbered parts, which have no rows. An export has both kinds if it was uploaded during an upgrade.
func (t *task) listParts(ctx context.Context) ([]persistence.Part, error) {
	parts, err := t.Target.DB.Parts(ctx, t.ID)
	for number := range t.Parts {
		start := int64(number) * protocol.ImportPartSize
		parts = append(parts, persistence.Part{
			Start: start, Size: min(protocol.ImportPartSize, t.FileSize-start),
			StorageType: t.Target.Blobs.NewFileStorageType(), Path: blob.ImportPartPath(t.ID, number),
		})
	}
	slices.SortFunc(parts, func(a, b persistence.Part) int { return cmp.Compare(a.Start, b.Start) })
	return parts, err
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
