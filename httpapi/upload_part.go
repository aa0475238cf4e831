package httpapi

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/protocol"
)

// partBudget is the number of bytes after which reading a part fails with errBudget. The extra byte lets a full part
// reach io.EOF.
const partBudget = protocol.MaxPartSize + 1

// partialFile is an upload or an export that arrives in parts.
type partialFile struct {
	size, received int64
	record         func(persistence.Part) (isRecorded bool, err error)
}

// appendPart stores the body of a request as the next part of f. It ignores a part with any other offset, so a reply
// that got lost does no harm. Nor do two requests at the same time: each has its own path, and only one is recorded.
func (s *Server) appendPart(x *exchange, f partialFile, offset int64) (err error) {
	missing := f.size - f.received
	if offset != f.received || missing == 0 {
		return s.skipPart(x)
	}
	part := persistence.Part{Start: offset, StorageType: s.cfg.Blobs.NewFileStorageType(), Path: blob.NewPartPath()}
	if err := s.cfg.Blobs.CheckRoom(part.StorageType, missing); err != nil { // or it would crowd out files that fit
		return cmp.Or(s.skipPart(x), err)
	}
	part.Size, err = s.storePart(x, part.Path, min(missing, protocol.MinPartSize), min(missing, protocol.MaxPartSize))
	if err != nil {
		return err
	}
	isRecorded, err := f.record(part)
	if _, isRefusal := errors.AsType[*protocol.Error](err); isRecorded || err != nil && !isRefusal { // the row may exist
		return err
	}
	if err := s.cfg.Blobs.Delete(x.r.Context(), part.StorageType, part.Path); err != nil {
		x.log(slog.LevelWarn, "an unneeded part of an upload could not be deleted; a periodic job deletes it later", err)
	}
	return err
}

// skipPart reads and discards the body of a request, because a client might not notice a reply before it has sent everything.
func (s *Server) skipPart(x *exchange) error {
	if x.r.ContentLength > protocol.MaxPartSize {
		return protocol.ErrBodyTooLarge(protocol.MaxPartSize)
	}
	body, resetDeadlines := s.receiveBody(x, partBudget)
	defer resetDeadlines()
	_, err := io.Copy(io.Discard, body)
	return partError(err)
}

// storePart writes the body of a request to the storage. The body must have from least to most bytes.
func (s *Server) storePart(x *exchange, path string, least, most int64) (size int64, err error) {
	if isLengthKnown := x.r.ContentLength >= 0; isLengthKnown {
		if err := checkPartSize(x.r.ContentLength, least, most); err != nil {
			return 0, err
		}
	}
	body, resetDeadlines := s.receiveBody(x, partBudget)
	defer resetDeadlines()
	ctx, abort := context.WithCancel(x.r.Context())
	defer abort()
	stored, err := s.cfg.Blobs.Create(ctx, s.cfg.Blobs.NewFileStorageType(), path)
	if err != nil {
		return 0, err
	}
	// storageWriter and asStorageError mark errors of the storage, so that partError does not blame the client for them.
	size, err = io.Copy(storageWriter{stored}, body)
	if err = cmp.Or(err, checkPartSize(size, least, most)); err != nil {
		abort() // makes Close discard what was written
		_ = stored.Close()
		return 0, partError(err)
	}
	return size, partError(asStorageError(stored.Close()))
}

func checkPartSize(size, least, most int64) error {
	switch {
	case size >= least && size <= most:
		return nil
	case least == most:
		return protocol.BadRequest(protocol.ReasonBadRequest, fmt.Sprintf("This part must have %d bytes", most))
	}
	return protocol.BadRequest(protocol.ReasonBadRequest, fmt.Sprintf("This part must have %d to %d bytes", least, most))
}

// partError translates an error in receiving a part for the client. It returns nil if err is nil.
func partError(err error) error {
	switch {
	case err == nil:
		return nil
	case errors.Is(err, errBudget):
		return protocol.ErrBodyTooLarge(protocol.MaxPartSize)
	}
	return receiveError(err) // unwraps an error of the storage, and turns a failed connection into errUploadAborted
}
