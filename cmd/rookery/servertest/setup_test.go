package servertest

import (
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestVisitorCannotBecomeTheOwner sends what a bare proxy_pass sends: requests from loopback without any header of a proxy.
func TestVisitorCannotBecomeTheOwner(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t)
	n := startNode(t, "--database-url", database, "--public-url", publicOrigin, "--setup-access", "")
	if status := callExpecting(t, n.api(), "", "GET /api/onboarding/status"); status["setupToken"] != nil {
		t.Errorf("a visitor gets %v", status)
	}
	callExpecting(t, n.api(), "SETUP_TOKEN_INVALID", "POST /api/onboarding/setup",
		"adminUsername", "visitor", "adminPassword", load.Password, "instanceName", "Mine", "setupToken", "guessed")
	if socket, err := load.Dial(within(t), n.addr, load.Options{}); err == nil {
		socket.Close()
		t.Error("a visitor has a socket, over which they could ask for the setup token")
	}
	callExpecting(t, n.api(), "INVITE", "POST /api/users", "username", "visitor", "password", load.Password)
	if _, err := connectDatabase(t, database).Exec(within(t), `UPDATE instance_settings SET registration_mode = 'OPEN'`); err != nil {
		t.Fatal(err)
	}
	callExpecting(t, n.api(), "REGISTRATION_CLOSED", "POST /api/users", "username", "visitor", "password", load.Password)

	if err := n.stop(); err != nil {
		t.Fatal(err)
	}
	if _, err := startNode(t, "--database-url", database, "--setup-access", "").api().Setup(within(t)); err != nil {
		t.Errorf("with the default settings, as with make run: %v", err)
	}
}
