package dispatch

import (
	"context"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// runHandler calls the operation's Handler. If that makes the change, and not an actor, it also writes to the audit log.
func (c *call) runHandler(ctx context.Context, actorReply any) (any, error) {
	op := c.route.op
	var record *protocol.AuditRecord
	if actorOnlyGrants := op.ClientReply != nil; actorOnlyGrants || op.Home == protocol.KindEdge {
		record = op.AuditRecord(c.command.(protocol.AnyCommand), protocol.Origin{Kind: c.kind, ID: c.actorID})
	}
	if record == nil {
		return c.route.handler(ctx, c.command, actorReply)
	}
	reply, err := c.route.handler(persistence.WithAudit(ctx, record), c.command, actorReply)
	if err == nil && record.Subject == "" {
		c.storeUnlessStored(record)
	}
	return reply, err
}

// storeUnlessStored logs an operation that has no transaction, such as draining a node. It has happened by now, so
// neither a caller who hangs up may prevent the entry, nor may an error fail the request.
func (c *call) storeUnlessStored(record *protocol.AuditRecord) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(c.ctx), defaultDeadline)
	defer cancel()
	if err := c.d.cfg.DB.StoreAudit(ctx, record); err != nil {
		c.d.cfg.Log.Warn("the audit log may lack an entry", "op", record.Kind, "user", c.caller.UserID, "error", err)
	}
}
