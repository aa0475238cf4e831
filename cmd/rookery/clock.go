package main

import (
	"context"
	"log/slog"
	"time"
)

const (
	clockCheckInterval   = time.Minute
	clockWarningInterval = time.Hour
	maxClockSkew         = 10 * time.Second // doctor is stricter
)

// watchClock returns the periodic task that warns of a difference between the clocks of Postgres and this machine. It also
// reports the difference to the database, where doctor finds it from any machine.
func watchClock(log *slog.Logger, clockAhead func(context.Context) (time.Duration, error),
	report func(context.Context, time.Duration) error) func(context.Context) {
	var warnedAt time.Time // zero while the clocks agree
	return func(ctx context.Context) {
		ahead, err := clockAhead(ctx)
		isSkewed := ahead.Abs() > maxClockSkew
		switch {
		case err != nil: // checkDatabase reports an outage
			return
		case isSkewed && time.Since(warnedAt) >= clockWarningInterval:
			warnedAt = time.Now()
			log.Warn("the Postgres clock differs from this machine's, which delays jobs and breaks attachments: let NTP set both clocks",
				"postgres_ahead", ahead.Round(time.Second).String())
		case !isSkewed && !warnedAt.IsZero() && report(ctx, 0) == nil:
			warnedAt = time.Time{}
			log.Info("the Postgres clock matches this machine's again")
		}
		if isSkewed {
			_ = report(ctx, ahead.Round(time.Second)) // the next check repeats it
		}
	}
}
