package persistence

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	upsertBotRefusal = query(`
		INSERT INTO bot_refusal (bot_id, request, refused_at, status, code, reason, permission)
		SELECT user_id, $2, $3, $4, $5, $6, $7 FROM bot WHERE user_id = $1 FOR KEY SHARE
		ON CONFLICT (bot_id, request, status, code) DO UPDATE SET refused_at = $3, reason = $6, permission = $7`)

	trimBotRefusals = query(`
		DELETE FROM bot_refusal WHERE ctid = ANY (ARRAY(
			SELECT ctid FROM bot_refusal WHERE bot_id = $1
				AND refused_at < (SELECT refused_at FROM bot_refusal WHERE bot_id = $1 ORDER BY refused_at DESC OFFSET $2 LIMIT 1)
			FOR UPDATE SKIP LOCKED))`)

	selectBotRefusals = query(`
		SELECT request, refused_at, status, code, reason, permission FROM bot_refusal WHERE bot_id = $1 ORDER BY refused_at DESC LIMIT $2`)

	sweepBotRefusals = query(`
		DELETE FROM bot_refusal WHERE ctid = ANY (ARRAY(SELECT ctid FROM bot_refusal WHERE refused_at < $1 LIMIT $2 FOR UPDATE SKIP LOCKED))`)
)

// RecordBotRefusal adds to the last refusals of a bot.
func (db *DB) RecordBotRefusal(ctx context.Context, bot protocol.UserID, r protocol.BotRefusal) error {
	b := &pgx.Batch{}
	b.Queue(upsertBotRefusal, bot, storableDetail(r.Request), r.At, r.Status, r.Code, storableDetail(r.Reason), r.Permission)
	b.Queue(trimBotRefusals, bot, protocol.MaxBotRefusals-1)
	return TranslateError(db.pool.SendBatch(ctx, b).Close(), "record refusal of bot")
}

// BotRefusals lists the last refusals of a bot, the newest first.
func (db *DB) BotRefusals(ctx context.Context, bot protocol.UserID) ([]protocol.BotRefusal, error) {
	return listRows(ctx, db, "list refusals of bot", scanStruct[protocol.BotRefusal], selectBotRefusals, bot, protocol.MaxBotRefusals)
}

// SweepBotRefusals deletes refusals that are older than protocol.BotRefusalTime. It returns true if there may be more.
func (db *DB) SweepBotRefusals(ctx context.Context, now protocol.Instant) (more bool, err error) {
	tag, err := db.pool.Exec(ctx, sweepBotRefusals, now-protocol.Instant(protocol.BotRefusalTime/time.Millisecond), sweepBatch)
	return tag.RowsAffected() == sweepBatch, TranslateError(err, "sweep refusals of bots")
}
