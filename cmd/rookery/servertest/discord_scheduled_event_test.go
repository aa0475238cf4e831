package servertest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

const (
	discordEvents = "/guilds/$guild/scheduled-events"
	// mondayEvenings are Tuesdays in UTC.
	mondayEvenings = `"schedule":{"timeZone":"America/Los_Angeles","start":"2080-01-01T20:00","end":"2080-01-01T22:00",
		"repeat":{"frequency":"weekly"}}`
)

// withOrganizerBot replaces the bot with one that has the actions, and returns it for REST.
func (c *observedCommunity) withOrganizerBot(actions ...string) *discordCaller {
	c.vars["bot"], c.token = createBot(c.t, c.api(c.owner.Token), unique("bot"))
	addBot(c.t, c.api(c.owner.Token), c.owner.Community, c.vars["bot"], actions...)
	c.bot = connectTyped(c.t, c.stage.nodes[1], c.token, discord.IntentGuildScheduledEvents)
	return &discordCaller{
		t: c.t, node: c.stage.nodes[1], token: c.token, admin: c.api(c.owner.Token), ids: map[string]string{"guild": c.vars["Guild"]},
	}
}

func TestDiscordEventEdits(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	c := newObservedCommunity(t, discord.IntentGuilds)
	b := c.withOrganizerBot("MANAGE_EVENTS")
	c.do(`event=POST /api/events/community/$community {"name":"Walk","location":"Park",`+mondayEvenings+`}`,
		"GUILD_SCHEDULED_EVENT_CREATE id>Event entity_type=3 entity_metadata.location=Park creator_id=$Owner "+
			"recurrence_rule.by_weekday=[1]")
	path := discordEvents + "/" + c.vars["Event"]
	expectStored := func(want string) {
		t.Helper()
		var e protocol.ShownEvent
		b.asAdmin("GET", c.expand("/api/events/community/$community/$event"), nil, &e)
		if got := fmt.Sprintf("%s %s, edit %d", e.Schedule.TimeZone, e.Schedule.Start, e.Sequence); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
	discordCall[any](b, "PATCH", path, b.send("GET", path, nil).body)
	for _, body := range []string{
		`{"scheduled_end_time":"2080-01-01T00:00:00Z"}`, `{"scheduled_end_time":null}`, `{"scheduled_start_time":"soon"}`, `{"name":""}`,
		`{"status":3}`, `{"status":9}`, `{"entity_type":2}`, `{"entity_type":7}`, `{"image":"x"}`,
		`{"recurrence_rule":{"frequency":2,"interval":-1}}`,
	} {
		b.expectError(discord.ErrInvalidForm, "PATCH", path, body)
	}
	expectStored("America/Los_Angeles 2080-01-01T20:00, edit 0")
	discordCall[any](b, "PATCH", path, `{"scheduled_start_time":"2080-01-02T05:00:00Z"}`)
	expectStored("America/Los_Angeles 2080-01-01T21:00, edit 1")

	const updated, exceptions = "GUILD_SCHEDULED_EVENT_UPDATE ", "guild_scheduled_event_exceptions"
	c.expect(updated + "scheduled_start_time=2080-01-02T05:00:00.000000+00:00")
	moved := discordCall[discord.EventException](b, "POST", path+"/exceptions", // in summer time
		`{"original_scheduled_start_time":"2080-04-02T04:00:00Z","scheduled_start_time":"2080-04-03T01:00:00Z"}`)
	c.expect(updated + exceptions + ".0.scheduled_end_time=2080-04-03T02:00:00.000000+00:00")
	exception := path + "/exceptions/" + moved.ID.String()
	discordCall[any](b, "PATCH", exception, `{"is_canceled":true}`)
	discordCall[any](b, "DELETE", exception, "")
	c.expect(updated+exceptions+".0.is_canceled=true", updated+exceptions+".length=0")
	b.expectError(discord.ErrUnknownEvent, "DELETE", exception, "")

	c.do(`PUT /api/events/community/$community/$event/interest {"isInterested":true}`,
		"GUILD_SCHEDULED_EVENT_USER_ADD guild_id=$Guild guild_scheduled_event_id=$Event user_id=$Owner")
	for query, want := range map[string]int{"with_member=1": 1, "after=$Owner": 0, "before=$Owner": 0, "before=$Event&after=$Owner": 1} {
		if users := discordCall[[]discord.EventUser](b, "GET", path+"/users?"+c.expand(query), ""); len(users) != want {
			t.Errorf("%s gives %v", query, users)
		}
	}
	c.do(`PUT /api/events/community/$community/$event/interest {"isInterested":false}`, "GUILD_SCHEDULED_EVENT_USER_REMOVE user_id=$Owner")
	c.withOrganizerBot("CREATE_EVENTS").expectError(discord.ErrMissingPermissions, "DELETE", path, "")
}

func TestDiscordEventOfHiddenChannel(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	c := newObservedCommunity(t, discord.IntentGuilds)
	b := c.withOrganizerBot("MANAGE_EVENTS", "UPDATE_CHANNEL", "VIEW_MODERATION_LOGS")
	const events = " /api/events/community/$community"
	c.do(`vault=POST /api/channels {"name":"vault","communityId":"$community","type":"VOICE","isPrivate":true}`)
	c.do(`event=POST`+events+` {"name":"Walk","location":"Park",`+mondayEvenings+`}`, "GUILD_SCHEDULED_EVENT_CREATE id>Event")
	c.do(`PATCH`+events+`/$event {"name":"Secret","channelId":"$vault"}`, "GUILD_SCHEDULED_EVENT_DELETE id=$Event name=Walk entity_type=3")
	c.do(`PATCH` + events + `/$event {"description":"Secret"}`)
	c.do(`PUT` + events + `/$event/interest {"isInterested":true}`)
	c.do(`other=POST` + events + ` {"name":"Secret","channelId":"$vault",` + mondayEvenings + `}`)
	c.do(`DELETE` + events + `/$other`)
	c.do(`POST`+events+` {"name":"Picnic","location":"Park",`+mondayEvenings+`}`, "GUILD_SCHEDULED_EVENT_CREATE name=Picnic")

	for _, request := range []string{"GET ", "PATCH ", "DELETE ", "GET /users", "POST /exceptions"} {
		method, rest, _ := strings.Cut(request, " ")
		b.expectError(discord.ErrUnknownEvent, method, discordEvents+"/"+c.vars["Event"]+rest, "")
	}
	for _, text := range []string{
		b.send("GET", discordEvents, nil).body, b.send("GET", "/guilds/$guild/audit-logs", nil).body,
		string(connectTyped(t, b.node, b.token, discord.IntentGuilds).Await(discord.EventGuildCreate).Data),
	} {
		if strings.Contains(text, "Secret") || !strings.Contains(text, "Picnic") {
			t.Errorf("the bot got %s", text)
		}
	}
}
