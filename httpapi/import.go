package httpapi

import (
	"context"
	"errors"
	"fmt"
	"io"
	"syscall"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

var errStorageFull = protocol.Unavailable("The server has no disk space for the export: free some, then continue the upload")

// receiveImportPart receives one part of an exported archive, which an instance owner uploads in order to import it. It
// returns the state of the import. The state names the part that the client should send next. So a reply that got lost,
// or a part that was sent twice, does no harm.
func (s *Server) receiveImportPart(x *exchange) (state any, err error) {
	grant, err := performAs[protocol.ImportPartGrant](x, &protocol.ImportPart.Operation)
	if err != nil {
		return nil, err
	}
	if err := s.storeImportPart(x, grant); err != nil {
		return nil, err
	}
	if grant.Size == 0 { // the server did not need the part and has not stored it, so do not count it
		return s.cfg.DB.FindImport(x.r.Context(), grant.ID)
	}
	return s.cfg.DB.CountImportPart(x.r.Context(), grant.ID, grant.Number)
}

// storeImportPart writes the body of a request to the storage. If the server does not need the part, grant.Size is 0,
// and storeImportPart reads and discards the body, because a client might not notice a reply before it has sent
// everything.
func (s *Server) storeImportPart(x *exchange, grant *protocol.ImportPartGrant) error {
	if grant.Size > 0 && x.r.ContentLength >= 0 && x.r.ContentLength != grant.Size {
		return wrongPartSize(grant)
	}
	// After budget bytes, every read of body fails with errBudget. The budget is one byte more than the largest part, so
	// that the read after such a part returns io.EOF instead.
	const budget = protocol.ImportPartSize + 1
	body, end := s.receiveBody(x, budget)
	defer end()
	if grant.Size == 0 {
		_, err := io.Copy(io.Discard, body)
		return partError(err)
	}
	ctx, abort := context.WithCancel(x.r.Context())
	defer abort()
	path := persistence.ImportPartPath(grant.ID, grant.Number)
	stored, err := s.cfg.Blobs.Create(ctx, s.cfg.Blobs.NewFileStorageType(), path)
	if err != nil {
		return err
	}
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
	return protocol.BadRequest(fmt.Sprintf("Part %d must have %d bytes", grant.Number, grant.Size))
}

// partError translates an error of storeImportPart for the client. It returns nil if err is nil.
func partError(err error) error {
	switch {
	case err == nil:
		return nil
	case errors.Is(err, errBudget):
		return protocol.ErrTooLarge
	}
	if err = receiveError(err); errors.Is(err, syscall.ENOSPC) {
		return errStorageFull
	}
	return err
}
