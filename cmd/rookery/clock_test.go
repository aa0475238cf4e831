package main

import (
	"context"
	"io"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/persistence/pgtest"
)

func TestClockWarnings(t *testing.T) {
	t.Parallel()
	db := pgtest.New(t)
	if rival, err := db.NewRegistration("web2").Try(t.Context(), time.Now()); rival != nil || err != nil {
		t.Fatal(rival, err)
	}
	var log strings.Builder
	var ahead time.Duration
	var err error
	clockAhead := func(context.Context) (time.Duration, error) { return ahead, err }
	check := watchClock(slog.New(slog.NewTextHandler(&log, nil)), clockAhead, db.ReportClock)
	const behind = "web2: its clock is 3h0m0s behind the Postgres clock"
	for i, step := range []struct {
		ahead          time.Duration
		err            error
		want, reported string
	}{
		{time.Second, nil, "", ""},
		{3 * time.Hour, nil, "postgres_ahead=3h0m0s", behind},
		{3 * time.Hour, nil, "", behind},
		{0, io.EOF, "", behind},
		{0, nil, "matches", ""},
		{-time.Minute, nil, "postgres_ahead=-1m0s", "web2: its clock is 1m0s ahead of the Postgres clock"},
	} {
		log.Reset()
		ahead, err = step.ahead, step.err
		if check(t.Context()); !strings.Contains(log.String(), step.want) || step.want == "" && log.Len() > 0 {
			t.Errorf("step %d logged %q, want %q", i, log.String(), step.want)
		}
		if got, err := db.WrongClocks(t.Context()); err != nil || strings.Join(got, "") != step.reported {
			t.Errorf("step %d reported %q, %v, want %q", i, got, err, step.reported)
		}
	}
	if _, err := db.Pool().Exec(t.Context(), `UPDATE server_registration SET heartbeat_at = now() - interval '1 minute'`); err != nil {
		t.Fatal(err)
	}
	if got, err := db.WrongClocks(t.Context()); err != nil || len(got) > 0 {
		t.Errorf("after a crash: %q, %v", got, err)
	}
}
