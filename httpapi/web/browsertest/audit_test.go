package browsertest

import (
	"path"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestAuditLog reads old and new values with names in place of IDs, and filters by user and kind.
func TestAuditLog(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	type object = map[string]any
	type created struct{ ID string }
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	general := bea.PathOf("general")
	community := path.Base(path.Dir(general))
	oskar := webtest.Ask[created](bea, "POST", "/api/users", object{"username": "oskar", "password": "long enough to pass", "code": bea.Invite()})
	crew := webtest.Ask[created](bea, "POST", "/api/roles/community/"+community, object{"name": "Crew", "actions": []string{"KICK_USER"}})
	webtest.Ask[any](bea, "POST", "/api/roles/community/"+community+"/assign", object{"userId": oskar.ID, "roleId": crew.ID})
	webtest.Ask[any](bea, "PATCH", "/api/channels/"+path.Base(general), object{"name": "harbor", "slowmodeSeconds": 60})
	webtest.Ask[any](bea, "POST", "/api/moderation/timeout/"+community+"/"+oskar.ID, object{"durationSeconds": 600, "reason": "<b>Spam</b>"})

	bea.Go(path.Dir(general) + "/settings/log")
	for _, text := range []string{"Name: general → harbor", "Permissions: + Kick members", "Roles: + Crew", "Duration: 10 minutes", "<b>Spam</b>"} {
		bea.See(text)
	}
	bea.Screenshot("audit-log")
	bea.Fill("Affected user", "osk")
	bea.Press("Enter")
	bea.SeeNot("Channel changed: harbor")
	bea.See("Member timed out: oskar")
	bea.Resize(webtest.Phone)
	bea.Screenshot("audit-log-phone")
	bea.Resize(webtest.Desktop)
	bea.Click("Stop filtering by oskar")
	choose(bea, "Action", "Channel changed")
	bea.See("Channel changed: harbor")
	bea.SeeNot("Member timed out: oskar")

	webtest.Ask[any](bea, "PATCH", "/api/users/admin/"+oskar.ID+"/ban", object{"banned": true})
	bea.Go("/instance/log")
	bea.See("Banned: No → Yes")
	bea.Screenshot("audit-log-server")
}
