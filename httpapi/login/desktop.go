package login

import (
	"context"
	"time"

	"golang.org/x/oauth2"

	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	register(protocol.DesktopAuthorize, (*Service).authorizeDesktop)
}

const (
	desktopCodeLifetime      = 2 * time.Minute
	minVerifier, maxVerifier = 43, 128 // characters, from RFC 7636
)

// authorizeDesktop needs more than an access token, because the code starts a session that outlives the token.
func (s *Service) authorizeDesktop(ctx context.Context, r *Request, req *protocol.AuthorizeDesktop) (_ *Reply, err error) {
	if req.Password == "" {
		err = s.cfg.DB.CheckReauthenticated(ctx, r.Caller, s.now())
	} else {
		err = s.confirmPassword(ctx, r, req.Password)
	}
	if err != nil {
		return nil, err
	}
	code := oauth2.GenerateVerifier() // has the form that apps expect: 256 random bits in base64url
	err = s.cfg.DB.StoreDesktopCode(ctx, r.Caller, code, req.CodeChallenge, protocol.InstantOf(s.cfg.Now().Add(desktopCodeLifetime)))
	return replyWith(protocol.DesktopCode{Code: code, ExpiresInSeconds: int(desktopCodeLifetime.Seconds())}, err)
}

// redeemDesktopCode starts a session for an app. The browser's session, which has created the code, has passed all checks.
// It reads the fields itself, because a malformed request must use up the code too.
func (s *Service) redeemDesktopCode(ctx context.Context, r *Request) (*Reply, error) {
	fields, now := r.Input.BodyFields(), s.now()
	code, _ := fields["code"].(string)
	verifier, _ := fields["codeVerifier"].(string)
	user, err := s.cfg.DB.TakeDesktopCode(ctx, code, oauth2.S256ChallengeFromVerifier(verifier), now)
	if err != nil {
		return nil, err
	}
	if len(verifier) < minVerifier || len(verifier) > maxVerifier {
		return nil, protocol.ErrUnauthorized
	}
	account, err := s.cfg.DB.LoginByID(ctx, user)
	if err != nil {
		return nil, err
	}
	reply, err := s.finishLogin(ctx, r, account, proof{method: bySession, isMultiFactor: true})
	if err == nil {
		s.cfg.PublishDesktopSignIn(ctx, user, protocol.DesktopSignIn{IPAddress: r.Caller.Address, SignedInAt: now})
	}
	return reply, err
}
