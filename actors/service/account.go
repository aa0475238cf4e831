package service

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	atEdge(protocol.AccountResetLink, (*Service).createResetLink)
	atEdge(protocol.AccountSetPassword, (*Service).setPassword)
}

const (
	resetLinkLifetime = 24 * time.Hour
	linkEventTimeout  = 2 * time.Second // shorter than the operation's deadline, so that the caller still gets the link
)

// createResetLink creates a link for resetting another user's password, and stores a hash of its token. Anybody with
// the link can take over the account, so the caller must have every permission that the account has.
func (s *Service) createResetLink(c command[protocol.MakeResetLink]) (link protocol.ResetLink, err error) {
	user, at := c.Req.ID, now()
	account, err := s.cfg.DB.AccountState(c, user, at)
	switch {
	case err != nil:
		return link, err
	case user == c.Caller.UserID && !c.Caller.Operator: // Operator: the request comes from the server's command line
		return link, protocol.Forbidden(protocol.ReasonTargetIsSelf, "Change your own password with the current one")
	case account.Outranks(c.Caller):
		return link, protocol.ErrForbidden
	}
	link = protocol.ResetLink{Token: newLinkToken(), ExpiresAt: at + protocol.Instant(resetLinkLifetime.Milliseconds())}
	link.URL = "/reset?token=" + link.Token // package httpapi prepends the server's address
	err = s.cfg.DB.StoreReset(c, persistence.NewReset{
		User: user, By: c.Caller.UserID, ByOwner: c.Caller.Owner, TokenHash: sha256.Sum256([]byte(link.Token)),
		At: at, Expires: link.ExpiresAt, FromCommandLine: c.Caller.Operator,
	})
	if err == nil {
		s.publishLinkEvent(c, user, at)
	}
	return link, err
}

func (s *Service) setPassword(c command[protocol.SetPassword]) (user protocol.AdminUser, err error) {
	if user, err = s.cfg.DB.AdminUser(c, c.Req.ID); err == nil {
		err = protocol.CheckNewPassword(c.Req.Password, user.Username) // before a link is made, of which the user would learn
	}
	if err != nil {
		return protocol.AdminUser{}, err
	}
	forLink := &protocol.Command[protocol.MakeResetLink]{Caller: c.Caller, Req: protocol.MakeResetLink{ID: c.Req.ID}}
	link, err := s.createResetLink(command[protocol.MakeResetLink]{c.Context, forLink})
	if err != nil {
		return user, err
	}
	body, _ := json.Marshal(protocol.ResetPassword{Token: link.Token, NewPassword: c.Req.Password}) // cannot fail
	// Without a caller, the administrator's network doesn't become a known network of the account.
	if _, err := s.dispatcher.Do(c, &protocol.AccountReset.Operation, protocol.Caller{}, protocol.Input{Body: body}); err != nil {
		return user, err
	}
	return s.cfg.DB.AdminUser(c, c.Req.ID)
}

// publishLinkEvent tells the user's devices about a new link. If that fails, they learn of it when they start the next time.
func (s *Service) publishLinkEvent(ctx context.Context, user protocol.UserID, at protocol.Instant) {
	ctx, cancel := context.WithTimeout(ctx, linkEventTimeout)
	defer cancel()
	if _, err := s.cfg.Cluster.Ask(ctx, string(protocol.KindUser), user.String(), &protocol.LinkEventAdded{CreatedAt: at}); err != nil {
		s.cfg.Log.Warn("devices of a user show a new reset link only when they connect again", "user", user, "error", err)
	}
}

// newLinkToken returns a text with 256 random bits.
func newLinkToken() string { return rand.Text() + rand.Text() }
