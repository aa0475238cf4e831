package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
	"github.com/rookery-chat/rookery/protocol"
)

// TestBotAccount has a member create a bot on a phone, and the owner add it by its link and remove it.
func TestBotAccount(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Phone, "oskar", bea.Invite())
	general := bea.PathOf("general")

	oskar.Go("/settings/bots")
	oskar.See("No bots yet")
	oskar.Click("Create bot")
	oskar.Fill("Bot name", "Dice")
	oskar.Press("Enter")
	oskar.Until(`find("field", "Token")?.value.includes(".rook.") && /^\d{17,}$/.test(find("field", "Application ID").value)`)
	oskar.Until(`find("field", "Run a Discord bot").value.includes("bot run --server " + location.origin)`)
	oskar.Screenshot("bot-token-phone")
	oskar.Click("Done")
	oskar.Until(focusHasReturned)
	oskar.See("Token not used yet")
	oskar.Screenshot("bot-list-phone")
	oskar.Click("Dice settings")
	oskar.Fill("Description", "Rolls dice")
	oskar.See("Refused requests (0)")
	oskar.Until(`find("field", "Application ID").value !== ""`)
	link := webtest.Eval[string](oskar, `new URL(find("field", "Link to add this bot").value).search`)
	oskar.Screenshot("bot-edit-phone")
	oskar.Click("Save")
	oskar.Until(focusHasReturned)

	community := webtest.Eval[string](bea, `localStorage.getItem("community")`)
	vault := webtest.Ask[protocol.Channel](bea, "POST", "/api/channels", map[string]any{"communityId": community, "name": "vault", "type": "TEXT", "isPrivate": true})
	bea.Open("/oauth2/authorize" + link + "&permissions=18") // kick members, manage channels
	bea.See("Rolls dice")
	bea.See("Requested permissions")
	const managesChannels = `document.querySelector('dialog input[aria-label="Manage channels"]')?.checked`
	bea.Until(managesChannels)
	bea.Screenshot("bot-add")
	bea.Click("Manage channels")
	bea.Click("Delete channels")
	bea.Until(managesChannels + " === false")
	bea.Click("#vault")
	bea.Click("Add bot")
	bea.See("Dice added")
	bea.Until(`!document.querySelector("dialog")`)
	if members := webtest.Ask[[]any](bea, "GET", "/api/channel-membership/channel/"+vault.ID.String(), nil); len(members) != 2 {
		t.Errorf("the private channel has the members %v", members)
	}
	var given []string
	for _, role := range webtest.Ask[protocol.CommunityRoles](bea, "GET", "/api/roles/community/"+community, nil).Roles {
		if role.BotID != nil {
			given = role.Actions
		}
	}
	if len(given) != 1 || given[0] != "KICK_USER" {
		t.Errorf("the bot's role has %v", given)
	}

	bea.Go(general)
	bea.Click("Members")
	bea.Until(`[...document.querySelectorAll("li")].some(({ textContent }) => textContent.endsWith("DiceBot"))`)
	bea.Screenshot("bot-member")

	bea.Go("/c/" + community + "/settings/roles")
	bea.Until(`navigator.clipboard.writeText = async (text) => { globalThis.copied = text; }, true`)
	bea.Click("Copy ID")
	bea.Until(`/^\d{17,}$/.test(globalThis.copied)`)
	bea.Go("/c/" + community + "/settings/bots")
	bea.See("Owned by oskar")
	bea.Screenshot("bot-community")
	bea.Click("Remove Dice")
	bea.Click("Remove bot")
	bea.See("No bots yet")
}
