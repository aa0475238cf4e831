package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestFriendsAndDirectMessages makes two users friends. They see each other online and write to each other,
// alone and in a group, until one blocks the other.
func TestFriendsAndDirectMessages(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	code := bea.Invite()
	oskar := server.Join(t, webtest.Desktop, "oskar", code)
	bea.Register("noor", code)

	bea.Open("/friends")
	bea.Fill("Add friend", "oskar")
	bea.Click("Send request")
	bea.See("Sent requests")
	oskar.Open("/friends")
	oskar.Click("Accept")
	oskar.See("Online")

	oskar.Click("Message: bea")
	oskar.Say("Is the gate shut?")
	bea.See("Is the gate shut?") // in the list of conversations, which adds the new one
	bea.Click("oskar")
	bea.Say("It is now.")
	oskar.See("It is now.")
	direct := webtest.Eval[string](bea, `location.pathname`)

	bea.Click("New message")
	bea.Fill("Name", "osk")
	bea.Click("oskar")
	bea.Fill("Name", "noo")
	bea.Click("noor")
	bea.Fill("Group name", "Slipway crew")
	bea.Click("Create group")
	bea.See("Be the first to say hello.")
	bea.Say("Tide is at eleven.")
	oskar.Click("Slipway crew")
	oskar.See("Tide is at eleven.")

	oskar.Open("/friends")
	oskar.See("Online")
	oskar.Click("More")
	oskar.Click("Block")
	oskar.See("Block bea?")
	oskar.Click("Block")
	oskar.See("Blocked")
	oskar.SeeNot("Online")
	bea.Go(direct)
	bea.See("It is now.")
	bea.Say("Is it still shut?")
	bea.See("You can't send messages here.")
}
