package importer

import (
	"context"
	"errors"
	"io/fs"
	"slices"

	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

// remoteBatch is how many records wait together for their downloads.
const remoteBatch = 200

const reasonUnavailable = "its download has failed, and the next import tries again"

// fileCopy is a file on its way into the storage.
type fileCopy struct {
	File
	id       protocol.AnyID
	resource string
	parent   protocol.AnyID // its channel or community, if it has one

	storagePath string
	content     Content
	whyMissing  string
}

// copyOnce copies a file, unless prefetch or an earlier import has.
func (w *recordWriter) copyOnce(f File, meta fileMetadata) (*fileCopy, error) {
	if c := w.prefetched[meta.id]; c != nil {
		return c, nil
	}
	c := &fileCopy{File: f, id: meta.id, resource: meta.resource}
	if meta.community != nil {
		c.parent, _ = protocol.ParseID[protocol.AnyID](*meta.community) // from idOf
	}
	if err := w.forgetFiles(c); err != nil {
		return nil, err
	}
	needed, err := w.needingContent([]*fileCopy{c})
	if err != nil || len(needed) == 0 {
		return c, err
	}
	return c, w.copyFile(w.ctx, c)
}

// forgetFiles must precede needingContent: see importdb.Import.Forget.
func (w *recordWriter) forgetFiles(files ...*fileCopy) error {
	var offers []importdb.Offer
	for _, c := range files {
		if !c.parent.IsZero() {
			offers = append(offers, importdb.Offer{ID: c.id, Parent: c.parent})
		}
	}
	return w.Import.Forget(w.ctx, "file", offers...)
}

// prefetch prepares the files of the next records. For a Remote, it copies them, several at a time.
func (w *recordWriter) prefetch(files []*fileCopy) error {
	if err := w.forgetFiles(files...); err != nil {
		return err
	}
	if w.prefetched = map[protocol.AnyID]*fileCopy{}; w.remote == nil || len(files) == 0 {
		return nil
	}
	var distinct []*fileCopy
	for _, c := range files {
		if w.prefetched[c.id] == nil {
			w.prefetched[c.id], distinct = c, append(distinct, c)
		}
	}
	needed, err := w.needingContent(distinct)
	if err != nil {
		return err
	}
	return InParallel(w.ctx, needed, w.copyFile)
}

// needingContent also gives all files their paths, which even the row of a known file needs.
func (w *recordWriter) needingContent(files []*fileCopy) ([]*fileCopy, error) {
	ids := make([]string, len(files))
	for i, c := range files {
		ids[i], c.storagePath = c.id.String(), blob.NewPath()
	}
	isComplete, err := w.FilesNeedingNoContent(w.ctx, ids)
	return slices.DeleteFunc(files, func(c *fileCopy) bool { return isComplete[c.id.String()] }), err
}

// copyFile is safe for concurrent use.
func (w *recordWriter) copyFile(ctx context.Context, c *fileCopy) error {
	if w.remote != nil && w.IsDryRun() {
		return nil
	}
	file, err := w.source.OpenFile(ctx, c.Path)
	switch {
	case errors.Is(err, ErrUnreachable), err != nil && ctx.Err() != nil:
	case errors.Is(err, ErrUnavailable):
		err = &NoContentError{reasonUnavailable}
	case errors.Is(err, fs.ErrNotExist):
		err = &NoContentError{"its content is missing in the export"}
	case err != nil:
		err = errUnreadable
	default:
		defer func() { _ = file.Close() }()
		c.content, err = w.StoreContent(ctx, file, declaredType(c.File), c.resource, c.storagePath)
	}
	if missing, ok := errors.AsType[*NoContentError](err); ok {
		c.whyMissing, err = missing.Reason, nil
	}
	return err
}

// prefetchFilesOf prefetches what storeBatch needs.
func (w *recordWriter) prefetchFilesOf(entries []spooled) error {
	var files []*fileCopy
	for i := range entries {
		m := entries[i].Message
		if m == nil || w.postponed[m.Channel] || w.erased[w.userOf(m.Author)] {
			continue
		}
		add := func(f File, id protocol.AnyID, resource string) {
			files = append(files, &fileCopy{File: f, id: id, resource: resource, parent: w.idOf("channel", m.Channel)})
		}
		for _, a := range attachmentsOf(&entries[i]) {
			add(a.File, w.idOf("file", m.Key, a.key), protocol.FileAttachment)
		}
		for _, p := range m.Pictures {
			if isOfPreview(m.Extra, p) {
				add(p.File, w.previewImageID(m, p.Index), protocol.FilePreview)
			}
		}
	}
	return w.prefetch(files)
}

// retryDownloads fills the files that are empty because their download has failed, in this import or an earlier one.
func (w *recordWriter) retryDownloads() error {
	for after := (protocol.AnyID{}); ; {
		list, err := w.Import.EmptyFiles(w.ctx, w.remote.RunName(), after, remoteBatch)
		if err != nil || len(list) == 0 {
			return err
		}
		files := make([]*fileCopy, len(list))
		for i, f := range list {
			files[i], after = &fileCopy{Name: f.Name, Path: f.Path, id: f.ID, resource: f.Resource}, f.ID
		}
		if err := w.prefetch(files); err != nil {
			return err
		}
		for _, c := range files {
			if err := w.fillFile(c); err != nil {
				return err
			}
		}
		if err := w.flush(); err != nil {
			return err
		}
		w.Store.Progress(progressAt(after))
	}
}

func (w *recordWriter) fillFile(c *fileCopy) (err error) {
	if c.whyMissing != "" {
		w.Repaired(c.Name, KindFile, c.whyMissing+": only its name is imported")
	} else if c.content.Size > 0 {
		_, err = w.addFile(c.Name, c.File, fileMetadata{id: c.id, resource: c.resource, uploadedAt: w.now})
	}
	if c.whyMissing == reasonUnavailable {
		w.report.of(KindFile).Missing++
	} else {
		w.queueUpdate(importdb.EndedDownload(c.id))
	}
	return err
}

// progressAt returns how far a walk in the order of imported IDs has come. They are hashes, and so evenly distributed.
func progressAt(id protocol.AnyID) int64 {
	return WholeHistory * (int64(id[0])<<8 | int64(id[1])) >> 16
}
