package backup

import (
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// history has the stored backups of a server, newest first. They are named by their date.
type history struct {
	plan   Plan
	stored []protocol.Backup
}

func (h *history) rotate(keep rotation) {
	kept := keep(h.stored)
	h.stored = slices.DeleteFunc(h.stored, func(b protocol.Backup) bool { return !hasName(kept, b.Name) })
}

// backUp makes a backup each day, and returns the day after the last one.
func (h *history) backUp(day time.Time, days int) time.Time {
	for range days {
		b := protocol.Backup{Kind: protocol.BackupScheduled, Name: day.Format("2006-01-02"), StartedAt: protocol.InstantOf(day)}
		h.stored = slices.Insert(h.stored, 0, b)
		h.rotate(h.plan.keepAfterBackup)
		day = day.AddDate(0, 0, 1)
	}
	return day
}

func (h *history) String() string {
	var names []string
	for _, b := range h.stored {
		names = append(names, strings.TrimPrefix(b.Name, "2031-"))
	}
	return strings.Join(names, " ")
}

var newYear = time.Date(2031, 1, 1, 4, 0, 0, 0, time.UTC)

func TestWeeklyAndMonthly(t *testing.T) {
	for _, c := range []struct {
		weekly, monthly int
		want, whenFull  string
	}{
		{0, 0, "05-30 05-29 05-28", "05-30 05-29"},
		{2, 0, "05-30 05-29 05-28 05-26 05-19", "05-30 05-29 05-26 05-19"},
		{0, 2, "05-30 05-29 05-28 05-01 04-01", "05-30 05-29 05-01 04-01"},
		{1, 9, "05-30 05-29 05-28 05-26 05-01 04-01 03-01 02-01 01-01", "05-30 05-29 05-26 05-01 04-01 03-01 02-01 01-01"},
	} {
		h := &history{plan: Plan{Keep: 3, KeepWeekly: c.weekly, KeepMonthly: c.monthly}}
		if h.backUp(newYear, 150); h.String() != c.want {
			t.Errorf("%+v: got %s", c, h)
		}
		for range 24 {
			h.rotate(h.plan.keepWhenFull)
		}
		if h.String() != c.whenFull {
			t.Errorf("%+v: got %s on a full disk", c, h)
		}
	}
}

func TestWrongClockReplacesNoWeeklyOrMonthlyBackup(t *testing.T) {
	testenv.Check(t, func(t *rapid.T) {
		plan := Plan{Keep: 7, KeepWeekly: rapid.IntRange(2, 5).Draw(t, "weekly"), KeepMonthly: rapid.IntRange(2, 5).Draw(t, "monthly")}
		right, wrong := &history{plan: plan}, &history{plan: plan}
		age, days := rapid.IntRange(200, 260).Draw(t, "age"), rapid.IntRange(1, 6).Draw(t, "days with the wrong date")
		right.backUp(newYear, age)
		day := wrong.backUp(newYear, age)
		old := slices.Clone(right.stored[plan.Keep:])
		wrong.backUp(day.AddDate(rapid.SampledFrom([]int{-40, -2, 2, 40}).Draw(t, "years"), 0, 0), days)
		day = right.backUp(day, days)
		for range 40 {
			for _, b := range old {
				if hasName(right.stored, b.Name) && !hasName(wrong.stored, b.Name) {
					t.Fatalf("%s is gone from %s", b.Name, wrong)
				}
			}
			wrong.backUp(day, 1)
			day = right.backUp(day, 1)
		}
		wrong.backUp(day, 400)
		if right.backUp(day, 400); wrong.String() != right.String() {
			t.Fatalf("a year later: got %s, want %s", wrong, right)
		}
	})
}

func TestKeepForStored(t *testing.T) {
	for _, c := range []struct{ keep, weekly, days, want int }{
		{7, 0, 0, 7}, {7, 0, 30, 7}, {7, 4, 90, 7}, {3, 0, 30, 7}, {28, 0, 13, MaxKeep}, {28, 0, 90, 28},
	} {
		h := &history{plan: Plan{Keep: c.keep, KeepWeekly: c.weekly}}
		h.backUp(newYear, c.days)
		for i := range h.stored {
			h.stored[i].IsStored = true
		}
		if c.days > len(h.stored) {
			h.stored = append(h.stored, protocol.Backup{Kind: protocol.BackupScheduled, Name: "rotated out"})
		}
		if got := (Plan{Keep: 7, KeepWeekly: c.weekly}).KeepForStored(persistence.BackupState{Runs: h.stored}); got != c.want {
			t.Errorf("%+v: got %d", c, got)
		}
	}
}
