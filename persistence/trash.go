package persistence

import (
	"context"
	"fmt"
	"strconv"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// A channel or community with deleted_at is in the trash while it has kept_until. PurgeDeleted takes only those without it, so
// nothing that it has begun to delete can be restored. Retention and erasure go on in the trash.

// trashPeriod is an SQL expression, which is null if deletions are permanent at once.
const trashPeriod = `make_interval(days => (SELECT nullif(trash_days, 0) FROM instance_settings))`

// endOfTrashPeriod is an SQL expression for the kept_until of something that is deleted at the time $2.
const endOfTrashPeriod = `$2::timestamptz + ` + trashPeriod

// isLiveOrTrashed is an SQL condition on the channel or community c.
const isLiveOrTrashed = `(c.deleted_at IS NULL OR c.kept_until IS NOT NULL)`

var (
	selectTrashSettings = query(`SELECT trash_days FROM instance_settings`)
	lockTrashSettings   = query(`SELECT trash_days FROM instance_settings FOR NO KEY UPDATE`)
	updateTrashSettings = query(`UPDATE instance_settings SET trash_days = $1`)

	expireTrashedChannels    = query(`UPDATE channel SET kept_until = NULL WHERE deleted_at IS NOT NULL AND kept_until <= $1`)
	expireTrashedCommunities = releaseCommunities(`c.kept_until <= $1`)

	_ = auditSubject(protocol.AuditTrash, `
		SELECT c.name, c.kept_until IS NOT NULL AS restorable, `+isGated+` AS private FROM channel c WHERE c.id = target.id
		UNION ALL SELECT c.name, c.kept_until IS NOT NULL, NULL FROM community c WHERE c.id = target.id`)
)

// TrashSettings reads how long the trash keeps its items.
func (db *DB) TrashSettings(ctx context.Context) (protocol.TrashSettings, error) {
	return readRowOrZero(ctx, db, "read the settings of the trash", scanStruct[protocol.TrashSettings], selectTrashSettings)
}

// SetTrashSettings changes nothing for what is in the trash already.
func (db *DB) SetTrashSettings(
	ctx context.Context, settings protocol.TrashSettings, base *protocol.Base,
) (protocol.TrashSettings, error) {
	err := db.InTx(ctx, func(tx pgx.Tx) error {
		err := base.MergeRead(&settings, func() (any, error) {
			return firstRowOrNil(ctx, tx, scanStruct[protocol.TrashSettings], lockTrashSettings)
		})
		if err == nil {
			_, err = tx.Exec(ctx, updateTrashSettings, settings.Days)
		}
		return err
	})
	return settings, TranslateError(err, "store the settings of the trash")
}

// ExpireTrash leaves everything whose time is up to PurgeDeleted.
func (db *DB) ExpireTrash(ctx context.Context, now protocol.Instant) error {
	b := &pgx.Batch{}
	b.Queue(expireTrashedCommunities, now)
	b.Queue(expireTrashedChannels, now)
	b.Queue(expireTrashedAccounts, now)
	b.Queue(expireTrashItems, now)
	return TranslateError(db.pool.SendBatch(ctx, b).Close(), "expire the trash")
}

// selectTrashPage returns a query for the items c of a table that match a condition, and follow the cursor ($1, $2).
func selectTrashPage(table, condition string) string {
	return query(`
		SELECT c.id, c.name, c.deleted_at, c.kept_until, (SELECT username FROM app_user WHERE id = c.deleter_id) FROM ` + table + ` c
		WHERE c.deleted_at IS NOT NULL AND isfinite(c.kept_until) AND ` + condition + `
			AND ($2::uuid IS NULL OR (c.deleted_at, c.id) < ($1::timestamptz, $2))
		ORDER BY c.deleted_at DESC, c.id DESC LIMIT ` + strconv.Itoa(protocol.TrashPageSize+1))
}

func (db *DB) trashPage(ctx context.Context, sql, token string, args ...any) (page protocol.TrashPage, err error) {
	cursor := func(i protocol.TrashItem) (protocol.Instant, protocol.AnyID) { return i.DeletedAt, i.ID }
	page.Items, page.ContinuationToken, err = listTrash(ctx, db, cursor, sql, token, args...)
	return page, err
}

// listTrash returns an empty page for a malformed token. A token has the time too, because its item may have been restored.
func listTrash[Item any](ctx context.Context, db *DB, cursor func(Item) (protocol.Instant, protocol.AnyID), sql, token string,
	args ...any) (items []Item, next *string, err error) {
	timeText, idText, _ := strings.Cut(token, "_")
	millis, errTime := strconv.ParseUint(timeText, 10, 46 /* bits: within the years that Postgres has */)
	id, errID := protocol.ParseID[protocol.AnyID](idText)
	if isValid := token == "" || errTime == nil && errID == nil; !isValid {
		return []Item{}, nil, nil
	}
	items, err = listRows(ctx, db, "list the trash", scanStruct[Item], sql, append([]any{protocol.Instant(millis), id}, args...)...)
	if len(items) > protocol.TrashPageSize {
		items = items[:protocol.TrashPageSize]
		at, last := cursor(items[len(items)-1])
		next = new(fmt.Sprintf("%d_%s", int64(at), last))
	}
	return items, next, err
}
