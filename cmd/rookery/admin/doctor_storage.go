package admin

import (
	"context"
	"encoding/json"
	"strings"

	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/protocol"
)

// StorageFailed begins the storage problem of a node that can't use its storage at all.
const StorageFailed = "its storage failed: "

// StorageAdvice returns what to do about a node's storage problem, which nodes exchange as text.
func StorageAdvice(problem string) string {
	switch {
	case strings.Contains(problem, blob.PathStyleHint):
		return "add use_path_style=true to --blob-url if the store is self-hosted; otherwise check the URL and the credentials"
	case strings.HasPrefix(problem, StorageFailed):
		return "check that the directory or bucket exists, that the node can reach it, and that it may read and write there"
	default:
		return "give all nodes the same --files and --blob-url, and check that the files are there"
	}
}

func (c *client) examineStorage(ctx context.Context) (health protocol.StorageHealth) {
	if reply, err := c.send(ctx, "POST", storagePath, nil); err != nil || json.Unmarshal(reply, &health) != nil {
		health.Ownership = protocol.OwnershipUnknown
	}
	return health
}

// checkStorage reports what the running nodes have found out about their storage of uploaded files.
func (e *examination) checkStorage(context.Context) {
	const subject = "storage"
	isHealthy := len(e.nodes) > 0
	for i := range e.nodes {
		if n := &e.nodes[i]; n.StorageProblem != "" {
			isHealthy = false
			e.problem(subject, StorageAdvice(n.StorageProblem),
				"node %s can't serve all files: %s", nodeLabel(e.nodes, n), n.StorageProblem)
		}
	}
	if isHealthy {
		e.ok(subject, "no node reports a problem with uploaded files")
	}
}

// checkStorageOwner reports what keeps the running server from deleting files.
func (e *examination) checkStorageOwner(context.Context) {
	const subject = "storage owner"
	if e.server == nil {
		e.note(subject, "run doctor again while the server is running", "not checked")
		return
	}
	health := e.storage
	switch health.Ownership {
	case protocol.OwnershipOwn:
		e.ok(subject, "the file storage belongs to this database")
	case protocol.OwnershipForeign:
		e.problem(subject, "check --data and --database-url; if this server replaces the other one, run rookery storage claim",
			"the file storage belongs to another database, so this server deletes no files")
	case protocol.OwnershipCopy: // checkBackups reports it
	case protocol.OwnershipPending:
		e.note(subject, "after a failover, this ends within 30 minutes",
			"Postgres has a new address, so this server deletes no files while the old one may still use the storage")
	default:
		e.note(subject, "see the server's log", "the server can't tell which database owns the file storage")
	}
	if health.KeptOrphans > 0 {
		e.problem("orphans", "if no newer or other database needs them, run rookery storage delete-orphans",
			"the storage has %s that this database doesn't know, so the server deletes no orphans", pluralize(health.KeptOrphans, "file"))
	}
}
