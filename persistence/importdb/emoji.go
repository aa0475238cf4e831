package importdb

import (
	"context"
	"fmt"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Emoji need their pictures. Until an import brings the picture, an emoji is refused, and messages show its name.
var Emoji = newCheckedTable("custom_emoji", freeName("_", protocol.MaxEmojiName), []rowCheck{
	atMost(protocol.MaxEmoji, "custom_emoji", "its community has too many", "community_id"),
	hasCommunityFile(protocol.FileEmoji, "its image is missing or not valid"),
}, column("name", "text"), reference("community_id", "community", mustExist), reference("file_id", "file", mustBeImported),
	reference("created_by", "app_user", mayBeMissing), column("created_at", "timestamptz"))

// hasCommunityFile demands that a row's file has content and the resource type, and belongs to the row's community.
func hasCommunityFile(resourceType, reason string) rowCheck {
	return rowCheck{`EXISTS (SELECT FROM file f WHERE f.id = i.file_id AND f.resource_type = '` + resourceType + `'
		AND f.community_id = i.community_id AND f.size > 0 AND f.deleted_at IS NULL)`, reason}
}

var (
	selectEmojiNames = query(`SELECT e.id, e.name FROM import_row r JOIN custom_emoji e ON e.id = r.id WHERE r.kind = 'custom_emoji'`)

	// replaceNamedReactions gives the imported reactions $1 the custom emoji $2 if they have only a name, such as :party:.
	// Users who have joined such a reaction here move with it, so that it remains one.
	replaceNamedReactions = query(`
		WITH named AS (
			SELECT DISTINCT ON (o.message_id, u.emoji) o.message_id, o.emoji AS name, u.emoji
			FROM unnest($1::text[], $2::text[]) AS u (id, emoji) JOIN message_reaction o ON o.id = u.id::uuid
			WHERE o.emoji LIKE ':%:' AND ` + persistence.IsImported("message_reaction", "o.id") + `
		)
		UPDATE message_reaction t SET emoji = named.emoji FROM named
		WHERE t.message_id = named.message_id AND t.emoji = named.name AND NOT EXISTS (
			SELECT FROM message_reaction o WHERE o.message_id = t.message_id AND o.user_id = t.user_id AND o.emoji = named.emoji)`)
)

// EmojiNames returns the current names of all imported emoji.
func (i *Import) EmojiNames(ctx context.Context) (map[protocol.AnyID]string, error) {
	names, err := persistence.CollectMap[protocol.AnyID, string](ctx, i.conn, selectEmojiNames)
	return names, persistence.TranslateError(err, "read imported emoji")
}

// completeReactions gives their custom emoji to the reactions that an earlier import has stored without them.
func completeReactions(ctx context.Context, tx pgx.Tx, rows []*Row) error {
	emoji := Reactions.index("emoji")
	var custom []*Row
	for _, r := range rows {
		if _, isCustom := protocol.ParseCustomReaction(protocol.ValueOr(r.Values[emoji], "")); isCustom && r.Outcome == Known {
			custom = append(custom, r)
		}
	}
	if len(custom) == 0 {
		return nil
	}
	if _, err := tx.Exec(ctx, replaceNamedReactions, valuesOf(custom, 0 /* ID */), valuesOf(custom, emoji)); err != nil {
		return fmt.Errorf("add custom emoji to reactions: %w", err)
	}
	return nil
}
