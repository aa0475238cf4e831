package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

const categoryColumns = `k.id, k.name, k.community_id, k.created_at, k.position, k.preset`

var (
	selectCategories = query(`
		SELECT ` + categoryColumns + ` FROM category k WHERE k.community_id = $1 ORDER BY k.position, k.created_at, k.id`)

	upsertCategory = query(`
		INSERT INTO category (id, name, community_id, created_at, position, preset) VALUES ($1, $2, $3, $4, $5, $6)
		ON CONFLICT (id) DO UPDATE SET name = $2, position = $5`)

	deleteCategory = query(`DELETE FROM category WHERE id = $1`)

	moveChannels = query(`
		UPDATE channel c SET position = n.position, category_id = n.category_id, permissions_synced = n.synced, name = n.name
		FROM unnest($1::uuid[], $2::integer[], $3::uuid[], $4::boolean[], $5::text[]) AS n (id, position, category_id, synced, name) WHERE c.id = n.id`)
)

// LayoutChange is a change of a community's categories, and of the places and permissions of its channels.
type LayoutChange struct {
	Categories []protocol.Category // new, renamed or moved
	Moved      []protocol.Channel  // with a new position or category
	Deleted    *protocol.Category
	Trash      *TrashItemRow // keeps Deleted restorable
	Overrides  []OverrideChange
	Privacy    []PrivacyChange
	Lost       *LostSight // by Overrides and Privacy
}

// ChangeLayout stores a change in one transaction.
func (db *DB) ChangeLayout(ctx context.Context, lease Lease, change LayoutChange) error {
	b := &pgx.Batch{}
	queueLayoutChange(b, change)
	return db.fencedBatch(ctx, lease, "change layout", b)
}

func queueLayoutChange(b *pgx.Batch, change LayoutChange) {
	if change.Trash != nil {
		queueTrashObject(b, change.Trash)
	}
	for _, k := range change.Categories {
		b.Queue(upsertCategory, k.ID, k.Name, k.CommunityID, k.CreatedAt, k.Position, k.Preset)
	}
	if n := len(change.Moved); n > 0 {
		ids, positions, categories, synced := make([]protocol.ChannelID, n), make([]int, n), make([]*protocol.CategoryID, n), make([]bool, n)
		names := make([]string, n)
		for i, c := range change.Moved {
			ids[i], positions[i], categories[i], synced[i], names[i] = c.ID, c.Position, c.CategoryID, c.PermissionsSynced, c.Name
		}
		b.Queue(moveChannels, ids, positions, categories, synced, names)
	}
	change.Lost.queue(b)
	queuePrivacy := func(isPrivate bool) {
		for _, p := range change.Privacy {
			if p.Channel.IsPrivate == isPrivate {
				p.queue(b)
			}
		}
	}
	queuePrivacy(true) // in this order, triggers never see a channel open that is hidden before and after
	for _, overrides := range change.Overrides {
		queueOverrides(b, overrides, change.Lost != nil)
	}
	queuePrivacy(false)
	if change.Deleted != nil {
		b.Queue(deleteCategory, change.Deleted.ID)
	}
}
