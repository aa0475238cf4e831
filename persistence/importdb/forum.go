package importdb

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// importedForum is the kind of an import_row that says: a run has made this channel a forum.
const importedForum = "forum of a channel"

// newForum is an SQL expression: the settings of an imported forum. Exports have none.
const newForum = `'{"guidelines": "", "tags": [], "tagRequired": false, "defaultSort": "` + protocol.SortByActivity + `"}'::jsonb`

// hasOrdinaryMessage is an SQL condition: the channel c has a message that a forum would not list.
const hasOrdinaryMessage = `EXISTS (
	SELECT FROM message m WHERE m.channel_id = c.id AND m.parent_message_id IS NULL AND m.deleted_at IS NULL AND m.extra -> 'thread' IS NULL)`

// mayChangeKind is an SQL condition: the name of the channel c is free among both the text channels and the forums of its category.
const mayChangeKind = `NOT EXISTS (SELECT FROM channel o WHERE o.community_id = c.community_id AND o.name = c.name AND o.id <> c.id
	AND o.category_id IS NOT DISTINCT FROM c.category_id AND o.type = c.type AND o.deleted_at IS NULL)`

var (
	// makeForums returns a ForumResult for those of the imported channels $2 that have never been a forum.
	makeForums = query(`
		WITH candidate AS (
			SELECT c.id, c.name, NOT ` + hasOrdinaryMessage + ` AS has_only_posts FROM channel c
			WHERE c.id = ANY ($2) AND c.type = 'TEXT' AND c.forum IS NULL AND c.deleted_at IS NULL AND ` + persistence.IsImported("channel", "c.id") + `
				AND NOT EXISTS (SELECT FROM import_row r WHERE r.kind = '` + importedForum + `' AND r.id = c.id) AND ` + mayChangeKind + `
		), changed AS (
			UPDATE channel c SET forum = ` + newForum + ` FROM candidate WHERE c.id = candidate.id AND has_only_posts RETURNING c.id
		), recorded AS (
			INSERT INTO import_row (kind, id, run_id) SELECT '` + importedForum + `', id, $1::integer FROM changed
		)
		SELECT name, has_only_posts FROM candidate ORDER BY name COLLATE "C"`)

	revertForums = query(`
		UPDATE channel c SET forum = NULL FROM import_row r
		WHERE r.kind = '` + importedForum + `' AND r.id = c.id AND c.forum = ` + newForum + ` AND ` + hasOrdinaryMessage + `
			AND c.id = ANY ($1) AND ` + mayChangeKind + ` RETURNING c.name`)
)

// ForumResult is what MakeForums has done with a channel.
type ForumResult struct {
	Name    string
	IsForum bool // false: it has messages that are no posts
}

// MakeForums turns imported channels into forums, each at most once. Call it after their messages are stored.
func (i *Import) MakeForums(ctx context.Context, tx pgx.Tx, ids []protocol.ChannelID) ([]ForumResult, error) {
	list, err := persistence.Collect(ctx, tx, pgx.RowToStructByPos[ForumResult], makeForums, i.run, ids)
	return list, persistence.TranslateError(err, "create forums")
}

// RevertForums undoes MakeForums for those of the channels that have ordinary messages by now, unless somebody has changed
// the forum's settings. It returns their names.
func (i *Import) RevertForums(ctx context.Context, tx pgx.Tx, ids []protocol.ChannelID) ([]string, error) {
	names, err := persistence.Collect(ctx, tx, pgx.RowTo[string], revertForums, ids)
	return names, persistence.TranslateError(err, "turn forums into text channels")
}
