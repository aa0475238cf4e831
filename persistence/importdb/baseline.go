package importdb

import (
	"context"
	"errors"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// This file has the baselines that are no digests of rows (see follow.go), and what a source needs to prove its age.

var (
	selectBaseline = query(`SELECT foreign_id::jsonb FROM import_row WHERE kind = '` + persistence.BaselineOf + `' || $1 AND id = $2`)

	selectHasRows = query(`SELECT EXISTS (SELECT FROM import_row r WHERE r.kind = $2 AND ` + isOfOrigin + `)`)

	selectStartWithoutStep = query(`
		SELECT coalesce(max(started_at) FILTER (WHERE id <> $3 AND NOT EXISTS (
			SELECT FROM import_part p WHERE p.run_id = run.id AND p.name = $2)), min(started_at))
		FROM import_run run WHERE origin = $1`)

	selectOverrideHistory = query(`
		SELECT EXISTS (SELECT FROM import_row r WHERE r.kind = '` + Presets.name + `' AND r.id = c.id),
			c.view_changed_at IS NOT NULL AND NOT EXISTS (SELECT FROM import_run run
				WHERE c.view_changed_at BETWEEN run.started_at AND run.finished_at)
		FROM channel c JOIN import_row r ON r.kind = 'channel' AND r.id = c.id WHERE c.id = $2 AND ` + isOfOrigin)
)

// Baseline decodes what SetBaseline has last stored under a name and an ID.
func (i *Import) Baseline(ctx context.Context, name string, id protocol.AnyID, into any) (exists bool, err error) {
	err = i.conn.QueryRow(ctx, selectBaseline, name, id).Scan(into)
	if errors.Is(err, pgx.ErrNoRows) {
		return false, nil
	}
	return err == nil, persistence.TranslateError(err, "read what the origin had")
}

// SetBaseline stores what the origin has now, as JSON.
func (i *Import) SetBaseline(ctx context.Context, tx pgx.Tx, name string, id protocol.AnyID, value any) error {
	_, err := tx.Exec(ctx, putBaselines, persistence.BaselineOf+name, i.run, []string{id.String()}, []any{value})
	return persistence.TranslateError(err, "store what the origin has")
}

// HasRows reports whether an import from the origin has ever stored a row in a table.
func (i *Import) HasRows(ctx context.Context, table string) (has bool, err error) {
	err = i.conn.QueryRow(ctx, selectHasRows, i.origin, table).Scan(&has)
	return has, persistence.TranslateError(err, "look for earlier imports")
}

// LastStartWithout returns when the last earlier run from the origin began that lacks a step, or else the first run.
func (i *Import) LastStartWithout(ctx context.Context, step string) (at protocol.Instant, err error) {
	err = i.conn.QueryRow(ctx, selectStartWithoutStep, i.origin, step, i.run).Scan(&at)
	return at, persistence.TranslateError(err, "read earlier imports")
}

// StoredOverrides are the overrides of an imported channel.
type StoredOverrides struct {
	List          []protocol.Override // without their TargetType
	WereImported  bool                // an import has used the channel's row of Presets
	IsViewChanged bool                // a user was the last to change who sees the channel
}

// FollowOverrides calls f in a transaction, unless the channel doesn't exist or isn't from the origin.
func (i *Import) FollowOverrides(ctx context.Context, a Authority, channel protocol.ChannelID,
	f func(pgx.Tx, StoredOverrides) error) error {
	return i.inTransaction(ctx, a, func(tx pgx.Tx) (err error) {
		var stored StoredOverrides
		err = tx.QueryRow(ctx, selectOverrideHistory, i.origin, channel).Scan(&stored.WereImported, &stored.IsViewChanged)
		if errors.Is(err, pgx.ErrNoRows) {
			return nil
		}
		if err == nil {
			stored.List, err = i.Overrides(ctx, tx, channel)
		}
		if err != nil {
			return err
		}
		return f(tx, stored)
	})
}

// ReplaceOverrides gives one channel other overrides. If it is private, that opens it to no further role.
func (i *Import) ReplaceOverrides(ctx context.Context, tx pgx.Tx, change persistence.OverrideChange) error {
	b := &pgx.Batch{}
	b.Queue(dropStaleOpenRoles, change.Channels[0])
	persistence.QueueOverrides(b, change)
	b.Queue(dropStaleOpenRoles, change.Channels[0])
	return persistence.TranslateError(tx.SendBatch(ctx, b).Close(), "replace overrides")
}
