package servertest

import (
	"net/http"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/protocol"
)

// The example of RFC 7636.
const desktopVerifier, desktopChallenge = "dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk", "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM"

func (s ssoStage) authorizeDesktop(token, password string, reply any) error {
	body := protocol.AuthorizeDesktop{CodeChallenge: desktopChallenge, CodeChallengeMethod: "S256", Password: password}
	return s.try(token, "POST", "/auth/desktop/authorize", body, reply)
}

func (s ssoStage) desktopCode(token, password string) string {
	s.Helper()
	var reply protocol.DesktopCode
	s.must(s.authorizeDesktop(token, password, &reply))
	return reply.Code
}

type desktopTransport struct{}

func (desktopTransport) RoundTrip(req *http.Request) (*http.Response, error) {
	req.Header.Set("X-Client-Type", "electron")
	req.Header.Set("X-Device-Id", newID().String())
	return http.DefaultTransport.RoundTrip(req)
}

func (s ssoStage) redeemDesktopCode(code string, verifier, reply any) error {
	app := load.API{Base: s.nodes[0].url(), HTTP: &http.Client{Transport: desktopTransport{}}}
	return app.Call(within(s), "POST", "/api/auth/desktop/token", map[string]any{"code": code, "codeVerifier": verifier}, reply)
}

func testDesktopLogin(s ssoStage) {
	_, token := s.register("desktop")
	s.refused(protocol.ReasonReauthenticationRequired, s.authorizeDesktop(token, "", nil))
	s.refused(protocol.ReasonPasswordIncorrect, s.authorizeDesktop(token, "wrong", nil))

	socket, code := dialNative(s.T, s.nodes[1], token), s.desktopCode(token, load.Password)
	var tokens protocol.Tokens
	s.must(s.redeemDesktopCode(code, desktopVerifier, &tokens))
	if len(code) != 43 || tokens.RefreshToken == "" {
		s.Errorf("code %q, tokens %+v", code, tokens)
	}
	socket.awaitEvent("desktopSignIn")
	s.refused(protocol.ReasonUnauthenticated, s.redeemDesktopCode(code, desktopVerifier, nil))

	for _, invalidate := range []func(){
		func() { s.refused(protocol.ReasonUnauthenticated, s.redeemDesktopCode(code, desktopChallenge, nil)) },
		func() { s.refused(protocol.ReasonUnauthenticated, s.redeemDesktopCode(code, 7, nil)) },
		func() { s.db.Exec(within(s), `UPDATE desktop_code SET expires_at = now() - interval '1 second'`) },
		func() { s.do(token, "POST", "/auth/logout", nil, nil) },
	} {
		code = s.desktopCode(token, load.Password)
		invalidate()
		s.refused(protocol.ReasonUnauthenticated, s.redeemDesktopCode(code, desktopVerifier, nil))
	}
	s.do(tokens.AccessToken, "GET", "/users/profile", nil, nil) // the app's session outlives the browser's
}
