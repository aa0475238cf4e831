package browsertest

import (
	"path"
	"testing"

	"github.com/rookery-chat/rookery/actors/importer/discord/discordtest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestMoveFromDiscord follows the guide, and then the link.
func TestMoveFromDiscord(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	fake := discordtest.Start(discordtest.Sample())
	defer fake.Close()
	fake.Edit(func() { fake.LacksContentIntent = true })
	server := webtest.Start(t, fake.Flags()...)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	bea.Go("/instance/import")
	bea.Click("Discord")
	bea.Fill("Bot token", discordtest.Token)
	bea.Click("Connect")
	bea.See("Message Content Intent is off")
	bea.Screenshot("move-connect")
	fake.Edit(func() { fake.LacksContentIntent = false })
	bea.Click("Check again")
	bea.SeeNot("Message Content Intent is off")
	bea.Click("Preview import")
	bea.See("without history")
	bea.Click("Change options")
	bea.ClickOn(`document.querySelector("[role=switch]")`)
	bea.Click("Preview import")
	bea.See("#drop-box")
	bea.Click("Import")
	bea.See("Complete")
	bea.Fill("Client secret", discordtest.ClientSecret)
	bea.Click("Turn on")
	bea.Fill("Your password", webtest.Password)
	bea.Press("Enter")
	bea.See("Arrived: 0 of 4")
	bea.Screenshot("move-link")
	link := "/discord/" + webtest.Ask[[]struct{ ID string }](bea, "GET", "/api/instance/arrivals", nil)[0].ID

	mia := server.NewVisitor(t, webtest.Phone)
	mia.Open(link)
	mia.See("Moved here from Discord")
	mia.Screenshot("move-arrival")
	mia.Click("Erase my messages")
	mia.ClickOn(`document.querySelector("dialog[open] [type=submit]")`)
	mia.Click("Authorize as a stranger")
	mia.See("Your messages will be gone")
	mia.Open(link)
	mia.Click("Continue with Discord")
	mia.Click("Authorize as mia.k")
	mia.Fill("New password", webtest.Password)
	mia.Screenshot("move-password")
	mia.Click("Set password")
	mia.See("Question 3")

	bea.Open(link)
	bea.Click("Continue with Discord")
	bea.Click("Authorize as olga")
	bea.Until(`location.pathname.startsWith("/c/")`)
	bea.Go("/instance/import")
	bea.See("Arrived: 2 of 4")

	fake.Edit(func() { fake.Channel("general").Overwrites = fake.Channel("staff").Overwrites })
	bea.Fill("Bot token", discordtest.Token)
	bea.Click("Connect")
	bea.Click("Preview import")
	bea.See("New messages in #general")
	bea.Click("Apply these changes")
	bea.Screenshot("move-review")
	bea.Click("Import")
	bea.See("Applied permission changes")

	fake.Edit(func() { fake.Member(discordtest.Leo).More = discordtest.Object{"pending": true} })
	into := map[string]any{"communityIds": []string{path.Base(link)}, "maxUses": 1}
	leo := server.NewVisitor(t, webtest.Phone)
	leo.Open("/join/" + webtest.Ask[struct{ Code string }](bea, "POST", "/api/invite", into).Code)
	leo.Click("Continue with Discord")
	leo.Click("Authorize as leo")
	leo.Fill("New password", webtest.Password)
	leo.Click("Set password")
	leo.See("Question 3")

	bea.Go("/")
	bea.Click("Add community")
	bea.Fill("Community name", "Allotments")
	bea.Click("Use a Discord template")
	bea.Fill("Template link", "discord.new/"+discordtest.TemplateCode)
	bea.Screenshot("move-template")
	bea.Click("Create community")
	bea.SeeNot("Template link")
	bea.See("Allotments")
	bea.See("drop-box")
}
