package servertest

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/service/sso/ssotest"
	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// TestSSO runs its parts one after the other, because they change the settings of the server.
func TestSSO(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newSSOStage(t)
	s.refused(protocol.ReasonReauthenticationRequired, s.save("first", nil))
	for _, part := range []struct {
		name string
		run  func(ssoStage)
	}{
		{"providers", testSSOProviders}, {"registration", testSSORegistration}, {"claim link", testSSOClaimLink},
		{"attempts", testSSOAttempts}, {"links", testSSOLinks}, {"no password", testSSOWithoutPassword},
		{"roles", testSSORoles}, {"desktop", testDesktopLogin}, {"required", testSSORequired},
	} {
		t.Run(part.name, func(t *testing.T) {
			s.T = t
			s.confirmPassword(s.owner.Token)
			s.setRegistration("OPEN")
			s.must(s.save("first", nil))
			s.must(s.save("second", map[string]any{"clientId": ssotest.PublicClientID, "clientSecret": ""}))
			part.run(s)
		})
	}
}

func testSSOProviders(s ssoStage) {
	issuer := s.providers["first"].Issuer
	for _, row := range []struct {
		changes        map[string]any
		result, detail string
	}{
		{map[string]any{"clientSecret": "wrong"}, protocol.SSOCheckClientDenied, ""},
		{map[string]any{"issuer": issuer + "/"}, protocol.SSOCheckOtherIssuer, issuer},
		{map[string]any{"issuer": issuer + "/realm"}, protocol.SSOCheckUnreachable, "status 404"},
		{map[string]any{"clientSecret": nil}, protocol.SSOCheckPassed, ""}, // keeps the secret
	} {
		s.must(s.save("first", row.changes))
		var check protocol.SSOCheck
		s.do(s.owner.Token, "GET", "/instance/sso/providers/first/check", nil, &check)
		if check.Result != row.result || !strings.HasSuffix(check.Detail, row.detail) {
			s.Errorf("%v: %+v, want %s %s", row.changes, check, row.result, row.detail)
		}
	}
	var settings json.RawMessage
	s.do(s.owner.Token, "GET", "/instance/sso", nil, &settings)
	if text := string(settings); strings.Contains(text, ssotest.ClientSecret) || !strings.Contains(text, s.nodes[1].url()+"/sso/") {
		s.Errorf("settings: %s", text)
	}
	s.expectRow("0", `SELECT position($1 IN encrypted_client_secret) FROM sso_provider WHERE slug = 'first'`, []byte(ssotest.ClientSecret))

	s.refused(protocol.ReasonSSOIssuerTaken, s.save("second", map[string]any{"issuer": issuer}))
	s.refused(protocol.ReasonSSOIssuerInvalid, s.save("first", map[string]any{"issuer": "issuer"}))
	s.refused(protocol.ReasonValidationFailed, s.save("first", map[string]any{"requiredClaim": "hd"}))
	s.refused(protocol.ReasonValidationFailed, s.save("first", map[string]any{"roleMappings": []any{nil}}))
	s.refused(protocol.ReasonRoleNotFound, s.save("first", map[string]any{"roleMappings": []any{roleMapping("a", "b", newID().String())}}))

	visit := ssoVisit{slug: "first", subject: "kept"}
	user := s.logIn(visit)
	s.do(s.owner.Token, "DELETE", "/instance/sso/providers/first", nil, nil)
	s.must(s.save("first", map[string]any{"clientSecret": "wrong"}))
	s.refused(protocol.ReasonSSOProviderFailed, s.finishLogin(s.visit(visit)))
	s.must(s.save("first", nil))
	if s.logIn(visit).ID != user.ID {
		s.Error("the link didn't survive the deletion of its provider")
	}
}

func testSSORegistration(s ssoStage) {
	const email = `"email": "new@example.org", "email_verified": true`
	visit := ssoVisit{slug: "first", subject: "1", claims: `{"preferred_username": "Owner", "name": "New User", ` + email + `}`}
	s.setRegistration("INVITE_ONLY")
	s.refused(protocol.ReasonSSONotLinked, s.finishLogin(s.visit(visit)))
	visit.invite = "unknown"
	s.refused(protocol.ReasonInviteNotFound, s.finishLogin(s.visit(visit)))
	visit.invite = s.owner.Invite
	s.must(s.save("first", map[string]any{"allowsRegistration": false}))
	s.refused(protocol.ReasonSSONotLinked, s.finishLogin(s.visit(visit)))
	s.must(s.save("first", map[string]any{"requiredClaim": "hd", "requiredValue": "example.org"}))
	s.refused(protocol.ReasonSSONotAllowed, s.finishLogin(s.visit(visit)))
	s.must(s.save("first", map[string]any{"requiredClaim": "email", "requiredValue": "new@example.org"}))
	user := s.logIn(visit)
	if !user.IsNewAccount || user.Username != "owner_2" || user.DisplayName != "New User" {
		s.Errorf("new account: %+v", user)
	}
	s.do(user.AccessToken, "POST", "/messages", load.MessageBody(s.owner.General, "the invite has worked"), nil)

	s.setRegistration("CLOSED")
	if again := s.logIn(visit); again.ID != user.ID || again.IsNewAccount {
		s.Errorf("second login: %+v", again)
	}
	other := ssoVisit{slug: "second", subject: "1", claims: `{` + email + `}`}
	s.refused(protocol.ReasonRegistrationClosed, s.finishLogin(s.visit(other)))
	s.setRegistration("OPEN")
	_, err := s.db.Exec(within(s), `INSERT INTO confirmed_email SELECT id, email, email, 'en' FROM app_user WHERE id = $1`, user.ID)
	s.must(err)
	s.refused(protocol.ReasonSSOAccountExists, s.finishLogin(s.visit(other)))
	other.claims = `{"email": "new@example.org"}`
	if s.logIn(other).ID == user.ID {
		s.Error("the same subject and address at another issuer opened the account")
	}
	unverified := s.logIn(ssoVisit{slug: "second", subject: "2", claims: `{"email": "two@example.org", "email_verified": false}`})
	var offered protocol.AccountEmail
	if s.do(unverified.AccessToken, "GET", "/account/email", nil, &offered); protocol.ValueOr(offered.Address, "") != "two@example.org" || offered.IsConfirmed {
		s.Errorf("an unverified address becomes %+v", offered)
	}
	s.do(s.owner.Token, "PATCH", "/users/admin/"+user.ID+"/ban", map[string]any{"banned": true}, nil)
	s.refused(protocol.ReasonAccountBanned, s.finishLogin(s.visit(visit)))
}

func testSSOClaimLink(s ssoStage) {
	id := newID().String()
	_, err := s.db.Exec(within(s), `INSERT INTO app_user (id, username, password_hash, placeholder) VALUES ($1, 'imported', '', true)`, id)
	s.must(err)
	var link protocol.ClaimLink
	s.do(s.owner.Token, "POST", "/users/admin/"+id+"/claim-link", nil, &link)
	if user := s.logIn(ssoVisit{slug: "first", subject: "imported", invite: link.Token}); user.ID != id || user.Username != "imported" {
		s.Errorf("claimed: %+v", user)
	}
}

func testSSOAttempts(s ssoStage) {
	visit := ssoVisit{slug: "first", subject: "attempts"}
	finish, other := s.visit(visit), s.visit(visit)
	for _, wrong := range []protocol.FinishSSO{
		{Ticket: other.Ticket, CallbackURL: finish.CallbackURL},
		{Ticket: finish.Ticket[:40], CallbackURL: finish.CallbackURL},
		{Ticket: finish.Ticket, CallbackURL: strings.Replace(finish.CallbackURL, "/sso/first", "/sso/second", 1)},
		{Ticket: finish.Ticket, CallbackURL: strings.Replace(finish.CallbackURL, "iss=http", "iss=other", 1)},
		s.visit(ssoVisit{slug: "first", subject: "attempts", token: s.owner.Token, purpose: protocol.SSOForLink}),
	} {
		s.refused(protocol.ReasonSSOAttemptInvalid, s.finishLogin(wrong))
	}
	s.refused(protocol.ReasonSSOAttemptInvalid, s.try(s.owner.Token, "POST", "/account/sso/finish", finish, nil))
	s.must(s.finishLogin(finish))
	s.refused(protocol.ReasonSSOAttemptInvalid, s.finishLogin(finish))
	s.must(s.save("first", map[string]any{"enabled": false}))
	s.refused(protocol.ReasonSSOProviderNotFound, s.finishLogin(other))
}

func testSSOLinks(s ssoStage) {
	id, token := s.register("linker")
	visit := ssoVisit{slug: "first", subject: "linked"}
	link := ssoVisit{slug: "first", subject: "linked", token: token, purpose: protocol.SSOForLink}
	_, err := s.start(link)
	s.refused(protocol.ReasonReauthenticationRequired, err)
	s.confirmPassword(token)
	finish := s.visit(link)
	s.refused(protocol.ReasonSSOAttemptInvalid, s.try(s.owner.Token, "POST", "/account/sso/finish", finish, nil))
	s.do(token, "POST", "/account/sso/finish", finish, nil)
	if s.logIn(visit).ID != id {
		s.Error("the link doesn't lead to the account")
	}
	s.refused(protocol.ReasonSSOAlreadyLinked, s.visitAs(s.owner.Token, protocol.SSOForLink, "first", "linked"))
	s.refused(protocol.ReasonSSOAlreadyLinked, s.visitAs(token, protocol.SSOForLink, "first", "another"))
	s.refused(protocol.ReasonValidationFailed, s.try(token, "DELETE", "/account", nil, nil)) // it still has a password
	s.must(s.unlinkNewest(token))
	if s.logIn(visit).ID == id {
		s.Error("the removed link still leads to the account")
	}
}

func testSSOWithoutPassword(s ssoStage) {
	setter, leaver := s.logIn(ssoVisit{slug: "first", subject: "setter"}), s.logIn(ssoVisit{slug: "first", subject: "leaver"})
	password := map[string]any{"newPassword": load.Password}
	s.refused(protocol.ReasonSSOOtherAccount, s.visitAs(setter.AccessToken, protocol.SSOForReauthentication, "first", "leaver"))
	s.refused(protocol.ReasonReauthenticationRequired, s.try(setter.AccessToken, "PATCH", "/account/password", password, nil))
	s.must(s.visitAs(setter.AccessToken, protocol.SSOForReauthentication, "first", "setter"))
	s.refused(protocol.ReasonLastLoginMethod, s.unlinkNewest(setter.AccessToken))
	s.do(setter.AccessToken, "PATCH", "/account/password", password, nil)
	_, err := s.nodes[0].api().Login(within(s), "setter")
	s.must(err)

	if exported := s.exportedIdentities(leaver.AccessToken); !strings.Contains(exported, s.providers["first"].Issuer) {
		s.Errorf("exported identities: %s", exported)
	}
	s.refused(protocol.ReasonReauthenticationRequired, s.try(leaver.AccessToken, "DELETE", "/account", nil, nil))
	s.must(s.visitAs(leaver.AccessToken, protocol.SSOForReauthentication, "first", "leaver"))
	s.do(leaver.AccessToken, "DELETE", "/account", nil, nil)
	await(s, "the deletion of the identity", func() (isGone bool) {
		s.must(s.db.QueryRow(within(s), `SELECT NOT EXISTS (SELECT FROM sso_identity WHERE subject = 'leaver')`).Scan(&isGone))
		return isGone
	})
	if back := s.logIn(ssoVisit{slug: "first", subject: "leaver"}); back.Username != "leaver_2" {
		s.Errorf("the reserved username was reused: %+v", back)
	}
}

func roleMapping(claim, value, role string) map[string]any {
	return map[string]any{"claim": claim, "value": value, "roleId": role}
}

func testSSORoles(s ssoStage) {
	role := func(kind protocol.RoleKind) (id string) {
		s.must(s.db.QueryRow(within(s), `SELECT id::text FROM role WHERE kind = $1`, kind).Scan(&id))
		return id
	}
	manager, moderator := role(protocol.RoleUserManager), role(protocol.RoleModerator)
	s.must(s.save("first", map[string]any{"roleMappings": []any{
		roleMapping("realm_access.roles", "support", manager), roleMapping("groups", "mods", moderator), roleMapping("groups", "staff", moderator),
	}}))
	s.must(s.save("second", map[string]any{"roleMappings": []any{roleMapping("sub", "*", moderator)}}))
	var user ssoUser
	expect := func(isManager, isModerator bool) {
		s.Helper()
		errManage := s.try(user.AccessToken, "GET", "/users/admin/list", nil, nil)
		errModerate := s.try(user.AccessToken, "GET", "/moderation/bans/"+s.owner.Community, nil, nil)
		if (errManage == nil) != isManager || (errModerate == nil) != isModerator {
			s.Errorf("as manager (%v): %v; as moderator (%v): %v", isManager, errManage, isModerator, errModerate)
		}
	}
	logIn := func(claims string) { user = s.logIn(ssoVisit{slug: "first", subject: "roles", claims: claims}) }
	logIn(`{"groups": ["mods"], "realm_access": {"roles": ["support"]}}`)
	expect(true, true)
	logIn(`{"hasgroups": true}`)
	expect(false, true)
	logIn(`{"groups": "staff"}`)
	expect(false, true)
	logIn(`{}`)
	expect(false, false)
	s.expectRow("4", `SELECT count(*) FROM audit_entry WHERE source = 'SSO' AND user_id = $1`, user.ID)

	// Roles from an admin and from another provider stay.
	s.do(s.owner.Token, "POST", "/roles/instance/"+manager+"/assign", map[string]any{"userId": user.ID}, nil)
	logIn(`{"groups": ["mods"]}`)
	confirmed := user.AccessToken
	s.must(s.visitAs(confirmed, protocol.SSOForReauthentication, "first", "roles"))
	s.refused(protocol.ReasonLastLoginMethod, s.unlinkNewest(confirmed))
	expect(true, true)
	s.must(s.visitAs(confirmed, protocol.SSOForLink, "second", "roles"))
	logIn(`{}`)
	expect(true, true)
	s.must(s.unlinkNewest(confirmed))
	expect(true, false)

	s.do(s.owner.Token, "POST", "/moderation/ban/"+s.owner.Community+"/"+user.ID, map[string]any{}, nil)
	logIn(`{"groups": ["mods"]}`)
	s.expectRow("0", `SELECT count(*) FROM membership WHERE user_id = $1`, user.ID)
}

// logInWithSSOAndApp is a walk of waysIn.
func logInWithSSOAndApp(u *factorUser) factorReply {
	s, provider, id := ssoStage{T: u.t, nodes: u.stage.nodes}, ssotest.Start(u.t), newID()
	_, err := u.stage.db.Exec(within(s), `
		WITH linked AS (UPDATE sso_identity SET issuer = $2, subject = 'me' WHERE user_id = $4)
		INSERT INTO sso_provider VALUES ($1, 'way-in', 'Way in', $2, $3, NULL, 'openid', true, false, '', '', '[]')`,
		id, provider.Issuer, ssotest.PublicClientID, u.id("me"))
	s.must(err)
	defer u.stage.db.Exec(within(s), `DELETE FROM sso_provider WHERE id = $1`, id)
	var attempt protocol.SSOAttempt
	s.do("", "POST", "/auth/sso/start", protocol.StartSSO{ProviderID: id}, &attempt)
	reply := u.try("sso.login", "ticket", attempt.Ticket, "callbackUrl", provider.LogIn(s, attempt.URL, "me", ""))
	if reply.ErrorCode != protocol.ReasonSecondFactorRequired {
		s.Fatalf("the provider alone: %+v", reply)
	}
	return u.does("session.secondFactor", "ticket", reply.Details.SecondStep.Ticket, "code", u.appCode())
}

func testSSORequired(s ssoStage) {
	id, token := s.register("local")
	var link protocol.ResetLink
	s.do(s.owner.Token, "POST", "/users/admin/"+id+"/password-reset", nil, &link)
	s.do(s.owner.Token, "PUT", "/instance/sso/required", protocol.RequireSSO{Required: true}, nil)

	login := map[string]any{"username": "local", "password": load.Password}
	for path, body := range map[string]any{
		"/auth/login":                            login,
		"/users":                                 map[string]any{"username": "late", "password": load.Password, "code": s.owner.Invite},
		"/account/password-reset":                map[string]any{"token": link.Token, "newPassword": load.Password},
		"/users/admin/" + id + "/password-reset": nil,
	} {
		s.refused(protocol.ReasonSSORequired, s.try(s.owner.Token, "POST", path, body, nil))
	}
	if f := dialNative(s.T, s.nodes[0], token).call(1, "session.login", login); f.Err == nil {
		s.Error("a password works over a socket")
	}
	s.do("", "POST", "/auth/login", map[string]any{"username": "owner", "password": load.Password}, nil)
	s.logIn(ssoVisit{slug: "first", subject: "newcomer", invite: s.owner.Invite})

	s.confirmPassword(token)
	s.must(s.visitAs(token, protocol.SSOForLink, "first", "local"))
	s.refused(protocol.ReasonLastLoginMethod, s.unlinkNewest(token))
	s.must(s.redeemDesktopCode(s.desktopCode(token, ""), desktopVerifier, nil))

	s.must(s.save("second", map[string]any{"enabled": false}))
	s.refused(protocol.ReasonSSOProviderNeeded, s.try(s.owner.Token, "DELETE", "/instance/sso/providers/first", nil, nil))
	s.do(s.owner.Token, "PUT", "/instance/sso/required", protocol.RequireSSO{}, nil)
	s.do("", "POST", "/auth/login", login, nil)
}
