package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestSetUpAndFirstMessages sets up an instance with the pages of the client, invites a user, and has both
// write.
func TestSetUpAndFirstMessages(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.Open("/")
	bea.Fill("Username", "bea")
	bea.Fill("Password", webtest.Password)
	bea.Fill("Community name", "Heron & Hull")
	bea.Click("Create Heron & Hull")
	bea.See("No messages yet")
	oskar := server.NewVisitor(t, webtest.Phone)
	oskar.Open("/join/" + bea.Invite())
	oskar.Fill("Username", "oskar")
	oskar.Fill("Password", webtest.Password)
	oskar.Click("Join")
	oskar.See("general")
	bea.Say("Is the kettle on?")
	oskar.See("Is the kettle on?")
	oskar.Say("It is **always** on.")
	bea.See("It is always on.")

	// A user with an account accepts an invite with one click.
	oskar.Open("/join/" + bea.Invite())
	oskar.See("bea invited you")
	oskar.Click("Join Heron & Hull")
	oskar.See("Is the kettle on?")
	oskar.Go(oskar.PathOf("announcements"))
	oskar.See("This channel is read-only.")
}
