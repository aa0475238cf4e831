package servertest

import (
	"reflect"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// waysIn has a walk for each way into an account, named after its operation. A walk gets a user with an authenticator app.
// It checks that one factor isn't enough, and returns the reply to both.
var waysIn = map[string]func(u *factorUser) factorReply{
	"session.secondFactor": func(u *factorUser) factorReply { return u.logInWithApp(load.Password) },
	"session.login": func(u *factorUser) factorReply {
		u.logIn(protocol.ReasonSecondFactorRequired, load.Password)
		u.logIn(protocol.ReasonCodeIncorrect, load.Password+"AAAA-AAAA-AAAA-AAAA-AAAA-AAAA")
		u.logIn(protocol.ReasonUnauthenticated, u.appCode())
		return u.logIn("", load.Password+u.appCode())
	},
	"session.login/socket": func(u *factorUser) factorReply {
		login := call{&protocol.SessionLogin.Operation, map[string]any{"username": u.vars["me.name"], "password": load.Password}}
		expectRefusedWith(u.t, "the password alone", protocol.ErrSecondFactorRequired, login.native(u.t, u.stage.nodes[0], u.token))
		login.input["password"] = load.Password + u.backupCode()
		return u.decode(login.native(u.t, u.stage.nodes[0], u.token))
	},
	"session.passkey": func(u *factorUser) factorReply {
		key := u.addPasskey()
		withoutPIN := key
		withoutPIN.flags &^= userVerified
		u.fails(protocol.ReasonPasskeyRefused, "session.passkey", "passkey", withoutPIN.sign(u.does("session.passkeyChallenge")))
		return u.does("session.passkey", "passkey", key.sign(u.does("session.passkeyChallenge")))
	},
	"session.refresh": func(u *factorUser) factorReply {
		send := func(op *protocol.Operation, input map[string]any) factorReply { // a socket has the refresh token in the body
			return u.decode(call{op, input}.native(u.t, u.stage.nodes[0], u.token))
		}
		logIn := func(password string) map[string]any {
			login := send(&protocol.SessionLogin.Operation, map[string]any{"username": u.vars["me.name"], "password": password})
			return map[string]any{"refreshToken": login.RefreshToken}
		}
		u.does("account.removeAuthenticator")
		earlier := logIn(load.Password)
		u.addAuthenticator()
		if earlier["refreshToken"] == "" || send(&protocol.SessionRefresh.Operation, earlier).AccessToken != "" {
			u.t.Error("want a session that ends with the enrollment")
		}
		return send(&protocol.SessionRefresh.Operation, logIn(load.Password+u.appCode()))
	},
	"sso.login": logInWithSSOAndApp,
	"session.redeemDesktopCode": func(u *factorUser) factorReply {
		s := ssoStage{T: u.t, nodes: u.stage.nodes}
		s.refused(protocol.ReasonUnauthenticated, s.authorizeDesktop(u.ticket(), load.Password, nil))
		code := s.desktopCode(u.logInWithApp(load.Password).AccessToken, load.Password)
		return u.does("session.redeemDesktopCode", "code", code, "codeVerifier", desktopVerifier)
	},
	"account.password": func(u *factorUser) factorReply {
		const password = "ends like a code 123456"
		change := []any{"currentPassword", load.Password, "newPassword", password}
		u.withToken(u.ticket()).fails(protocol.ReasonUnauthenticated, "account.password", change...)
		reply := u.does("account.password", change...)
		u.logInWithApp(password)
		return reply
	},
	"account.reset": func(u *factorUser) factorReply {
		const password = "a new password"
		ticket, link := u.ticket(), u.stage.newFactorUser(u.t, 'O').does("account.resetLink", "id", u.vars["me"])
		u.does("account.reset", "token", link.Token, "newPassword", password)
		u.fails(protocol.ReasonChallengeExpired, "session.secondFactor", "ticket", ticket, "code", u.appCode())
		return u.logInWithApp(password)
	},
	"placeholder.claim": func(u *factorUser) factorReply {
		link := u.vars["claimToken"]
		u.fails(protocol.ReasonUsernameTaken, "user.register", "code", link, "username", u.vars["me.name"], "password", load.Password)
		u.withToken(u.ticket()).fails(protocol.ReasonUnauthenticated, "placeholder.claim", "token", link)
		u.does("placeholder.claim", "token", link)
		return u.logInWithApp(load.Password)
	},
}

func (u *factorUser) logInWithApp(password string) factorReply {
	u.t.Helper()
	step := u.logIn(protocol.ReasonSecondFactorRequired, password).Details.SecondStep
	return u.does("session.secondFactor", "ticket", step.Ticket, "code", u.appCode())
}

func TestEveryWayInNeedsTheSecondFactor(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	for _, op := range protocol.Operations() {
		isForMediaServer := op.Name == protocol.VoiceTest.Name // its tokens log nobody in
		if hasAccessToken(op.ResponseType()) && !isForMediaServer && waysIn[op.Name] == nil {
			t.Errorf("%s replies with an access token, but has no walk in waysIn", op.Name)
		}
	}
	for name, walk := range waysIn {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			u := sharedStage(t).newFactorUser(t, 'm')
			u.addAuthenticator()
			if u.withToken(walk(u).AccessToken).does("account.factors").AuthenticatorAddedAt == nil {
				t.Error("the account has lost its authenticator app")
			}
		})
	}
}

func hasAccessToken(reply reflect.Type) bool {
	if reply.Kind() != reflect.Struct {
		return false
	}
	_, found := reply.FieldByNameFunc(func(name string) bool { return name == "AccessToken" || strings.HasSuffix(name, "Tokens") })
	return found
}
