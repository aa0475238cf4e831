package servertest

import (
	"fmt"
	"maps"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/service/email/emailtest"
	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestSavedEmailSettings sets up email at one node of a cluster without --public-url, and uses it at the other.
func TestSavedEmailSettings(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	const route = "/api/instance/email"
	type fields = map[string]any
	s := &emailStage{smtp: emailtest.Start(t, "starttls"), database: pgtest.URL(t)}
	trust := variablePrefix + "SSL_CERT_FILE=" + s.smtp.CertFile
	first := joinCluster(t, s.database, nil, trust)
	s.owner = newAvatarTest(t, first).owner
	s.node = joinCluster(t, s.database, []*node{first}, trust)
	awaitMembers(t, first, 2)
	owner := &emailUser{t: t, stage: s, api: first.api().WithToken(s.owner.Token), id: s.owner.UserID}
	save := func(wantError string, changes fields) {
		t.Helper()
		body := fields{"host": "127.0.0.1", "port": s.smtp.Port, "tls": "starttls", "username": emailtest.User,
			"from": "chat@example.test", "publicUrl": emailPublicURL + "/"}
		maps.Copy(body, changes)
		err := owner.api.Call(within(t), "PUT", route, body, nil)
		if (err == nil) != (wantError == "") || !strings.Contains(fmt.Sprint(err), wantError) {
			t.Fatalf("%v: got %v, want %q", changes, err, wantError)
		}
	}
	awaitEmail := func(isOn bool) {
		await(t, "the other node follows", func() bool {
			isOffered, _ := callExpecting(t, s.api(), "", "GET /api/instance/settings/public")["passwordResetEnabled"].(bool)
			return isOffered == isOn
		})
	}
	login := fields{"password": emailtest.Password}
	save("REAUTHENTICATION_REQUIRED", login)
	owner.expect("REAUTHENTICATION_REQUIRED", "DELETE "+route)
	owner.expect("", "POST /api/auth/reauthenticate", "password", load.Password)
	save("", fields{"password": "wrong", "tls": "none"})
	commands := &node{t: t, data: s.data, args: []string{"--data", s.data}} // they take no variables
	commands.expectDoctorProblem(t, "check This server → Settings → Email")
	save("", login)
	for name, value := range (fields{"host": "127.0.0.2", "port": 1, "tls": "none", "username": "other"}) {
		save("password must", fields{name: value})
	}
	for name, value := range (fields{"host": "127.0.0.1:25", "port": 65536, "from": "a@b.test\r\nBcc: c@d.test", "publicUrl": ""}) {
		save(name+" ", fields{name: value})
	}
	save("", fields{"from": "Chat <chat@example.test>"}) // keeps the password
	awaitEmail(true)
	u := s.newUser(t, "mia")
	u.confirm("", u.confirmationToken(u.address))
	for _, path := range []string{route, "/api/instance/doctor", "/api/audit-log/server"} {
		reply := fmt.Sprint(owner.expect("", "GET "+path))
		if strings.Contains(reply, emailtest.Password) || !strings.Contains(reply, fmt.Sprint(s.smtp.Port)) {
			t.Errorf("%s answers %s", path, reply)
		}
	}
	u.expectRows(1, `SELECT $1::uuid FROM email_settings WHERE position($2 IN encrypted_password) = 0`, []byte(emailtest.Password))

	owner.expect("", "DELETE "+route)
	awaitEmail(false)
	u.expect("EMAIL_NOT_CONFIGURED", "PUT /api/account/email", "email", "new@example.test")
	save("password must", nil)
	save("", login)

	stopNodes(t, s.node)
	expectTestEmailAfterRestart := func(smtp *emailtest.Server, flags ...string) {
		stopNodes(t, first)
		first.args = append(first.args, flags...)
		first.start()
		owner.expect("", "POST "+route+"/test", "email", "owner@example.test")
		smtp.Next(t, "owner@example.test")
	}
	expectTestEmailAfterRestart(s.smtp, "--encryption-key", strings.Repeat("k", 32))
	other := emailtest.Start(t, "starttls")
	expectTestEmailAfterRestart(other, append(other.Flags(), "--public-url", emailPublicURL)...)
	save("EMAIL_SET_BY_FLAGS", login)
	owner.expect("EMAIL_SET_BY_FLAGS", "DELETE "+route)
	expectCleanLogs(t, first, s.node)
}
