package service

import (
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	atEdge(protocol.ImportList, (*Service).listImports)
	atEdge(protocol.ImportCreate, (*Service).createImport)
	atEdge(protocol.ImportSemaphore, (*Service).createSemaphoreImport)
	atEdge(protocol.ImportAppend, (*Service).authorizeImportAppend)
	atEdge(protocol.ImportPart, (*Service).authorizeImportPart)
	atEdge(protocol.ImportStart, (*Service).startImport)
	atEdge(protocol.ImportDelete, (*Service).deleteImport)
}

func (s *Service) listImports(c command[protocol.None]) ([]protocol.Import, error) {
	return importdb.Tasks(c, s.cfg.DB)
}

func (s *Service) createImport(c command[protocol.CreateImport]) (protocol.Import, error) {
	return importdb.CreateTask(c, s.cfg.DB, protocol.NewID[protocol.AnyID](), c.Req)
}

func (s *Service) createSemaphoreImport(c command[protocol.CreateSemaphoreImport]) (protocol.Import, error) {
	dbAddressAndName, err := s.cfg.CheckSemaphore(c, c.Req.DatabaseURL) // tests the URL; the result has no password
	if err != nil {
		return protocol.Import{}, err
	}
	return importdb.CreateSemaphoreTask(c, s.cfg.DB, protocol.NewID[protocol.AnyID](), c.Req, dbAddressAndName)
}

func (s *Service) startImport(c command[protocol.StartImport]) (protocol.Import, error) {
	if c.Req.DatabaseURL != "" { // a retry needs the URL again, because a failed import does not keep it
		if _, err := s.cfg.CheckSemaphore(c, c.Req.DatabaseURL); err != nil {
			return protocol.Import{}, err
		}
	}
	hasFreshLogin, err := s.cfg.DB.MayActIrreversibly(c, c.Caller, now())
	if err != nil {
		return protocol.Import{}, err
	}
	return importdb.StartTask(c, s.cfg.DB, c.Req, !hasFreshLogin /* keeps messages */)
}

func (s *Service) deleteImport(c command[protocol.DeleteImport]) (protocol.Success, error) {
	return protocol.Success{Success: true}, importdb.DeleteTask(c, s.cfg.DB, c.Req.ID)
}

func (*Service) authorizeImportAppend(c command[protocol.AppendToImport]) (protocol.PartGrant, error) {
	return protocol.PartGrant{Key: c.Req.ID, Offset: c.Req.Offset}, nil
}

// authorizeImportPart returns the size in bytes that an uploaded part of a file must have; the HTTP server then stores
// the part. If this is not the part that the import expects next, the size is 0 and the HTTP server ignores the part.
func (s *Service) authorizeImportPart(c command[protocol.SendImportPart]) (protocol.ImportPartGrant, error) {
	grant := protocol.ImportPartGrant{ID: c.Req.ID, Number: c.Req.Number}
	i, err := importdb.FindTask(c, s.cfg.DB, c.Req.ID)
	if err == nil && i.State == protocol.ImportUploading && c.Req.Number == i.ReceivedParts { // parts are numbered from 0
		remainingBytes := i.FileSize - int64(c.Req.Number)*protocol.ImportPartSize
		grant.Size = min(protocol.ImportPartSize, remainingBytes)
	}
	return grant, err
}
