package semaphore

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"path"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

const (
	batchFiles     = 64   // files that are stored in one transaction
	parallelCopies = 4    // files that are copied at once
	maxFilename    = 255  // characters
	maxPath        = 4096 // bytes in the path of a file on the old server
)

// fileTable describes the table File. An unknown fileType becomes "OTHER". A row with an unknown resourceType is refused.
var fileTable = table{name: "File", kind: importer.KindFile, into: importdb.Files, columns: []column{
	{"filename", filename},
	{"mimeType", mediaType},
	{"fileType", oneOfOrFirst("OTHER", "IMAGE", "VIDEO", "AUDIO", "DOCUMENT")},
	{"size", asIs},
	{"checksum", asIs},
	{"uploadedById", foreignKey},
	{"uploadedAt", pastTime},
	{"resourceType", oneOfOrRefuse("USER_AVATAR", "USER_BANNER", "COMMUNITY_BANNER", "COMMUNITY_AVATAR", "MESSAGE_ATTACHMENT", "CUSTOM_EMOJI", "REPLAY_CLIP",
		"SOUNDBOARD_SOUND")},
	{"storageType", asIs},
	{"storagePath", asIs},
	{"thumbnailPath", asIs},
	{"fileUserId", foreignKey},
	{"fileCommunityId", foreignKey},
	{"fileMessageId", foreignKey},
}}

// Indexes into importer.Row.Values for a row of fileTable. The id comes first, and fileTable.columns follow.
const (
	fileID        = 0
	fileMediaType = 2
	fileType      = 3
	fileSize      = 4
	fileChecksum  = 5
	fileResource  = 8  // resourceType
	fileStorage   = 9  // storageType
	filePath      = 10 // storagePath
	fileThumbnail = 11 // thumbnailPath
)

// filename is the check for the name of a file that users see. It removes any folders in front of the name.
func filename(v value) *string {
	if v.text != nil {
		if i := strings.LastIndexAny(*v.text, `/\`); i >= 0 {
			v.change("its name has a path: removed")
			v.text = new((*v.text)[i+1:])
		}
	}
	if short := textUpTo(maxFilename)(v); short != nil && *short != "" {
		return short
	}
	return new("file")
}

// mediaType is the check for the media type of a file. It removes parameters such as "; charset=utf-8", because the
// code that serves files (protocol.SentType) recognises only bare types.
func mediaType(v value) *string {
	bareType := ""
	if v.text != nil {
		bareType, _, _ = strings.Cut(*v.text, ";")
		bareType = strings.TrimSpace(bareType)
	}
	isTooLong := len(bareType) > maxName // the general limit for names
	if isTooLong || strings.ContainsAny(bareType, "\r\n") || !strings.Contains(bareType, "/") {
		v.change("its media type is not valid: replaced")
		return new(protocol.TypeUnknown)
	}
	return &bareType
}

// copyFiles is the step that copies the rows of the table File, and the contents of the files. It leaves out files that
// users have deleted.
func (s *source) copyFiles(ctx context.Context, to *importer.Store) error {
	if s.files != nil { // the folder or zip file with the old server's uploads, if one was given
		for _, f := range s.files.Skipped { // entries that cannot be read
			to.LeaveOut(f.Name, archive.KindExport, f.Reason)
		}
	}
	if err := s.forgetFiles(ctx, to); err != nil {
		return err
	}
	done := int64(0)
	sql := s.selectTable(fileTable, "deletedAt") + ` WHERE NOT ` + isEncryptedFile("t")
	return s.readBatches(ctx, sql, batchFiles, func(rows [][]*string) error {
		batch := importer.Rows{Table: fileTable.into}
		for _, values := range rows {
			if deletedAt := values[len(values)-1]; deletedAt != nil { // selectTable puts the extra column last
				to.LeaveOut(locationOf("File", values[fileID]), importer.KindFile, "it was deleted")
				continue
			}
			if r := s.checkRow(fileTable, to, values); r != nil { // nil: checkRow has refused and reported the row
				r.Values = append(r.Values, nil) // the column memo: Semaphore stores no waveforms
				batch.Rows = append(batch.Rows, r)
			}
		}
		if err := s.copyContents(ctx, to, batch.Rows); err != nil {
			return err
		}
		done += int64(len(rows))
		to.Progress(done)
		return to.Insert(ctx, batch)
	})
}

// copyContents copies the bytes of several files at the same time, except those that an earlier import has copied.
func (s *source) copyContents(ctx context.Context, to *importer.Store, rows []*importer.Row) error {
	ids := make([]string, len(rows))
	for i, r := range rows {
		ids[i] = *r.Values[fileID]
	}
	complete, err := to.FilesNeedingNoContent(ctx, ids) // files that have their content already, or were deleted here
	if err != nil {
		return err
	}
	errs := make([]error, len(rows))
	slots := make(chan struct{}, parallelCopies)
	var copies sync.WaitGroup
	for i, r := range rows {
		slots <- struct{}{}
		copies.Go(func() {
			defer func() { <-slots }()
			defer panics.Recover(&errs[i])
			errs[i] = s.copyContent(ctx, to, r, complete[*r.Values[fileID]])
		})
	}
	copies.Wait()
	return errors.Join(errs...)
}

// copyContent copies the content and the thumbnail of a file, and replaces the storage type, the paths, the types, the
// size and the checksum in r. If the content cannot be read or fails a check, the file is imported with its name but without content.
// If isComplete is true, an earlier import has handled the file, and nothing is copied.
func (s *source) copyContent(ctx context.Context, to *importer.Store, r *importer.Row, isComplete bool) error {
	isInS3 := protocol.ValueOr(r.Values[fileStorage], "") == protocol.StorageS3
	original, thumbnail := oldBlob{r.Values[filePath], isInS3}, oldBlob{r.Values[fileThumbnail], isInS3}
	oldChecksum := r.Values[fileChecksum]
	// First describe an empty file without a thumbnail. The real values follow when the copy has succeeded.
	newPath := blob.NewPath()
	r.Values[fileStorage], r.Values[filePath], r.Values[fileThumbnail] = new(to.StorageType()), &newPath, nil
	r.Values[fileSize], r.Values[fileChecksum] = new("0"), new("")
	if isComplete {
		return nil // the row is stored already, so its values are not used
	}
	content, err := s.copyBlob(ctx, to, original, *r.Values[fileMediaType], *r.Values[fileResource], newPath)
	if missing, ok := errors.AsType[*importer.NoContentError](err); ok {
		r.Changes = append(r.Changes, missing.Reason+": only its name is imported")
		return nil
	}
	if err != nil {
		return err
	}
	r.Values[fileSize], r.Values[fileChecksum] = new(strconv.FormatInt(content.Size, 10)), &content.Checksum
	r.Values[fileMediaType], r.Values[fileType] = &content.MediaType, &content.FileType
	r.Changes = append(r.Changes, content.Changes...)
	isComparable := oldChecksum != nil && len(*oldChecksum) == len(content.Checksum) // another length: not SHA-256
	if isComparable && !strings.EqualFold(*oldChecksum, content.OriginalChecksum) {
		r.Changes = append(r.Changes, "its content is not what was uploaded: imported as it is")
	}
	if thumbnail.path == nil {
		return nil
	}
	return s.copyThumbnail(ctx, to, r, thumbnail)
}

// copyThumbnail copies the thumbnail of a file and sets its new path in r. It skips a thumbnail that is no valid image.
func (s *source) copyThumbnail(ctx context.Context, to *importer.Store, r *importer.Row, from oldBlob) error {
	id, err := protocol.ParseID[protocol.FileID](*r.Values[fileID])
	if err != nil {
		return err
	}
	thumbnailPath := blob.ThumbnailPath(id)
	_, err = s.copyBlob(ctx, to, from, "" /* any type */, protocol.FileUserAvatar /* whose checks apply */, thumbnailPath)
	if _, isMissing := errors.AsType[*importer.NoContentError](err); isMissing {
		return nil // this server will make a new thumbnail
	}
	if err != nil {
		return err
	}
	r.Values[fileThumbnail] = &thumbnailPath
	return nil
}

// oldBlob says where the old server has the bytes of a file.
type oldBlob struct {
	path   *string // in S3, the key of the object
	isInS3 bool
}

// copyBlob copies bytes of the old server into the storage.
func (s *source) copyBlob(ctx context.Context, to *importer.Store, from oldBlob,
	declaredType, resource, newPath string) (importer.Content, error) {
	file, err := s.open(ctx, from)
	if err != nil {
		return importer.Content{}, err
	}
	defer func() { _ = file.Close() }()
	return to.StoreContent(ctx, file, declaredType, resource, newPath)
}

// open opens a file of the old server. It opens nothing outside of the given bucket and uploads.
func (s *source) open(ctx context.Context, from oldBlob) (io.ReadCloser, error) {
	oldPath := from.path
	switch {
	case oldPath == nil || *oldPath == "" || len(*oldPath) > maxPath || strings.ContainsRune(*oldPath, 0):
		return nil, &importer.NoContentError{Reason: "its path is not valid"}
	case from.isInS3 && s.bucket != nil:
		return s.openObject(ctx, *oldPath)
	case from.isInS3 && s.files == nil:
		return nil, &importer.NoContentError{Reason: "it is in the bucket of the old server, which was not given"}
	case s.files == nil:
		return nil, &importer.NoContentError{Reason: "the files of the old server were not given"}
	}
	for name := range relativeNames(*oldPath) {
		file, err := s.files.Open(name)
		switch {
		case err == nil:
			return file, nil
		case !errors.Is(err, fs.ErrNotExist):
			return nil, &importer.NoContentError{Reason: "it cannot be read"}
		}
	}
	return nil, &importer.NoContentError{Reason: "its content is missing in the files of the old server"}
}

func (s *source) openObject(ctx context.Context, key string) (io.ReadCloser, error) {
	object, err := s.bucket.Open(ctx, key)
	switch {
	case err == nil:
		return object, nil
	case ctx.Err() != nil:
		return nil, ctx.Err()
	case errors.Is(err, blob.ErrNotFound):
		return nil, &importer.NoContentError{Reason: "its content is missing in the bucket of the old server"}
	}
	return nil, &importer.NoContentError{Reason: "it cannot be read from the bucket of the old server"}
}

// relativeNames yields the paths under which a file of the old server could be in the uploads, the most specific one
// first. For /app/uploads/a.png these are app/uploads/a.png, uploads/a.png and a.png. It yields nothing for a path that
// has a ".." element.
func relativeNames(oldPath string) func(yield func(string) bool) {
	return func(yield func(string) bool) {
		withSlashes := strings.ReplaceAll(oldPath, `\`, "/")
		if strings.Contains("/"+withSlashes+"/", "/../") { // the added slashes also catch ".." at either end
			return
		}
		// A backslash may be a part of a name on Unix, or separate folders on Windows.
		for _, form := range slices.Compact([]string{oldPath, withSlashes}) {
			name := strings.TrimPrefix(path.Clean("/"+form), "/") // "./a//b.png" becomes "a/b.png"
			for name != "" {
				if !yield(name) {
					return
				}
				_, name, _ = strings.Cut(name, "/") // drop the first folder
			}
		}
	}
}
