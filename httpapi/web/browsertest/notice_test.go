package browsertest

import (
	"fmt"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestMentionInInbox opens a mention from the inbox. The unread count must disappear when the message is
// read.
func TestMentionInInbox(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Desktop, "oskar", bea.Invite())
	oskar.Click("announcements")
	oskar.Until(`document.title.startsWith("announcements")`)

	mention(bea, "oskar", "can you bring the bolts?")
	oskar.Until(`document.title.startsWith("(1) ")`)
	oskar.Click("Inbox")
	oskar.See("bea mentioned you")
	oskar.Click("bea mentioned you")
	oskar.Until(`document.title.startsWith("general")`)
	oskar.See("can you bring the bolts?")
}

// TestNotificationOffer has each user reach another first moment.
func TestNotificationOffer(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	// Browsers in tests deny notifications without asking.
	const undecided = `if (isSecureContext) Object.defineProperty(Notification, "permission", { value: "default" });`
	const offer = "Get notified of new messages?"
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.RunOnLoad(undecided)
	bea.SetUp("bea", "Heron & Hull")
	general := bea.PathOf("general")
	bea.Go(general)
	bea.SeeNot(offer)
	bea.Say("Is the kettle on?")
	bea.See(offer)
	bea.Screenshot("offer")
	const places = `[...document.querySelectorAll("[data-message], textarea")].map((one) => one.getBoundingClientRect().top).join()`
	bea.Until(`[...document.querySelectorAll("[data-message]")].some((row) => row.textContent.includes("kettle"))`)
	withOffer := webtest.Eval[string](bea, places)
	bea.Click("Not now")
	bea.SeeNot(offer)
	bea.Until(fmt.Sprintf("%s === %q", places, withOffer))
	bea.Open(general)
	bea.Say("It is.")
	bea.SeeNot(offer)

	oskar := server.NewVisitor(t, webtest.Phone)
	oskar.RunOnLoad(undecided)
	oskar.Open("/join/" + bea.Invite())
	oskar.Fill("Username", "oskar")
	oskar.Fill("Password", webtest.Password)
	oskar.Click("Join")
	oskar.See(offer)
	oskar.Screenshot("offer-phone")

	announcements := bea.PathOf("announcements")
	oskar.Open(announcements)
	oskar.See("No messages yet")
	oskar.SeeNot(offer)
	mention(bea, "oskar", "can you bring the bolts?")
	oskar.See(offer)
}

// TestDefaultNotificationLevel has a member follow the level that the owner chooses.
func TestDefaultNotificationLevel(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Desktop, "oskar", bea.Invite())
	oskar.Click("announcements")
	bea.Click("Heron & Hull: menu")
	bea.Click("Community settings")
	choose(bea, "Default notifications", "All messages")
	bea.Screenshot("default-notifications")
	bea.Click("Save")
	bea.SeeNot("unsaved change")
	oskar.Click("Notifications")
	oskar.See("Default (all messages)")
	bea.Post(bea.PathOf("general"), "Is the kettle on?")
	bea.Go(bea.PathOf("general"))
	mention(bea, "oskar", "Tea is ready")
	oskar.Until(`document.title.startsWith("(1) ")`)

	// With a level of his own, the messages are in the inbox, but take one row and don't count.
	webtest.Ask[any](oskar, "PUT", "/api/notifications/settings", map[string]string{"defaultChannelLevel": "all"})
	for n := range 60 {
		bea.Post(bea.PathOf("general"), fmt.Sprint("lol ", n))
	}
	oskar.Go("/inbox")
	oskar.See("Tea is ready")
	oskar.Click("All")
	oskar.See("lol 59")
	oskar.SeeNot("lol 58")
	oskar.Until(`document.title.startsWith("(1) ")`)

	oskar.Go("/settings/notifications")
	choose(oskar, "Channels", "Only mentions")
	oskar.Until(`ask("GET", "/api/notifications/settings").then((settings) => settings.overridesCommunities)`)
	oskar.Go(bea.PathOf("general"))
	oskar.Click("Notifications")
	oskar.See("Default (only mentions)")
}

// mention sends a message that mentions a user to the channel that is open.
func mention(p *webtest.Person, name, text string) {
	webtest.Eval[any](p, fmt.Sprintf(`ask("GET", "/api/users/username/%s").then(({ id }) => ask("POST", "/api/messages", {
		channelId: location.pathname.split("/")[3], attachments: [],
		spans: [{ type: "USER_MENTION", userId: id, text: "@%[1]s" }, { type: "PLAINTEXT", text: " %[2]s" }],
	}))`, name, text))
}
