package protocol

// A placeholder is a user record for an author of imported messages who has no account yet. Nobody can log in as a
// placeholder. The real person claims it with a link, and then owns its messages. There are two ways:
//   - The person registers, with the link's token as the invite code. The placeholder becomes the new account.
//   - The person has an account and sends ClaimPlaceholder. The messages and memberships move to that account.

// MakeClaimLink creates a link with which a person can claim an imported author's placeholder. The link works once, and replaces an
// older one. Unless the caller is a server owner, the placeholder must have no channel or DM that the caller cannot read.
type MakeClaimLink struct {
	ID UserID `path:"id" json:"id" rule:"pathUUID"` // the placeholder
}

// MakeMemberClaimLink creates a claim link for a placeholder, as an administrator of its community. The placeholder must not be a
// member of any other community, because the person who claims it gets all its memberships.
type MakeMemberClaimLink struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	UserID      UserID      `path:"userId" json:"userId" rule:"pathUUID"`
}

// ClaimLink is a new link. The server stores only a hash of the token, so it cannot show the link again.
type ClaimLink struct {
	Token     string  `json:"token"`
	URL       string  `json:"url"` // a path: add the address of the server
	ExpiresAt Instant `json:"expiresAt"`
}

// GetClaim asks which placeholder a link is for.
type GetClaim struct {
	Token string `json:"token" rule:"trim,max=128,string,nonempty"` // ClaimLink.Token
}

// Claim is the reply to GetClaim. It describes the placeholder.
type Claim struct {
	Username           string   `json:"username"`
	DisplayName        *string  `json:"displayName"`
	AvatarLink         *string  `json:"avatarLink"`         // a path that works for an hour without a login
	Communities        []string `json:"communities"`        // names of the placeholder's communities
	AllowsRegistration bool     `json:"allowsRegistration"` // people without an account can register with the link

	ID     UserID  `json:"-" cbor:"id"`
	Avatar *FileID `json:"-" cbor:"avatar"` // the edge makes AvatarLink from it
}

// ClaimPlaceholder gives everything that a placeholder wrote to the caller's account. The memberships move at once. The
// messages get their new author within minutes.
type ClaimPlaceholder GetClaim

// Operations on placeholders.
var (
	PlaceholderLink = Define[MakeClaimLink, ClaimLink](Operation{
		Name: "placeholder.link", Method: "POST", Path: "/api/users/admin/{id}/claim-link",
		Home: KindEdge, Permission: ActionUpdateUser,
		Audit: Logged(), HandsOver: HandsOverAccount,
	})
	PlaceholderMemberLink = DefineGranted[MakeMemberClaimLink, ClaimLinkGrant, ClaimLink](Operation{
		Name: "placeholder.memberLink", Method: "POST",
		Path: "/api/membership/community/{communityId}/user/{userId}/claim-link", Home: KindCommunity, Key: "communityId",
		Permission: ActionUpdateCommunity,
		Audit:      Logged(), HandsOver: HandsOverAccount,
	})
	// PlaceholderGet returns the placeholder that a claim link is for. It is a POST request, so that the token does not appear in
	// the logs of proxies.
	PlaceholderGet = Define[GetClaim, Claim](Operation{
		Name: "placeholder.get", Method: "POST", Path: "/api/placeholder", Status: 200, Public: true, Rate: RateInvite,
		Home: KindEdge,
	})
	PlaceholderClaim = Define[ClaimPlaceholder, Success](Operation{
		Name: "placeholder.claim", Method: "POST", Path: "/api/placeholder/claim", Status: 202, Rate: RateInvite,
		Home: KindInstance, Key: KeySingleton,
	})
)
