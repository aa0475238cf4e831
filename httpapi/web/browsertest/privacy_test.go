package browsertest

import (
	"fmt"
	"path"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// choose has a person choose an option of a list with the keyboard. option is how its text begins. The arrow keys lead there: letters
// would have to follow each other quickly.
func choose(p *webtest.Person, label, option string) {
	p.Until(fmt.Sprintf(`find("field", %q)`, label))
	position := webtest.Eval[int](p, fmt.Sprintf(`(() => {
		const list = find("field", %q);
		list.focus();
		return [...list.options].findIndex(({ text }) => plainText(text).startsWith(%q));
	})()`, label, option))
	p.Press("Home")
	for range position {
		p.Press("ArrowDown")
	}
	p.Until(fmt.Sprintf(`plainText(find("field", %q).selectedOptions[0].text).startsWith(%q)`, label, option))
}

// TestRetentionSettings sets how long the instance, a community and a channel keep messages, files and logs. The settings must survive a
// reload.
func TestRetentionSettings(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")

	bea.Click("Heron & Hull: menu")
	bea.Click("Community settings")
	bea.Click("Channels")
	bea.Click("Settings for general")
	choose(bea, "Message retention", "90")
	choose(bea, "File retention", "30")
	bea.Click("Save")
	bea.See("Found nothing that old yet.")
	bea.Click("Shorten period")
	bea.SeeNot("unsaved change")
	bea.Click("Close")

	bea.Click("Overview")
	choose(bea, "Message retention", "1 y")
	choose(bea, "File retention", "180")
	choose(bea, "Audit log retention", "2 y")
	bea.See("3 unsaved changes")
	bea.Click("Save")
	bea.See("Found nothing that old yet.")
	bea.Click("Shorten period")
	bea.SeeNot("3 unsaved changes")

	bea.Open("/instance/settings")
	choose(bea, "Message retention", "5 y")
	choose(bea, "File retention", "1 y")
	bea.Click("Save")
	bea.See("Found nothing that old yet.")
	bea.Click("Shorten period")
	bea.See("Saved")
	bea.Open("/instance/settings")
	bea.Until(`find("field", "File retention")?.value === "365"`)

	bea.Open("/")
	bea.Click("Heron & Hull: menu")
	bea.Click("Community settings")
	bea.Until(`find("field", "Message retention")?.value === "365" && find("field", "File retention").value === "180" && find("field", "Audit log retention").value === "730"`)
	bea.Click("Channels")
	bea.Click("Settings for general")
	bea.See("This server keeps them for 5 years.")
	bea.Until(`find("field", "Message retention").value === "90" && find("field", "File retention").value === "30"`)
}

func TestOwnerCancelsShorterRetention(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	server.ExecSQL(t, `INSERT INTO message (id, channel_id, seq, sent_at)
		SELECT gen_random_uuid(), id, generate_series(101, 112), now() - interval '100 days' FROM channel WHERE name = 'general'`)
	bea.Open("/instance/settings")
	choose(bea, "Message retention", "90")
	choose(bea, "File retention", "30")
	bea.Click("Save")
	bea.See("About 12 messages will be deleted.")
	bea.Screenshot("retention-warning")
	bea.Click("Shorten period")
	bea.See("Saved")

	server.Kill()
	server.ExecSQL(t, `UPDATE instance_secret SET value = json_build_object('seenAt', now() - interval '1 year') WHERE name = 'clock'`)
	server.Launch(t)
	bea.Resize(webtest.Phone)
	bea.Open("/")
	bea.Click("Review")
	bea.See("90 days instead of unlimited")
	bea.See("Changed by bea.")
	bea.See("clock jumped ahead")
	bea.Screenshot("retention-review")
	bea.Click("Cancel change")
	bea.SeeNot("90 days instead of unlimited")
	bea.See("30 days instead of unlimited")
	bea.Click("Cancel change")
	bea.SeeNot("will soon delete")
	bea.See("Automatic deletion is paused")
	if log := webtest.Ask[struct{ Entries []any }](bea, "GET", "/api/audit-log/server?kinds=instance.update", nil); len(log.Entries) != 3 {
		t.Errorf("the audit log has %v, want the change and two cancellations", log.Entries)
	}
}

// TestDeleteAccount has two members delete their accounts, one without and one with his messages. The open windows of
// another member show the result at once.
func TestDeleteAccount(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Desktop, "oskar", bea.Invite())
	victor := server.Join(t, webtest.Desktop, "victor", bea.Invite())
	deleteKeepingMessages(t, victor, bea, oskar)
	deleteWithMessages(oskar, bea)
}

func deleteKeepingMessages(t *testing.T, victor, bea, oskar *webtest.Person) {
	type object = map[string]any
	type withID struct{ ID string }
	idOf := func(name string) string { return webtest.Ask[withID](bea, "GET", "/api/users/username/"+name, nil).ID }
	createDM := func(p *webtest.Person, with string, isGroup bool) string {
		return webtest.Ask[withID](p, "POST", "/api/direct-messages", object{"userIds": []string{idOf(with)}, "isGroup": isGroup}).ID
	}
	dm := "/dm/" + createDM(victor, "bea", false)
	alone := []string{createDM(victor, "bea", true), createDM(bea, "bea", false), createDM(oskar, "bea", false)}
	webtest.Eval[bool](oskar, fmt.Sprintf(`ask("DELETE", "/api/direct-messages/%s/members/me").then(() => true)`, alone[2]))

	victor.Say("The kettle is on")
	menu(victor, "The kettle is on")
	victor.Click("Reply in thread")
	victor.Fill("Message in this thread", "It boils")
	victor.Press("Enter")
	menu(bea, "The kettle is on")
	bea.Click("Pin")
	bea.Click("1 reply")
	bea.See("It boils")
	victor.Go(dm)
	victor.See("Friends")
	victor.Say("Tea at five?")
	webtest.Ask[any](oskar, "POST", "/api/messages", object{
		"channelId": path.Base(oskar.PathOf("general")), "attachments": []string{}, "spans": []object{
			{"type": "USER_MENTION", "userId": idOf("bea"), "text": "@bea"},
			{"type": "PLAINTEXT", "text": " the kettle belongs to "},
			{"type": "USER_MENTION", "userId": idOf("victor"), "text": "@victor"},
		},
	})

	openTab := func(page string) *webtest.Person {
		tab := bea.SecondTab(webtest.Desktop)
		tab.Open(page)
		return tab
	}
	pins := openTab(bea.PathOf("general"))
	pins.Click("Pinned messages")
	pins.Until(showsPin)
	search := openTab(bea.PathOf("general"))
	search.See("The kettle is on")
	search.Press("Ctrl+Shift+F")
	search.Fill("Search messages", "kettle")
	search.See("2 messages")
	direct := openTab(dm)
	direct.See("Tea at five?")
	direct.Until(`find("control", "Call")`)
	// No event would add notifications of messages that she has read already.
	pgtest.Eventually(t, "bea has both notifications", func() bool {
		return webtest.Eval[bool](direct, `ask("GET", "/api/notifications").then(({ notifications }) =>
			["DIRECT_MESSAGE", "USER_MENTION"].every((type) => notifications.some((notice) => notice.type === type)))`)
	})
	inbox := openTab("/inbox")
	inbox.See("victor messaged you")
	inbox.See("@victor")

	victor.Open("/healthz") // the client would load again before the answer arrives
	webtest.Ask[any](victor, "DELETE", "/api/account", object{"currentPassword": webtest.Password})
	tabs := map[string]*webtest.Person{"thread": bea, "pins": pins, "search": search, "dm": direct, "inbox": inbox}
	for name, tab := range tabs {
		tab.SeeNot("victor")
		tab.See("Deleted user")
		tab.Screenshot("deleted-" + name)
	}

	const hint = "No one else will read new messages."
	isWithDeletedUser := `sees("` + hint + `") && document.title.includes("Deleted user") && !find("control", "Call")`
	direct.Until(isWithDeletedUser)
	direct.Resize(webtest.Phone)
	direct.Open(dm)
	direct.See("Tea at five?")
	direct.Until(isWithDeletedUser)
	direct.Screenshot("deleted-dm-phone")
	for i, id := range alone { // a group without victor, a conversation with herself, and one that oskar has left
		direct.Open("/dm/" + id)
		direct.Until(`document.title.includes("Only you")`)
		if direct.Sees(hint) {
			t.Errorf("conversation %d has the hint about a deleted account", i)
		}
	}
}

func deleteWithMessages(oskar, bea *webtest.Person) {
	oskar.Post(oskar.PathOf("general"), "It was the tide")
	// The text also stays in a line for screen readers, which says what was new.
	isListed := `[...document.querySelectorAll("[data-message]")].some((row) => row.innerText.includes("It was the tide"))`
	bea.Until(isListed)

	oskar.Open("/settings/privacy")
	oskar.Click("Delete account")
	oskar.Click("Also delete all messages")
	oskar.See("Includes their files, but not others' replies.")
	oskar.Fill("Password", webtest.Password)
	oskar.Click("Delete permanently")
	bea.Until("!" + isListed)
}
