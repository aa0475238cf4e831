package servertest

import (
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/service/email/emailtest"
	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

const emailPublicURL = "https://chat.example.test"

// emailStage is a server that sends email.
type emailStage struct {
	*node
	smtp     *emailtest.Server
	owner    *load.Owner
	database string
}

func newEmailStage(t *testing.T, flags ...string) *emailStage {
	t.Helper()
	s := &emailStage{smtp: emailtest.Start(t, "starttls"), database: pgtest.URL(t)}
	flags = append(s.smtp.Flags(), flags...)
	s.node = startNode(t, append(flags, "--database-url", s.database, "--public-url", emailPublicURL, "--web", "off",
		"--setup-access", "anyone", variablePrefix+"SSL_CERT_FILE="+s.smtp.CertFile)...)
	var err error
	if s.owner, err = s.api().Setup(within(t)); err != nil {
		t.Fatal(err)
	}
	return s
}

// emailUser is a user of an emailStage who has just entered their password again.
type emailUser struct {
	t                 *testing.T
	stage             *emailStage
	api               load.API
	id, name, address string
}

func (s *emailStage) newUser(t *testing.T, name string) *emailUser {
	t.Helper()
	id, token, err := s.api().Register(within(t), name, s.owner.Invite)
	if err != nil {
		t.Fatal(err)
	}
	u := &emailUser{t, s, s.api().WithToken(token), id, name, name + "@example.test"}
	u.expect("REAUTHENTICATION_REQUIRED", "PUT /api/account/email", "email", u.address)
	u.expect("REAUTHENTICATION_REQUIRED", "DELETE /api/account/email")
	u.expect("", "POST /api/auth/reauthenticate", "password", load.Password)
	return u
}

// callExpecting sends a request whose fields are pairs of name and value. It must fail for the reason, or succeed if that is empty.
func callExpecting(t *testing.T, api load.API, reason, route string, fields ...string) (reply map[string]any) {
	t.Helper()
	body := map[string]string{}
	for i := 0; i < len(fields); i += 2 {
		body[fields[i]] = fields[i+1]
	}
	method, path, _ := strings.Cut(route, " ")
	if err := api.Call(within(t), method, path, body, &reply); (err == nil) != (reason == "") || !strings.Contains(fmt.Sprint(err), reason) {
		t.Fatalf("%s %v: got %v, want %q", route, body, err, reason)
	}
	return reply
}

func (u *emailUser) expect(reason, route string, fields ...string) map[string]any {
	u.t.Helper()
	return callExpecting(u.t, u.api, reason, route, fields...)
}

func (u *emailUser) receive(address, subject string) emailtest.Message {
	u.t.Helper()
	m := u.stage.smtp.Next(u.t, address)
	if !strings.Contains(m.Subject, subject) || !strings.Contains(m.Text, emailPublicURL+"/") || !m.IsEncrypted {
		u.t.Fatalf("%s got %+v, want %q", address, m, subject)
	}
	return m
}

func (u *emailUser) confirmationToken(address string) string {
	u.t.Helper()
	u.expect("", "PUT /api/account/email", "email", address)
	return u.receive(address, "Confirm your").Token()
}

func (u *emailUser) confirm(reason, token string) {
	u.t.Helper()
	u.expect(reason, "POST /api/account/email/confirm", "token", token)
}

func (u *emailUser) forgot(address string) any {
	u.t.Helper()
	return callExpecting(u.t, u.stage.api(), "", "POST /api/auth/forgot-password", "email", address)["message"]
}

func (u *emailUser) resetToken() string {
	u.t.Helper()
	u.forgot(" " + strings.ToUpper(u.address))
	return u.receive(u.address, "Reset your").Token()
}

func (u *emailUser) reset(reason, token string) {
	u.t.Helper()
	callExpecting(u.t, u.stage.api(), reason, "POST /api/auth/reset-password", "token", token, "newPassword", "a new password")
}

// expectRows runs a statement in which $1 is the user.
func (u *emailUser) expectRows(want int64, sql string, args ...any) {
	u.t.Helper()
	db := connectDatabase(u.t, u.stage.database)
	defer db.Close(within(u.t))
	if tag, err := db.Exec(within(u.t), sql, append([]any{u.id}, args...)...); err != nil || tag.RowsAffected() != want {
		u.t.Errorf("%s: %s, %v, want %d rows", sql, tag, err, want)
	}
}

func TestEmail(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newEmailStage(t)
	t.Cleanup(func() { expectCleanLogs(t, s.node) })
	t.Run("SSO required", func(t *testing.T) { testEmailResetWithSSORequired(s.newUser(t, "local")) })
	for name, test := range map[string]func(*emailUser){
		"summary": testEmailSummary, "language": testAccountLanguage, "username": testEmailUsername,
		"reset": testEmailReset, "change": testEmailChange, "expiry": testEmailExpiry,
		"limits": testEmailLimits, "factor": testEmailResetKeepsFactor, "approval": testEmailOfApproval,
		"device": testEmailNewDevice, "registration": testEmailAtRegistration, "failures": testEmailFailures,
	} {
		t.Run(name, func(t *testing.T) {
			u := s.newUser(t, name)
			u.confirm("", u.confirmationToken(u.address))
			test(u)
		})
	}
}

func testEmailOfApproval(u *emailUser) {
	application, owner := newID(), u.stage.owner
	u.expect("", "DELETE /api/membership/leave/"+owner.Community)
	u.expectRows(1, `INSERT INTO report (id, kind, subject, community_id, user_id, details, created_at, updated_at)
		VALUES ($2, 'application', 'application', $3, $1, '{"application":{}}', now(), now())`, application, owner.Community)
	decision := map[string]any{"reportIds": []any{application}, "force": true}
	path := "/api/applications/" + owner.Community + "/approve"
	if err := u.api.WithToken(owner.Token).Call(within(u.t), "POST", path, decision, nil); err != nil {
		u.t.Fatal(err)
	}
	u.receive(u.address, "approved")
}

func testEmailReset(u *emailUser) {
	if u.expect("", "GET /api/instance/settings/public")["passwordResetEnabled"] != true {
		u.t.Error("clients don't offer the reset")
	}
	first, second, intruder := u.resetToken(), u.resetToken(), u.confirmationToken("intruder@example.test")
	u.expectRows(0, `SELECT FROM outgoing_email e, river.river_job j WHERE user_id = $1 AND strpos(e::text || j::text, $2) > 0`, first)
	u.confirm("EMAIL_LINK_INVALID", first)
	u.reset("RESET_LINK_INVALID", intruder)

	u.reset("", first)
	u.receive(u.address, "password was changed")
	u.expect("401", "GET /api/account/email")
	u.reset("RESET_LINK_INVALID", first)
	u.reset("RESET_LINK_INVALID", second)
	u.expect("401", "POST /api/auth/login", "username", u.name, "password", load.Password)
	session := u.expect("", "POST /api/auth/login", "username", u.name, "password", "a new password")
	u.api = u.api.WithToken(session["accessToken"].(string))
	u.confirm("EMAIL_LINK_INVALID", intruder)
}

func testEmailResetWithSSORequired(u *emailUser) {
	const require = `UPDATE instance_settings SET sso_required = $2 FROM app_user u WHERE u.id = $1`
	u.confirm("", u.confirmationToken(u.address))
	earlier := u.resetToken()
	u.expectRows(1, require, true)
	defer u.expectRows(1, require, false)
	u.reset("SSO_REQUIRED", earlier)
	u.forgot(u.address)
	u.expectRows(1, `SELECT FROM outgoing_email WHERE user_id = $1 AND kind = 'PASSWORD_RESET'`)
}

func testEmailResetKeepsFactor(u *emailUser) {
	enrollAuthenticator(u.t, u.api)
	u.receive(u.address, "Authenticator app added")
	u.reset("", u.resetToken())
	u.expect("SECOND_FACTOR_REQUIRED", "POST /api/auth/login", "username", u.name, "password", "a new password")
}

func testEmailChange(u *emailUser) {
	const next = "Next@example.test"
	oldLink, replaced, canceled := u.resetToken(), u.confirmationToken("typo@example.test"), u.confirmationToken(next)
	u.confirm("EMAIL_LINK_INVALID", replaced)
	u.expect("", "DELETE /api/account/email/pending")
	u.confirm("EMAIL_LINK_INVALID", canceled)
	token, other := u.confirmationToken(next), u.stage.newUser(u.t, "other")
	callExpecting(u.t, u.stage.api(), "401", "POST /api/account/email/confirm", "token", token)
	other.confirm("EMAIL_OTHER_ACCOUNT", token)
	if got := u.expect("", "GET /api/account/email"); got["address"] != u.address || got["pendingAddress"] != next {
		u.t.Errorf("before the confirmation: %v", got)
	}
	u.confirm("", token)
	u.confirm("EMAIL_LINK_INVALID", token)
	if m := u.receive(u.address, "address was changed"); !strings.Contains(m.Text, next) {
		u.t.Errorf("the notice lacks the new address: %s", m.Text)
	}
	u.reset("RESET_LINK_INVALID", oldLink)

	other.confirm("EMAIL_TAKEN", other.confirmationToken(strings.ToLower(next)))
	u.expect("", "PUT /api/account/email/language", "language", "de")
	if got := u.expect("", "DELETE /api/account/email"); got["address"] != nil {
		u.t.Errorf("after the removal: %v", got)
	}
	u.receive(next, "wurde entfernt")
}

func testEmailUsername(u *emailUser) {
	u.expect("", "PUT /api/account/username", "username", "renamed")
	if m := u.receive(u.address, "username was changed"); !strings.Contains(m.Text, u.name+" was changed. You now log in as renamed") {
		u.t.Errorf("the notice lacks a name: %s", m.Text)
	}
}

func testEmailExpiry(u *emailUser) {
	reset, confirmation := u.resetToken(), u.confirmationToken("late@example.test")
	u.expectRows(3, `UPDATE outgoing_email SET expires_at = expires_at - interval '1 hour' WHERE user_id = $1`)
	u.reset("RESET_LINK_INVALID", reset)
	u.expectRows(3, `UPDATE outgoing_email SET expires_at = expires_at - interval '23 hours' WHERE user_id = $1`)
	u.confirm("EMAIL_LINK_INVALID", confirmation)

	reset = u.resetToken()
	u.expect("", "PATCH /api/account/password", "currentPassword", load.Password, "newPassword", "another password")
	u.receive(u.address, "password was changed")
	u.reset("RESET_LINK_INVALID", reset)
	u.expectRows(0, `SELECT FROM outgoing_email WHERE user_id = $1 AND kind = 'NEW_DEVICE'`)
}

func testEmailLimits(u *emailUser) {
	unknown := u.forgot("nobody@example.test")
	for range 4 {
		if known := u.forgot(u.address); known != unknown {
			u.t.Errorf("the answer %q differs from %q", known, unknown)
		}
	}
	u.expectRows(3, `SELECT FROM outgoing_email WHERE user_id = $1 AND kind = 'PASSWORD_RESET'`)

	const stranger = "stranger@example.test"
	for range 9 {
		u.expect("", "PUT /api/account/email", "email", stranger)
	}
	u.expect("TOO_MANY_EMAILS", "PUT /api/account/email", "email", "another@example.test")
	second := u.stage.newUser(u.t, "second")
	second.expect("", "PUT /api/account/email", "email", stranger)
	second.expect("TOO_MANY_EMAILS", "PUT /api/account/email", "email", strings.ToUpper(stranger))
	for _, bad := range []string{"", "a", "a@example.test\r\nBcc: b@example.test", "a@example.test, b@example.test"} {
		second.expect("VALIDATION_FAILED", "PUT /api/account/email", "email", bad)
	}
}

type asFirefox struct{}

func (asFirefox) RoundTrip(r *http.Request) (*http.Response, error) {
	r.Header.Set("User-Agent", "Firefox/140 (Linux)")
	return http.DefaultTransport.RoundTrip(r)
}

func testEmailNewDevice(u *emailUser) {
	firefox := load.API{Base: u.api.Base, HTTP: &http.Client{Transport: asFirefox{}}}
	for _, device := range []load.API{u.stage.api(), firefox, firefox} {
		callExpecting(u.t, device, "", "POST /api/auth/login", "username", u.name, "password", load.Password)
	}
	if m := u.receive(u.address, "New login"); !strings.Contains(m.Text, "Firefox on Linux, 127.0.0.1") {
		u.t.Errorf("the notice lacks the device: %s", m.Text)
	}
	u.expectRows(1, `SELECT FROM outgoing_email WHERE user_id = $1 AND kind = 'NEW_DEVICE'`)
}

// Someone registers with the user's other address. The user takes it back, on the page of a server without a web client.
func testEmailAtRegistration(u *emailUser) {
	const address = "work@example.test"
	u.expect("", "POST /api/users", "username", "squatter", "password", load.Password, "code", u.stage.owner.Invite, "email", address)
	u.receive(address, "Confirm your")
	u.forgot(address)
	u.expectRows(0, `SELECT FROM outgoing_email WHERE user_id <> $1 AND address = $2 AND kind = 'PASSWORD_RESET'`, address)

	token, page := u.confirmationToken(address), u.stage.url()+"/confirm-email"
	if res := fetch(u.t, "GET", page+"?token="+token, ""); !strings.Contains(res.body, token) {
		u.t.Fatalf("the page has no form: %s", res.body)
	}
	for _, row := range []struct{ username, password, want string }{
		{"", "", "Incorrect username"},
		{u.name, "a wrong password", "Incorrect username"},
		{"squatter", load.Password, "another account"},
		{u.name, load.Password, "Address confirmed"},
		{u.name, load.Password, "already used"},
	} {
		res, err := http.PostForm(page, url.Values{"token": {token}, "username": {row.username}, "password": {row.password}})
		if err != nil {
			u.t.Fatal(err)
		}
		if body, _ := io.ReadAll(res.Body); !strings.Contains(string(body), row.want) {
			u.t.Errorf("the page lacks %q: %s", row.want, body)
		}
	}
	u.expectRows(1, `SELECT FROM app_user WHERE id = $1 AND email = $2`, address)
	var sessions []protocol.Session
	if err := u.api.Call(within(u.t), "GET", "/api/auth/sessions", nil, &sessions); err != nil || len(sessions) != 1 {
		u.t.Errorf("the page has changed the sessions: %+v, %v", sessions, err)
	}
}

func testEmailFailures(u *emailUser) {
	const greylisted, missing = "greylisted@example.test", "missing@example.test"
	s := u.stage
	s.smtp.RefuseNext(greylisted, 451)
	u.confirm("", u.confirmationToken(greylisted))

	s.smtp.RefuseNext(missing, 550)
	u.expect("", "PUT /api/account/email", "email", missing)
	await(u.t, "the user sees the refusal", func() bool { return u.expect("", "GET /api/account/email")["wasRefused"] == true })
	var status protocol.EmailStatus
	owner := s.api().WithToken(s.owner.Token)
	if err := owner.Call(within(u.t), "GET", "/api/instance/email", nil, &status); err != nil || status.Deliveries.Failed != 1 {
		u.t.Errorf("%+v, %v", status, err)
	}
	list := (&node{t: u.t}).command("user", "list", "--data", s.data)
	list.Env = append(list.Environ(), "ROOKERY_SMTP_HOST=127.0.0.1")
	if out, err := list.CombinedOutput(); err != nil {
		u.t.Errorf("a command with only some of the SMTP settings: %v, %s", err, out)
	}
	for certificates, want := range map[string]string{s.smtp.CertFile: "Mailbox unavailable", "": "unknown authority"} {
		doctor := (&node{t: u.t}).command("doctor", "--data", s.data)
		doctor.Env = append(doctor.Environ(), "SSL_CERT_FILE="+certificates)
		if out, _ := doctor.CombinedOutput(); !strings.Contains(string(out), want) {
			u.t.Errorf("doctor doesn't say %q: %s", want, out)
		}
	}
}
