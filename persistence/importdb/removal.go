package importdb

import (
	"context"
	"math"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// isListed is an SQL condition: the run $1 has seen the message m, or its thread.
func isListed(isThread string) string {
	return persistence.RowExists(`FROM import_listing l WHERE l.run_id = $1 AND l.id = m.id AND l.is_thread = ` + isThread)
}

var (
	insertListing = query(`
		INSERT INTO import_listing (run_id, id, is_thread)
		SELECT $1::integer, unnest($2::uuid[]), false UNION ALL SELECT $1, $3::uuid, true WHERE $3::uuid IS NOT NULL
		ON CONFLICT DO NOTHING`)

	// isUnlisted is an SQL condition: an earlier run from the same origin has stored the message m, no one has edited it
	// here (see selectTextState), and the run $1 hasn't seen it. An emptied message counts only if nothing needs it anymore.
	isUnlisted = `m.deleted_at IS NULL AND NOT ` + isListed("false") + ` AND ` + persistence.RowExists(`
		FROM import_row r JOIN import_run run ON run.id = r.run_id
		LEFT JOIN import_row replaced ON replaced.kind = '`+importedText+`' AND replaced.id = r.id
		WHERE r.kind = 'message' AND r.id = m.id AND run.id <> $1 AND run.origin = (SELECT origin FROM import_run WHERE id = $1)
			AND (m.edited_at IS NULL OR m.edited_at <= run.started_at OR m.edited_at = replaced.foreign_id::timestamptz)`) + `
		AND (m.extra -> 'thread' -> 'emptied' IS NULL OR NOT ` + hasThread + `)`

	hasThread = `(` + isListed("true") + ` OR ` + persistence.RowExists(`FROM message reply WHERE reply.parent_message_id = m.id`) + `)`

	selectUnlisted = query(`
		SELECT m.id, m.seq FROM message m WHERE m.channel_id = $2 AND m.seq < $3 AND ` + isUnlisted + ` ORDER BY m.seq DESC LIMIT $4`)

	// selectRemoved returns either the replies or the others among the messages $2.
	selectRemoved = query(`
		SELECT m.id, m.author_id, m.extra, ` + hasThread + ` FROM message m
		WHERE m.id = ANY ($2) AND (m.parent_message_id IS NOT NULL) = $3 AND ` + isUnlisted)

	// withdrawAnswers makes the posts unsolved whose accepted answers are among the messages $2, and are about to be removed.
	withdrawAnswers = query(`
		UPDATE message post SET extra = (post.extra::jsonb #- '{thread,answerId}' #- '{thread,solved}')::json FROM message m
		WHERE m.id = ANY ($2) AND post.id = m.parent_message_id AND post.extra #>> '{thread,answerId}' = m.id::text AND ` + isUnlisted)

	// finishStoredRun finishes the run $1 if it has completed its step $2, has nothing in the spool, and is no reread.
	finishStoredRun = query(`
		UPDATE import_run SET finished_at = now() WHERE id = $1
			AND EXISTS (SELECT FROM import_part WHERE run_id = $1 AND name = $2 AND done)
			AND NOT EXISTS (SELECT FROM import_message WHERE run_id = $1) AND NOT EXISTS (SELECT FROM import_listing WHERE run_id = $1)`)

	// selectEnds returns the last position before each of the seqs $2.
	selectEnds = query(`
		SELECT DISTINCT e.* FROM unnest($2::bigint[]) AS bound, LATERAL (
			SELECT m.seq, ` + persistence.PositionTime + ` FROM message m
			WHERE m.channel_id = $1 AND m.seq < bound ORDER BY m.seq DESC LIMIT 1) AS e`)
)

// BeginReread replaces a continued run that was stopped after storeStep by a new one, because a run never changes or
// removes the messages that it has stored itself.
func (i *Import) BeginReread(ctx context.Context, origin, storeStep string) error {
	finished, err := i.conn.Exec(ctx, finishStoredRun, i.run, storeStep)
	if err == nil && finished.RowsAffected() > 0 {
		err = i.start(ctx, origin)
	}
	return persistence.TranslateError(err, "begin to read again")
}

// Listing has messages that still exist at the origin. It lasts until the run is finished.
type Listing struct {
	Run      *Import
	Messages []protocol.AnyID
	Thread   protocol.AnyID // the first message of their thread, which may be deleted; zero: none
}

// Store adds it to what the run has seen.
func (l Listing) Store(ctx context.Context, tx pgx.Tx) error {
	_, err := tx.Exec(ctx, insertListing, l.Run.run, l.Messages, l.Thread)
	return persistence.TranslateError(err, "list messages of the origin")
}

// Unlisted returns a page of the imported messages of a channel that no Listing has. It goes backward from a seq, so that
// replies come before the first message of their thread. The next page begins before the seq next.
func (i *Import) Unlisted(ctx context.Context, channel protocol.ChannelID, before int64, limit int) (
	ids []protocol.MessageID, next int64, err error) {
	scan := func(row pgx.CollectableRow) (id protocol.MessageID, err error) {
		err = row.Scan(&id, &next)
		return id, err
	}
	ids, err = persistence.Collect(ctx, i.conn, scan, selectUnlisted, i.run, channel, before, limit)
	return ids, next, persistence.TranslateError(err, "look for deleted messages")
}

// RemoveMessages deletes messages that Unlisted has returned. One whose thread remains is replaced by the result of emptied.
// It takes the channel's lease like InsertMessages, so that no one replies meanwhile.
func (i *Import) RemoveMessages(ctx context.Context, tx pgx.Tx, channel protocol.ChannelID, ids []protocol.MessageID,
	emptied func(*protocol.Message) protocol.Message) (removed int, err error) {
	inChannel := []*Message{{ChannelID: &channel}}
	if err := i.takeLeases(ctx, tx, inChannel, map[protocol.Place]persistence.Lease{}); err != nil {
		return 0, err
	}
	now := protocol.InstantOf(time.Now())
	keptSeqs, err := persistence.Collect(ctx, tx, func(row pgx.CollectableRow) (persistence.Row, error) {
		kept := &persistence.KeepSeqRow{ID: protocol.NewID[protocol.MessageID](), In: protocol.Place{Channel: channel}}
		return kept, row.Scan(&kept.Seq, &kept.At)
	}, selectEnds, channel, []int64{ReservedSeqs, math.MaxInt64})
	if err != nil {
		return 0, persistence.TranslateError(err, "read the end of a channel")
	}
	if _, err := tx.Exec(ctx, withdrawAnswers, i.run, ids); err != nil {
		return 0, persistence.TranslateError(err, "withdraw deleted answers")
	}
	type row struct {
		ID        protocol.MessageID
		Author    *protocol.UserID
		Extra     *protocol.MessageExtra
		HasThread bool
	}
	for _, areReplies := range []bool{true, false} {
		rows, err := persistence.Collect(ctx, tx, pgx.RowToStructByPos[row], selectRemoved, i.run, ids, areReplies)
		if err != nil {
			return 0, persistence.TranslateError(err, "read deleted messages")
		}
		var deletions, contents, texts []persistence.Row
		for _, r := range rows {
			if removed++; !r.HasThread {
				deletions = append(deletions, &persistence.DeleteMessageRow{ID: r.ID, At: now})
				continue
			}
			m := emptied(&protocol.Message{ID: r.ID, AuthorID: r.Author, Extra: r.Extra})
			contents = append(contents, &persistence.EmptiedRow{ID: r.ID, At: now})
			texts = append(texts, &persistence.ThreadRow{Message: &m})
		}
		if err := writeRows(ctx, tx, deletions, contents, texts, keptSeqs); err != nil {
			return 0, persistence.TranslateError(err, "remove deleted messages")
		}
	}
	return removed, nil
}

// writeRows stores lists of the rows that actors write. Each list has rows of one type.
func writeRows(ctx context.Context, tx pgx.Tx, lists ...[]persistence.Row) error {
	b := &pgx.Batch{}
	for _, rows := range lists {
		if len(rows) > 0 {
			b.Queue(rows[0].Statement().SQL, rows[0].Statement().Args(rows)...)
		}
	}
	return tx.SendBatch(ctx, b).Close()
}
