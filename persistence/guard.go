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
		b := &pgx.Batch{}
		queueGuards(b, community, g)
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
