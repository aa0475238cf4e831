package protocol

// To arrive is to join a community that was imported from Discord, by logging in with or linking the provider whose issuer
// is DiscordOrigin. That claims the person's placeholder. Each person can arrive in a community once, so that kicks last.

// MovedCommunity is a community that was imported from Discord.
type MovedCommunity struct {
	ID      CommunityID `json:"id"`
	Name    string      `json:"name"`
	Arrived int         `json:"arrived"` // imported members who have an account
	Waiting int         `json:"waiting"` // members who are placeholders
}

// GetArrivalInvite describes a community that was imported from Discord. Anyone can call it while Discord is an enabled provider.
type GetArrivalInvite struct {
	ID CommunityID `path:"id" json:"id" rule:"pathUUID"`
}

// ArrivalInvite is the reply to GetArrivalInvite.
type ArrivalInvite struct {
	ProviderID AnyID     `json:"providerId"`
	Community  InvitedTo `json:"community"`
}

// StartImportErasure starts a login with Discord that erases what was imported about the person. After ArrivalErase, the server
// erases the placeholder of the Discord account, with its messages. Later imports leave the person out.
type StartImportErasure struct {
	ProviderID AnyID `json:"providerId" rule:"uuid"`
}

// Operations on arrivals.
var (
	// ArrivalList returns the communities imported from Discord, and how many members have arrived.
	ArrivalList = Define[None, []MovedCommunity](Operation{
		Name: "arrival.list", Method: "GET", Path: "/api/instance/arrivals",
		Home: KindEdge, Permission: ActionReadInstanceSettings, OwnersOnly: true,
	})
	ArrivalInviteGet = Define[GetArrivalInvite, ArrivalInvite](Operation{
		Name: "arrival.invite", Method: "GET", Path: "/api/arrivals/{id}", Public: true, Rate: RateSSO, Home: KindEdge,
	})
	ArrivalStartErasure = Define[StartImportErasure, SSOAttempt](Operation{
		Name: "arrival.startErasure", Method: "POST", Path: "/api/auth/sso/start-erasure", Status: 200, Public: true, Rate: RateSSO, Home: KindEdge,
	})
	// ArrivalErase finishes an attempt from ArrivalStartErasure, and begins the erasure.
	ArrivalErase = Define[FinishSSO, Success](Operation{
		Name: "arrival.erase", Method: "POST", Path: "/api/auth/sso/erase", Status: 202, Public: true, Rate: RateSSO, Home: KindEdge,
	})
)

// Errors about arrivals.
var (
	ErrNotDiscordMember   = Forbidden(defineReason("DISCORD_NOT_MEMBER"), "Only current members of the Discord server who aren't banned can join this way")
	ErrDiscordTimeout     = Forbidden(defineReason("DISCORD_TIMED_OUT"), "You can join when your timeout has ended")
	ErrDiscordClaimed     = Conflict(defineReason("DISCORD_CLAIMED"), "This Discord account already has an account here. Log in to that one")
	ErrDiscordErased      = Forbidden(defineReason("DISCORD_ERASED"), "The profile of this Discord account was deleted here. Ask for an invite")
	ErrDiscordLoginNeeded = Forbidden(defineReason("DISCORD_LOGIN_NEEDED"),
		"This person can log in with Discord. Only an owner can create a link, and only if no role or timeout restricts them")
)
