package protocol

// An account link is a password reset link or a claim link. Whoever has one gets the account, so the server records
// who creates each link and when it is used, and shows this history to the account's user.

// Values of LinkEvent.Type.
const (
	ResetLinkCreated = "RESET_CREATED"
	ResetLinkUsed    = "RESET_USED"
	ClaimLinkCreated = "CLAIM_CREATED"
	ClaimLinkUsed    = "CLAIM_USED" // by the account that has the event
)

// MaxLinkEvents is how many events a list has at most.
const MaxLinkEvents = 100

// LinkEvent says that a link for an account was created or used.
type LinkEvent struct {
	ID              AnyID   `json:"id"`
	Type            string  `json:"type" enum:"RESET_CREATED,RESET_USED,CLAIM_CREATED,CLAIM_USED"`
	CreatorID       *UserID `json:"creatorId"`       // who created the link; null: a deleted user, or the command line
	CreatorUsername *string `json:"creatorUsername"` // null if creatorId is
	FromCommandLine bool    `json:"fromCommandLine"` // the link was created on the server's machine
	Network         *string `json:"network"`         // IP address from which a reset link was used; for IPv6, its /64 prefix
	CreatedAt       Instant `json:"createdAt"`
}

// ListLinkEvents lists when reset and claim links for any user's account were created or used. It returns at most MaxLinkEvents
// entries, newest first.
type ListLinkEvents struct {
	ID UserID `path:"id" json:"id" rule:"pathUUID"`
}

// LinkEventAdded reports that AccountLinkEvents has a new entry. The user's own devices get it.
//
// The edge sends it to the user's actor, which publishes it.
type LinkEventAdded struct {
	CreatedAt Instant `json:"createdAt"`
}

// Operations that list link events, newest first. No operation deletes events or marks them as read, because the
// person who has used a link could then hide that from the account's user.
var (
	// AccountLinkEvents lists when reset and claim links for the caller's account were created or used. It returns at most
	// MaxLinkEvents entries, newest first.
	AccountLinkEvents = Define[None, []LinkEvent](Operation{
		Name: "account.linkEvents", Method: "GET", Path: "/api/account/link-events", Home: KindEdge,
	})
	AccountLinkEventsOf = Define[ListLinkEvents, []LinkEvent](Operation{
		Name: "account.linkEventsOf", Method: "GET", Path: "/api/users/admin/{id}/link-events",
		Home: KindEdge, Permission: ActionReadUser, OwnersOnly: true,
	})
)

// Events.
var (
	EventLinkEventAdded = DefineEvent[LinkEventAdded]("linkEventAdded")
)
