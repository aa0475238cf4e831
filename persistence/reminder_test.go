package persistence_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// reminded is a reader with a push subscription, whose times are minutes since the start of the test.
type reminded struct {
	*reader
	start time.Time
	seq   int64
}

func newReminded(t *testing.T) *reminded {
	t.Helper()
	r := &reminded{reader: newReader(t), start: time.Now()}
	r.exec(`INSERT INTO push_subscription (id, user_id, endpoint, keys) VALUES ($1, $1, 'x', '{"p256dh":"","auth":""}')`, r.me)
	return r
}

func (r *reminded) at(minute int) protocol.Instant {
	return protocol.InstantOf(r.start.Add(time.Duration(minute) * time.Minute))
}

func (r *reminded) check(err error) {
	r.t.Helper()
	if err != nil {
		r.t.Fatal(err)
	}
}

func (r *reminded) saveNew(remindAt int) protocol.MessageID {
	r.t.Helper()
	r.seq++
	m := r.message(r.seq, "text")
	r.mustStore(&persistence.MessageRow{Message: m})
	_, err := r.db.SaveMessage(r.t.Context(), r.me, protocol.SaveMessage{MessageID: m.ID, RemindAt: new(r.at(remindAt))}, r.at(0))
	r.check(err)
	return m.ID
}

// fire runs the job until nothing is due.
func (r *reminded) fire(minute int) (fired []persistence.FiredReminder, pushes []persistence.ReminderPush) {
	r.t.Helper()
	enqueue := func(_ context.Context, _ pgx.Tx, list []persistence.ReminderPush) error {
		pushes = append(pushes, list...)
		return nil
	}
	for range 10 {
		ofMessages, moreOfMessages, err := r.db.FireMessageReminders(r.t.Context(), r.at(minute), enqueue)
		r.check(err)
		ofEvent, moreOfEvents, err := r.db.FireEventReminders(r.t.Context(), r.at(minute), enqueue)
		r.check(err)
		if fired = append(append(fired, ofMessages...), ofEvent...); !moreOfMessages && !moreOfEvents {
			return fired, pushes
		}
	}
	r.t.Fatal("the job doesn't end")
	return nil, nil
}

func (r *reminded) delivered(pushes []persistence.ReminderPush, minute int) int {
	r.t.Helper()
	list, err := r.db.ReminderDeliveries(r.t.Context(), pushes, r.at(minute))
	r.check(err)
	return len(list)
}

func (r *reminded) inbox() []protocol.Reminder {
	r.t.Helper()
	list, err := r.db.Reminders(r.t.Context(), r.me)
	r.check(err)
	return list
}

// replaceEvent leaves one event in the channel, which the user is interested in.
func (r *reminded) replaceEvent(start int) protocol.AnyID {
	r.t.Helper()
	id := protocol.NewID[protocol.AnyID]()
	r.exec(`DELETE FROM scheduled_event`)
	r.exec(`INSERT INTO scheduled_event (id, community_id, channel_id, name, schedule, original_start, starts_at)
		SELECT $3, community_id, id, 'event', '{}', $2, $2 FROM channel WHERE id = $1`, r.channel, r.at(start), id)
	r.exec(`INSERT INTO event_interest (event_id, user_id) VALUES ($1, $2)`, id, r.me)
	return id
}

// A message and an event are due. Something changes before they fire, or between that and the push.
func TestRemindersCheckAccess(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	const toGroup = `INSERT INTO direct_message_group (id) SELECT id FROM message;
		UPDATE message SET channel_id = NULL, direct_message_group_id = id;`
	const toThread = `INSERT INTO message (id, channel_id, seq) SELECT channel_id, channel_id, 9 FROM message;
		UPDATE message SET parent_message_id = channel_id WHERE seq <> 9;`
	for _, tt := range []struct {
		name, change    string
		entries, pushes int
		showsMessage    bool
	}{
		{"muted", `UPDATE membership SET muted_until = 'infinity'`, 2, 2, true},
		{"do not disturb", `UPDATE app_user SET availability = 'dnd'`, 2, 0, true},
		{"author deleted", `UPDATE message SET author_id = NULL`, 2, 2, true},
		{"deleted", `DELETE FROM message; DELETE FROM scheduled_event`, 1, 0, false},
		{"removed", `UPDATE message SET deleted_at = now()`, 2, 1, false},
		{"reply", toThread, 2, 2, true},
		{"thread removed", toThread + `UPDATE message SET deleted_at = now() WHERE seq = 9`, 2, 1, false},
		{"hidden", `UPDATE channel SET is_private = true`, 1, 0, false},
		{"in the trash", `UPDATE community SET deleted_at = now()`, 1, 0, false},
		{"left", `DELETE FROM membership`, 1, 0, false},
		{"DM", toGroup + `INSERT INTO direct_message_group_member (id, group_id, user_id)
			SELECT user_id, message_id, user_id FROM saved_message`, 2, 2, true},
		{"server owner has left the DM", toGroup + `UPDATE app_user SET role = 'OWNER'`, 2, 1, false},
	} {
		for _, isBefore := range []bool{true, false} {
			t.Run(fmt.Sprint(tt.name, " ", isBefore), func(t *testing.T) {
				t.Parallel()
				r := newReminded(t)
				id := r.saveNew(1)
				r.replaceEvent(10)
				if isBefore {
					r.exec(tt.change)
				}
				fired, pushes := r.fire(1)
				if !isBefore {
					r.exec(tt.change)
				} else if len(fired) != tt.entries || (fired[0].Message != nil) != tt.showsMessage {
					t.Errorf("fired %+v", fired)
				}
				if entries, pushed := len(r.inbox()), r.delivered(pushes, 1); entries != tt.entries || pushed != tt.pushes {
					t.Errorf("%d entries and %d pushes, want %d and %d", entries, pushed, tt.entries, tt.pushes)
				}
				saved, err := r.db.SavedMessages(t.Context(), r.me, 0)
				if len(saved) != 1 || saved[0].RemindAt != nil || (saved[0].Message != nil) != tt.showsMessage {
					t.Errorf("saved messages: %+v, %v", saved, err)
				}
				r.check(r.db.RemoveSaved(t.Context(), r.me, id))
				if r.count(`SELECT count(*) FROM saved_message`) != 0 || len(r.inbox()) != tt.entries-1 {
					t.Error("the message or its reminder wasn't removed")
				}
			})
		}
	}
}

func TestRemindersOfClosedAccount(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	r := newReminded(t)
	r.saveNew(1)
	r.saveNew(2)
	r.replaceEvent(17)
	_, pushes := r.fire(1)
	r.exec(`UPDATE app_user SET banned = true`) // also the first step of a deletion
	if fired, _ := r.fire(2); len(fired) != 0 || len(pushes) != 1 || r.delivered(pushes, 2) != 0 {
		t.Errorf("a banned user is reminded: %+v, %+v", fired, pushes)
	}
	r.exec(`DELETE FROM app_user WHERE id = $1`, r.me)
	if n := r.count(`SELECT (SELECT count(*) FROM saved_message) + (SELECT count(*) FROM reminder)`); n != 0 {
		t.Errorf("%d rows outlast the account", n)
	}
}

func TestMessageReminderTiming(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	r := newReminded(t)
	expect := func(minute, wantFired, wantPushes int) []persistence.ReminderPush {
		t.Helper()
		fired, pushes := r.fire(minute)
		if len(fired) != wantFired || len(pushes) != wantPushes {
			t.Errorf("minute %d: %d reminders and %d pushes, want %d and %d", minute, len(fired), len(pushes), wantFired, wantPushes)
		}
		return pushes
	}
	cancel := func(id protocol.MessageID) {
		_, err := r.db.SaveMessage(t.Context(), r.me, protocol.SaveMessage{MessageID: id}, r.at(2))
		r.check(err)
	}
	canceledInTime, canceledLate, read := r.saveNew(2), r.saveNew(2), r.saveNew(2)
	expect(1, 0, 0)
	cancel(canceledInTime)
	pushes := expect(2, 2, 2)
	cancel(canceledLate)
	r.check(r.db.ReadReminders(t.Context(), r.me, protocol.ReminderWasRead{ID: new(protocol.AnyID(read))}))
	if inbox := r.inbox(); r.delivered(pushes, 2) != 0 || len(inbox) != 1 || !inbox[0].IsRead {
		t.Errorf("want no push, and one read reminder in %+v", inbox)
	}
	for range 5 {
		r.saveNew(10)
		r.saveNew(30)
	}
	if pushes = expect(25, 5, 3); r.delivered(pushes, 40) != 3 || r.delivered(pushes, 41) != 0 {
		t.Error("want queued pushes to expire after 15 minutes")
	}
	expect(46, 5, 0)
	_, err := r.db.SweepReminders(t.Context(), r.at(90*24*60+30))
	if n := len(r.inbox()); n != 5 || err != nil {
		t.Errorf("%d reminders after 90 days, want the last 5: %v", n, err)
	}
}

func TestSavedMessageLimit(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	r := newReminded(t)
	r.exec(`INSERT INTO saved_message SELECT $1, gen_random_uuid(), '2020-01-01' FROM generate_series(2, $2::int)`,
		r.me, protocol.MaxSavedMessages)
	last := r.saveNew(1)
	_, err := r.db.SaveMessage(t.Context(), r.me, protocol.SaveMessage{MessageID: protocol.MessageID{1}}, r.at(0))
	if !protocol.HasCode(err, protocol.CodeConflict) {
		t.Errorf("one too many: %v", err)
	}
	_, err = r.db.SaveMessage(t.Context(), r.me, protocol.SaveMessage{MessageID: last}, r.at(0))
	r.check(err)
	if page, err := r.db.SavedMessages(t.Context(), r.me, 0); len(page) != protocol.SavedPageSize || page[0].MessageID != last {
		t.Errorf("the first page has %d messages, or the last saved isn't first: %v", len(page), err)
	}
	if page, err := r.db.SavedMessages(t.Context(), r.me, protocol.MaxSavedMessages-1); len(page) != 1 {
		t.Errorf("the last page has %d messages: %v", len(page), err)
	}
}

// The event starts at minute 60. In each step, something may happen to it, and then the job runs.
func TestEventReminderTiming(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	const (
		keep = 0 // also how a repeating event gets to its next date

		move = 1 << iota
		rename
		relocate
		begin
		canceled
		skipped

		cancel = move + canceled
		skip   = move + skipped
	)
	type step struct {
		minute int
		change int
		start  int
		want   string // the kind, and the start that it names
	}
	soon := step{45, keep, 60, "Soon 60"}
	r := newReminded(t)
	r.exec(`DROP FUNCTION record_event_change, record_pending_reminder CASCADE`) // their triggers are only for nodes of 1.2.0
	store := func(id protocol.AnyID, s step) {
		stored, err := r.db.StoredEvent(t.Context(), protocol.CommunityID{1}, id)
		r.check(err)
		e := stored.ScheduledEvent
		e.Current.StartsAt = r.at(s.start)
		e.UpdatedAt = r.at(s.minute)
		if s.change&relocate != 0 {
			e.Location += "x"
		}
		switch s.change &^ relocate {
		case rename:
			e.Name = "renamed"
		case begin:
			e.Status = protocol.StatusActive
		case cancel:
			e.Status = protocol.StatusCanceled
		case skip:
			e.Exceptions = []protocol.Occurrence{{StartsAt: stored.Current.StartsAt, IsCanceled: true}}
		}
		change := persistence.EventChange{Before: stored.ScheduledEvent, After: e, IsRescheduled: s.change&move != 0}
		r.check(r.db.StoreEvent(t.Context(), r.lease, &change))
	}
	for name, steps := range map[string][]step{
		"once":                {{44, keep, 60, ""}, soon, {46, rename, 60, ""}},
		"repeats":             {soon, {90, keep, 200, ""}, {185, keep, 200, "Soon 200"}},
		"moved afterward":     {soon, {46, move, 120, "Moved 120"}, {105, keep, 120, "Soon 120"}},
		"moved a little":      {soon, {50, move, 62, "Moved 62"}, {56, keep, 62, ""}},
		"edited repeatedly":   {{1, move, 70, "Moved 70"}, {2, move, 30, ""}, {3, move, 90, ""}, {6, keep, 90, "Moved 90"}},
		"canceled":            {{1, move, 70, "Moved 70"}, {2, cancel, 70, "Canceled 70"}, {55, keep, 70, ""}},
		"one date canceled":   {{1, skip, 200, "Canceled 60"}, {45, keep, 200, ""}, {185, keep, 200, "Soon 200"}},
		"moved to now":        {{1, move, 70, "Moved 70"}, {2, move, 4, "Moved 4"}},
		"skipped late":        {{50, move, 62, "Moved 62"}, {51, skip, 200, "Canceled 62"}},
		"canceled overdue":    {soon, {70, cancel, 60, "Canceled 60"}},
		"down until started":  {{61, keep, 60, ""}},
		"stale change":        {{1, move, 70, "Moved 70"}, {2, move, 80, ""}, {81, keep, 80, ""}},
		"late change":         {{1, move, 70, "Moved 70"}, {2, move, 80, ""}, {30, keep, 80, "Moved 80 without push"}},
		"relocated":           {{1, relocate, 60, "Relocated 60"}, {2, relocate, 60, ""}, {6, keep, 60, "Relocated 60"}, soon},
		"relocated late":      {{46, relocate, 60, "Relocated 60"}, {47, keep, 60, ""}, {70, relocate, 60, "Relocated 60"}},
		"relocated and moved": {{1, move + relocate, 70, "MovedAndRelocated 70"}, {7, keep, 70, ""}},
		"relocated, canceled": {{1, cancel + relocate, 60, "Canceled 60"}, {7, keep, 60, ""}},
		"relocated, skipped":  {{1, skip + relocate, 200, "Canceled 60"}, {6, keep, 200, "Relocated 200"}},
		"started late":        {soon, {70, begin, 60, "Started 60"}, {71, begin, 60, ""}},
		"relocated, running": {
			soon, {58, begin, 60, ""}, {61, relocate, 60, "Relocated 60"}, {62, relocate, 60, ""},
			{66, keep, 60, "Relocated 60"},
		},
		"started early": {soon, {58, begin, 60, ""}},
		"edit undone": {
			{1, move, 70, "Moved 70"}, {2, move, 80, ""}, {3, move, 70, ""}, {6, keep, 70, ""}, {55, keep, 70, "Soon 70"},
		},
	} {
		id := r.replaceEvent(60)
		for _, s := range steps {
			store(id, s)
			fired, pushes := r.fire(s.minute)
			var got []string
			for _, f := range fired {
				got = append(got, strings.TrimPrefix(f.Kind, "event"), fmt.Sprint(f.Event.StartsAt.Time().Sub(r.at(0).Time()).Minutes()))
			}
			if len(pushes) != len(fired) {
				got = append(got, "without push")
			}
			if strings.Join(got, " ") != s.want || len(r.inbox()) > 1 {
				t.Errorf("%s, minute %d: %q, want %q and one entry at most", name, s.minute, got, s.want)
			}
		}
	}
}

func TestArchivedChannelRemindsOfNoEvent(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	r := newReminded(t)
	for archivedAt, want := range map[string]int{"now()": 0, "NULL": 1} {
		r.replaceEvent(60)
		r.exec(`UPDATE channel SET archived_at = ` + archivedAt)
		if fired, _ := r.fire(45); len(fired) != want {
			t.Errorf("archived at %s: %d reminders, want %d", archivedAt, len(fired), want)
		}
	}
}

// The channel of an event is deleted. Something changes before the reminder fires, or after it.
func TestReminderOfDeletedChannel(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	for change, want := range map[string]int{
		`SELECT`:                               1,
		`UPDATE channel SET is_private = true`: 0,
		`UPDATE channel SET deleted_at = NULL, kept_until = NULL`: 0,
		`UPDATE channel SET kept_until = NULL`:                    0,
		`UPDATE community SET deleted_at = now()`:                 0,
		`DELETE FROM membership`:                                  0,
	} {
		for _, isBefore := range []bool{true, false} {
			t.Run(fmt.Sprint(change, " ", isBefore), func(t *testing.T) {
				t.Parallel()
				r := newReminded(t)
				r.replaceEvent(60)
				r.exec(`UPDATE channel SET deleted_at = now(), kept_until = now() + interval '1 day';
					INSERT INTO event_reminder (event_id, pending_kind, changed_at)
					SELECT id, 'eventChannelDeleted', now() FROM scheduled_event`)
				if isBefore {
					r.exec(change)
				}
				fired, pushes := r.fire(1)
				r.exec(change)
				if entries, pushed := len(r.inbox()), r.delivered(pushes, 1); entries != want || pushed != want {
					t.Errorf("%d entries and %d pushes, want %d", entries, pushed, want)
				}
				if isBefore && len(fired) != want {
					t.Errorf("fired %+v", fired)
				}
			})
		}
	}
}
