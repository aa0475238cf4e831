package httpapi

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"log/slog"
	"net/http"
	"strconv"
	"time"

	"github.com/rookery-chat/rookery/persistence/filecheck"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	// userUploads and nodeUploads are how many uploads can run at the same time on a node, per user and in total.
	// Further uploads wait.
	userUploads = 10
	nodeUploads = 64
)

// Errors of uploads. Clients depend on their texts.
var (
	errManyUploads     = tooManyTransfers("Too many uploads at once, please retry")
	errUnexpectedField = protocol.BadRequest(protocol.ReasonMalformedBody, "Unexpected field")
	errUploadAborted   = protocol.BadRequest(protocol.ReasonRequestAborted, "request aborted")
	errBadMultipart    = protocol.BadRequest(protocol.ReasonMalformedBody, "Multipart: body is not well-formed")
	errManyParts       = protocol.BadRequest(protocol.ReasonMalformedBody, "Too many parts")
	errFieldTooLong    = protocol.BadRequest(protocol.ReasonMalformedBody, "Field value too long")
	errComplexVideo    = protocol.BadRequest(protocol.ReasonMalformedBody, "The video has too many parts. Send it in a ZIP file.")
)

// uploadHandler returns the handler of an operation that receives a file. The function handle must store the file and
// return the reply.
func (s *Server) uploadHandler(op *protocol.Operation, handle func(*exchange) (any, error)) handler {
	waitAndHandle := func(x *exchange) (any, error) {
		release, err := s.uploads.acquire(x.r.Context(), x.Caller.UserID) // waits while too many uploads run
		if err != nil {
			return nil, err
		}
		defer release()
		return handle(x)
	}
	return func(x *exchange) error {
		reply, err := waitAndHandle(x)
		// When the handler returns, net/http reads the rest of the body. The client might never send it, so allow only as
		// much time as a client gets for uploading 128 KiB.
		_ = http.NewResponseController(x.w).SetReadDeadline(time.Now().Add(s.uploadTimePer128KiB))
		switch {
		case err != nil && x.r.Context().Err() != nil: // the client has disconnected, which probably caused err
			return errUploadAborted
		case err != nil:
			return err
		}
		return writeReply(x.w, x.r, op.SuccessStatus(), reply)
	}
}

func (s *Server) receiveFile(x *exchange) (any, error) { return s.storeUpload(x, (*upload).receive) }

// storeUpload receives a file and stores it. The steps are:
//
//  1. receive writes the content to the storage while it arrives. The fields that say what the file is
//     for may come after the file, so they cannot be checked first.
//  2. check applies the limits, and asks whether the caller may upload for this purpose.
//  3. store adds the row to Postgres. From then on other requests can find the file.
//
// If a step fails, discard deletes the content.
func (s *Server) storeUpload(x *exchange, receive func(*upload) error) (*protocol.File, error) {
	ctx := x.r.Context()
	allowance, err := s.cfg.DB.UploadAllowance(ctx, x.Caller.UserID) // the size limit for a file, and the user's free quota
	if err != nil {
		return nil, err
	}
	u := &upload{s: s, x: x, allowance: allowance, addRow: s.cfg.DB.StoreFile, checksum: sha256.New(), fields: map[string]string{}}
	defer u.discard()
	if err := receive(u); err != nil {
		return nil, err
	}
	f, err := u.check()
	if err != nil {
		return nil, err
	}
	if err := u.store(f); err != nil {
		return nil, err
	}
	if f.FileType == "VIDEO" && s.cfg.VideoStored != nil {
		if err := s.cfg.VideoStored(context.WithoutCancel(ctx), f.ID); err != nil {
			x.log(slog.LevelWarn, "the thumbnail of a video could not be requested; a periodic job makes it later", err)
		}
	}
	return f, nil
}

// check applies the limits to a received file and returns its row. Existing clients rely on the order of the errors.
func (u *upload) check() (*protocol.File, error) {
	if !u.hasFile {
		return nil, protocol.ErrFileRequired
	}
	receivedSize, storedSize := u.received.n, u.size // before and after the removal of metadata
	resourceType := u.fields["resourceType"]         // what the file is for, such as an attachment of a message
	if err := protocol.CheckFileType(resourceType, u.mimeType, receivedSize); err != nil {
		return nil, err
	}
	grant, err := u.authorize()
	if err != nil {
		return nil, err
	}
	if err := protocol.CheckInstanceLimit(receivedSize, u.allowance.Limit); err != nil { // limit in the settings
		return nil, err
	}
	if storedSize > u.allowance.Remaining { // StoreFile checks it again, because other uploads may have used the quota
		return nil, protocol.ErrQuota(u.allowance.Remaining)
	}
	if err := u.convertHEIC(resourceType); err != nil {
		return nil, err
	}
	if err := protocol.CheckResourceLimits(resourceType, u.mimeType, u.received.n); err != nil { // limits of resourceType
		return nil, err
	}
	switch {
	case u.isDamaged && resourceType == protocol.FileAttachment: // isDamaged: a picture that cannot be parsed
		return nil, protocol.ErrDamagedPicture
	case u.isDamaged:
		return nil, protocol.ErrWrongFileType(resourceType)
	}
	uploader := u.x.Caller.UserID
	f := &protocol.File{
		ID: protocol.NewRandomID[protocol.FileID](), Filename: u.name, Size: u.size,
		MimeType: u.mimeType, FileType: protocol.FileTypeOf(u.mimeType), Checksum: hex.EncodeToString(u.checksum.Sum(nil)),
		UploadedByID: &uploader, UploadedAt: protocol.InstantOf(u.s.now()), StorageType: u.s.cfg.Blobs.NewFileStorageType(),
		ResourceType: resourceType, UserID: grant.UserID, CommunityID: grant.CommunityID, MessageID: grant.MessageID,
		MayHaveLocation: u.mayHaveLocation,
	}
	f.HasThumbnail = f.IsScalable()
	if f.Description, err = protocol.ParseFileDescription(u.fields["description"]); err != nil {
		return nil, err
	}
	return f, u.readMemo(f)
}

// readMemo sets f.Memo if the form describes a voice message.
func (u *upload) readMemo(f *protocol.File) error {
	duration, waveform := u.fields["durationMs"], u.fields["waveform"]
	if duration == "" && waveform == "" {
		return nil
	}
	if f.FileType != "AUDIO" || f.ResourceType != protocol.FileAttachment {
		return protocol.ErrMemoNotAudio
	}
	durationMs, err := strconv.ParseFloat(duration, 64)
	if err != nil {
		return protocol.ErrMemoDuration
	}
	f.Memo, err = protocol.ParseMemo(durationMs, waveform)
	return err
}

// authorize checks whether the caller may upload a file for the resource that the form names, such as a message. The
// operation FileUpload decides this. It expects a JSON body, so authorize builds one from the form's fields.
func (u *upload) authorize() (*protocol.UploadGrant, error) {
	fields := map[string]string{}
	for _, name := range []string{"resourceType", "resourceId"} {
		if v, ok := u.fields[name]; ok {
			fields[name] = v
		}
	}
	var err error
	if u.x.Input.Body, err = json.Marshal(fields); err != nil {
		return nil, err
	}
	return performAs[protocol.UploadGrant](u.x, &protocol.FileUpload.Operation)
}

// store finishes writing the content and then adds the row, so that no client sees a file without content.
func (u *upload) store(f *protocol.File) error {
	if u.content == nil { // the file is empty, so nothing has opened a writer to the storage yet
		if err := u.create(); err != nil {
			return err
		}
	}
	if err := u.complete(); err != nil { // closes the writer, which finishes the file in the storage
		return err
	}
	if err := u.checkContent(f); err != nil {
		return err
	}
	err := u.addRow(u.x.r.Context(), *f, u.path)
	// Only a *protocol.Error proves that no row was added. After any other error, such as a lost connection, the row
	// might exist, so the content must stay. If the row does not exist after all, a periodic job deletes the content.
	_, isRefusal := errors.AsType[*protocol.Error](err)
	u.mayHaveRow = err == nil || !isRefusal // if true, discard keeps the content
	return err
}

// checkContent applies filecheck.CheckImage or CheckSound to the stored content.
func (u *upload) checkContent(f *protocol.File) error {
	isSound := f.ResourceType == protocol.FileSound
	if !isSound && !filecheck.HasDimensions(f) {
		return nil
	}
	r, err := u.s.cfg.Blobs.Open(u.x.r.Context(), f.StorageType, u.path, 0 /* offset */, f.Size)
	if err != nil {
		return err
	}
	defer r.Close()
	if isSound {
		return filecheck.CheckSound(r)
	}
	return filecheck.CheckImage(f, r)
}
