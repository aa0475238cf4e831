package browsertest

import (
	"fmt"
	"testing"

	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestMentionInInbox opens a mention from the inbox. The unread count must disappear when the message is
// read.
func TestMentionInInbox(t *testing.T) {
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

// mention sends a message that mentions a user to the channel that is open.
func mention(p *webtest.Person, name, text string) {
	webtest.Eval[any](p, fmt.Sprintf(`ask("GET", "/api/users/username/%s").then(({ id }) => ask("POST", "/api/messages", {
		channelId: location.pathname.split("/")[3], attachments: [],
		spans: [{ type: "USER_MENTION", userId: id, text: "@%[1]s" }, { type: "PLAINTEXT", text: " %[2]s" }],
	}))`, name, text))
}
