package overload

import (
	"context"
	"errors"
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

func TestGate(t *testing.T) {
	const ms = time.Millisecond
	for name, tt := range map[string]struct {
		relay, postgres time.Duration
		unanswered      int64
		lowestAdmitted  Priority
	}{
		"busy":                        {900 * ms, 900 * ms, 5000, Low},
		"deliveries are late":         {1500 * ms, 0, 0, High + 1},
		"deliveries are very late":    {4000 * ms, 0, 0, High + 1},
		"few wait for Postgres":       {0, 9000 * ms, 100, Low},
		"many wait for Postgres":      {0, 9000 * ms, 1000, High},
		"many are unanswered":         {0, 0, 6000, High},
		"far too many are unanswered": {0, 0, 8000, High + 1},
	} {
		synctest.Test(t, func(t *testing.T) {
			end := time.Now().Add(20 * time.Second)
			queueOf := func(wait time.Duration) func(context.Context) {
				return func(context.Context) { time.Sleep(min(wait, time.Until(end))) }
			}
			g := New(Config{AwaitRelay: queueOf(tt.relay), AwaitPostgres: queueOf(tt.postgres), Log: slog.New(slog.DiscardHandler)})
			g.cores = 2
			expectAfter := func(d time.Duration, lowestAdmitted Priority) {
				for range d / (10 * ms) {
					_ = g.Check(Normal)
					time.Sleep(10 * ms)
				}
				for p := range High + 1 {
					refusal, isRefused := errors.AsType[*protocol.Error](g.Check(p))
					if isRefused != (p < lowestAdmitted) || isRefused && refusal.RetryAfter < time.Second {
						t.Errorf("%s, after %s: priority %d gets %v", name, d, p, refusal)
					}
				}
				synctest.Wait()
			}
			g.unanswered.Store(tt.unanswered)
			if tt.relay > burstWait {
				expectAfter(burstWait+graceTime/2, High)
			} else if tt.relay > overloadWait {
				expectAfter(burstTime, Low)
				expectAfter(overloadWait+graceTime/2, High)
			}
			expectAfter(time.Until(end)-time.Second, tt.lowestAdmitted)
			g.unanswered.Store(min(tt.unanswered, minBacklog))
			expectAfter(2*time.Second, min(tt.lowestAdmitted, Normal))
			expectAfter(recoveryTime, Low)
		})
	}
}

func TestAdmittedOperations(t *testing.T) {
	noWait := func(context.Context) {}
	g := New(Config{AwaitRelay: noWait, AwaitPostgres: noWait, Log: slog.New(slog.DiscardHandler)})
	g.unanswered.Store(limits[Normal].requestsPerCore * g.cores)
	for op, want := range map[*protocol.Operation]bool{
		&protocol.ReceiptMark.Operation: false, &protocol.StartGet.Operation: false,
		&protocol.MessageSend.Operation: true, &protocol.ChannelUpdate.Operation: true, &protocol.ModerationBan.Operation: true,
		&protocol.UserRegister.Operation: true,
	} {
		if err := g.admit(op, protocol.Caller{}); (err == nil) != want {
			t.Errorf("%s: %v", op.Name, err)
		}
		if err := g.admit(op, protocol.Caller{Owner: true}); err != nil {
			t.Errorf("%s of an owner: %v", op.Name, err)
		}
	}
}
