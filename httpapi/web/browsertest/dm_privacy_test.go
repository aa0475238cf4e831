package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestRefusedDMSaysWhy has both users open their DM after one of them has limited DMs to friends.
func TestRefusedDMSaysWhy(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Phone, "oskar", bea.Invite())
	type withID struct{ ID string }
	recipient := webtest.Ask[withID](oskar, "GET", "/api/users/username/bea", nil)
	dm := webtest.Ask[withID](oskar, "POST", "/api/direct-messages", map[string]any{"userIds": []string{recipient.ID}})
	webtest.Ask[any](bea, "PUT", "/api/privacy-settings", map[string]any{"directMessages": "friends"})

	oskar.Open("/dm/" + dm.ID)
	oskar.See("This user doesn't accept DMs from you.")
	oskar.Screenshot("dm-refused")
	bea.Open("/dm/" + dm.ID)
	bea.See("Your privacy settings don't allow DMs with this user.")
}
