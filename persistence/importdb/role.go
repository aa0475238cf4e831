package importdb

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

var renameDefaultRole = query(`
	UPDATE role r SET name = $3 FROM community c
	WHERE c.id = $1 AND r.community_id = $1 AND r.name = $2 AND r.kind IS NOT NULL AND (r.kind <> 'MEMBER' OR c.from_discord)
		AND NOT EXISTS (SELECT FROM role o WHERE o.community_id = $1 AND o.name = $3)
		AND NOT EXISTS (SELECT FROM import_row i WHERE i.kind = 'role' AND i.id = $4)`)

// RenameDefaultRole frees a name for a role, unless an earlier import has given that role another one.
func RenameDefaultRole(ctx context.Context, tx pgx.Tx, community protocol.CommunityID, from, to string, role protocol.AnyID) error {
	_, err := tx.Exec(ctx, renameDefaultRole, community, from, to, role)
	return persistence.TranslateError(err, "rename default role")
}
