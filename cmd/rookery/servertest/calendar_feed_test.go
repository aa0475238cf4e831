package servertest

import (
	"net/http"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/emersion/go-ical"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func TestCalendarFeedFollowsEvents(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	stage := sharedStage(t)
	s := stage.newCommunity(t, personaOf('A'))
	_, asAdmin := s.connectAs(t, stage.nodes[0], "me", nil)
	_, asMember := s.connectAs(t, stage.nodes[0], "witness", nil)
	url := stage.nodes[1].url() + asMember("calendarFeed.create", `{}`).Get("path").Str
	nextYear := strconv.Itoa(time.Now().Year() + 1)
	s.vars["planned"] = asAdmin("scheduledEvent.create", `{"communityId":"$community","channelId":"$voice","name":"Row; then, tea",
		"description":"a\nEND:VEVENT","schedule":{"timeZone":"Europe/Paris","start":"`+nextYear+`-07-01T20:00"}}`).Get("id").Str
	const event = `{"communityId":"$community","eventId":"$planned",`
	// expect takes the ends of the only entry's properties, or nil for no entry.
	expect := func(want map[string]string) {
		t.Helper()
		got := fetch(t, "GET", url, "")
		file, err := ical.NewDecoder(strings.NewReader(got.body)).Decode()
		if err != nil || len(file.Events()) != min(len(want), 1) || got.Header.Get("Content-Type") != "text/calendar; charset=utf-8" {
			t.Fatalf("%v in %v %s", err, got.Header, got.body)
		}
		for name, end := range want {
			if value := file.Events()[0].Props.Get(name).Value; !strings.HasSuffix(value, end) {
				t.Errorf("%s is %q, want %q", name, value, end)
			}
		}
	}
	expect(nil)
	asMember("scheduledEvent.setInterest", event+`"isInterested":true}`)
	expect(map[string]string{
		"UID": s.vars["planned"], "SEQUENCE": "0", "DTSTART": "0701T180000Z", "SUMMARY": `Row\; then\, tea`, "DESCRIPTION": `a\nEND:VEVENT`,
		"LOCATION": " › voice", "URL": stage.nodes[1].url() + "/c/" + s.vars["community"] + "/events/" + s.vars["planned"],
	})
	asAdmin("scheduledEvent.update", event+`"schedule":{"timeZone":"Europe/Paris","start":"`+nextYear+`-12-01T20:00"}}`)
	expect(map[string]string{"UID": s.vars["planned"], "SEQUENCE": "1", "DTSTART": "1201T190000Z"})
	asAdmin("scheduledEvent.update", event+`"status":"canceled"}`)
	expect(map[string]string{"SEQUENCE": "2", "STATUS": string(ical.EventCancelled)})
	asAdmin("channel.update", `{"id":"$voice","isPrivate":true}`)
	expect(nil)
}

// The first date is moved and then held, the second is skipped, and then the series gets another time.
func TestCalendarFeedKeepsPastDates(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	stage := sharedStage(t)
	s := stage.newCommunity(t, personaOf('A'))
	_, asAdmin := s.connectAs(t, stage.nodes[0], "me", nil)
	url := stage.nodes[0].url() + asAdmin("calendarFeed.create", `{}`).Get("path").Str
	s.vars["planned"] = asAdmin("scheduledEvent.create", `{"communityId":"$community","channelId":"$voice","name":"Row",
		"schedule":{"timeZone":"UTC","start":"2090-07-01T20:00","repeat":{"frequency":"weekly"}}}`).Get("id").Str
	const event = `{"communityId":"$community","eventId":"$planned",`
	asAdmin("scheduledEvent.setInterest", event+`"isInterested":true}`)
	asAdmin("scheduledEvent.setOccurrence", event+`"originalStart":"2090-07-01T20:00:00Z","start":"2090-07-01T21:00"}`)
	asAdmin("scheduledEvent.update", event+`"status":"active"}`)
	asAdmin("scheduledEvent.update", event+`"status":"completed"}`)
	asAdmin("scheduledEvent.setOccurrence", event+`"originalStart":"2090-07-08T20:00:00Z","isCanceled":true}`)
	asAdmin("scheduledEvent.update", event+`"schedule":{"timeZone":"UTC","start":"2090-08-01T10:00","repeat":{"frequency":"weekly"}}}`)
	file, err := ical.NewDecoder(strings.NewReader(fetch(t, "GET", url, "").body)).Decode()
	if err != nil {
		t.Fatal(err)
	}
	for i, want := range []string{"20900701T210000Z CONFIRMED", "20900801T100000Z CONFIRMED"} {
		if p := file.Events()[i].Props; p.Get("DTSTART").Value+" "+p.Get("STATUS").Value != want {
			t.Errorf("date %d is %v, want %s", i, p, want)
		}
	}
}

func TestCalendarFeedEnds(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	stage := sharedStage(t)
	n, owner := stage.nodes[0], stage.newOwner(t)
	for _, end := range []struct {
		op      *protocol.Operation
		body    map[string]any
		byOwner bool
	}{
		{op: &protocol.CalendarFeedCreate.Operation, body: map[string]any{}},
		{op: &protocol.CalendarFeedRevoke.Operation, body: map[string]any{}},
		{op: &protocol.AccountPassword.Operation, body: map[string]any{"currentPassword": load.Password, "newPassword": "a longer one"}},
		{op: &protocol.AccountDelete.Operation, body: map[string]any{"currentPassword": load.Password}},
		{op: &protocol.UserBan.Operation, body: map[string]any{"banned": true}, byOwner: true},
	} {
		s := stage.newCommunity(t, personaOf('m'))
		_, asMember := s.connectAs(t, n, "me", nil)
		feed := asMember("calendarFeed.create", `{}`).Get("path").Str
		if got := asMember("calendarFeed.get", `{}`); got.Get("path").Exists() || got.Get("createdAt").Str == "" {
			t.Errorf("the feed is %s", got)
		}
		before, api := fetch(t, "GET", n.url()+feed, "").StatusCode, n.api().WithToken(s.token)
		if end.byOwner {
			api = n.api().WithToken(owner.Token)
		}
		if err := api.Call(within(t), end.op.Method, strings.Replace(end.op.Path, "{id}", s.vars["me"], 1), end.body, nil); err != nil {
			t.Fatalf("%s: %v", end.op.Name, err)
		}
		if after := fetch(t, "GET", n.url()+feed, "").StatusCode; before != http.StatusOK || after != http.StatusNotFound {
			t.Errorf("status %d before %s, and %d after", before, end.op.Name, after)
		}
	}
}
