package importdb

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	updatePositions = query(`UPDATE role r SET position = p.position FROM unnest($1::uuid[], $2::integer[]) AS p (id, position) WHERE r.id = p.id`)

	selectOverrideTargets = query(`
		SELECT r.id, r.self_assignable FROM channel c JOIN role r ON r.community_id = c.community_id WHERE c.id = $1 AND r.id = ANY ($2)
		UNION ALL SELECT id, false FROM app_user WHERE id = ANY ($2)`)

	selectChannelOverrides = query(`SELECT '', role_id, user_id, allow, deny FROM permission_override WHERE channel_id = $1`)
)

// PlaceRoles stores the positions of roles.
func PlaceRoles(ctx context.Context, tx pgx.Tx, roles []protocol.Role) error {
	ids, positions := make([]protocol.RoleID, len(roles)), make([]int, len(roles))
	for n, r := range roles {
		ids[n], positions[n] = r.ID, r.Position
	}
	_, err := tx.Exec(ctx, updatePositions, ids, positions)
	return persistence.TranslateError(err, "store positions of roles")
}

// OverrideTargets returns those of the roles and users that can have an override in a channel: with true for a role that
// members can give themselves.
func (i *Import) OverrideTargets(ctx context.Context, tx pgx.Tx, channel protocol.ChannelID, ids []protocol.AnyID) (map[protocol.AnyID]bool, error) {
	targets, err := persistence.CollectMap[protocol.AnyID, bool](ctx, tx, selectOverrideTargets, channel, ids)
	return targets, persistence.TranslateError(err, "look for roles and users of overrides")
}

// Overrides returns the overrides of a channel, without their TargetType.
func (i *Import) Overrides(ctx context.Context, tx pgx.Tx, channel protocol.ChannelID) ([]protocol.Override, error) {
	list, err := persistence.Collect(ctx, tx, pgx.RowToStructByPos[protocol.Override], selectChannelOverrides, channel)
	return list, persistence.TranslateError(err, "read overrides")
}

// StoreOverrides gives a channel its overrides. The same transaction must have added the channel's row of Presets.
func (i *Import) StoreOverrides(ctx context.Context, tx pgx.Tx, change persistence.OverrideChange) error {
	b := &pgx.Batch{}
	persistence.QueueOverrides(b, change)
	return persistence.TranslateError(tx.SendBatch(ctx, b).Close(), "store overrides")
}
