package service

import (
	"context"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	atEdge(protocol.PlaceholderLink, (*Service).createInstanceClaimLink)
	atEdge(protocol.PlaceholderGet, (*Service).describeClaim)
	afterActor(protocol.PlaceholderMemberLink, (*Service).createMemberClaimLink)
}

func (s *Service) createInstanceClaimLink(c command[protocol.MakeClaimLink]) (protocol.ClaimLink, error) {
	return s.createClaimLink(c, c.Caller.UserID, c.Req.ID, protocol.CommunityID{} /* for the whole instance */)
}

func (s *Service) createMemberClaimLink(c command[protocol.MakeMemberClaimLink], _ *protocol.ClaimLinkGrant) (protocol.ClaimLink, error) {
	return s.createClaimLink(c, c.Caller.UserID, c.Req.UserID, c.Req.CommunityID)
}

const claimLinkLifetime = 7 * 24 * time.Hour

// createClaimLink creates a link with which a person can claim a placeholder. Check the permission before calling it:
// requester must be an administrator of the community, or of the instance if community is zero.
func (s *Service) createClaimLink(ctx context.Context, requester, placeholder protocol.UserID, community protocol.CommunityID) (protocol.ClaimLink, error) {
	link := protocol.ClaimLink{Token: newLinkToken(), ExpiresAt: now() + protocol.Instant(claimLinkLifetime.Milliseconds())}
	link.URL = "/claim?token=" + link.Token // the web client prepends the server's address
	return link, s.cfg.DB.StoreClaim(ctx, persistence.NewClaim{
		User: placeholder, By: requester, Community: community, Token: link.Token, At: now(), Expires: link.ExpiresAt,
	})
}

// describeClaim returns the placeholder that a link is for, to anybody who has the link. The caller may not be allowed
// to read the avatar, so AvatarLink is a URL that works without a login, with the placeholder's permissions.
func (s *Service) describeClaim(c command[protocol.GetClaim]) (protocol.Claim, error) {
	claim, err := s.cfg.DB.Claim(c, c.Req.Token, now())
	if claim.Avatar != nil {
		claim.AvatarLink = &s.cfg.Files.Link(*claim.Avatar, claim.ID /* the placeholder */, time.Now()).URL
	}
	return claim, err
}
