package httpapi

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

// receiveImportPart receives one part of an exported archive, which an instance owner uploads in order to import it. It
// returns the state of the import. The state names the part that the client should send next. So a reply that got lost,
// or a part that was sent twice, does no harm.
func (s *Server) receiveImportPart(x *exchange) (state any, err error) {
	// The operation ImportPart checks that the caller may upload. It sets grant.Size to 0 if this is not the next part.
	grant, err := performAs[protocol.ImportPartGrant](x, &protocol.ImportPart.Operation)
	if err != nil {
		return nil, err
	}
	if isNextPart := grant.Size != 0; !isNextPart {
		if err := s.discardImportPart(x); err != nil {
			return nil, err
		}
		return importdb.FindTask(x.r.Context(), s.cfg.DB, grant.ID) // the unchanged state
	}
	if err := s.cfg.Blobs.CheckRoom(s.cfg.Blobs.NewFileStorageType(), grant.Size); err != nil {
		return nil, cmp.Or(s.discardImportPart(x), err)
	}
	if err := s.storeImportPart(x, grant); err != nil {
		return nil, err
	}
	return importdb.CountPart(x.r.Context(), s.cfg.DB, grant.ID, grant.Number) // records the part and returns the new state
}

// importPartBudget is the number of bytes after which reading a part fails with errBudget. The extra byte lets a full
// part reach io.EOF.
const importPartBudget = protocol.ImportPartSize + 1

// discardImportPart reads and discards the body of a request, because a client might not notice a reply before it has
// sent everything.
func (s *Server) discardImportPart(x *exchange) error {
	if x.r.ContentLength > protocol.ImportPartSize {
		return protocol.ErrBodyTooLarge(protocol.ImportPartSize)
	}
	body, resetDeadlines := s.receiveBody(x, importPartBudget)
	defer resetDeadlines()
	_, err := io.Copy(io.Discard, body)
	return partError(err)
}

// storeImportPart writes the body of a request to the storage. The body must have grant.Size bytes.
func (s *Server) storeImportPart(x *exchange, grant *protocol.ImportPartGrant) error {
	isLengthKnown := x.r.ContentLength >= 0
	if isLengthKnown && x.r.ContentLength != grant.Size {
		return wrongPartSize(grant)
	}
	body, resetDeadlines := s.receiveBody(x, importPartBudget)
	defer resetDeadlines()
	ctx, abort := context.WithCancel(x.r.Context())
	defer abort()
	path := blob.ImportPartPath(grant.ID, grant.Number)
	stored, err := s.cfg.Blobs.Create(ctx, s.cfg.Blobs.NewFileStorageType(), path)
	if err != nil {
		return err
	}
	// storageWriter and asStorageError mark errors of the storage, so that partError does not blame the client for them.
	size, err := io.Copy(storageWriter{stored}, body)
	if err == nil && size != grant.Size {
		err = wrongPartSize(grant)
	}
	if err != nil {
		abort() // makes Close discard what was written
		_ = stored.Close()
		return partError(err)
	}
	return partError(asStorageError(stored.Close()))
}

func wrongPartSize(grant *protocol.ImportPartGrant) error {
	return protocol.BadRequest(protocol.ReasonBadRequest, fmt.Sprintf("Part %d must have %d bytes", grant.Number, grant.Size))
}

// partError translates an error in receiving a part for the client. It returns nil if err is nil.
func partError(err error) error {
	switch {
	case err == nil:
		return nil
	case errors.Is(err, errBudget):
		return protocol.ErrBodyTooLarge(protocol.ImportPartSize)
	}
	return receiveError(err) // unwraps an error of the storage, and turns a failed connection into errUploadAborted
}
