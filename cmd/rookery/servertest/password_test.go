package servertest

import (
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

func TestGuessablePasswordIsRefused(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	const name, guessable = "marguerite", "PASSWORD_GUESSABLE"
	guesses := []string{"password", "12345678", "Marguerite"}
	database := pgtest.URL(t)
	n := startNode(t, "--database-url", database)
	api := n.api()
	setupToken := callExpecting(t, api, "", "GET /api/onboarding/status")["setupToken"].(string)
	for _, guess := range guesses {
		callExpecting(t, api, guessable, "POST /api/onboarding/setup",
			"adminUsername", name, "adminPassword", guess, "instanceName", "Test", "setupToken", setupToken)
	}
	owner, err := api.Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	for _, guess := range guesses {
		callExpecting(t, api, guessable, "POST /api/users", "username", name, "password", guess, "code", owner.Invite)
	}
	id, token, err := api.Register(within(t), name, owner.Invite)
	if err != nil {
		t.Fatal(err)
	}
	link := callExpecting(t, api.WithToken(owner.Token), "", "POST /api/users/admin/"+id+"/password-reset")["token"].(string)
	for _, guess := range guesses {
		callExpecting(t, api.WithToken(token), guessable, "PATCH /api/account/password",
			"currentPassword", load.Password, "newPassword", guess)
		callExpecting(t, api.WithToken(owner.Token), guessable, "PATCH /api/users/admin/"+id+"/password", "password", guess)
		callExpecting(t, api, guessable, "POST /api/account/password-reset", "token", link, "newPassword", guess)
		callExpecting(t, api, guessable, "POST /api/auth/reset-password", "token", link, "newPassword", guess)
	}

	// The refusals have left the link usable. A password that is in use works, even if it couldn't be set anymore.
	callExpecting(t, api, "", "POST /api/account/password-reset", "token", link, "newPassword", "magdalena")
	if _, err := connectDatabase(t, database).Exec(within(t),
		`UPDATE app_user SET username = 'magdalena' WHERE id = $1`, id); err != nil {
		t.Fatal(err)
	}
	callExpecting(t, api, "", "POST /api/auth/login", "username", "magdalena", "password", "magdalena")
}
