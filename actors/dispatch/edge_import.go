package dispatch

import "github.com/rookery-chat/rookery/protocol"

// addImportOperations registers the operations with which instance owners import from other chat servers, such as Semaphore.
func (d *Dispatcher) addImportOperations() {
	db := d.cfg.DB
	addEdgeOperation(d, protocol.ImportList, func(c command[protocol.None]) ([]protocol.Import, error) { return db.Imports(c) })
	addEdgeOperation(d, protocol.ImportCreate, func(c command[protocol.CreateImport]) (protocol.Import, error) {
		return db.CreateImport(c, protocol.NewID[protocol.AnyID](), c.Req)
	})
	addEdgeOperation(d, protocol.ImportSemaphore, func(c command[protocol.CreateSemaphoreImport]) (protocol.Import, error) {
		dbAddressAndName, err := d.cfg.CheckSemaphore(c, c.Req.DatabaseURL) // tests the URL; the result has no password
		if err != nil {
			return protocol.Import{}, err
		}
		return db.CreateSemaphoreImport(c, protocol.NewID[protocol.AnyID](), c.Req, dbAddressAndName)
	})
	addEdgeOperation(d, protocol.ImportPart, d.authorizeImportPart)
	addEdgeOperation(d, protocol.ImportStart, func(c command[protocol.StartImport]) (protocol.Import, error) {
		if c.Req.DatabaseURL != "" { // a retry needs the URL again, because a failed import does not keep it
			if _, err := d.cfg.CheckSemaphore(c, c.Req.DatabaseURL); err != nil {
				return protocol.Import{}, err
			}
		}
		return db.StartImportTask(c, c.Req)
	})
	addEdgeOperation(d, protocol.ImportDelete, func(c command[protocol.DeleteImport]) (protocol.Success, error) {
		return protocol.Success{Success: true}, db.DeleteImport(c, c.Req.ID)
	})
}

// authorizeImportPart returns the size in bytes that an uploaded part of a file must have; the HTTP server then stores
// the part. If this is not the part that the import expects next, the size is 0 and the HTTP server ignores the part.
func (d *Dispatcher) authorizeImportPart(c command[protocol.SendImportPart]) (protocol.ImportPartGrant, error) {
	grant := protocol.ImportPartGrant{ID: c.Req.ID, Number: c.Req.Number}
	i, err := d.cfg.DB.FindImport(c, c.Req.ID)
	if err == nil && i.State == protocol.ImportUploading && c.Req.Number == i.ReceivedParts { // parts are numbered from 0
		remainingBytes := i.FileSize - int64(c.Req.Number)*protocol.ImportPartSize
		grant.Size = min(protocol.ImportPartSize, remainingBytes)
	}
	return grant, err
}
