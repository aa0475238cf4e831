package importdb

import (
	"context"
	"fmt"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// importedText is the kind of an import_row that says: a run has replaced this message's text. The row's foreign_id is
// not an ID here, but the time of the edit that the run has copied.
const importedText = "text of a message"

var (
	// selectTextState returns an Outcome for each message $2 that was edited on the other server at the time $3.
	//   - 2 (Counted): this run, $1, has already replaced the text.
	//   - 1 (Added): replace the text, because it is older and nobody has deleted or edited the message here.
	//   - 3 (Known): keep the text.
	// Example: the run that stored the text started at 10:00. Then m.edited_at 09:00 was imported, and 10:05 is an edit
	// made here. But if replaced.foreign_id is 10:05 too, the run copied that edit from the other server while it ran.
	selectTextState = query(`
		SELECT CASE WHEN replaced.run_id = $1 THEN 2 WHEN EXISTS (
			SELECT FROM message m JOIN import_run run ON run.id = coalesce(replaced.run_id, imported.run_id)
			WHERE m.id = theirs.id AND m.deleted_at IS NULL AND (m.edited_at IS NULL OR (m.edited_at < theirs.edited_at
				AND (m.edited_at <= run.started_at OR m.edited_at = replaced.foreign_id::timestamptz)))
		) THEN 1 ELSE 3 END
		FROM unnest($2::uuid[], $3::timestamptz[]) WITH ORDINALITY AS theirs (id, edited_at, n)
		LEFT JOIN import_row imported ON imported.kind = 'message' AND imported.id = theirs.id
		LEFT JOIN import_row replaced ON replaced.kind = '` + importedText + `' AND replaced.id = theirs.id ORDER BY theirs.n`)

	// recordTexts records that the run $1 has replaced the texts of the messages $2.
	recordTexts = query(`
		INSERT INTO import_row (kind, id, run_id, foreign_id)
		SELECT '` + importedText + `', id, $1::integer, edited_at::text FROM message WHERE id = ANY ($2)
		ON CONFLICT (kind, id) DO UPDATE SET run_id = excluded.run_id, foreign_id = excluded.foreign_id`)
)

// findOutdated returns the IDs of the messages that were edited at the origin since they were imported, and not here. It sets
// the outcomes of the other edited messages.
func (i *Import) findOutdated(ctx context.Context, tx pgx.Tx, messages []*Message) (map[protocol.MessageID]bool, error) {
	edited := slices.DeleteFunc(slices.Clone(messages), func(m *Message) bool { return m.EditedAt == nil })
	ids, editedAt := make([]protocol.MessageID, len(edited)), make([]*protocol.Instant, len(edited))
	for n, m := range edited {
		ids[n], editedAt[n] = m.ID, m.EditedAt
	}
	states, err := persistence.Collect(ctx, tx, pgx.RowTo[int], selectTextState, i.run, ids, editedAt)
	if err != nil {
		return nil, fmt.Errorf("look for edited messages: %w", err)
	}
	outdated := map[protocol.MessageID]bool{}
	for n, m := range edited {
		if state := Outcome(states[n]); state == Added {
			outdated[m.ID] = true
		} else {
			m.Outcome = state
		}
	}
	return outdated, nil
}
