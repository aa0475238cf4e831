package servertest

import (
	"encoding/base32"
	"encoding/json"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/httpapi/login/otp"
	"github.com/rookery-chat/rookery/protocol"
)

// factorUser is the caller of a scene. Each request goes to another node than the one before.
type factorUser struct {
	*scene
	t        *testing.T
	requests int

	secret      otp.Secret
	backupCodes []string // unused ones
}

func (s *stage) newFactorUser(t *testing.T, letter byte) *factorUser {
	t.Helper()
	return &factorUser{scene: s.newScene(t, personaOf(letter)), t: t}
}

// factorReply has the fields of the replies and errors of logins and second factors.
type factorReply struct {
	protocol.Tokens
	protocol.AuthenticatorSetup
	protocol.BackupCodes
	protocol.PasskeyChallenge
	protocol.Factors
	protocol.ErrorFields
	Details     protocol.ErrorDetails
	Token       string // of a reset link
	NeedsFactor bool
}

// try sends a request. fields are names and values in turn.
func (u *factorUser) try(operation string, fields ...any) factorReply {
	u.t.Helper()
	c := call{input: map[string]any{}}
	for _, op := range protocol.Operations() {
		if op.Name == operation {
			c.op = op
		}
	}
	for i := 0; i < len(fields); i += 2 {
		c.input[fields[i].(string)] = fields[i+1]
	}
	u.requests++
	return u.decode(c.send(u.t, u.stage.nodes[u.requests%len(u.stage.nodes)], u.token))
}

func (u *factorUser) decode(got answer) (reply factorReply) {
	u.t.Helper()
	if err := json.Unmarshal([]byte(got.body), &reply); err != nil && got.body != "" {
		u.t.Fatalf("%v in %s", err, got)
	}
	return reply
}

func (u *factorUser) fails(want protocol.Reason, operation string, fields ...any) factorReply {
	u.t.Helper()
	reply := u.try(operation, fields...)
	if reply.ErrorCode != want {
		u.t.Fatalf("%s: got the error %q, want %q", operation, reply.ErrorCode, want)
	}
	return reply
}

func (u *factorUser) does(operation string, fields ...any) factorReply {
	u.t.Helper()
	return u.fails("", operation, fields...)
}

func (u *factorUser) logIn(want protocol.Reason, password string) factorReply {
	u.t.Helper()
	return u.fails(want, "session.login", "username", u.vars["me.name"], "password", password)
}

// withToken returns the same user in another session.
func (u *factorUser) withToken(token string) *factorUser {
	other, scene := *u, *u.scene
	other.scene, scene.token = &scene, token
	return &other
}

// ticket passes the first step of a login.
func (u *factorUser) ticket() string {
	u.t.Helper()
	return u.logIn(protocol.ReasonSecondFactorRequired, load.Password).Details.SecondStep.Ticket
}

func (u *factorUser) addAuthenticator() {
	u.t.Helper()
	var err error
	if u.secret, err = base32.StdEncoding.DecodeString(u.does("account.beginAuthenticator").Secret); err != nil {
		u.t.Fatal(err)
	}
	u.fails(protocol.ReasonCodeIncorrect, "account.addAuthenticator", "code", "wrong")
	u.backupCodes = append(u.backupCodes, u.does("account.addAuthenticator", "code", u.appCode()).Codes...)
}

// appCode returns a code that works once. Instead of waiting for a new one, it makes the server forget the last one.
func (u *factorUser) appCode() string {
	u.stage.exec(u.t, `UPDATE two_factor SET last_step = 0 WHERE user_id = $1`, u.id("me"))
	return u.secret.Code(otp.Step(time.Now()) + 1) // the next code stays valid for at least a minute
}

func (u *factorUser) backupCode() (code string) {
	code, u.backupCodes = u.backupCodes[0], u.backupCodes[1:]
	return code
}
