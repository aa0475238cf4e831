package login

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	register(protocol.SSOLogin, (*Service).logInWithSSO)
}

// logInWithSSO counts a login at an identity provider as one factor, whatever the provider has asked for.
func (s *Service) logInWithSSO(ctx context.Context, r *Request, req *protocol.FinishSSO) (*Reply, error) {
	login, err := s.cfg.IdentifyBySSO(ctx, *req)
	if err != nil {
		return nil, err
	}
	account, err := s.cfg.DB.LoginByID(ctx, login.User)
	if err != nil {
		return nil, err
	}
	reply, err := s.finishLogin(ctx, r, account, proof{method: bySSO, isArrival: login.IsNew && login.IsDiscord})
	if err != nil {
		return nil, err
	}
	tokens := reply.Body.(protocol.Tokens)
	tokens.IsNewAccount = login.IsNew
	reply.Body, reply.HasRegistered = tokens, login.IsNew && !login.IsDiscord
	return reply, nil
}
