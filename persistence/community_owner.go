package persistence

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// ErrCannotOwnCommunity refuses an owner who couldn't log in and act as one.
var ErrCannotOwnCommunity = protocol.Conflict(protocol.ReasonCannotOwnCommunity,
	"The owner must be a person who can log in and has accepted the community's rules")

var errDeleteCommunityOwner = protocol.Forbidden(protocol.ReasonTargetIsOwner, "Only an instance owner can delete the owner of a community")

var (
	selectIsCommunityOwner = query(`
		SELECT EXISTS (SELECT FROM community c WHERE c.owner_id = $1 AND ` + isLiveOrTrashed + ` AND NOT c.removed_by_server)`)

	selectIsOwnerOf = query(`SELECT EXISTS (SELECT FROM community WHERE id = $1 AND owner_id = $2)`)

	selectCommunitiesOfActiveOwner = query(`
		SELECT c.id, c.name FROM community c JOIN app_user u ON u.id = c.owner_id AND NOT u.banned
		WHERE u.id = $1 AND ` + isLiveOrTrashed + ` AND NOT c.removed_by_server`)

	updateCommunityOwner = query(`
		UPDATE community SET owner_id = u.id FROM app_user u
		WHERE community.id = $1 AND u.id = $2 AND NOT (u.banned OR u.placeholder OR u.bot)`)

	ensureAssignment = query(insertAssignment + ` ON CONFLICT DO NOTHING`)
)

// SetCommunityOwner makes a member the owner, and assigns them the role admin.
func (db *DB) SetCommunityOwner(ctx context.Context, lease Lease, community protocol.CommunityID, user protocol.UserID,
	admin protocol.RoleID) error {
	return db.fencedTx(ctx, lease, "set the owner of a community", func(tx pgx.Tx) error {
		if err := execExpectingChange(ctx, tx, ErrCannotOwnCommunity, updateCommunityOwner, community, user); err != nil {
			return err
		}
		_, err := tx.Exec(ctx, ensureAssignment, protocol.NewRandomID[protocol.AnyID](), user, community, admin)
		return err
	})
}

// recordOwnerLoss must run before a user is banned or deleted. It writes to the audit logs of the communities that they own, and
// returns their names for emailOwnerLoss. No one succeeds the owner, because an owner can delete things permanently.
func recordOwnerLoss(ctx context.Context, tx pgx.Tx, user protocol.UserID) ([]string, error) {
	names, err := CollectMap[protocol.CommunityID, string](ctx, tx, selectCommunitiesOfActiveOwner, user)
	if err != nil {
		return nil, err
	}
	var records []*protocol.AuditRecord
	for id := range names {
		records = append(records, &protocol.AuditRecord{
			Kind: protocol.AuditOwnerLost, Source: protocol.AuditByServer, Community: id, User: user,
		})
	}
	return slices.Sorted(maps.Values(names)), storeAudit(ctx, tx, records...)
}

func (db *DB) emailOwnerLoss(ctx context.Context, communities []string) {
	const maxNames = 10
	if len(communities) == 0 {
		return
	}
	if err := db.EmailOwners(ctx, EmailOwnerLost, strings.Join(communities[:min(len(communities), maxNames)], ", ")); err != nil {
		db.log.Warn("the server's owners get no email about a community without an owner", "error", err)
	}
}
