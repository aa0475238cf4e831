package browsertest

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	ferryCommands = `{"commands": [
		{"type": "CHAT", "name": "ferry", "description": "Ferries", "options": [
			{"type": "SUBCOMMAND", "name": "times", "description": "Shows the timetable"},
			{"type": "SUBCOMMAND", "name": "book", "description": "Books a crossing", "options": [
				{"type": "STRING", "name": "to", "description": "Where to", "required": true, "autocomplete": true},
				{"type": "INTEGER", "name": "seats", "description": "How many", "required": true, "minValue": 1, "maxValue": 8},
				{"type": "USER", "name": "with", "description": "Who comes along"},
				{"type": "ATTACHMENT", "name": "pass", "description": "A season ticket"}]}]},
		{"type": "MESSAGE", "name": "Translate"}]}`
	ferryTicket = `{"spans": [{"type": "PLAINTEXT", "text": "Booked"}], "attachments": [], "rich": {
		"embeds": [{"title": "**Holm** ferry", "color": 3447003, "footer": "Harbor office",
			"description": "For <@%s>, leaving <t:1900000000:f>. See the [timetable](https://ferry.example.org/times).\n-# Dogs ride free",
			"fields": [{"name": "Pier", "value": "3", "inline": true}, {"name": "Seats", "value": "2", "inline": true},
				{"name": "Deck", "value": "Upper", "inline": true}, {"name": "Note", "value": "Bring a coat"}]}],
		"components": [
			{"components": [
				{"type": "BUTTON", "style": "PRIMARY", "customId": "note", "label": "Add note"},
				{"type": "BUTTON", "style": "SUCCESS", "customId": "pay", "label": "Pay", "emoji": "💳"},
				{"type": "BUTTON", "style": "DANGER", "customId": "cancel", "label": "Cancel trip"},
				{"type": "BUTTON", "style": "SECONDARY", "customId": "later", "label": "<b>Later</b>", "disabled": true},
				{"type": "BUTTON", "style": "LINK", "url": "https://ferry.example.org/map", "label": "Map"}]},
			{"components": [{"type": "STRING_SELECT", "customId": "extras", "placeholder": "Extras", "maxValues": 2, "options": [
				{"label": "Bicycle", "value": "bike", "description": "On the lower deck", "emoji": "🚲"},
				{"label": "Tea", "value": "tea"}, {"label": "Cake", "value": "cake"}]}]},
			{"components": [{"type": "USER_SELECT", "customId": "guest", "placeholder": "Guest"}]}]}}`
	ferryModal = `{"customId": "note", "title": "Note for the crew", "fields": [
		{"label": "Your note", "component": {"type": "TEXT_INPUT", "style": "PARAGRAPH", "customId": "text", "minLength": 5}},
		{"label": "Channel", "component": {"type": "CHANNEL_SELECT", "customId": "where", "optional": true}}]}`
)

// TestCommands has the owner use a bot by keyboard, and a member on a phone.
func TestCommands(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Phone, "oskar", bea.Invite())
	bot := bea.AddBot("Ferryman")
	bot.Call("command.set", json.RawMessage(ferryCommands))
	answer := func(to protocol.Interaction, fields string) {
		t.Helper()
		bot.Call("interaction.answer", json.RawMessage(fmt.Sprintf(`{"id": "%s", %s}`, to.ID, fields)))
	}
	plain := func(text string) string {
		return `{"spans": [{"type": "PLAINTEXT", "text": "` + text + `"}], "attachments": []}`
	}
	expect := func(got any, want string) {
		t.Helper()
		if fmt.Sprint(got) != want {
			t.Fatalf("the bot got %v, want %s", got, want)
		}
	}
	// active is a script that tests which item of a list Enter would take.
	active := func(name string) string {
		return `document.getElementById(document.activeElement.getAttribute("aria-activedescendant"))?.textContent.includes("` + name + `")`
	}
	draftIs := func(text string) string { return `document.querySelector("main textarea").value === "` + text + `"` }
	inspect := func(name, part string) {
		t.Helper()
		bea.Screenshot(name)
		checkAccessibility(t, bea, screen{name: name, part: part})
	}

	// The bot never answers this one.
	oskar.Fill("Message", "/")
	oskar.See("Books a crossing")
	oskar.Screenshot("commands-phone")
	oskar.Click("/ferry times")
	oskar.Until(draftIs("/ferry times "))
	oskar.Click("Send")
	expect(bot.Next(protocol.InteractionCommand).Command.Subcommand, "[times]")

	bea.Fill("Message", "/")
	bea.Until(active("/ferry book"))
	inspect("commands", "main form")
	bea.Press("Tab") // the test's Enter would also type a line break
	bea.Until(draftIs("/ferry book to:"))
	bea.Type("ho")
	typed := bot.Next(protocol.InteractionAutocomplete)
	for typed.Command.Options[0].Value != "ho" {
		typed = bot.Next(protocol.InteractionAutocomplete)
	}
	answer(typed, `"type": "CHOICES", "choices": [{"name": "Holm Island", "value": "holm"}]`)
	bea.Until(active("Holm Island"))
	bea.Press("Tab")
	bea.Until(draftIs("/ferry book to:Holm Island seats:"))
	bea.Type("20 with:osk")
	bea.Until(active("oskar"))
	bea.Press("Tab")
	bea.Until(draftIs("/ferry book to:Holm Island seats:20 with:@oskar "))
	bea.Press("Ctrl+Enter")
	bea.See("seats: Enter 8 or less.")
	inspect("command-mistake", "main form")
	bea.Press("Backspace") // the cursor is at the mistake
	bea.Attach("Attach", "pass.png", picture(t))
	bea.See("pass.png")
	bea.Press("Ctrl+Enter")
	booking := bot.Next(protocol.InteractionCommand)
	answer(booking, `"type": "THINKING"`)
	guest := booking.Resolved.Users[0]
	expect(booking.Command.Options[:2], "[{to holm STRING} {seats 2 INTEGER}]")
	expect(guest.Username+" "+booking.Resolved.Attachments[0].Filename, "oskar pass.png")
	oskar.See("Ferryman is thinking…")
	oskar.See("used\n/ferry book")
	bot.Call("interaction.followUp", json.RawMessage(fmt.Sprintf(`{"id": "%s", "content": `+ferryTicket+`}`, booking.ID, guest.ID)))
	bea.See("For @oskar")
	bea.See("<b>Later</b>")
	inspect("components", "[data-messages]")

	// From the text box, Shift+Tab leads to the newest message, and Tab through its controls.
	focusOn := func(name string) {
		t.Helper()
		for range 20 {
			if strings.HasPrefix(webtest.Eval[string](bea, `document.activeElement.innerText.trim()`), name) {
				return
			}
			bea.Press("Tab")
		}
		t.Fatalf("Tab doesn't reach %s", name)
	}
	bea.Press("Shift+Tab")
	bea.Until(`document.activeElement.matches("[data-message]")`)
	focusOn("Guest")
	bea.Press("Enter")
	bea.Until(`document.activeElement.matches("[role=combobox]")`)
	bea.Type("osk")
	bea.Until(active("oskar"))
	inspect("select", "[data-messages]")
	bea.Press("Enter")
	invited := bot.Next(protocol.InteractionComponent)
	answer(invited, `"type": "DEFERRED_UPDATE"`)
	expect(invited.Values, fmt.Sprint("[", guest.ID, "]"))

	bea.Press("Shift+Tab")
	bea.Until(`document.activeElement.closest("[data-message]")`)
	webtest.Eval[any](bea, `find("control", "Add note").focus()`)
	bea.Press("Enter")
	answer(bot.Next(protocol.InteractionComponent), `"type": "MODAL", "modal": {"customId": "name", "title": "Name", "fields": [
		{"label": "Name", "component": {"type": "TEXT_INPUT", "style": "SHORT", "customId": "name"}}]}`)
	bea.Until(`document.activeElement.matches("dialog input")`)
	bea.Press("Escape")
	bea.Until(`!document.querySelector("dialog") && document.activeElement === find("control", "Add note")`)

	bea.Click("Add note")
	answer(bot.Next(protocol.InteractionComponent), `"type": "MODAL", "modal": `+ferryModal)
	bea.Until(`document.activeElement.matches("dialog textarea")`)
	bea.Type("Hi")
	bea.Click("Submit")
	bea.See("Use at least 5 characters.")
	inspect("modal", "dialog[open]")
	bea.Fill("Your note", "Hi, we bring a dog")
	bea.Click("Submit")
	note := bot.Next(protocol.InteractionModal)
	answer(note, `"type": "MESSAGE", "private": true, "content": `+plain("The crew knows"))
	expect(note.Fields[0], "{text [Hi, we bring a dog]}")
	bea.See("The crew knows")
	bea.Until(focusHasReturned)

	oskar.See("Ferryman didn't respond.")
	oskar.Screenshot("components-phone")
	oskar.Click("Extras")
	oskar.Click("Bicycle")
	oskar.Click("Cake")
	oskar.Screenshot("select-phone")
	oskar.Click("Done")
	extras := bot.Next(protocol.InteractionComponent)
	answer(extras, `"type": "UPDATE", "content": {"spans": [{"type": "PLAINTEXT", "text": "All set"}], "rich": {"components": []}}`)
	expect(extras.Values, "[bike cake]")
	oskar.See("All set")
	if oskar.Sees("The crew knows") {
		t.Error("a member sees the private answer to the owner")
	}
	oskar.Click("Edit")
	oskar.Until(draftIs("/ferry times "))
	oskar.Screenshot("command-bar-phone")
	oskar.Fill("Message", "/tickets team:Crew")
	oskar.Click("Send")
	oskar.See("No command with that name")
	oskar.Screenshot("command-unavailable-phone")
	oskar.Say("/tmp is full")

	bea.See("/tmp is full")
	bea.Until(`[...document.querySelectorAll("[data-message]")].at(-2).textContent.includes("Only you can see this")`)
	webtest.Eval[any](bea, `[...document.querySelectorAll("[data-message]")].at(-1).dispatchEvent(new MouseEvent("contextmenu", { bubbles: true }))`)
	bea.Click("Commands")
	bea.See("Translate")
	bea.Screenshot("command-menu")
	bea.Click("Translate")
	translation := bot.Next(protocol.InteractionCommand)
	answer(translation, `"type": "MESSAGE", "content": `+plain("Translated"))
	expect(protocol.ValueOr(translation.Message.Spans[0].Text, ""), "/tmp is full")
	bea.See("used\nTranslate")
	bea.Click("Dismiss")
	bea.SeeNot("Dismiss")
}
