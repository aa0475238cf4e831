package persistence_test

import (
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// An index on a column that changes with each mark would multiply what Postgres writes.
func TestReceiptUpdatesAreHOT(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	var updates, hot int
	err := r.db.InTx(t.Context(), func(tx pgx.Tx) error {
		for seq := range int64(3) {
			m := r.message(seq+1, "hello")
			r.mustStore(&persistence.MessageRow{Message: m})
			row := &persistence.ReceiptRow{
				ID: protocol.AnyID{1}, User: r.me, In: protocol.InChannel(r.channel), Message: m.ID, Seq: m.Seq, SentAt: m.SentAt, At: m.SentAt,
			}
			if _, err := tx.Exec(t.Context(), row.Statement().SQL, row.Statement().Args([]persistence.Row{row})...); err != nil {
				return err
			}
		}
		return tx.QueryRow(t.Context(), `SELECT n_tup_upd, n_tup_hot_upd FROM pg_stat_xact_user_tables WHERE relname = 'read_receipt'`).Scan(&updates, &hot)
	})
	if err != nil || updates != 2 || hot != 2 {
		t.Errorf("%d of %d updates are HOT, want 2 of 2; %v", hot, updates, err)
	}
}

func TestReceiptOfDeletedMessage(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	m := r.message(1, "hello")
	r.mustStore(&persistence.MessageRow{Message: m})
	read := persistence.ReadProgress{User: r.me, In: protocol.InChannel(r.channel), Message: m.ID, Seq: m.Seq, SentAt: 1, At: 1}
	for _, want := range []protocol.MessageID{m.ID, {}} {
		if got, err := r.db.AdvanceReceipt(t.Context(), read); err != nil || deref(got.Receipt.LastReadMessageID) != want || got.Seq != m.Seq {
			t.Errorf("receipt %+v, want the message %v; %v", got, want, err)
		}
		r.exec(`DELETE FROM message`)
	}
}
