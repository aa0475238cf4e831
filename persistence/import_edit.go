package persistence

import (
	"context"
	"fmt"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// If a message was edited on the other server, an import replaces its text, unless the message was deleted or edited here.
// A message counts as edited here if its edited_at is later than the start of the run that stored its text. But a run that
// starts at 10:00 can copy an edit made on the other server at 10:05. So when a run replaces a text, it saves the copied
// edited_at in the column foreign_id of an import_row of the kind importedText. That edited_at does not count as an edit here.
const importedText = "text of a message"

var (
	// selectTextState returns an ImportOutcome for each message $2 that was edited on the other server at the time $3.
	// 1 (ImportAdded): replace the text. 2 (ImportCounted): this run, $1, has already replaced it. 3 (ImportKnown): keep it.
	// r is the import_row of the message, t that of its last replaced text, and s the run that stored the present text.
	selectTextState = query(`
		SELECT CASE WHEN t.run_id = $1 THEN 2 WHEN EXISTS (
			SELECT FROM message m JOIN import_run s ON s.id = coalesce(t.run_id, r.run_id)
			WHERE m.id = u.id AND m.deleted_at IS NULL AND (m.edited_at IS NULL OR m.edited_at < u.edited_at
				AND (m.edited_at <= s.started_at OR m.edited_at = t.foreign_id::timestamptz))
		) THEN 1 ELSE 3 END
		FROM unnest($2::uuid[], $3::timestamptz[]) WITH ORDINALITY AS u (id, edited_at, n)
		LEFT JOIN import_row r ON r.kind = 'message' AND r.id = u.id
		LEFT JOIN import_row t ON t.kind = '` + importedText + `' AND t.id = u.id ORDER BY u.n`)

	// recordTexts records that the run $1 has replaced texts. It also sets extra ($3), such as embeds, which users cannot edit.
	recordTexts = query(`
		WITH edited AS (
			UPDATE message m SET extra = e.extra FROM unnest($2::uuid[], $3::json[]) AS e (id, extra) WHERE m.id = e.id RETURNING m.id, m.edited_at
		)
		INSERT INTO import_row (kind, id, run_id, foreign_id) SELECT '` + importedText + `', id, $1::integer, edited_at::text FROM edited
		ON CONFLICT (kind, id) DO UPDATE SET run_id = excluded.run_id, foreign_id = excluded.foreign_id`)
)

// updateEdited replaces the texts of messages that were edited on the other server since they were imported.
func (i *Import) updateEdited(ctx context.Context, tx pgx.Tx, messages []*ImportMessage, leases map[protocol.Place]Owner) error {
	var edited []*ImportMessage
	for _, m := range messages {
		hasPlace := (m.ChannelID == nil) != (m.DirectMessageGroupID == nil) // takeLeases needs exactly one
		if m.Outcome == ImportKnown && m.EditedAt != nil && m.DeletedAt == nil && hasPlace {
			edited = append(edited, m) // ImportKnown means that the message was stored before this run
		}
	}
	edited, err := i.findOutdated(ctx, tx, edited)
	if err != nil || len(edited) == 0 {
		return err
	}
	if err := i.takeLeases(ctx, tx, edited, leases); err != nil { // from the actors, so that none keeps an old text in memory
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
