package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestForum creates a forum and a post on a laptop, and answers on a phone. Both lists follow without a reload.
func TestForum(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	type object = map[string]any
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Phone, "oskar", bea.Invite())
	community := webtest.Eval[string](bea, `location.pathname.split("/")[2]`)
	id := webtest.Ask[struct{ ID string }](bea, "POST", "/api/forums",
		object{"communityId": community, "name": "questions", "type": "TEXT", "isPrivate": false}).ID
	forum := "/c/" + community + "/" + id
	bea.Go(forum)
	oskar.Go(forum)
	oskar.See("No posts yet")

	back := func(p *webtest.Person) { webtest.Eval[bool](p, `history.back(), true`) }

	bea.Click("Forum settings")
	bea.Fill("Guidelines", "Search **before** you ask.")
	bea.Click("Add tag")
	bea.Fill("Name of tag 1", "Hull")
	bea.Click("Add tag")
	bea.Fill("Name of tag 2", "Sails")
	bea.Screenshot("forum-settings")
	bea.Click("Save")
	bea.SeeNot("unsaved change")
	bea.Click("Close")
	oskar.Click("Filters and options")
	oskar.See("Sails")

	bea.Click("New post")
	bea.Fill("Title", "Which glue for the planks?")
	bea.Fill("First message", "The larch is oily, and the boat will stay in the water all year.")
	bea.Click("Hull")
	back(bea)
	bea.See("No posts yet")
	bea.Click("New post") // the draft has kept its title, text and tag
	bea.Until(`document.activeElement.value === "Which glue for the planks?"`)
	bea.Screenshot("forum-new-post")
	bea.Click("Post")
	bea.Fill("Message in this thread", "")
	bea.Until(`document.querySelector("[data-post]")?.closest("li").innerText.includes("Hull")`)
	bea.Press("Escape")
	bea.Until(`document.activeElement.matches("[data-post]")`)

	const firstPost = `document.querySelector("[data-post]")?.closest("li").innerText`
	oskar.Until(firstPost + `?.includes("New")`)
	oskar.Screenshot("forum-phone")
	oskar.Click("Which glue for the planks?")
	oskar.Fill("Message in this thread", "Epoxy, after wiping with acetone.")
	oskar.Click("Send")
	oskar.Until(`!` + firstPost + `.includes("New")`)
	oskar.Until(`document.querySelector('aside header [aria-pressed="true"]')`) // he follows the post now
	link := webtest.Eval[string](oskar, `location.href`)
	back(oskar)
	oskar.Until(`!document.querySelector("aside") && location.href.endsWith("` + forum + `")`)

	general := bea.PathOf("general")
	oskar.Post(general, link)
	oskar.Go(general)
	oskar.Click("#questions › Which glue for the planks?")
	oskar.See("Epoxy, after wiping")

	bea.See("1 new")
	bea.Screenshot("forum")
	bea.Press("Enter")
	bea.See("Epoxy, after wiping")
	bea.SeeNot("1 new")
	bea.Click("Mark as solved")
	bea.Until(firstPost + `.includes("Solved")`)
	bea.Screenshot("forum-post")
	bea.ClickOn(`document.querySelector('aside [aria-label="Post options"]')`)
	bea.Click("Lock")
	oskar.See("Only moderators can reply.")
	oskar.Screenshot("forum-post-phone")
	menu(oskar, "The larch is oily")
	expectEntries(t, oskar, "Forward", "Reply")

	bea.Click("Sails")
	bea.See("No posts match.")

	menu(bea, "The larch is oily")
	bea.Click("Forward")
	bea.Until(`document.querySelector("dialog [role=listbox]")?.innerText.includes("general")`)
	bea.Until(`!document.querySelector("dialog [role=listbox]").innerText.includes("questions")`)
	closeDialogs(bea)

	bea.Post(general, "Launch on Friday")
	oskar.Go(general)
	menu(oskar, "Launch on Friday")
	oskar.Click("Reply in thread")
	oskar.Fill("Message in this thread", "I'll bring the ropes.")
	oskar.ClickOn(`document.querySelector('aside [aria-label="Send"]')`) // the thread covers the channel's button
	oskar.See("1 reply")
	oskar.Click("Name thread")
	oskar.Fill("Thread name", "Free gift")
	oskar.Click("Save")
	bea.Go(general)
	bea.ClickOn(`[...document.querySelectorAll("[data-message] button")].find((b) => b.innerText.includes("Free gift"))`)
	bea.Click("Thread options")
	bea.Click("Report name")
	bea.Click("Send report")
	bea.See("Report sent")
	bea.Go("/c/" + community + "/settings/reports")
	bea.See("Reported thread name")
	bea.Screenshot("reported-thread-name")
	bea.Click("Remove thread name")
	bea.See("The name was removed")
	oskar.SeeNot("Free gift")

	bea.Go(general)
	menu(bea, "Launch on Friday")
	bea.Click("Delete")
	bea.See("the replies stay")
	bea.Click("Delete")
	oskar.See("The first message was deleted.")
	oskar.See("I'll bring the ropes.")
}
