package importdb

import (
	"context"
	"fmt"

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

	// recordTexts records that the run $1 has replaced texts. It also sets extra ($3), such as embeds, which users cannot edit.
	recordTexts = query(`
		WITH edited AS (
			UPDATE message m SET extra = e.extra FROM unnest($2::uuid[], $3::json[]) AS e (id, extra) WHERE m.id = e.id RETURNING m.id, m.edited_at
		)
		INSERT INTO import_row (kind, id, run_id, foreign_id) SELECT '` + importedText + `', id, $1::integer, edited_at::text FROM edited
		ON CONFLICT (kind, id) DO UPDATE SET run_id = excluded.run_id, foreign_id = excluded.foreign_id`)
)

// updateEdited replaces the texts of messages that were edited on the other server since they were imported.
// It takes the leases of their places, so that no actor keeps an old text in memory. The map leases gets the new leases.
func (i *Import) updateEdited(ctx context.Context, tx pgx.Tx, messages []*Message, leases map[protocol.Place]persistence.Lease) error {
	var edited []*Message
	for _, m := range messages {
		hasPlace := (m.ChannelID == nil) != (m.DirectMessageGroupID == nil) // a channel or a group, not both
		storedBeforeThisRun := m.Outcome == Known
		if storedBeforeThisRun && m.EditedAt != nil && m.DeletedAt == nil && hasPlace {
			edited = append(edited, m)
		}
	}
	outdated, err := i.findOutdated(ctx, tx, edited)
	if err != nil || len(outdated) == 0 {
		return err
	}
	if err := i.takeLeases(ctx, tx, outdated, leases); err != nil {
		return err
	}
	outdated, err = i.findOutdated(ctx, tx, outdated) // again, because users could edit them until the leases were taken
	if err != nil || len(outdated) == 0 {
		return err
	}
	rows, ids, extras := make([]persistence.Row, len(outdated)), make([]protocol.MessageID, len(outdated)), make([][]byte, len(outdated))
	for n, m := range outdated {
		rows[n] = &persistence.EditRow{ID: m.ID, EditedAt: *m.EditedAt, SearchText: m.SearchText, Spans: m.Spans}
		ids[n], extras[n] = m.ID, (&persistence.MessageRow{Message: &m.Message}).ExtraJSON()
		m.Outcome = Added
		m.recordChange("it was edited on the other server since the last import: its text is replaced") // for the report
	}
	b := &pgx.Batch{}
	update := rows[0].Statement()
	b.Queue(update.SQL, update.Args(rows)...)
	b.Queue(recordTexts, i.run, ids, extras)
	if err := tx.SendBatch(ctx, b).Close(); err != nil {
		return fmt.Errorf("replace texts of messages: %w", err)
	}
	return nil
}

// findOutdated returns the messages whose texts must be replaced, and sets the outcomes of the others.
func (i *Import) findOutdated(ctx context.Context, tx pgx.Tx, messages []*Message) (outdated []*Message, err error) {
	ids, editedAt := make([]protocol.MessageID, len(messages)), make([]*protocol.Instant, len(messages))
	for n, m := range messages {
		ids[n], editedAt[n] = m.ID, m.EditedAt
	}
	states, err := persistence.Collect(ctx, tx, pgx.RowTo[int], selectTextState, i.run, ids, editedAt)
	if err != nil {
		return nil, fmt.Errorf("look for edited messages: %w", err)
	}
	for n, m := range messages {
		if state := Outcome(states[n]); state == Added {
			outdated = append(outdated, m)
		} else {
			m.Outcome = state
		}
	}
	return outdated, nil
}
