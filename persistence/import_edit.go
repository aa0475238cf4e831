package persistence

import (
	"context"
	"fmt"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// importedText is the kind of the import_row that records a replaced text. Its foreign_id holds the copied edited_at.
const importedText = "text of a message"

var (
	// selectTextState returns an ImportOutcome for each message $2 that was edited on the other server at the time $3.
	//   - 2 (ImportCounted): this run, $1, has already replaced the text.
	//   - 1 (ImportAdded): replace the text, because it is older and nobody has deleted or edited the message here.
	//   - 3 (ImportKnown): keep the text.
	// An edit was made here if it is later than the start of the run that stored the text, unless that run has copied it:
	// a run that starts at 10:00 can copy an edit made on the other server at 10:05.
	selectTextState = query(`
		SELECT CASE WHEN replaced.run_id = $1 THEN 2 WHEN EXISTS (
			SELECT FROM message m JOIN import_run run ON run.id = coalesce(replaced.run_id, imported.run_id)
			WHERE m.id = theirs.id AND m.deleted_at IS NULL AND (m.edited_at IS NULL OR (m.edited_at < theirs.edited_at
				AND (m.edited_at <= run.started_at OR m.edited_at = replaced.foreign_id::timestamptz)))
		) THEN 1 ELSE 3 END
		FROM unnest($2::uuid[], $3::timestamptz[]) WITH ORDINALITY AS theirs (id, edited_at, n)
		LEFT JOIN import_row imported ON imported.kind = 'message' AND imported.id = theirs.id
		LEFT JOIN import_row replaced ON replaced.kind = '` + importedText + `' AND replaced.id = theirs.id ORDER BY theirs.n`)

	// recordTexts records that the run $1 has replaced texts. It also sets extra ($3), such as embeds, which users cannot edit.
	recordTexts = query(`
		WITH edited AS (
			UPDATE message m SET extra = e.extra FROM unnest($2::uuid[], $3::json[]) AS e (id, extra) WHERE m.id = e.id RETURNING m.id, m.edited_at
		)
		INSERT INTO import_row (kind, id, run_id, foreign_id) SELECT '` + importedText + `', id, $1::integer, edited_at::text FROM edited
		ON CONFLICT (kind, id) DO UPDATE SET run_id = excluded.run_id, foreign_id = excluded.foreign_id`)
)

// updateEdited replaces the texts of messages that were edited on the other server since they were imported.
// It takes the leases of their places, so that no actor keeps an old text in memory, and adds them to leases.
func (i *Import) updateEdited(ctx context.Context, tx pgx.Tx, messages []*ImportMessage, leases map[protocol.Place]Owner) error {
	var edited []*ImportMessage
	for _, m := range messages {
		hasPlace := (m.ChannelID == nil) != (m.DirectMessageGroupID == nil) // a channel or a group, not both
		storedBeforeThisRun := m.Outcome == ImportKnown
		if storedBeforeThisRun && m.EditedAt != nil && m.DeletedAt == nil && hasPlace {
			edited = append(edited, m)
		}
	}
	edited, err := i.findOutdated(ctx, tx, edited)
	if err != nil || len(edited) == 0 {
		return err
	}
	if err := i.takeLeases(ctx, tx, edited, leases); err != nil {
		return err
	}
	edited, err = i.findOutdated(ctx, tx, edited) // again, because users could edit them until the leases were taken
	if err != nil || len(edited) == 0 {
		return err
	}
	rows, ids, extras := make([]Row, len(edited)), make([]protocol.MessageID, len(edited)), make([][]byte, len(edited))
	for n, m := range edited {
		rows[n] = &EditRow{ID: m.ID, EditedAt: *m.EditedAt, SearchText: m.SearchText, Spans: m.Spans}
		ids[n], extras[n] = m.ID, (&MessageRow{Message: &m.Message}).extra()
		m.Outcome = ImportAdded
		m.recordChange("it was edited on the other server since the last import: its text is replaced") // for the report
	}
	b := &pgx.Batch{}
	b.Queue(updateMessages.SQL, updateMessages.Args(rows)...)
	b.Queue(recordTexts, i.run, ids, extras)
	if err := tx.SendBatch(ctx, b).Close(); err != nil {
		return fmt.Errorf("replace texts of messages: %w", err)
	}
	return nil
}

// findOutdated returns the messages whose texts must be replaced, and sets the outcomes of the others.
func (i *Import) findOutdated(ctx context.Context, tx pgx.Tx, messages []*ImportMessage) (outdated []*ImportMessage, err error) {
	ids, editedAt := make([]protocol.MessageID, len(messages)), make([]*protocol.Instant, len(messages))
	for n, m := range messages {
		ids[n], editedAt[n] = m.ID, m.EditedAt
	}
	states, err := collect(ctx, tx, pgx.RowTo[int], selectTextState, i.run, ids, editedAt)
	if err != nil {
		return nil, fmt.Errorf("look for edited messages: %w", err)
	}
	for n, m := range messages {
		if state := ImportOutcome(states[n]); state == ImportAdded {
			outdated = append(outdated, m)
		} else {
			m.Outcome = state
		}
	}
	return outdated, nil
}
