package browsertest

import (
	"testing"

	fake "github.com/rookery-chat/rookery/actors/importer/discord/discordtest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

func TestImportAfterTrial(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	discord := fake.Start(fake.Sample())
	defer discord.Close()
	bea := webtest.Start(t, discord.Flags()...).NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	preview := func() {
		bea.Open("/instance/import")
		bea.Click("Discord")
		bea.Fill("Bot token", fake.Token)
		bea.Click("Connect")
		bea.Click("Preview import")
		bea.See("Ready")
	}
	importAndOpen := func() {
		bea.Click("Import")
		bea.Until(`document.querySelector("li header [role=status]")?.textContent === "Complete"`)
		bea.Go("/c/" + webtest.Ask[[]struct{ ID string }](bea, "GET", "/api/instance/arrivals", nil)[0].ID)
		bea.See("Porch")
	}
	preview()
	importAndOpen()
	bea.Click("Garden Club: menu")
	bea.Click("Community settings")
	bea.Click("Delete community")
	bea.Fill("Type Garden Club to confirm", "Garden Club")
	bea.Press("Enter")
	bea.SeeNot("Type Garden Club to confirm")

	bea.Resize(webtest.Phone)
	preview()
	bea.See("Restore it to add what's new")
	bea.Until(`(document.querySelector('[aria-label^="Restore"]').scrollIntoView({block: "center"}), true)`)
	bea.Screenshot("import-trashed")
	bea.Click("Delete now: Garden Club")
	bea.Click("Delete permanently")
	bea.Fill("Your password", webtest.Password)
	bea.Press("Enter")
	bea.SeeNot("Restore it to add what's new")
	bea.Resize(webtest.Desktop)
	importAndOpen()
}
