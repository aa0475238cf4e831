package calendar

import (
	"cmp"
	"net/url"
	"strings"
	"unicode"

	ics "github.com/arran4/golang-ical"

	"github.com/rookery-chat/rookery/actors/rules/schedule"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/markdown"
)

// Limits of a file. Its events share maxDates equally.
const (
	MaxEvents        = 250
	maxDates         = 500
	maxDatesPerEvent = 30
)

// Feed is the content of a file.
type Feed struct {
	Name   string
	Origin string                   // the server's scheme and host, for links
	Events []protocol.CalendarEvent // at most MaxEvents
}

// Encode returns the file.
func (f Feed) Encode(now protocol.Instant) string {
	file := ics.NewCalendarFor("Rookery")
	file.SetXWRCalName(plain(f.Name))
	file.SetXPublishedTTL("PT1H")
	for _, e := range f.Events {
		e.Description = withoutStyles(e.Description)
		share := maxDates / len(f.Events)
		upcoming := datesOf(e.ScheduledEvent, now, min(maxDatesPerEvent, share-min(len(e.PastDates), share/2)))
		entries := map[string]bool{} // a date that was held early is also among the upcoming ones, as canceled
		add := func(date protocol.Occurrence, isPast bool) {
			if entry := f.entry(e.ScheduledEvent, date, isPast); !entries[entry.Id()] {
				entries[entry.Id()] = true
				file.AddVEvent(entry)
			}
		}
		for _, date := range e.PastDates[max(0, len(e.PastDates)+len(upcoming)-share):] {
			if date.OriginalStart != e.Current.OriginalStart { // or it has been restored
				add(date, true /* is past */)
			}
		}
		for _, date := range upcoming {
			add(date, false /* is past */)
		}
	}
	if len(f.Events) == 0 {
		addUTC(file)
	}
	return file.Serialize(ics.WithNewLineWindows)
}

// addUTC adds a component that calendar apps don't show, because RFC 5545 requires at least one.
func addUTC(file *ics.Calendar) {
	rule := file.AddTimezone("UTC").AddStandard()
	rule.SetProperty(ics.ComponentPropertyDtStart, "19700101T000000")
	rule.SetProperty(ics.ComponentProperty(ics.PropertyTzoffsetfrom), "+0000")
	rule.SetProperty(ics.ComponentProperty(ics.PropertyTzoffsetto), "+0000")
}

// datesOf returns the current occurrence and the upcoming ones, including canceled ones that come before it.
func datesOf(e protocol.ScheduledEvent, now protocol.Instant, limit int) []protocol.Occurrence {
	dates := []protocol.Occurrence{e.Current}
	if e.Schedule.Repeat == nil || e.Status == protocol.StatusCompleted {
		return dates
	}
	for _, o := range schedule.Occurrences(e.Schedule, e.Exceptions, min(now, e.Current.StartsAt), limit) {
		if len(dates) < limit && o.OriginalStart != e.Current.OriginalStart && (o.IsCanceled || o.StartsAt >= e.Current.StartsAt) {
			dates = append(dates, o)
		}
	}
	return dates
}

func (f Feed) entry(e protocol.ScheduledEvent, date protocol.Occurrence, isPast bool) *ics.VEvent {
	uid := e.ID.String() // without the host, which can change
	if e.Schedule.Repeat != nil || isPast {
		uid += date.OriginalStart.Time().Format("-20060102T150405Z")
	}
	entry := ics.NewEvent(uid)
	entry.SetSequence(e.Sequence)
	entry.SetDtStampTime(e.UpdatedAt.Time())
	entry.SetStartAt(date.StartsAt.Time())
	if date.EndsAt != nil && *date.EndsAt > date.StartsAt {
		entry.SetEndAt(date.EndsAt.Time())
	}
	entry.SetStatus(ics.ObjectStatusConfirmed)
	if date.IsCanceled || e.Status == protocol.StatusCanceled && !isPast {
		entry.SetStatus(ics.ObjectStatusCancelled)
	}
	entry.SetSummary(plain(e.Name))
	entry.SetDescription(plain(e.Description))
	entry.SetLocation(plain(e.Location))
	if link, err := url.JoinPath(f.Origin, "c", e.CommunityID.String(), "events", e.ID.String()); err == nil {
		entry.SetURL(link)
	}
	return entry
}

// withoutStyles removes marks such as **, which calendar apps would show. A text without styles stays as it was typed.
func withoutStyles(description string) string {
	if !strings.ContainsAny(description, "*_~`") {
		return description
	}
	var text strings.Builder
	for _, run := range markdown.Runs(markdown.Parse(markdown.Span{Text: description}), false /* force */) {
		text.WriteString(run.Text)
	}
	return cmp.Or(text.String(), description)
}

// plain turns everything that a parser may take for the end of a line into \n, the only one that the library escapes. It drops
// the control characters that the format forbids.
func plain(text string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case strings.ContainsRune("\n\r\u0085\u2028\u2029", r):
			return '\n'
		case unicode.IsControl(r) && r != '\t':
			return -1
		}
		return r
	}, strings.ReplaceAll(text, "\r\n", "\n"))
}
