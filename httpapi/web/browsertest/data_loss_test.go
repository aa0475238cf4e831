package browsertest

import (
	"path"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestDataLoss takes a message, a channel and oskar's account out of the database, as a failover to a lagging standby would.
func TestDataLoss(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	general := bea.PathOf("general")
	bea.Say("High tide at six")
	oskar := server.Join(t, webtest.Phone, "oskar", bea.Invite())
	webtest.Ask[any](bea, "POST", "/api/channels", map[string]any{
		"communityId": path.Base(path.Dir(general)), "name": "shipwreck", "type": "TEXT", "isPrivate": false,
	})
	bea.Post(general, "Overboard")
	bea.See("shipwreck")
	bea.Until(stores("Overboard"))

	server.ExecSQL(t, `
		LOCK TABLE commit_stamp;
		SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = current_database() AND application_name LIKE 'rookery/%';
		DELETE FROM commit_stamp;
		DELETE FROM message WHERE search_text ILIKE 'Overboard';
		DELETE FROM channel WHERE name = 'shipwreck';
		DELETE FROM app_user WHERE username = 'oskar'`)

	bea.SeeNot("Overboard")
	bea.SeeNot("shipwreck")
	bea.Until(storesNo("Overboard"))
	bea.Until(storesNo("shipwreck"))
	oskar.See("Log in")
	bea.Post(general, "Afloat again")
	bea.See("Afloat again")
	bea.See("High tide at six")
	bea.Go("/inbox")
	bea.See("Changes from about")
}
