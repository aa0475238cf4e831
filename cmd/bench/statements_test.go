//go:build linux

package main

import (
	"maps"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence/pgtest"
)

func TestStatementCounter(t *testing.T) {
	ctx := t.Context()
	counter := countStatements(ctx, pgtest.URL(t))
	defer counter.close()
	const one, other = "SELECT $1::int", "SELECT $1::text"
	if err := catch(func() {
		db := must(pgx.Connect(ctx, counter.url))
		defer db.Close(ctx)
		check(db.Ping(ctx))
		tx := must(db.Begin(ctx))
		must(tx.Exec(ctx, one, 1))
		var batch pgx.Batch
		batch.Queue(one, 2) // is prepared already
		batch.Queue(other, "a")
		check(tx.SendBatch(ctx, &batch).Close())
		check(tx.Commit(ctx))
	}); err != nil {
		t.Fatal(err)
	}
	want := map[string]int{"begin": 1, one: 2, other: 1, "commit": 1}
	if got := counter.take(); !maps.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
