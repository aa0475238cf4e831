package servertest

import (
	"net/url"
	"regexp"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// TestRescueLocksOutAThief has a thief use a stolen owner's password to add every other way in.
func TestRescueLocksOutAThief(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newEmailStage(t)
	thief, other := s.newUser(t, "victim"), s.newUser(t, "other")
	run := func(command, name string) string {
		return runCommand(t, "user", command, name, "--yes", "--data", s.data)
	}
	run("make-owner", thief.name)
	thief.confirm("", thief.confirmationToken(thief.address))
	emailedLink := thief.resetToken()
	linkOfOther := thief.expect("", "POST /api/users/admin/"+other.id+"/password-reset")["token"].(string)
	bot := s.api().WithToken(thief.expect("", "POST /api/bots", "name", "Backdoor")["token"].(string))
	callExpecting(t, bot, "", "GET /api/bots/current")
	const linkAccount = `INSERT INTO sso_identity (id, user_id, issuer, subject, account_name)
		VALUES (gen_random_uuid(), $1, 'http://127.0.0.1:1', gen_random_uuid(), 'thief')`
	thief.expectRows(1, linkAccount)
	thief.expectRows(1, `INSERT INTO two_factor (user_id, backup_codes) VALUES ($1, '{}')`)

	link, err := url.Parse(regexp.MustCompile(`http\S+`).FindString(run("rescue", thief.name)))
	if err != nil {
		t.Fatal(err)
	}
	const refused = "401"
	callExpecting(t, s.api(), refused, "POST /api/auth/login", "username", thief.name, "password", load.Password)
	thief.expect(refused, "GET /api/account/factors")
	callExpecting(t, bot, refused, "GET /api/bots/current")
	thief.reset(string(protocol.ReasonResetLinkInvalid), emailedLink)
	thief.reset(string(protocol.ReasonResetLinkInvalid), linkOfOther)
	for _, table := range []string{"confirmed_email", "sso_identity", "two_factor"} {
		thief.expectRows(0, `SELECT FROM `+table+` WHERE user_id = $1`)
	}
	thief.reset("", link.Query().Get("token"))
	callExpecting(t, s.api(), "", "POST /api/auth/login", "username", thief.name, "password", "a new password")

	other.expectRows(1, linkAccount)
	other.expectRows(1, `UPDATE instance_settings SET sso_required = true WHERE $1::uuid IS NOT NULL`)
	if output := run("rescue", other.name); !strings.Contains(output, "must use single sign-on") {
		t.Errorf("a user who can't get a password: %s", output)
	}
	other.expectRows(1, `SELECT FROM sso_identity WHERE user_id = $1`)
}
