package importdb

import (
	"context"
	"errors"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	selectState = query(`SELECT foreign_id, run_id = $3 FROM import_row WHERE kind = 'state: ' || $1 AND id = $2`)
	putState    = query(`
		INSERT INTO import_row (kind, id, run_id, foreign_id) VALUES ('state: ' || $1, $2, $3, $4)
		ON CONFLICT (kind, id) DO UPDATE SET run_id = excluded.run_id, foreign_id = excluded.foreign_id`)
)

// State returns what SetState has last stored under a name and an ID, or "".
func (i *Import) State(ctx context.Context, name string, id protocol.AnyID) (state string, isOfThisRun bool, err error) {
	err = i.conn.QueryRow(ctx, selectState, name, id, i.run).Scan(&state, &isOfThisRun)
	if errors.Is(err, pgx.ErrNoRows) {
		err = nil
	}
	return state, isOfThisRun, persistence.TranslateError(err, "read state of the origin")
}

// SetState stores what an import has seen at the origin, for later ones.
func (i *Import) SetState(ctx context.Context, tx pgx.Tx, name string, id protocol.AnyID, state string) error {
	_, err := tx.Exec(ctx, putState, name, id, i.run, state)
	return persistence.TranslateError(err, "store state of the origin")
}
