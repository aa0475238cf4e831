package persistence

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// ClearedThreadRow stores that a moderator has removed a thread whose first message stays. A job removes the replies.
type ClearedThreadRow struct {
	First      protocol.MessageID
	ThroughSeq int64 // later replies begin a new thread
	By         protocol.UserID
	Reason     *string
	Act        protocol.AnyID
}

// clearedThreadAct is an SQL expression. Older versions have stored no act.
const clearedThreadAct = `coalesce(act_id, message_id)`

var insertClearedThreads = newStatement(Statement{
	Name: "clear threads",
	SQL: `
	WITH cleared AS (
		UPDATE message SET last_reply_at = NULL WHERE id = ANY ($1::uuid[]) RETURNING id
	), forgotten AS (
		DELETE FROM unfollowed_thread WHERE message_id = ANY ($1::uuid[])
	), unsubscribed AS (
		DELETE FROM thread_subscriber WHERE parent_message_id = ANY ($1::uuid[])
	)
	INSERT INTO cleared_thread (message_id, through_seq, removed_by, reason, act_id)
	SELECT n.* FROM unnest($1::uuid[], $2::bigint[], $3::uuid[], $4::text[], $5::uuid[]) AS n (id, seq, by, reason, act)
	JOIN cleared USING (id)
	ON CONFLICT (message_id) DO UPDATE SET through_seq = excluded.through_seq, removed_by = excluded.removed_by,
		reason = excluded.reason, act_id = excluded.act_id`,
})

// Statement implements Row.
func (*ClearedThreadRow) Statement() *Statement { return insertClearedThreads }

// Key implements Keyed.
func (r *ClearedThreadRow) Key() any { return r.First }

// ClearedThread is a removed thread with the next batch of its replies.
type ClearedThread struct {
	ClearedThreadRow
	Channel protocol.ChannelID
	Replies []protocol.MessageID // the newest first
}

var (
	selectClearedThreads = query(`
		SELECT t.message_id, t.through_seq, t.removed_by, t.reason, ` + clearedThreadAct + `, m.channel_id, ARRAY (
			SELECT r.id FROM message r WHERE r.parent_message_id = t.message_id AND r.seq <= t.through_seq AND r.deleted_at IS NULL
			ORDER BY r.seq DESC LIMIT $3)
		FROM cleared_thread t JOIN message m ON m.id = t.message_id WHERE $1::uuid IS NULL OR t.message_id = $1 LIMIT $2`)

	// Both statements change nothing if the thread was removed again in the meantime.
	advanceClearedThread = query(`
		UPDATE cleared_thread t SET through_seq = r.seq - 1 FROM message r WHERE t.message_id = $1 AND t.through_seq = $2 AND r.id = $3`)
	finishClearedThread = query(`DELETE FROM cleared_thread WHERE message_id = $1 AND through_seq = $2`)
)

// ClearedThreads lists up to limit unfinished removals: of the thread below first, or of any thread if that is zero.
func (db *DB) ClearedThreads(ctx context.Context, first protocol.MessageID, limit int) ([]ClearedThread, error) {
	return listByIndex(ctx, db, "list removed threads", scanStruct[ClearedThread], selectClearedThreads, first, limit, protocol.MaxErased)
}

// AdvanceClearedThread records that a batch is removed, so that the next one needn't read past it.
func (db *DB) AdvanceClearedThread(ctx context.Context, t ClearedThread) error {
	const doing = "record removed replies"
	if len(t.Replies) < protocol.MaxErased {
		return db.exec(ctx, doing, finishClearedThread, t.First, t.ThroughSeq)
	}
	return db.exec(ctx, doing, advanceClearedThread, t.First, t.ThroughSeq, t.Replies[len(t.Replies)-1])
}
