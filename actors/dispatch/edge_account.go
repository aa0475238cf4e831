package dispatch

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	resetLinkLifetime = 24 * time.Hour
	claimLinkLifetime = 7 * 24 * time.Hour
	linkEventTimeout  = 2 * time.Second // shorter than the operation's deadline, so that the caller still gets the link
)

// createResetLink creates a link for resetting another user's password, and stores a hash of its token. Anybody with
// the link can take over the account, so the caller must have every permission that the account has.
func (d *Dispatcher) createResetLink(c command[protocol.MakeResetLink]) (link protocol.ResetLink, err error) {
	user, at := c.Req.ID, now()
	account, err := d.cfg.DB.AccountState(c, user, at)
	permissionsCallerLacks := account.Actions &^ c.Caller.Actions
	switch {
	case err != nil:
		return link, err
	case user == c.Caller.UserID && !c.Caller.Operator: // Operator: the request comes from the server's command line
		return link, protocol.Forbidden(protocol.ReasonTargetIsSelf, "Change your own password with the current one")
	case !c.Caller.Owner && (account.Role == protocol.RoleOwner || permissionsCallerLacks != 0):
		return link, protocol.ErrForbidden
	}
	link = protocol.ResetLink{Token: newLinkToken(), ExpiresAt: at + protocol.Instant(resetLinkLifetime.Milliseconds())}
	link.URL = "/reset?token=" + link.Token // package httpapi prepends the server's address
	err = d.cfg.DB.StoreReset(c, persistence.NewReset{
		User: user, By: c.Caller.UserID, ByOwner: c.Caller.Owner, TokenHash: sha256.Sum256([]byte(link.Token)),
		At: at, Expires: link.ExpiresAt, FromCommandLine: c.Caller.Operator,
	})
	if err == nil {
		d.publishLinkEvent(c, user, at)
	}
	return link, err
}

// publishLinkEvent tells the user's devices about a new link. If that fails, they learn of it when they start the next time.
func (d *Dispatcher) publishLinkEvent(ctx context.Context, user protocol.UserID, at protocol.Instant) {
	ctx, cancel := context.WithTimeout(ctx, linkEventTimeout)
	defer cancel()
	if _, err := d.cfg.Cluster.Ask(ctx, string(protocol.KindUser), user.String(), &protocol.LinkEventAdded{CreatedAt: at}); err != nil {
		d.cfg.Log.Warn("devices of a user show a new reset link only when they connect again", "user", user, "error", err)
	}
}

func (d *Dispatcher) linkEventsOf(c command[protocol.ListLinkEvents]) ([]protocol.LinkEvent, error) {
	if _, err := d.cfg.DB.PublicUser(c, c.Req.ID); err != nil { // for example, there is no such user
		return nil, err
	}
	return d.cfg.DB.LinkEvents(c, c.Req.ID)
}

// newLinkToken returns a text with 256 random bits.
func newLinkToken() string { return rand.Text() + rand.Text() }

// createClaimLink creates a link with which a person can claim a placeholder. Check the permission before calling it:
// requester must be an administrator of the community, or of the instance if community is zero.
func (d *Dispatcher) createClaimLink(ctx context.Context, requester, placeholder protocol.UserID, community protocol.CommunityID) (protocol.ClaimLink, error) {
	link := protocol.ClaimLink{Token: newLinkToken(), ExpiresAt: now() + protocol.Instant(claimLinkLifetime.Milliseconds())}
	link.URL = "/claim?token=" + link.Token // the web client prepends the server's address
	return link, d.cfg.DB.StoreClaim(ctx, persistence.NewClaim{
		User: placeholder, By: requester, Community: community, Token: link.Token, At: now(), Expires: link.ExpiresAt,
	})
}

// describeClaim returns the placeholder that a link is for, to anybody who has the link. The caller may not be allowed
// to read the avatar, so AvatarLink is a URL that works without a login, with the placeholder's permissions.
func (d *Dispatcher) describeClaim(c command[protocol.GetClaim]) (protocol.Claim, error) {
	claim, err := d.cfg.DB.Claim(c, c.Req.Token, now())
	if claim.Avatar != nil {
		claim.AvatarLink = &d.cfg.Files.Link(*claim.Avatar, claim.ID /* the placeholder */, time.Now()).URL
	}
	return claim, err
}
