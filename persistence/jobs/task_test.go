package jobs

import (
	"testing"
	"time"
)

// When tasks were due last and are due next, also when the clocks change.
func TestSchedule(t *testing.T) {
	t.Parallel()
	berlin, err := time.LoadLocation("Europe/Berlin")
	if err != nil {
		t.Fatal(err)
	}
	at := func(s string) time.Time {
		v, err := time.ParseInLocation("2006-01-02 15:04:05", s, berlin)
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
	for _, tt := range []struct{ schedule, now, last, next string }{
		{"0 6 * * *", "2026-11-24 05:59:59", "2026-11-23 06:00:00", "2026-11-24 06:00:00"},
		{"0 6 * * *", "2026-11-24 06:00:00", "2026-11-24 06:00:00", "2026-11-25 06:00:00"},
		{"0 6 * * *", "2026-11-24 23:00:00", "2026-11-24 06:00:00", "2026-11-25 06:00:00"},
		{"* * * * *", "2026-11-24 23:00:30", "2026-11-24 23:00:00", "2026-11-24 23:01:00"},
		{"10 * * * *", "2026-11-24 23:09:30", "2026-11-24 22:10:00", "2026-11-24 23:10:00"},
		// The clocks go back by an hour on this day. 03:00 means local time.
		{"0 3 * * *", "2026-10-25 12:00:00", "2026-10-25 03:00:00", "2026-10-26 03:00:00"},
	} {
		s, err := parseSchedule(ScheduledTask{Schedule: tt.schedule})
		if err != nil {
			t.Fatal(err)
		}
		if got := s.lastDue(at(tt.now)); !got.Equal(at(tt.last)) {
			t.Errorf("%s at %s: last %v, want %s", tt.schedule, tt.now, got, tt.last)
		}
		if got := s.Next(at(tt.now)); !got.Equal(at(tt.next)) {
			t.Errorf("%s at %s: next %v, want %s", tt.schedule, tt.now, got, tt.next)
		}
	}
	if _, err := parseSchedule(ScheduledTask{Schedule: "at dawn"}); err == nil {
		t.Error("an invalid schedule was accepted")
	}
}

// The queue must keep the job of a task until the task is due again.
func TestTasksAreFrequent(t *testing.T) {
	t.Parallel()
	names := map[string]bool{}
	for _, c := range DatabaseTasks(nil) {
		if names[c.Name] {
			t.Errorf("%s twice", c.Name)
		}
		names[c.Name] = true
		s, err := parseSchedule(c)
		if err != nil {
			t.Fatal(err)
		}
		if now := time.Now(); s.Next(now).Sub(s.lastDue(now)) > keepCompleted/2 {
			t.Errorf("%s runs too rarely", c.Name)
		}
	}
}
