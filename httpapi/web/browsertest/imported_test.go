package browsertest

import (
	_ "embed"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

//go:embed testdata/imported.sql
var importedMessages string

// TestImportedMessages shows embeds, stickers and forwarded messages of people who have no account. Then one of them
// registers with a link, and the other one claims the messages with an existing account.
func TestImportedMessages(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	bea.Upload("plan.png", "image/png", picture(t))
	oskar := server.Join(t, webtest.Desktop, "oskar", bea.Invite())
	server.Kill() // the server must not have loaded what the statements change
	server.ExecSQL(t, importedMessages)
	server.Launch(t)

	announcements := bea.PathOf("announcements")
	bea.Open(announcements)
	for _, text := range []string{
		"Harbour watch", "Bot", "Build 117 failed", "First error", "4 min 12 s", "Harbour CI", "https://charts.example.org/a-rather-long-name-of-a-chart/week-31.png",
		"Forwarded from #harbour", "The ferry leaves at nine", "Sticker: waving heron", "I found a bug", "Grace Hopper",
	} {
		bea.See(text)
	}
	for _, text := range []string{"Described in words", "in words"} {
		if bea.Sees(text) {
			t.Errorf("the page shows %q, which is for clients without embeds", text)
		}
	}
	// The thumbnail, the picture and the sticker; none of them a second time as an attachment, and none from elsewhere.
	bea.Until(`[...document.querySelectorAll("[data-message] img")]
		.filter((i) => (i.src.includes("/api/file/") || i.alt === "Sticker: party owl") && i.naturalWidth).length === 3`)
	if foreign := webtest.Eval[[]string](bea, `performance.getEntriesByType("resource").map((r) => r.name).filter((url) => !url.startsWith(location.origin) && !/^(data|blob):/.test(url))`); len(foreign) > 0 {
		t.Errorf("the browser loaded from other servers: %q", foreign)
	}
	showThemes(bea, "imported")
	webtest.Eval[bool](bea, `!document.querySelector("[data-message]").scrollIntoView()`)
	showThemes(bea, "imported-top")

	bea.Click("Members")
	bea.See("No account yet")
	bea.Screenshot("imported-members")
	ada := server.NewVisitor(t, webtest.Phone)
	ada.Open(claimLink(bea, "Ada Lovelace"))
	ada.See("Are you Ada Lovelace?")
	showThemes(ada, "claim")
	ada.Fill("Username", "ada")
	ada.Fill("Password", webtest.Password)
	ada.Click("Create account")
	ada.See("general")
	ada.Open(announcements)
	ada.See("The ferry leaves at nine")
	if name := webtest.Ask[struct{ ID string }](ada, "GET", "/api/users/profile", nil).ID; name != "00000000-0000-7000-8002-000000000001" {
		t.Errorf("the new account has the ID %s, want that of the placeholder", name)
	}
	webtest.Eval[bool](ada, `!document.querySelector("[data-message]").scrollIntoView()`)
	showThemes(ada, "imported-phone")

	link := claimLink(bea, "Grace Hopper")
	oskar.Open(link)
	oskar.Click("Yes, I'm Grace Hopper")
	oskar.See("general")
	bea.Go(announcements)
	bea.SeeNot("Grace Hopper") // the open page gets the new author
	bea.See("oskar")
	oskar.Open(link)
	oskar.See("This link is no longer valid")
}

// claimLink makes a link for a member in the list of members, and returns its path.
func claimLink(p *webtest.Person, member string) string {
	p.Click(member)
	p.Click("Create claim link")
	p.Until(`document.querySelector("[role=dialog] input[name=copy]")?.value`)
	_, path, _ := strings.Cut(webtest.Eval[string](p, `document.querySelector("[role=dialog] input[name=copy]").value`), "/claim")
	p.Press("Escape")
	return "/claim" + path
}

// showThemes takes a picture of the page in each theme.
func showThemes(p *webtest.Person, name string) {
	for _, theme := range []string{"light", "dark"} {
		webtest.Eval[bool](p, `!!(document.documentElement.dataset.theme = "`+theme+`")`)
		p.Screenshot(name + "-" + theme)
	}
}
