package importdb

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// AutoModRules must have passed automod.Validate.
var AutoModRules = newCheckedTable("automod_rule", nil,
	[]rowCheck{atMost(protocol.MaxAutoModRules, "automod_rule", "its community has too many", "community_id")},
	reference("community_id", "community", mustExist), column("settings", "jsonb"))

var updateAutoModRule = query(`UPDATE automod_rule SET settings = $2 WHERE id = $1`)

// AutoModSettings are those of a row of AutoModRules.
type AutoModSettings protocol.AutoModRule

// Store replaces the settings.
func (s AutoModSettings) Store(ctx context.Context, tx pgx.Tx) error {
	_, err := tx.Exec(ctx, updateAutoModRule, s.ID, s.AutoModSettings)
	return persistence.TranslateError(err, "store AutoMod rule")
}
