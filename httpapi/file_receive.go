package httpapi

import (
	"bufio"
	"context"
	"errors"
	"hash"
	"io"
	"log/slog"
	"mime"
	"mime/multipart"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/filecheck"
	"github.com/rookery-chat/rookery/persistence/filecheck/picture"
	"github.com/rookery-chat/rookery/persistence/filecheck/video"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	maxFieldSize = 4 << 10 // bytes in a field of the form that is not the file
	maxParts     = 16      // parts of a form: the file and the other fields
	// maxPartHeaders is how many bytes of headers and delimiters may come between the contents of two parts.
	maxPartHeaders = 32 << 10
	// maxFormOverhead is how many bytes of a form can be something other than the file.
	maxFormOverhead = (maxParts + 1) * (maxPartHeaders + maxFieldSize)
	maxUploadForm   = protocol.MaxUpload + maxFormOverhead

	discardTimeout = 10 * time.Second // for the deletion of content that is not needed
)

// upload is the state of one file that is being received and stored.
type upload struct {
	s         *Server
	x         *exchange
	allowance persistence.UploadAllowance // the user's free quota and the size limit for a file, read before the upload
	addRow    func(ctx context.Context, f protocol.File, path string) error

	fields    map[string]string // of the form, without the file
	formSize  int64             // Content-Length of a form that has only this file; not positive: unknown
	hasFile   bool              // the form contains a file
	name      string
	mimeType  string
	received  countingReader // the bytes of the file
	size      int64          // bytes without the metadata that package picture removes
	checksum  hash.Hash
	isDamaged bool // the file is a picture that cannot be parsed; its content was discarded

	mayHaveLocation bool // see protocol.File

	path       string         // of the content in the storage; empty: nothing is stored
	content    io.WriteCloser // writes to the storage; nil: not open
	mayHaveRow bool           // a row in Postgres might refer to the content, so discard must keep the content
}

// receive reads the form: the file, and fields before or after it.
func (u *upload) receive() error {
	if kind, _ := mediaType(u.x.r); kind != "multipart/form-data" {
		return protocol.ErrFileRequired
	}
	if u.formSize = u.x.r.ContentLength; u.formSize > maxUploadForm {
		u.x.w.Header()["Connection"] = []string{"close"} // the body stays unread
		return protocol.ErrFileTooLarge(u.allowance.Limit)
	}
	return u.x.readParts(maxParts, u.receivePart)
}

// readParts passes each of at most limit parts of a multipart body to receive, with the reader from which it comes.
func (x *exchange) readParts(limit int, receive func(*multipart.Part, *pacedReader) error) (err error) {
	_, params := mediaType(x.r)
	// body wraps the body of the request. It sets deadlines on the connection, so a read fails if the client is too slow.
	// body.budget is how many more bytes the client may send. When the budget is used up, a read fails with errBudget.
	body, resetDeadlines := x.s.receiveBody(x, maxPartHeaders /* the first budget */)
	defer resetDeadlines()
	defer func() {
		if err != nil { // the connection cannot be used again, because the body was not read to its end
			x.w.Header()["Connection"] = []string{"close"}
		}
	}()
	boundary := params["boundary"]
	if boundary == "" {
		return errBadMultipart
	}
	// File names can contain control characters, which package multipart refuses. The cleaner removes them.
	parts := multipart.NewReader(newPartHeaderCleaner(body, boundary), boundary)
	for range limit + 1 { // the extra iteration reads the end of the form
		body.budget = maxPartHeaders
		// Not NextPart, because that would decode content that is marked as quoted-printable.
		part, err := parts.NextRawPart()
		if err == io.EOF { //nolint:errorlint // a wrapped EOF means that the body was cut off
			return nil
		}
		if err == nil {
			err = receive(part, body)
		}
		if err != nil {
			return receiveError(err)
		}
	}
	return errManyParts
}

// receiveError translates an error of receivePart for the client.
func receiveError(err error) error {
	if clientErr, ok := errors.AsType[*protocol.Error](err); ok {
		return clientErr
	}
	if failure, ok := errors.AsType[*storageError](err); ok {
		return failure.err
	}
	if errors.Is(err, errBudget) {
		return errBadMultipart
	}
	return errUploadAborted // the connection failed, or the body is malformed
}

// storageError marks an error of the storage, which is not the client's fault.
type storageError struct{ err error }

func (e *storageError) Error() string { return e.err.Error() }
func (e *storageError) Unwrap() error { return e.err }

// asStorageError wraps err in a storageError. It returns nil if err is nil.
func asStorageError(err error) error {
	if err == nil {
		return nil
	}
	return &storageError{err}
}

// storageWriter writes to the storage, and wraps each error in a storageError.
type storageWriter struct{ io.Writer }

func (w storageWriter) Write(p []byte) (int, error) {
	n, err := w.Writer.Write(p)
	return n, asStorageError(err)
}

// receivePart reads one part of the form: the file or another field. body is the reader from which the part comes.
func (u *upload) receivePart(part *multipart.Part, body *pacedReader) error {
	if fileName(part) == "" { // not the file
		value, err := readField(part, body, maxFieldSize)
		u.fields[part.FormName()] = value
		return err
	}
	fileFieldName := protocol.FileUpload.Multipart
	if part.FormName() != fileFieldName || u.hasFile {
		return errUnexpectedField
	}
	u.hasFile, u.name = true, filecheck.CleanName(fileName(part))
	body.budget = protocol.MaxUpload + maxPartHeaders
	return u.receiveContent(part, part.Header.Get("Content-Type"))
}

// fileName also reads a name in several pieces (RFC 2231), which Part.FileName ignores. It's empty if the part is no file.
func fileName(part *multipart.Part) string {
	_, params, _ := mime.ParseMediaType(part.Header.Get("Content-Disposition"))
	return params["filename"]
}

// readField reads a part of at most limit bytes.
func readField(part *multipart.Part, body *pacedReader, limit int64) (string, error) {
	body.budget = limit + maxPartHeaders // package multipart reads beyond the end of the field
	value, err := io.ReadAll(io.LimitReader(part, limit+1))
	if err == nil && int64(len(value)) > limit {
		err = errFieldTooLong
	}
	return string(value), err
}

// writeSize is how many bytes are buffered before they are written to the storage. Without the buffer, writes would be
// small: a form is read 4 KiB at a time, and a picture block by block, where a block can have only a few bytes.
const writeSize = 64 << 10

// receiveContent detects the type of the file and stores its content without metadata. Unless Content-Length already
// shows that the file is too large, a file that is damaged or exceeds u.allowance is still read to its end, because the
// error for the client depends on its size. But reading always stops at protocol.MaxUpload.
func (u *upload) receiveContent(file io.Reader, declaredType string) error {
	u.received = countingReader{r: file, instanceLimit: u.allowance.Limit}
	dir, _ := u.s.cfg.Blobs.LocalPath(protocol.StorageLocal, "")
	spool := &filecheck.Spool{Dir: dir, Limit: min(u.allowance.Limit, u.allowance.Remaining, protocol.MaxUpload)}
	defer spool.Close()
	mimeType, content, err := filecheck.Clean(&u.received, declaredType, u.s.cfg.RefusedTypes, spool)
	if err != nil {
		return err
	}
	u.mimeType = mimeType
	_, mayShrink := content.(*picture.Reader)
	if err := u.checkAnnouncedSize(mayShrink); err != nil {
		return err
	}
	storage := storageWriter{Writer: u} // u is an io.Writer: its method Write, below, stores the bytes
	buffered := bufio.NewWriterSize(storage, writeSize)
	err = u.s.cfg.Blobs.CheckRoom(u.s.cfg.Blobs.NewFileStorageType(), u.formSize) // or it would crowd out files that fit
	if err == nil {
		_, err = buffered.ReadFrom(content)
	}
	if err == nil {
		err = buffered.Flush()
	}
	u.mayHaveLocation = spool.MayHaveLocation()
	switch {
	case errors.Is(err, protocol.ErrNoDiskSpace):
		u.discard()
		spool.Close()
		_, _ = io.Copy(io.Discard, &u.received) // browsers and proxies miss a reply that comes while they are sending
	case errors.Is(err, video.ErrTooComplex):
		return errComplexVideo
	case errors.Is(err, filecheck.ErrSpoolFailed):
		return asStorageError(err)
	case errors.Is(err, filecheck.ErrSpoolLimit):
		_, err = io.Copy(io.Discard, &u.received)
		u.size = u.received.n // so that check refuses the file
	case errors.Is(err, picture.ErrFormat):
		u.discard()
		u.isDamaged = true
		_, err = io.Copy(io.Discard, &u.received)
	}
	return err
}

// checkAnnouncedSize refuses a file whose Content-Length exceeds a limit, with the error that check would return after
// the whole upload. mayShrink means that metadata is removed, so the file may need less of the quota.
func (u *upload) checkAnnouncedSize(mayShrink bool) error {
	announced := u.formSize
	smallest := announced - maxFormOverhead
	if smallest <= 0 {
		return nil
	}
	if protocol.CheckFileType(protocol.FileAttachment, u.mimeType, smallest) != nil {
		return protocol.CheckFileType(protocol.FileAttachment, u.mimeType, announced) // names the likely size
	}
	if err := protocol.CheckInstanceLimit(smallest, u.allowance.Limit); err != nil {
		return err
	}
	if smallest > u.allowance.Remaining && !mayShrink {
		return protocol.ErrQuota(u.allowance.Remaining)
	}
	return nil
}

// countingReader counts the bytes of a file. It fails when they exceed protocol.MaxUpload.
type countingReader struct {
	r             io.Reader
	n             int64
	instanceLimit int64 // for the text of the error
}

func (c *countingReader) Read(p []byte) (int, error) {
	n, err := c.r.Read(p)
	if c.n += int64(n); c.n > protocol.MaxUpload {
		return n, protocol.ErrFileTooLarge(c.instanceLimit)
	}
	return n, err
}

// Write appends to the stored content. If the file exceeds the allowance, Write discards the content. From then on it
// only counts the bytes, and returns no error: upload.check refuses the file later.
func (u *upload) Write(p []byte) (int, error) {
	u.size += int64(len(p))
	exceedsQuota := u.size > u.allowance.Remaining       // the quota counts stored bytes, without metadata
	exceedsFileLimit := u.received.n > u.allowance.Limit // the limit counts received bytes
	// Both sizes only grow, so once this condition is true, it is true in all later calls.
	if exceedsQuota || exceedsFileLimit {
		u.discard() // has no effect after the first time
		return len(p), nil
	}
	_, _ = u.checksum.Write(p) // never fails
	if u.content == nil {
		if err := u.create(); err != nil {
			return 0, err
		}
	}
	return u.content.Write(p)
}

// create opens u.content at a new path in the storage.
func (u *upload) create() (err error) {
	path := blob.NewPath()
	if u.content, err = u.s.cfg.Blobs.Create(u.x.r.Context(), u.s.cfg.Blobs.NewFileStorageType(), path); err == nil {
		u.path = path
	}
	return err
}

// complete closes u.content, which finishes the file in the storage.
func (u *upload) complete() error {
	content := u.content
	u.content = nil
	return content.Close()
}

// discard deletes the stored content, unless a row in Postgres might refer to it. It may be called several times.
func (u *upload) discard() {
	if u.path == "" || u.mayHaveRow {
		return
	}
	if u.content != nil {
		_ = u.complete() // finish and then delete, because a bucket would keep the parts of an aborted upload
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(u.x.r.Context()), discardTimeout)
	defer cancel()
	if err := u.s.cfg.Blobs.Delete(ctx, u.s.cfg.Blobs.NewFileStorageType(), u.path); err != nil {
		u.x.log(slog.LevelWarn, "the content of a refused upload could not be deleted; a periodic job deletes it later", err)
	}
	u.path = ""
}
