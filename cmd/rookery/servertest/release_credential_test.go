package servertest

import (
	"crypto/ed25519"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/service/email/emailtest"
	"github.com/rookery-chat/rookery/actors/service/sso/ssotest"
	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/httpapi/login/otp"
	"github.com/rookery-chat/rookery/protocol"
)

const credentialsFile = "credentials.json.gz"

// recordedCredentials are what users and programs hold of the hashed and encrypted secrets in a release's data.
type recordedCredentials struct {
	User          protocol.AnyID
	Username      string
	AppSecret     otp.Secret
	BackupCode    string
	PasskeyID     protocol.AnyID
	Passkey       ed25519.PrivateKey
	ResetToken    string // from an email
	Webhook       string // a path
	WebhookSecret string
	CalendarFeed  string // a path; empty before 1.0.0
}

// addCredentials gives a new server owner second factors, an email address and a linked account. In the script, that
// user is "guarded".
func (s *script) addCredentials(smtp *emailtest.Server) recordedCredentials {
	const address = "guarded@example.test"
	t, n := s.t, s.stage.nodes[0]
	u := &factorUser{scene: s.stage.newCommunity(t, personaOf('O')), t: t}
	s.vars["guarded"], s.vars["guarded.token"] = u.vars["me"], u.token
	u.does("email.set", "email", address)
	u.does("email.confirm", "token", smtp.Next(t, address).Token())
	u.does("email.setSummary", "summary", true)
	u.does("email.forgotPassword", "email", address)
	resetToken := smtp.Next(t, address).Token()
	for _, name := range []string{u.vars["me.name"], s.vars["founder.name"]} { // the first factor ends the sessions of u
		login := `{"username":"` + name + `","password":"` + load.Password + `"}`
		if got := sendJSON(t, "POST", n.url()+"/api/auth/login", login, "X-Device-Id: "+newID().String()); got.status >= http.StatusMultipleChoices {
			t.Fatal(got)
		}
	}

	sso := ssoStage{T: t, nodes: []*node{n, n}, owner: &load.Owner{Token: u.token}}
	sso.providers = map[string]*ssotest.Provider{"office": ssotest.Start(t)}
	sso.must(sso.save("office", map[string]any{
		"requiredClaim": "sub", "requiredValue": "guarded", "roleMappings": []any{roleMapping("sub", "*", u.vars["role"])},
	}))
	sso.must(sso.visitAs(u.token, "LINK", "office", "guarded"))
	sso.logIn(ssoVisit{slug: "office", subject: "guarded"})

	u.addAuthenticator()
	key := u.addPasskeyAt(recordedDomain, recordedURL)
	u.does("session.passkey", "passkey", key.sign(u.does("session.passkeyChallenge")))
	u.fails(protocol.ReasonCodeIncorrect, "session.secondFactor", "ticket", u.ticket(), "code", "wrong")
	return recordedCredentials{
		User: u.id("me"), Username: u.vars["me.name"], AppSecret: u.secret, BackupCode: u.backupCode(),
		PasskeyID: key.id, Passkey: key.private, ResetToken: resetToken, CalendarFeed: s.vars["calendar"],
		Webhook: s.expand("/api/webhooks/$signedHook/$signedHook.token/github"), WebhookSecret: s.vars["hookSecret"],
	}
}

// checkCredentials uses each of the credentials that were recorded with a release.
func (s *stage) checkCredentials(t *testing.T, r release) {
	var c recordedCredentials
	if err := json.Unmarshal(r.readGzip(t, credentialsFile), &c); err != nil {
		t.Fatal(err)
	}
	u := &factorUser{scene: &scene{stage: s, vars: map[string]string{"me": c.User.String(), "me.name": c.Username}}, t: t, secret: c.AppSecret}
	u.does("session.secondFactor", "ticket", u.ticket(), "code", u.appCode())
	u.does("session.secondFactor", "ticket", u.ticket(), "code", c.BackupCode)
	key := softwareKey{c.PasskeyID, c.User, c.Passkey, recordedDomain, recordedURL, userPresent | userVerified | backedUp}
	u.does("session.passkey", "passkey", key.sign(u.does("session.passkeyChallenge")))
	u.does("email.resetPassword", "token", c.ResetToken, "newPassword", "another long one")
	c.postToWebhook(t, s.nodes[0])
	if c.CalendarFeed != "" && !strings.Contains(getOK(t, s.nodes[0].url()+c.CalendarFeed), "Regatta") {
		t.Error("the calendar feed lacks its event")
	}
}

func (c recordedCredentials) postToWebhook(t *testing.T, n *node) {
	const body = `{"action":"started"}`
	mac := hmac.New(sha256.New, []byte(c.WebhookSecret))
	mac.Write([]byte(body))
	got := sendJSON(t, "POST", n.url()+c.Webhook, body,
		"X-GitHub-Event: watch", "X-GitHub-Delivery: "+newID().String(), "X-Hub-Signature-256: sha256="+hex.EncodeToString(mac.Sum(nil)))
	if got.status != http.StatusNoContent {
		t.Errorf("a signed event for a webhook: %s", got)
	}
}
