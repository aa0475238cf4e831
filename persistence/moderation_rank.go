package persistence

import (
	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// RankLimit keeps a moderator from lifting or replacing the sanction of a user who had one of some roles when it was imposed.
// The zero value allows everything.
type RankLimit struct {
	Roles []protocol.RoleID
	Err   error
}

// These statements take RankLimit.Roles as $1, and tell whether a sanction is beyond that limit.
var (
	selectBanHasRank     = sanctionHasRank("community_ban", isCurrentBan+` AND b.community_id = $3 AND b.user_id = $4`)
	selectTimeoutHasRank = sanctionHasRank("community_timeout", `b.expires_at > $2 AND b.community_id = $3 AND b.user_id = $4`)
	selectWarningHasRank = sanctionHasRank("audit_entry", `b.id = $2 AND b.community_id = $3 AND b.user_id = $4`)

	selectTrashedBanHasRank = sanctionHasRank("community_ban", isCurrentBan+` AND b.community_id = $3
		AND b.user_id = ANY (ARRAY (SELECT user_id FROM trash_row WHERE item_id = $4 AND source = 'member'))`)
)

func sanctionHasRank(table, condition string) string {
	return query(`SELECT EXISTS (SELECT FROM ` + table + ` b WHERE b.user_role_ids && $1::uuid[] AND ` + condition + `)`)
}

// batch returns a new batch, which begins with the check. args are $2 and up.
func (l RankLimit) batch(selectHasRank string, args ...any) *pgx.Batch {
	b := &pgx.Batch{}
	if len(l.Roles) > 0 {
		queueRefusal(b, l.Err, selectHasRank, append([]any{l.Roles}, args...)...)
	}
	return b
}

// queueRefusal is refuseIf for a batch.
func queueRefusal(b *pgx.Batch, errTrue error, sql string, args ...any) {
	b.Queue(sql, args...).QueryRow(func(row pgx.Row) error {
		var isTrue bool
		if err := row.Scan(&isTrue); err != nil || !isTrue {
			return err
		}
		return errTrue
	})
}
