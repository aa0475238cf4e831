package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var updateAudience = query(`
	UPDATE community SET audience = replace($2, 'APPROVAL', 'OPEN'), approval_required = $2 = 'APPROVAL' WHERE id = $1`)

// Guards are changes to the protection of a community. What is zero stays as it is.
type Guards struct {
	Audience   string
	Protection *RaidProtection
	Rules      []protocol.AutoModRule // new or changed
}

// StoreGuards is one transaction.
func (db *DB) StoreGuards(ctx context.Context, lease Lease, community protocol.CommunityID, g Guards) error {
	return db.fencedTx(ctx, lease, "store guards", func(tx pgx.Tx) error {
		if err := auditRules(ctx, tx, community, g.Rules); err != nil {
			return err
		}
		b := &pgx.Batch{}
		queueGuards(b, community, Guards{Audience: g.Audience, Protection: g.Protection})
		return tx.SendBatch(ctx, b).Close()
	})
}

func queueGuards(b *pgx.Batch, community protocol.CommunityID, g Guards) {
	if g.Audience != "" {
		b.Queue(updateAudience, community, g.Audience)
	}
	if g.Protection != nil {
		b.Queue(putRaidProtection, g.Protection.args(community)...)
	}
	for _, rule := range g.Rules {
		b.Queue(putAutoModRule, rule.ID, community, rule.AutoModSettings)
	}
}

var selectHasRule = query(`SELECT EXISTS (SELECT FROM automod_rule WHERE id = $1)`)

// auditRules stores rules, each with an entry of its own in the audit log, so that it can be undone.
func auditRules(ctx context.Context, tx pgx.Tx, community protocol.CommunityID, rules []protocol.AutoModRule) error {
	for _, rule := range rules {
		var exists bool
		if err := tx.QueryRow(ctx, selectHasRule, rule.ID).Scan(&exists); err != nil {
			return err
		}
		r := &protocol.AuditRecord{Kind: protocol.AutoModCreate.Name, Subject: protocol.AuditAutoModRule, Community: community}
		r.Target = rule.ID
		if exists {
			r.Kind = protocol.AutoModUpdate.Name
		}
		r.Actor = protocol.ValueOr(AuditOf(ctx), protocol.AuditRecord{}).Actor
		err := audited(ctx, tx, r, func(tx pgx.Tx) error {
			_, err := tx.Exec(ctx, putAutoModRule, rule.ID, community, rule.AutoModSettings)
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}
