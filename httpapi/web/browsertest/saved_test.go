package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
	"github.com/rookery-chat/rookery/persistence/jobs"
	"github.com/rookery-chat/rookery/protocol"
)

// TestSavedMessages has a member save messages on a laptop, and get the reminders of a message and an event on a phone too.
func TestSavedMessages(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	general := bea.PathOf("general")
	bea.Post(general, "The boathouse key is under the blue bucket")
	bea.Post(general, "Entries for the regatta close on Friday")
	phone := bea.SecondTab(webtest.Phone)
	phone.Open("/saved")
	phone.See("No saved messages yet")

	menu(bea, "boathouse")
	bea.Click("More")
	bea.Click("Save for later")
	phone.See("blue bucket")
	menu(bea, "regatta")
	bea.Click("More")
	bea.Click("Remind me")
	bea.See("Next Monday")
	checkAccessibility(t, bea, screen{name: "reminder", part: dialog})
	bea.Screenshot("saved-remind")
	bea.Click("Custom time")
	bea.Until(`find("field", "Date and time") && (find("field", "Date and time").value = "2020-01-01T09:00")`)
	bea.Click("Set reminder")
	bea.See("Choose a time in the future.")
	bea.Screenshot("saved-custom")
	bea.Until(`find("field", "Date and time").value = find("field", "Date and time").defaultValue`)
	bea.Click("Set reminder")
	bea.See("Reminder set for")
	phone.Click("Change reminder")
	phone.Click("Remove reminder")
	phone.SeeNot("Reminder:")
	phone.Click("Remind me")
	phone.ClickOn(`document.querySelector("dialog[open] button:has(small)")`)
	phone.See("Reminder:")
	phone.Screenshot("saved-phone")

	phone.Leave()
	bea.Click("Saved messages")
	bea.See("Reminder:")
	bea.Screenshot("saved")
	webtest.Eval[any](bea, `(async () => {
		const events = "/api/events/community/" + localStorage.community;
		const [start, end] = [14, 60].map((minutes) => new Date(Date.now() + minutes * 60_000).toISOString().slice(0, 16));
		const schedule = { timeZone: "UTC", start, end };
		const { id } = await ask("POST", events, { name: "Evening row", location: "North jetty", schedule });
		return ask("PUT", events + "/" + id + "/interest", { isInterested: true });
	})()`)
	queue := jobs.TaskQueue(protocol.CurrentRevision)
	server.ExecSQL(t, `UPDATE saved_message SET remind_at = now() - interval '1 second' WHERE remind_at IS NOT NULL;
		INSERT INTO river.river_job (kind, args, max_attempts, queue) VALUES ('reminder.fire', '{}', 10, '`+queue+`');
		SELECT pg_notify('river.river_insert', '{"queue":"`+queue+`"}')`)
	bea.Until(`document.title.startsWith("(2)") && find("control", "Remind me") && !find("control", "Change reminder")`)
	bea.Go("/inbox")
	bea.See("Event starting ·")
	checkAccessibility(t, bea, screen{name: "reminders", part: pane})
	bea.Screenshot("saved-inbox")
	phone.Open("/inbox")
	phone.Until(`document.title.startsWith("(2)") && sees("regatta")`)
	phone.Screenshot("saved-inbox-phone")
	phone.Open(webtest.Eval[string](phone, `document.querySelector("main a[href*='/events/']").pathname`)) // as a push does
	phone.See("North jetty")
	bea.Until(`document.title.startsWith("(1)")`)
	bea.ClickOn(`document.querySelector("main a[href^='` + general + `/']")`)
	phone.Until(`!document.title.startsWith("(")`)

	menu(bea, "regatta")
	bea.Click("Delete")
	bea.See("Delete message?")
	bea.Click("Delete")
	webtest.Eval[bool](bea, `(async () => { // the deletion is stored after its reply
		while ((await ask("GET", "/api/saved-messages"))[0].message) await new Promise((next) => setTimeout(next, 200));
		return true;
	})()`)
	phone.Go("/saved")
	phone.See("This message was deleted")
	phone.Screenshot("saved-unavailable")
	phone.Click("Remove from saved")
	phone.SeeNot("This message was deleted")
	menu(bea, "boathouse")
	bea.Click("More")
	bea.Click("Remove from saved")
	phone.See("No saved messages yet")
}
