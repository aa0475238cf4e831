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

// DeleteSound moves a sound and its file to the trash.
func (db *DB) DeleteSound(ctx context.Context, lease Lease, item *TrashItemRow) error {
	return db.fencedTx(ctx, lease, "delete sound", func(tx pgx.Tx) error {
		if err := execExpectingChange(ctx, tx, protocol.ErrSoundNotFound, selectSound, item.Target, item.Community); err != nil {
			return err
		}
		b := &pgx.Batch{}
		queueTrashObject(b, item)
		return tx.SendBatch(ctx, b).Close()
	})
}
