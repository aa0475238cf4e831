package importdb

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// At most origins, a member of a private channel also needs the permission to read it. So an import lists members as
// rules.ListedByRoles, which gives nothing by itself. Once roles and overrides are stored, those who can read become rules.Listed.

var (
	// settleLists covers the entries of the run $1, and those that imports have made in the community $2. With $3, the overrides of
	// private channels don't count. With $4, it also covers the entries of earlier runs from the same origin.
	settleLists = query(`
		UPDATE channel_membership cm SET follows_roles = NOT cm.follows_roles FROM channel c
		WHERE c.id = cm.channel_id AND cm.id IN (
			SELECT id FROM import_row WHERE kind = 'channel_membership' AND run_id IN (
				SELECT other.id FROM import_run own JOIN import_run other USING (origin) WHERE own.id = $1 AND (other.id = $1 OR $4))
			UNION ALL SELECT m.id FROM channel k JOIN channel_membership m ON m.channel_id = k.id AND m.added_by IS NULL
			WHERE k.community_id = $2 AND EXISTS (SELECT FROM channel_membership other
				WHERE other.channel_id = k.id AND ` + persistence.IsImported("channel_membership", "other.id") + `)
		) AND cm.follows_roles = ` + persistence.ReadsByRoles("cm.user_id", `c.view_overridden AND NOT ($3 AND `+isGated+`)`))

	openToAllowedRoles = query(`UPDATE channel c SET open_roles = (` + allowedRoles + `) WHERE c.id = $1`)

	// dropStaleOpenRoles leaves only the roles to which the channel $1 is open now.
	dropStaleOpenRoles = query(`
		UPDATE channel c SET open_roles = (` + allowedRoles + ` AND o.role_id = ANY (c.open_roles))
		WHERE c.id = $1 AND c.open_roles IS NOT NULL`)
)

// isGated is an SQL condition: the channel c is private.
const isGated = `(c.is_private AND NOT c.private_by_override)`

// allowedRoles is a query: the roles whose override o allows them to see the private channel c, or null.
const allowedRoles = `SELECT array_agg(o.role_id ORDER BY o.role_id) FROM permission_override o
	WHERE o.channel_id = c.id AND o.role_id IS NOT NULL AND 'READ_CHANNEL' = ANY (o.allow) AND ` + isGated

// Lists says how to complete the lists of private channels.
type Lists struct {
	Mirrored        protocol.CommunityID // its permissions may have changed, so the entries of earlier imports are checked again
	DespiteOverride bool                 // at the origin, no override hides a private channel from a member on its list
	OfAllRuns       bool                 // like Mirrored, for all entries from the origin
}

// SettleLists decides for each member whom this run has listed whether their roles still matter.
func (i *Import) SettleLists(ctx context.Context, tx pgx.Tx, l Lists) error {
	_, err := tx.Exec(ctx, settleLists, i.run, l.Mirrored, l.DespiteOverride, l.OfAllRuns)
	return persistence.TranslateError(err, "check the members of private channels")
}

// OpenToAllowedRoles opens a private channel to the roles that its overrides allow to see it.
func (i *Import) OpenToAllowedRoles(ctx context.Context, tx pgx.Tx, channel protocol.ChannelID) error {
	_, err := tx.Exec(ctx, openToAllowedRoles, channel)
	return persistence.TranslateError(err, "open a private channel to roles")
}
