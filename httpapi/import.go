package httpapi

import (
	"cmp"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

// appendToImport receives a part of an exported archive, which an instance owner uploads in order to import it. It
// returns the state of the import.
func (s *Server) appendToImport(x *exchange) (state any, err error) {
	ctx, db := x.r.Context(), s.cfg.DB
	grant, err := performAs[protocol.PartGrant](x, &protocol.ImportAppend.Operation)
	if err != nil {
		return nil, err
	}
	task, err := importdb.FindTask(ctx, db, grant.Key)
	if err != nil {
		return nil, err
	}
	record := func(part persistence.Part) (bool, error) { return importdb.AppendToTask(ctx, db, task.ID, part) }
	if err := s.appendPart(x, partialFile{task.FileSize, task.ReceivedBytes, record}, grant.Offset); err != nil {
		return nil, err
	}
	return importdb.FindTask(ctx, db, task.ID)
}

// receiveImportPart is like appendToImport, for a numbered part. Programs for earlier releases send these.
func (s *Server) receiveImportPart(x *exchange) (state any, err error) {
	// The operation ImportPart checks that the caller may upload. It sets grant.Size to 0 if this is not the next part.
	grant, err := performAs[protocol.ImportPartGrant](x, &protocol.ImportPart.Operation)
	if err != nil {
		return nil, err
	}
	if isNextPart := grant.Size != 0; !isNextPart {
		if err := s.skipPart(x); err != nil {
			return nil, err
		}
		return importdb.FindTask(x.r.Context(), s.cfg.DB, grant.ID) // the unchanged state
	}
	if err := s.cfg.Blobs.CheckRoom(s.cfg.Blobs.NewFileStorageType(), grant.Size); err != nil {
		return nil, cmp.Or(s.skipPart(x), err)
	}
	if _, err := s.storePart(x, blob.ImportPartPath(grant.ID, grant.Number), grant.Size, grant.Size); err != nil {
		return nil, err
	}
	return importdb.CountPart(x.r.Context(), s.cfg.DB, grant.ID, grant.Number) // records the part and returns the new state
}
