package calendar

import (
	"io"
	"slices"
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"

	"github.com/emersion/go-ical"
	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/actors/rules/schedule"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// read checks the lines of a feed, and parses it with another library than the one that wrote it.
func read(t rapid.TB, events ...protocol.ScheduledEvent) []ical.Event {
	return readWithPast(t, 0 /* now */, nil, events...)
}

func readWithPast(t rapid.TB, now protocol.Instant, past []protocol.Occurrence, events ...protocol.ScheduledEvent) []ical.Event {
	feed := Feed{Name: events[0].Name, Origin: "https://chat.example"}
	for _, e := range events {
		feed.Events = append(feed.Events, protocol.CalendarEvent{ScheduledEvent: e, PastDates: past})
	}
	file := feed.Encode(now)
	for line := range strings.SplitSeq(file, "\r\n") {
		if len(line) > 75 || !utf8.ValidString(line) || strings.ContainsFunc(strings.ReplaceAll(line, "\t", ""), unicode.IsControl) {
			t.Fatalf("invalid line %q", line)
		}
	}
	parsed, err := ical.NewDecoder(strings.NewReader(file)).Decode()
	if err != nil || len(file) > 3<<20 {
		t.Fatalf("%d bytes: %v", len(file), err)
	}
	return parsed.Events()
}

func weekly() protocol.ScheduledEvent {
	s := protocol.Schedule{
		TimeZone: "Europe/Paris", Start: "2027-03-20T20:00", End: "2027-03-20T21:00", Repeat: &protocol.Repeat{Frequency: "weekly"},
	}
	return protocol.ScheduledEvent{Status: protocol.StatusScheduled, Schedule: s, Current: schedule.Occurrences(s, nil, 0, 1)[0]}
}

func TestDatesKeepTheirUIDs(t *testing.T) {
	e := weekly()
	first := read(t, e)[:3]
	expect := func(want ...string) {
		t.Helper()
		byUID := map[string]string{}
		for _, entry := range read(t, e) {
			p := entry.Props
			byUID[p.Get("UID").Value] += p.Get("SEQUENCE").Value + " " + p.Get("DTSTART").Value + " " + p.Get("STATUS").Value
		}
		for i, entry := range first {
			if got := byUID[entry.Props.Get("UID").Value]; got != want[i] {
				t.Errorf("date %d is %q, want %q", i, got, want[i])
			}
		}
	}
	const on, off = " CONFIRMED", " " + string(ical.EventCancelled)
	expect("0 20270320T190000Z"+on, "0 20270327T190000Z"+on, "0 20270403T180000Z"+on)

	e.Exceptions = schedule.Occurrences(e.Schedule, nil, 0, 2)
	e.Exceptions[0].IsCanceled = true
	e.Exceptions[1].StartsAt += 60_000
	e.Current, e.Sequence = e.Exceptions[1], 2
	expect("2 20270320T190000Z"+off, "2 20270327T190100Z"+on, "2 20270403T180000Z"+on)

	e.Status, e.Sequence = protocol.StatusCanceled, 3
	expect("3 20270320T190000Z"+off, "3 20270327T190100Z"+off, "3 20270403T180000Z"+off)
}

func TestEmptyFeedIsValid(t *testing.T) {
	file, err := ical.NewDecoder(strings.NewReader(Feed{Name: "empty"}.Encode(0))).Decode()
	if err != nil {
		t.Fatal(err)
	}
	if err := ical.NewEncoder(io.Discard).Encode(file); err != nil || len(file.Events()) > 0 { // only the encoder validates
		t.Errorf("%v in %v", err, file.Children)
	}
}

func TestPastDatesStay(t *testing.T) {
	e := weekly()
	first := read(t, e)[0].Props.Get("UID").Value
	dates := schedule.Occurrences(e.Schedule, nil, 0, protocol.MaxPastDates+1)
	past := dates[:protocol.MaxPastDates]
	e.Current = dates[protocol.MaxPastDates]
	canceled, single, heldEarly := e, e, e
	canceled.Status = protocol.StatusCanceled
	single.Schedule.Repeat = nil
	heldEarly.Exceptions = slices.Clone(past[:1])
	heldEarly.Exceptions[0].IsCanceled = true
	for name, e := range map[string]protocol.ScheduledEvent{"open": e, "canceled": canceled, "single": single, "held early": heldEarly} {
		var statuses []string
		for _, entry := range readWithPast(t, 0 /* now */, past, e) {
			if entry.Props.Get("UID").Value == first {
				statuses = append(statuses, entry.Props.Get("STATUS").Value)
			}
		}
		if !slices.Equal(statuses, []string{"CONFIRMED"}) {
			t.Errorf("%s: the first date is %v", name, statuses)
		}
	}
	for events, want := range map[int]int{1: protocol.MaxPastDates + maxDatesPerEvent, 20: maxDates, MaxEvents: maxDates} {
		if got := len(readWithPast(t, e.Current.StartsAt-1, past, slices.Repeat([]protocol.ScheduledEvent{e}, events)...)); got != want {
			t.Errorf("%d events have %d dates, want %d", events, got, want)
		}
	}
}

func TestLargestFeed(t *testing.T) {
	e := weekly()
	e.Name, e.Location = strings.Repeat("🚣", protocol.MaxEventName), strings.Repeat("🚣", 2*protocol.MaxEventLocation)
	e.Description = strings.Repeat("🚣", protocol.MaxEventDescription)
	for events, want := range map[int]int{1: maxDatesPerEvent, MaxEvents: maxDates} {
		if got := len(read(t, slices.Repeat([]protocol.ScheduledEvent{e}, events)...)); got != want {
			t.Errorf("%d events have %d dates, want %d", events, got, want)
		}
	}
}

func expectText(t rapid.TB, text, want string) {
	entries := read(t, protocol.ScheduledEvent{Name: text, Description: text, Location: text})
	if len(entries) != 1 || len(entries[0].Children) > 0 {
		t.Fatalf("%q has changed the structure: %v", text, entries)
	}
	for _, property := range []string{"SUMMARY", "DESCRIPTION", "LOCATION"} {
		if got, err := entries[0].Props.Text(property); got != want || err != nil {
			t.Fatalf("%s is %q (%v), want %q", property, got, err, want)
		}
	}
}

func TestTextsStayText(t *testing.T) {
	expectText(t, "a\r\nEND:VEVENT\rBEGIN:VEVENT\u2028b\x00\x1b", "a\nEND:VEVENT\nBEGIN:VEVENT\nb")
	parts := []string{"\n", `\`, "n", ";", ",", ":", `"`, " ", "\t", "<b>", "é", "🚣", "BEGIN:VALARM", strings.Repeat(" ", 80)}
	testenv.Check(t, func(t *rapid.T) {
		text := strings.Join(rapid.SliceOfN(rapid.SampledFrom(parts), 40, 200).Draw(t, "parts"), "")
		expectText(t, text, text)
	})
}

func TestDescriptionHasNoStyles(t *testing.T) {
	for typed, want := range map[string]string{"Bring **snacks**\nand `cash`": "Bring snacks\nand cash", "2*3  a_b": "2*3  a_b"} {
		if got, _ := read(t, protocol.ScheduledEvent{Description: typed})[0].Props.Text("DESCRIPTION"); got != want {
			t.Errorf("%q becomes %q, want %q", typed, got, want)
		}
	}
}

func FuzzText(f *testing.F) {
	f.Add("a\\\r\nEND:VEVENT\xff")
	f.Fuzz(func(t *testing.T, text string) {
		text = text[:min(len(text), utf8.UTFMax*protocol.MaxEventDescription)]
		if withoutStyles(text) == text {
			expectText(t, text, plain(text))
		}
	})
}
