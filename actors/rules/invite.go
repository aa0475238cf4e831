package rules

import (
	"crypto/rand"
	"encoding/base64"
	"math"

	"github.com/rookery-chat/rookery/protocol"
)

// inviteCodeBytes is the number of random bytes in an invite code. They give 12 characters of A-Za-z0-9_-.
const inviteCodeBytes = 9

// NewInviteCode returns a random code.
func NewInviteCode() string {
	code := make([]byte, inviteCodeBytes)
	_, _ = rand.Read(code) // never fails
	return base64.RawURLEncoding.EncodeToString(code)
}

// NewInvite returns the invite that a request asks for, with a random code. It returns an error if the invite would
// have expired already, or if MaxUses is too large.
func NewInvite(req protocol.CreateInvite, creator protocol.UserID, now protocol.Instant) (protocol.Invite, error) {
	if req.MaxUses != nil && *req.MaxUses > math.MaxInt32 { // the column in Postgres has 32 bits
		return protocol.Invite{}, invalid("maxUses", "max" /* broken rule */, "maxUses must not be greater than 2147483647")
	}
	if err := CheckExpiry("validUntil", req.ValidUntil, now); err != nil {
		return protocol.Invite{}, err
	}
	invite := protocol.Invite{
		ID: req.ID, Code: NewInviteCode(), CreatedByID: &creator,
		MaxUses: req.MaxUses, ValidUntil: req.ValidUntil, CreatedAt: now,
		DefaultCommunities: []protocol.InviteCommunity{}, Usages: []protocol.InviteUsage{},
	}
	for _, c := range Distinct(req.CommunityIDs) {
		invite.DefaultCommunities = append(invite.DefaultCommunities, InviteInto(invite.ID, c))
	}
	return invite, nil
}

// InviteInto returns an entry for Invite.DefaultCommunities, the communities that a person joins with the invite.
func InviteInto(invite protocol.InviteID, community protocol.CommunityID) protocol.InviteCommunity {
	return protocol.InviteCommunity{ID: protocol.NewID[protocol.AnyID](), InviteID: invite, CommunityID: community}
}
