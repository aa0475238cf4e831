package browsertest

import (
	"path"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestUndoDeletion deletes and restores a channel and a community while a member watches, and chooses an owner.
func TestUndoDeletion(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Phone, "oskar", bea.Invite())
	oskar.Say("Is the kettle on?")
	general := bea.PathOf("general")

	bea.RightClick("general")
	bea.Click("Delete channel")
	bea.See("For 14 days, admins can restore it")
	bea.Click("Delete channel")
	oskar.SeeNot("Is the kettle on?")
	bea.Click("Heron & Hull: menu")
	bea.Click("Community settings")
	bea.Click("Recently deleted")
	bea.See("Kept until")
	bea.Screenshot("trash-channels")
	bea.Click("Restore general")
	bea.See("Nothing to restore.")
	oskar.Go(general)
	oskar.See("Is the kettle on?")

	bea.Click("Overview")
	bea.Click("Delete community")
	bea.Fill("Type Heron & Hull to confirm", "\u2068Heron & Hull\u2069") // as copied from a right-to-left label
	bea.Press("Enter")
	oskar.SeeNot("Is the kettle on?")
	bea.See("Kept until")
	bea.Screenshot("trash-communities")
	bea.Click("Restore Heron & Hull")
	bea.See("Is the kettle on?")
	bea.Say("It is now")
	oskar.Go(general)
	oskar.See("It is now")

	bea.Click("Heron & Hull: menu")
	bea.Click("Community settings")
	bea.Click("Choose an owner")
	bea.Fill("New owner", "osk")
	bea.Click("Make oskar the owner")
	bea.See("@oskar will become an admin")
	bea.Click("Transfer ownership")
	bea.Fill("Your password", webtest.Password)
	bea.Press("Enter")
	bea.SeeNot("@oskar will become an admin")
	bea.See("oskar")
	bea.Screenshot("owner")
}

// TestUndoToast undoes removals by keyboard, above a dialog, and with several items.
func TestUndoToast(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Phone, "oskar", bea.Invite())
	general := bea.PathOf("general")
	const question = "Is the kettle on?"
	oskar.Post(general, question)
	const submit = `document.querySelector("dialog[open] [type=submit]")`

	bea.Fill("Message", "")
	menu(bea, question)
	bea.Click("Moderate")
	bea.Click("Delete as moderator")
	bea.Click("Cancel")
	bea.Type("Yes")
	bea.Until(`document.activeElement.value === "Yes"`)

	webtest.Eval[any](bea, `[...document.querySelectorAll("[data-message]")].at(-1).focus() ?? true`)
	menu(bea, question)
	bea.Click("Moderate")
	bea.Click("Delete as moderator")
	bea.See("For 14 days, this can be undone")
	bea.ClickOn(submit)
	oskar.SeeNot(question)
	bea.Until(`document.activeElement.matches("[data-message], textarea")`)
	bea.See("1 message deleted")
	bea.Press("Ctrl+Z")
	oskar.See(question)

	menu(bea, question)
	bea.Click("Moderate")
	bea.Click("Select messages")
	bea.Click("Delete messages")
	bea.ClickOn(submit)
	oskar.SeeNot(question)
	bea.See("1 message deleted")
	bea.Fill("Message", "typo")
	bea.Press("Ctrl+Z") // belongs to the text box now
	bea.Press("F6")
	bea.Until(`document.activeElement.innerText === "Undo"`)
	bea.Press("Enter")
	oskar.See(question)
	bea.Until(`document.activeElement.matches("textarea")`)

	messageID := latestMessageID(oskar, general)
	for _, emoji := range []string{"👎", "🤡"} {
		webtest.Ask[any](oskar, "POST", "/api/messages/reactions", map[string]string{"messageId": messageID, "emoji": emoji})
	}
	bea.See("🤡")
	menu(bea, question)
	bea.Click("Moderate")
	bea.Click("Remove reactions")
	bea.Click("Remove oskar's 👎")
	oskar.SeeNot("👎")
	bea.See("1 reaction removed")
	bea.Screenshot("undo-toast")
	checkAccessibility(t, bea, screen{name: "toast", part: dialog})
	bea.Click("Undo")
	oskar.See("👎")
	bea.Click("Remove oskar's 👎")
	bea.See("1 reaction removed")
	bea.Press("Escape") // the toast outlasts the dialog
	oskar.SeeNot("👎")
	bea.Click("Undo")
	oskar.See("👎")

	reply := map[string]any{"spans": []map[string]string{{"type": "PLAINTEXT", "text": "It is"}}}
	webtest.Ask[any](bea, "POST", "/api/threads/"+messageID+"/replies", reply)
	bea.Open(general)
	const isInSidebar = `document.querySelector("[data-channel] a[title*=kettle]")`
	bea.Until(isInSidebar)
	bea.RightClick("oskar")
	bea.Click("Moderate")
	bea.Click("Ban")
	bea.Click("1 hour")
	bea.ClickOn(submit)
	bea.SeeNot(question)
	bea.Click("Undo")
	bea.See("They'll get their roles back")
	bea.Until(`[...document.querySelectorAll("[data-message]")].some((row) => row.innerText.includes("kettle"))`)
	bea.Until(isInSidebar)
}

func latestMessageID(p *webtest.Person, channelPath string) string {
	type page struct{ Messages []struct{ ID string } }
	return webtest.Ask[page](p, "GET", "/api/messages/channel/"+path.Base(channelPath), nil).Messages[0].ID
}

// TestUndoActions cleans up after a moderator on a phone: single items in Recently deleted, and the rest from the audit log.
func TestUndoActions(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Phone)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Desktop, "oskar", bea.Invite())
	general := bea.PathOf("general")
	settings := path.Dir(general) + "/settings/"
	roles := "/api/roles/community/" + path.Base(path.Dir(general))
	crew := webtest.Ask[struct{ ID string }](bea, "POST", roles, map[string]any{"name": "Crew", "actions": []string{"DELETE_ANY_MESSAGE"}})
	oskarID := webtest.Ask[struct{ ID string }](oskar, "GET", "/api/users/profile", nil).ID
	webtest.Ask[any](bea, "POST", roles+"/assign", map[string]any{"userId": oskarID, "roleId": crew.ID})
	for _, message := range []string{"Tide tables", "Old gossip", "Mooring fees", "Regatta dates"} {
		bea.Post(general, message)
		menu(oskar, message)
		oskar.Click("Moderate")
		oskar.Click("Delete as moderator")
		oskar.ClickOn(`document.querySelector("dialog[open] [type=submit]")`)
		oskar.SeeNot(message)
	}

	oskar.Go(settings + "trash")
	oskar.Click("Restore Tide tables")
	bea.See("Tide tables")
	oskar.SeeNot("Delete now")
	oskar.Go(general)
	bea.Go(settings + "trash")
	bea.See("Old gossip")
	bea.Screenshot("trash-items")
	bea.Click("Delete now: Old gossip")
	bea.Click("Delete permanently")
	bea.Fill("Your password", webtest.Password)
	bea.Press("Enter")
	bea.SeeNot("Old gossip")

	bea.Go(settings + "log")
	bea.ClickOn(`[...document.querySelectorAll("main li")].find((li) => li.innerText.includes("Message deleted"))?.querySelector("button")`)
	bea.See("1 action will be undone.")
	bea.Click("Cancel")
	bea.Fill("Done by", "osk")
	bea.Click("Filter by oskar")
	bea.Screenshot("undo-log")
	bea.Click("Undo their actions")
	bea.See("2 actions will be undone. 2 messages will be restored.")
	bea.See("the earlier state comes back")
	bea.Screenshot("undo-preview")
	checkAccessibility(t, bea, screen{name: "preview", part: dialog})
	bea.Click("Undo actions")
	bea.See("2 actions were undone.")
	bea.See("the earlier state is back")
	bea.Screenshot("undo-done")
	oskar.See("Mooring fees")
	oskar.See("Regatta dates")
	oskar.SeeNot("Old gossip")
}
