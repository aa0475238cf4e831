package persistence

import (
	"context"
	"errors"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

const soundColumns = `id, community_id, name, emoji, file_id, created_by, created_at`

var (
	selectSounds = query(`SELECT ` + soundColumns + ` FROM sound WHERE community_id = $1 ORDER BY lower(name), name`)
	selectSound  = query(`SELECT ` + soundColumns + ` FROM sound WHERE id = $1 AND community_id = $2`)

	selectIsSoundboardFull = query(`SELECT count(*) >= $2 FROM sound WHERE community_id = $1`)

	insertSound = query(`INSERT INTO sound (` + soundColumns + `) VALUES ($1, $2, $3, $4, $5, $6, $7)`)
	updateSound = query(`
		UPDATE sound SET name = coalesce($3, name), emoji = CASE WHEN $4 THEN $5 ELSE emoji END
		WHERE id = $1 AND community_id = $2 RETURNING ` + soundColumns)
	deleteSound = query(`DELETE FROM sound WHERE id = $1`)
)

// Sounds returns the sounds of a community by name.
func (db *DB) Sounds(ctx context.Context, community protocol.CommunityID) ([]protocol.Sound, error) {
	return listRows(ctx, db, "list sounds", scanStruct[protocol.Sound], selectSounds, community)
}

// CreateSound stores a sound, unless an earlier attempt has. It returns a conflict if the name or the file is taken.
func (db *DB) CreateSound(ctx context.Context, lease Lease, s protocol.Sound) (protocol.Sound, error) {
	err := db.fencedTx(ctx, lease, "create sound", func(tx pgx.Tx) error {
		if err := tx.QueryRow(ctx, selectSound, s.ID, s.CommunityID).Scan(fieldPointers(&s)...); !errors.Is(err, pgx.ErrNoRows) {
			return err
		}
		if err := refuseIf(ctx, tx, protocol.ErrTooManySounds, selectIsSoundboardFull, s.CommunityID, protocol.MaxSounds); err != nil {
			return err
		}
		if _, err := lockCommunityFile(ctx, tx, s.FileID, protocol.FileSound, s.CommunityID, s.CreatedBy); err != nil {
			return err
		}
		if err := refuseIf(ctx, tx, protocol.ErrFileInUse, selectIsSharedFile, s.FileID); err != nil {
			return err
		}
		_, err := tx.Exec(ctx, insertSound, s.ID, s.CommunityID, s.Name, s.Emoji, s.FileID, s.CreatedBy, s.CreatedAt)
		return err
	})
	return s, err
}

// UpdateSound returns the changed sound, or a conflict if the name is taken.
func (db *DB) UpdateSound(ctx context.Context, lease Lease, u protocol.UpdateSound) (s protocol.Sound, err error) {
	err = db.fencedTx(ctx, lease, "update sound", func(tx pgx.Tx) error {
		row := tx.QueryRow(ctx, updateSound, u.SoundID, u.CommunityID, u.Name, u.Emoji.Given, u.Emoji.Value)
		return replaceNoRows(row.Scan(fieldPointers(&s)...), protocol.ErrSoundNotFound)
	})
	return s, err
}

// DeleteSound deletes a sound, and marks its file as deleted.
func (db *DB) DeleteSound(ctx context.Context, lease Lease, d protocol.DeleteSound, now protocol.Instant) error {
	return db.fencedTx(ctx, lease, "delete sound", func(tx pgx.Tx) error {
		var s protocol.Sound
		if err := tx.QueryRow(ctx, selectSound, d.SoundID, d.CommunityID).Scan(fieldPointers(&s)...); err != nil {
			return replaceNoRows(err, protocol.ErrSoundNotFound)
		}
		return tx.SendBatch(ctx, deletionWithFile(deleteSound, protocol.AnyID(s.ID), s.FileID, now)).Close()
	})
}
