package browsertest

import (
	"fmt"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestFriendsMoveIn ends with what the same people see once the community is open.
func TestFriendsMoveIn(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.StartWithCalls(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	type identified struct{ ID string }
	bea.SetUpInstance("bea", "Without a template")
	webtest.Ask[any](bea, "DELETE", "/api/community/"+webtest.Ask[[]identified](bea, "GET", "/api/community/mine", nil)[0].ID, nil)
	community := webtest.Ask[identified](bea, "POST", "/api/community",
		map[string]any{"name": "Ours", "template": "FRIENDS", "owned": true}).ID
	bea.Open("/")
	bea.See("general")
	invite := webtest.Ask[struct{ Code string }](bea, "POST", "/api/invite/community/"+community, map[string]any{}).Code
	oskar := server.Join(t, webtest.Phone, "oskar", invite)
	friends := []string{webtest.Ask[identified](oskar, "GET", "/api/users/username/bea", nil).ID}
	for i := range 6 {
		account := map[string]string{"username": fmt.Sprint("friend", i), "password": webtest.Password, "code": invite}
		friends = append(friends, webtest.Ask[identified](bea, "POST", "/api/users", account).ID)
	}
	open := func(p *webtest.Person, users ...string) string {
		return "/dm/" + webtest.Ask[identified](p, "POST", "/api/direct-messages", map[string]any{"userIds": users}).ID
	}
	const marks = `document.querySelectorAll("main > :not(header) [aria-label^='Staff of']").length`

	dm := open(bea, webtest.Ask[identified](bea, "GET", "/api/users/username/oskar", nil).ID)
	group := open(oskar, friends...)
	for _, path := range []string{group, dm} {
		sendFiles(bea, path, "Our new boat", uploadPhoto(t, bea, "boat.jpg"))
		oskar.Go(path)
		oskar.Until(`document.querySelector("main img[alt*='boat.jpg']") && ` + marks + ` === 0`)
		oskar.SeeNot("From a stranger")
		oskar.SeeNot("Add friend")
	}
	bea.Go(dm)
	bea.ClickOn(`document.querySelector("main button[aria-label=Call]")`)
	oskar.Click("Decline")
	bea.Post(bea.PathOf("general"), "Who brings the pizza?")
	oskar.Go(oskar.PathOf("general"))
	oskar.See("Who brings the pizza?")
	oskar.Until(marks + ` === 0`)
	if counts := webtest.Ask[[]any](bea, "GET", "/api/reports/counts", nil); len(counts) > 0 {
		t.Errorf("there are reports: %v", counts)
	}

	bea.Go("/c/" + community + "/settings/joining")
	bea.ClickOn(`document.querySelector("main input[aria-label=Open]").parentElement`)
	bea.Click("Save")
	oskar.Until(marks + ` === 1`)
	oskar.Open(dm)
	oskar.See("Add friend")
	oskar.Until(`document.querySelector("main [aria-label^='From a stranger']") || sees("From a stranger")`)
}
