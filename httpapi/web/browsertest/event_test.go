package browsertest

import (
	"fmt"
	"path"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// seeTime waits for a text with any kind of space, because browsers put narrow ones into times.
func seeTime(p *webtest.Person, text string) {
	p.Until(fmt.Sprintf(`document.body.innerText.replace(/\s/g, " ").includes(%q)`, text))
}

// manageEvent chooses an entry of the event's menu, and confirms it.
func manageEvent(p *webtest.Person, entry string) {
	p.Click("Manage event")
	p.Click(entry)
	p.See(entry + "?")
	p.Click(entry)
	p.Until(`!document.querySelector("dialog[open]")`)
}

// TestScheduledEvent follows a weekly event in Berlin, where summer time begins on March 28, 2060. A member in Tokyo,
// which has no summer time, takes part on a phone.
func TestScheduledEvent(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.StartWithCalls(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	bea.SetTimeZone("Europe/Berlin")
	oskar := server.Join(t, webtest.Phone, "oskar", bea.Invite())
	oskar.SetTimeZone("Asia/Tokyo")

	createWeeklyEvent(bea, picture(t))
	bea.Post(bea.PathOf("general"), "Come along: "+webtest.Eval[string](bea, "location.href"))
	seeTime(oskar, "Sat, Mar 27, 2060, 4:00 AM")
	oskar.See("Every week on Friday (Europe/Berlin)")
	oskar.Click("Interested")
	oskar.See("2 interested")
	oskar.Screenshot("event-card")
	oskar.Click("Knot night")
	oskar.See("Bring <b>rope</b>")
	seeTime(oskar, "Sat, Apr 3, 2060, 3:00 AM")
	oskar.Until(`!find("control", "Manage event")`)

	changeEventDates(bea, oskar)
	bea.Click("2 interested")
	bea.Until(`document.querySelector("dialog[open]")?.textContent.includes("oskar")`)
	bea.Press("Escape")
	bea.Until(focusHasReturned)
	useCalendarFeed(oskar)

	bea.Click("Manage event")
	bea.Click("Start event")
	oskar.See("Happening now")
	bea.Screenshot("event-page")
	loseAndRegainEvent(bea, oskar)
	oskar.Open(bea.PathOf("general"))
	oskar.Until(fakeMicrophone)
	oskar.Click("Show channels")
	oskar.Click("Join Knot night")
	bea.Until(`document.querySelector("nav[aria-label=Channels]").innerText.includes("oskar")`)
	oskar.Screenshot("event-joined")

	oskar.Go(webtest.Eval[string](bea, "location.pathname"))
	manageEvent(bea, "End event")
	oskar.SeeNot("Happening now")
	bea.SeeNot("Happening now")
	bea.Click("Manage event")
	bea.Click("Edit event")
	choose(bea, "Where", "Somewhere else")
	setField(bea, "End", `"2060-04-09T22:00"`)
	fillAndSubmit(bea, "Location", "The boathouse")
	oskar.See("The boathouse")
	manageEvent(bea, "Cancel event")
	oskar.See("Canceled")
	manageEvent(bea, "Delete event")
	bea.See("No upcoming events")
	oskar.See("Event unavailable")
}

// TestCourse enters the end of a whole course as the end of its first date, and gives it a time zone afterward.
func TestCourse(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	bea := webtest.Start(t).NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	bea.SetTimeZone("UTC")
	hasValue := func(label, value string) { bea.Until(fmt.Sprintf(`find("field", %q).value === %q`, label, value)) }
	bea.Click("Events")
	bea.Click("Create event")
	bea.Fill("Description", "Bring **snacks**")
	setField(bea, "Start", `"2060-12-19T18:00"`)
	setField(bea, "End", `"2060-12-19T21:00"`)
	bea.Until(`(find("field", "Start").focus(), true)`)
	bea.Type("1205")
	hasValue("Start", "2060-12-05T18:00")
	hasValue("End", "2060-12-05T21:00")

	choose(bea, "Repeat", "Every week on")
	setField(bea, "End", `"2061-01-30T21:00"`)
	fillAndSubmit(bea, "Event name", "Sailing course")
	bea.Until(`document.activeElement.name === "end"`)
	bea.See("Each date must end before the next one starts")
	bea.Screenshot("event-overlap")
	bea.Click("Repeat until Jan 30, 2061")
	bea.Until(`document.activeElement.name === "lastDate"`)
	hasValue("End", "2060-12-05T21:00")
	bea.ClickOn(`document.querySelector("input[aria-label=Wednesday] + span")`)
	bea.Resize(webtest.Phone)
	bea.Until(`(find("field", "Last date").scrollIntoView({ block: "center" }), true)`)
	bea.Screenshot("event-course-phone")
	bea.Resize(webtest.Desktop)
	bea.Click("Create event")
	bea.See("Until Jan 30, 2061")
	bea.Until(`document.querySelector("main [role=group] :is(strong, b)")?.textContent === "snacks"`)

	bea.Click("Manage event")
	bea.Click("Edit event")
	bea.See("UTC ignores daylight saving time")
	setField(bea, "Time zone", `"Asia/Tokyo"`)
	hasValue("Start", "2060-12-06T03:00")
	bea.Screenshot("event-course")
	bea.Click("Save")
	bea.See("Every week on Monday and Thursday (Asia/Tokyo)")
	seeTime(bea, "Wed, Dec 8, 2060, 6:00")
	bea.Screenshot("event-course-page")
}

func TestNewEventIsUnread(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	general := bea.PathOf("general")
	community := path.Base(path.Dir(general))
	const isUnread = `find("control", "Events, ")`
	for _, name := range []string{"Regatta", "Picnic"} {
		webtest.Ask[any](bea, "POST", "/api/events/community/"+community, map[string]any{
			"name": name, "location": "Lake",
			"schedule": map[string]any{"timeZone": "UTC", "start": "2060-05-01T10:00", "end": "2060-05-01T12:00"},
		})
		bea.Until(isUnread)
		bea.Open(general)
		if name == "Picnic" {
			bea.Click("Heron & Hull: menu")
			bea.Click("Mark as read")
		} else {
			bea.Click("Events, ")
			bea.See(name)
			bea.Click("general")
		}
		bea.Until("!" + isUnread)
	}
	bea.Open(general)
	bea.Until(`find("control", "Events")?.innerText.includes("2") && !` + isUnread)
}

func createWeeklyEvent(p *webtest.Person, cover []byte) {
	p.Click("Events")
	p.Click("Create event")
	p.Fill("Description", "Bring <b>rope</b>. We follow https://knots.example/bowline.")
	p.Attach("Choose cover image", "cover.png", cover)
	choose(p, "Repeat", "Every week on")
	setField(p, "Start", `"2060-03-28T02:30"`)
	fillAndSubmit(p, "Event name", "Knot night")
	p.See("the hour that daylight saving time skips")
	p.Screenshot("event-form")
	p.Press("Escape")
	p.Click("Keep editing")
	setField(p, "Start", `"2060-03-26T20:00"`)
	p.Click("Create event")
	seeTime(p, "Fri, Apr 2, 2060, 8:00 PM")
	p.Until(`document.querySelector("main [role=group] > img")?.naturalWidth > 0`)
	p.Until(`document.querySelector('main a[href="https://knots.example/bowline"]')`)
}

func changeEventDates(organizer, member *webtest.Person) {
	organizer.Click("Change Fri, Apr 2,")
	organizer.Click("Skip date")
	member.See("Skipped")
	organizer.Click("Change Fri, Apr 16,")
	organizer.Click("Move date")
	setField(organizer, "Start", `"2060-04-17T10:00"`)
	organizer.Click("Move date")
	seeTime(member, "Sat, Apr 17, 2060, 5:00 PM")
	member.Screenshot("event-phone")
}

func useCalendarFeed(p *webtest.Person) {
	p.Click("Calendar feed")
	p.Click("Create link")
	p.See("shown only once")
	p.Screenshot("event-feed")
	link := webtest.Eval[string](p, `find("field", "Feed link").value`)
	p.Until(fmt.Sprintf(`fetch(%q).then((feed) => feed.text()).then((feed) => feed.includes("SUMMARY:Knot night"))`, link))
	p.Click("Revoke link")
	p.See("Create link")
	p.Until(fmt.Sprintf(`fetch(%q, { cache: "no-store" }).then(({ status }) => status === 404)`, link))
	p.Click("Close")
}

// loseAndRegainEvent hides the channel from a member twice: on the event's page, and in the list beside the sidebar.
func loseAndRegainEvent(owner, member *webtest.Person) {
	channel := "/api/channels/" + path.Base(owner.PathOf("voice-chat"))
	setPrivate := func(is bool) { webtest.Ask[any](owner, "PATCH", channel, map[string]any{"isPrivate": is}) }
	setPrivate(true)
	member.See("Event unavailable")
	setPrivate(false)
	member.See("Knot night")
	member.Click("All events")
	member.Click("Show channels")
	setPrivate(true)
	member.SeeNot("Knot night")
	setPrivate(false)
	member.Until(`find("control", "Join Knot night") && document.querySelector("main").innerText.includes("Knot night")`)
}
