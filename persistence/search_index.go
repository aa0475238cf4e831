package persistence

import (
	"context"
	"errors"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence/fulltext"
	"github.com/rookery-chat/rookery/protocol"
)

// The search index lists the messages that have each term. A term is the hash of something to search for: an author,
// a file type, or up to three letters of a word or file name. In all tables of the index, context_id is the ID of a conversation.
//   - search_state says up to which seq a conversation is indexed.
//   - search_due lists conversations that may need a new segment; a trigger adds a row for every 64th message.
//   - search_segment divides the indexed messages into segments: ranges of consecutive seqs.
//   - search_shard has the terms of a segment with their messages, divided into several rows by the term's hash.
//   - search_changed lists changed messages; a trigger fills it. Until a rebuild, searches read these messages directly.
const (
	// minSegmentMessages is the smallest number of new messages for which a segment is built.
	minSegmentMessages = 64
	// A segment is rebuilt as soon as maxSegmentChanges of its messages have changed, or an hour after the first change.
	maxSegmentChanges = 32
	// A new segment is merged with the previous one if that has at most maxMergeRatio times as many messages. So each
	// message is indexed only a few times, and a conversation has few segments.
	maxMergeRatio = 2
	// maxSegmentText limits the text of a segment in bytes, because building it needs several times as much memory.
	maxSegmentText = 4 << 20
)

// messagesInRange selects the messages m of the conversation $1 from seq $2 to seq $3.
const messagesInRange = `(
			SELECT * FROM message WHERE channel_id = $1 AND seq BETWEEN $2 AND $3
			UNION ALL SELECT * FROM message WHERE direct_message_group_id = $1 AND seq BETWEEN $2 AND $3
		) AS m`

func newestSeq(conversation string) string {
	return `coalesce(greatest(
		(SELECT max(seq) FROM message WHERE channel_id = ` + conversation + `),
		(SELECT max(seq) FROM message WHERE direct_message_group_id = ` + conversation + `)), 0)`
}

func unindexedMessages(conversation string) string {
	return newestSeq(conversation) + ` - coalesce((SELECT indexed_seq FROM search_state WHERE context_id = ` + conversation + `), 0)`
}

var (
	insertSearchState = query(`INSERT INTO search_state (context_id) VALUES ($1) ON CONFLICT DO NOTHING`)

	// lockSearchState returns no row if another transaction is indexing the conversation.
	lockSearchState = query(`SELECT indexed_seq FROM search_state WHERE context_id = $1 FOR UPDATE SKIP LOCKED`)

	updateSearchState = query(`UPDATE search_state SET indexed_seq = $2 WHERE context_id = $1`)

	selectNewestSeq = query(`SELECT ` + newestSeq("$1"))

	// selectGapEnd returns the seq before the next message of the channel $1 after the seq $2.
	selectGapEnd = query(`SELECT coalesce(min(seq) - 1, $2) FROM message WHERE channel_id = $1 AND seq > $2`)

	// rewindSearch removes the segments of the conversation $1 that reach the seq $2, so that they are built again. Before
	// that, holdSearchState waits for a running indexer, and keeps the next one away.
	holdSearchState = query(`INSERT INTO search_state (context_id) VALUES ($1) ON CONFLICT (context_id) DO UPDATE SET context_id = $1`)
	rewindSearch    = query(`
		WITH segments AS (DELETE FROM search_segment WHERE context_id = $1 AND last_seq >= $2 RETURNING first_seq),
			shards AS (DELETE FROM search_shard WHERE context_id = $1 AND first_seq >= (SELECT min(first_seq) FROM segments)),
			due AS (INSERT INTO search_due (context_id) VALUES ($1))
		UPDATE search_state SET indexed_seq = least($2, (SELECT min(first_seq) FROM segments)) - 1
		WHERE context_id = $1 AND indexed_seq >= $2`)

	// selectLastSegments returns the first seq of each of the newest 32 segments. mergeStart rarely merges that many.
	selectLastSegments = query(`SELECT first_seq FROM search_segment WHERE context_id = $1 ORDER BY first_seq DESC LIMIT 32`)

	// deleteSearchChanged must run before selectIndexedTexts, so that a rebuild loses no change:
	//   - If a change has committed, its row in search_changed is deleted, and selectIndexedTexts reads the new text.
	//   - A change in progress has locked its row, and a later change inserts one. Both rows remain for the next rebuild.
	deleteSearchChanged = query(`
		DELETE FROM search_changed WHERE (context_id, seq) IN (
			SELECT context_id, seq FROM search_changed WHERE context_id = $1 AND seq BETWEEN $2 AND $3 FOR UPDATE SKIP LOCKED)`)

	deleteSearchSegments = query(`DELETE FROM search_segment WHERE context_id = $1 AND first_seq BETWEEN $2 AND $3`)
	deleteSearchShards   = query(`DELETE FROM search_shard WHERE context_id = $1 AND first_seq BETWEEN $2 AND $3`)

	// selectIndexedTexts returns an empty text for deleted messages.
	selectIndexedTexts = query(`
		SELECT m.seq, m.sent_at, m.author_id, CASE WHEN m.deleted_at IS NULL THEN ` + indexedText + ` ELSE '' END,
			(SELECT array_agg(f.file_type) FROM ` + filesOfMessage + `)
		FROM ` + messagesInRange)

	// selectSegmentEnd returns the last seq of a segment that begins at seq $2 and ends at $3 at the latest. The next
	// segment begins with the first message that has at least $4 bytes of text before it.
	selectSegmentEnd = query(`
		SELECT coalesce(min(seq) - 1, $3) FROM (
			SELECT seq, sum(octet_length(` + indexedText + `))
				OVER (ORDER BY seq ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING) AS text_before
			FROM ` + messagesInRange + `
		) AS m WHERE text_before >= $4`)

	insertSearchSegment = query(`
		INSERT INTO search_segment (context_id, first_seq, last_seq, oldest_at, newest_at, shards, version) VALUES ($1, $2, $3, $4, $5, $6, $7)`)

	// insertSearchShards stores each element of $3 as a shard. Shards are numbered from 0, but ORDINALITY counts from 1.
	insertSearchShards = query(`
		INSERT INTO search_shard (context_id, first_seq, shard, data)
		SELECT $1, $2, n - 1, data FROM unnest($3::bytea[]) WITH ORDINALITY AS list (data, n)`)

	// takeDueConversations looks at $2 rows of search_due. It returns the conversations that have at least $1 messages to index, and
	// a null for the others, whose rows it deletes.
	takeDueConversations = query(`
		WITH due AS MATERIALIZED (
			SELECT id, context_id, ` + unindexedMessages("d.context_id") + ` >= $1 AS has_enough FROM search_due d ORDER BY id LIMIT $2
		), done AS (DELETE FROM search_due WHERE id = ANY (ARRAY (SELECT id FROM due WHERE NOT has_enough)))
		SELECT DISTINCT CASE WHEN has_enough THEN context_id END FROM due`)

	// selectChangedSegment returns the most changed segment among those with at least $1 changes, or a change older than $2.
	selectChangedSegment = query(`
		SELECT c.context_id, s.first_seq FROM search_changed c JOIN LATERAL (
			SELECT first_seq, last_seq FROM search_segment WHERE context_id = c.context_id AND first_seq <= c.seq
			ORDER BY first_seq DESC LIMIT 1
		) AS s ON c.seq <= s.last_seq
		GROUP BY c.context_id, s.first_seq HAVING count(*) >= $1 OR min(c.at) < $2 ORDER BY count(*) DESC LIMIT 1`)

	selectOutdatedSegment = query(`SELECT context_id, first_seq FROM search_segment WHERE version < $1 ORDER BY newest_at DESC LIMIT 1`)

	selectSegmentLastSeq = query(`SELECT last_seq FROM search_segment WHERE context_id = $1 AND first_seq = $2`)

	// sweepSearch deletes up to $1 rows of deleted conversations from each table. search_state is last, because the
	// first two statements find their rows through it.
	sweepSearch = []string{
		query(`DELETE FROM search_shard WHERE (context_id, first_seq, shard) IN (
			SELECT s.context_id, s.first_seq, s.shard FROM search_state entry JOIN search_shard s ON s.context_id = entry.context_id
			WHERE ` + searchConversationDeleted + ` LIMIT $1)`),
		query(`DELETE FROM search_segment WHERE (context_id, first_seq) IN (
			SELECT s.context_id, s.first_seq FROM search_state entry JOIN search_segment s ON s.context_id = entry.context_id
			WHERE ` + searchConversationDeleted + ` LIMIT $1)`),
		query(`DELETE FROM search_changed WHERE (context_id, seq) IN (
			SELECT entry.context_id, entry.seq FROM search_changed entry WHERE ` + searchConversationDeleted + ` LIMIT $1)`),
		query(`DELETE FROM search_state WHERE context_id IN (SELECT entry.context_id FROM search_state entry WHERE ` + searchConversationDeleted + ` LIMIT $1)`),
	}
)

// searchConversationDeleted is an SQL condition: the conversation of the row entry does not exist any more.
const searchConversationDeleted = `NOT EXISTS (SELECT FROM channel WHERE id = entry.context_id)
	AND NOT EXISTS (SELECT FROM direct_message_group WHERE id = entry.context_id)`

// recordDeletedForSearch makes a job remove deleted messages from the index. It is part of a statement of the form
// "WITH deleted AS (<IDs of messages>), ...". DO UPDATE changes nothing but locks the row in search_changed.
// Without the lock, a concurrent rebuild could delete that row and index the message again.
const recordDeletedForSearch = `
		INSERT INTO search_changed (context_id, seq)
		SELECT coalesce(m.channel_id, m.direct_message_group_id), m.seq FROM message m
		WHERE m.id IN (SELECT id FROM deleted) AND ` + mayBeIndexed + `
		ON CONFLICT (context_id, seq) DO UPDATE SET at = search_changed.at`

// authorTerm is the term of all messages of an author.
func authorTerm(id protocol.UserID) fulltext.Term { return fulltext.Tag("author " + id.String()) }

// fileTerm is the term of all messages with an attachment of this type, such as IMAGE; "" means any type.
func fileTerm(fileType string) fulltext.Term { return fulltext.Tag("file " + fileType) }

// indexConversation indexes the next messages of a conversation if there are enough of them for a segment. It does
// nothing if another transaction is indexing the conversation.
func (db *DB) indexConversation(ctx context.Context, id protocol.AnyID) error {
	err := db.InTx(ctx, func(tx pgx.Tx) error {
		if _, err := tx.Exec(ctx, insertSearchState, id); err != nil {
			return err
		}
		var indexed, newest int64
		if err := tx.QueryRow(ctx, lockSearchState, id).Scan(&indexed); err != nil {
			return replaceNoRows(err, nil)
		}
		if err := tx.QueryRow(ctx, selectNewestSeq, id).Scan(&newest); err != nil || newest-indexed < minSegmentMessages {
			return err // nil if there are too few new messages
		}
		var gapEnd int64
		if err := tx.QueryRow(ctx, selectGapEnd, id, indexed).Scan(&gapEnd); err != nil {
			return err
		}
		if gapEnd-indexed >= fulltext.MaxTexts { // reserved or expired seqs
			b := &pgx.Batch{}
			b.Queue(deleteSearchChanged, id, indexed+1, gapEnd)
			b.Queue(updateSearchState, id, gapEnd)
			return tx.SendBatch(ctx, b).Close()
		}
		last, err := segmentEnd(ctx, tx, id, indexed+1, min(indexed+fulltext.MaxTexts, newest)) // MaxTexts: a full segment
		if err != nil {
			return err
		}
		first, err := mergeStart(ctx, tx, id, indexed+1, last)
		if err != nil {
			return err
		}
		if err := indexRange(ctx, tx, id, first, last); err != nil {
			return err
		}
		_, err = tx.Exec(ctx, updateSearchState, id, last)
		return err
	})
	return TranslateError(err, "index messages of "+id.String())
}

// QueueReindex belongs in a transaction that stores messages, from a seq on, before existing ones.
func QueueReindex(b *pgx.Batch, in protocol.Place, from int64) {
	b.Queue(holdSearchState, in.ID())
	b.Queue(rewindSearch, in.ID(), from)
}

// mergeStart decides how many earlier segments to merge into a new segment for the seqs first to last (see maxMergeRatio). It
// returns the seq at which the merged segment begins, which is first if nothing is merged.
func mergeStart(ctx context.Context, tx pgx.Tx, id protocol.AnyID, first, last int64) (int64, error) {
	starts, err := Collect(ctx, tx, pgx.RowTo[int64], selectLastSegments, id)
	if err != nil {
		return first, err
	}
	for _, start := range starts { // newest segment first; each ends just before first
		previousSize, newSize := first-start, last-first+1 // in seqs; newSize includes the segments merged so far
		if previousSize > maxMergeRatio*newSize || previousSize+newSize > fulltext.MaxTexts {
			break
		}
		end, err := segmentEnd(ctx, tx, id, start, last)
		if hasTooMuchText := end < last; err != nil || hasTooMuchText {
			return first, err
		}
		first = start
	}
	return first, nil
}

// segmentEnd returns the highest seq, at most last, for a segment that begins at first. maxSegmentText limits its size.
func segmentEnd(ctx context.Context, tx pgx.Tx, id protocol.AnyID, first, last int64) (end int64, err error) {
	err = tx.QueryRow(ctx, selectSegmentEnd, id, first, last, maxSegmentText).Scan(&end)
	return end, err
}

// indexRange replaces all segments from the seq first to last by a new segment, or by several if edits have made the
// messages so long that they exceed maxSegmentText.
func indexRange(ctx context.Context, tx pgx.Tx, id protocol.AnyID, first, last int64) error {
	b := &pgx.Batch{}
	for _, sql := range []string{deleteSearchChanged, deleteSearchSegments, deleteSearchShards} {
		b.Queue(sql, id, first, last)
	}
	if err := tx.SendBatch(ctx, b).Close(); err != nil {
		return err
	}
	for first <= last {
		end, err := segmentEnd(ctx, tx, id, first, last)
		if err != nil {
			return err
		}
		if err := buildSegment(ctx, tx, id, first, end); err != nil {
			return err
		}
		first = end + 1
	}
	return nil
}

// buildSegment stores a segment with the messages from first to last. If none of them exists, it stores nothing.
func buildSegment(ctx context.Context, tx pgx.Tx, id protocol.AnyID, first, last int64) error {
	rows, _ := tx.Query(ctx, selectIndexedTexts, id, first, last) // ForEachRow returns the error
	var (
		builder        fulltext.Builder
		terms          []fulltext.Term
		seq            int64
		sentAt         protocol.Instant
		oldest, newest protocol.Instant
		author         protocol.UserID
		text           string
		fileTypes      []string
	)
	_, err := pgx.ForEachRow(rows, []any{&seq, &sentAt, &author, &text, &fileTypes}, func() error {
		if isFirstRow := oldest == 0; isFirstRow || sentAt < oldest {
			oldest = sentAt
		}
		newest = max(newest, sentAt)
		if text == "" && len(fileTypes) == 0 { // no search finds the message
			return nil
		}
		terms = fulltext.AppendTerms(terms[:0], fulltext.Fold(text))
		if !author.IsZero() {
			terms = append(terms, authorTerm(author))
		}
		for _, fileType := range fileTypes {
			terms = append(terms, fileTerm(fileType), fileTerm(""))
		}
		builder.Add(int(seq-first), terms) // a segment numbers its messages from 0
		return nil
	})
	if err != nil || newest == 0 { // 0: there was no row
		return err
	}
	shards := builder.Build()
	b := &pgx.Batch{}
	b.Queue(insertSearchSegment, id, first, last, oldest, newest, len(shards), fulltext.Version)
	b.Queue(insertSearchShards, id, first, shards)
	return tx.SendBatch(ctx, b).Close()
}

// IndexMessages does one step of the indexing. more reports whether there may be more to do. Several nodes may call it
// at the same time. A step is the first of these that is necessary:
//
//  1. Store folded names, which the user search needs, for users who have none. Release 2671042 stored none.
//  2. Index new messages.
//  3. Build a segment again that has many or old changes, or that an earlier version has built.
func (db *DB) IndexMessages(ctx context.Context, now protocol.Instant) (more bool, err error) {
	if folded, err := db.FoldMissingNames(ctx); err != nil || folded > 0 {
		return err == nil /* more */, err
	}
	const conversationsPerStep = 256
	ids, err := listRows(ctx, db, "list conversations with messages to index", pgx.RowTo[protocol.AnyID], takeDueConversations,
		minSegmentMessages, conversationsPerStep)
	if err != nil {
		return false, err
	}
	for _, id := range ids {
		if id.IsZero() {
			continue
		}
		if err := db.indexConversation(ctx, id); err != nil {
			return false, err
		}
	}
	if len(ids) > 0 {
		return true, nil
	}
	var id protocol.AnyID
	var first int64
	hourAgo := protocol.InstantOf(now.Time().Add(-time.Hour))
	err = db.pool.QueryRow(ctx, selectChangedSegment, maxSegmentChanges, hourAgo).Scan(&id, &first)
	if errors.Is(err, pgx.ErrNoRows) {
		err = db.pool.QueryRow(ctx, selectOutdatedSegment, fulltext.Version).Scan(&id, &first)
	}
	if err != nil {
		return false, TranslateError(replaceNoRows(err, nil), "look for a segment to build again")
	}
	return true, db.rebuildSegment(ctx, id, first)
}

// rebuildSegment builds the segment again that begins at the seq first. It does nothing if another transaction is
// indexing the conversation, or has merged the segment with another one.
func (db *DB) rebuildSegment(ctx context.Context, id protocol.AnyID, first int64) error {
	err := db.InTx(ctx, func(tx pgx.Tx) error {
		var last int64
		err := tx.QueryRow(ctx, lockSearchState, id).Scan(nil) // only takes the lock; nil discards the column
		if err == nil {
			err = tx.QueryRow(ctx, selectSegmentLastSeq, id, first).Scan(&last)
		}
		if err != nil {
			return replaceNoRows(err, nil)
		}
		return indexRange(ctx, tx, id, first, last)
	})
	return TranslateError(err, "rebuild a search segment of "+id.String())
}

// SweepSearch deletes up to limit rows of deleted conversations from one index table. more is true if it has deleted any.
func (db *DB) SweepSearch(ctx context.Context, limit int) (more bool, err error) {
	for _, sql := range sweepSearch {
		tag, err := db.pool.Exec(ctx, sql, limit)
		if err != nil || tag.RowsAffected() > 0 {
			return err == nil /* more */, TranslateError(err, "sweep search")
		}
	}
	return false, nil
}

// anyIDs converts IDs of one kind, for columns that have IDs of several kinds.
func anyIDs[ID ~[16]byte](list []ID) []protocol.AnyID {
	ids := make([]protocol.AnyID, len(list))
	for i, id := range list {
		ids[i] = protocol.AnyID(id)
	}
	return ids
}
