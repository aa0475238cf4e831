package persistence

import (
	"testing"
	"time"
)

func TestDeletionPauseFollowsClock(t *testing.T) {
	t.Parallel()
	const week, year = 7 * 24, 365 * 24
	hours := func(n int) time.Duration { return time.Duration(n) * time.Hour }
	for _, tt := range []struct {
		name, reason string
		steps        []int // of the clock after the first start, in hours
		nodeAhead    int
		want         string
		wantLeft     int
	}{
		{name: "new database"},
		{name: "off every night", steps: []int{8, 16, 8, 16}},
		{name: "set back", steps: []int{-year, 1}},
		{name: "node behind", steps: []int{1}, nodeAhead: -year},
		{name: "node ahead", steps: []int{20, 20, 20, 20}, nodeAhead: year, want: pausedBySkew, wantLeft: 48},
		{name: "restored", reason: pausedByRestore, steps: []int{24, 23}, want: pausedByRestore, wantLeft: 1},
		{name: "restored and off every night", reason: pausedByRestore, steps: []int{8, 16, 8, 16}},
		{name: "restored and off for a week", reason: pausedByRestore, steps: []int{1, week}, want: pausedByRestore, wantLeft: 47},
		{name: "jump", steps: []int{25}, want: pausedByJump, wantLeft: 48},
		{name: "jump and back", steps: []int{10 * year, 3, -10 * year}, want: pausedByJump, wantLeft: 45},
		{name: "jump late in a pause", steps: []int{week, 24, 23, year}, want: pausedByJump, wantLeft: 48},
		{name: "on once a week", steps: []int{week, 20, week, 20, week, 20}},
	} {
		now := time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)
		r := clockRecord{Reason: tt.reason}.advance(now, now)
		for _, step := range tt.steps {
			now = now.Add(hours(step))
			r = r.advance(now, now.Add(hours(tt.nodeAhead)))
		}
		if left := max(0, r.PausedUntil.Sub(now)); r.Reason != tt.want || left != hours(tt.wantLeft) {
			t.Errorf("%s: paused by %q for %v, want %q for %d hours", tt.name, r.Reason, left, tt.want, tt.wantLeft)
		}
	}
}
