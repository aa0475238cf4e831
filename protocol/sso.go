package protocol

// Single sign-on (SSO) by OpenID Connect has three steps:
//
//  1. The client sends StartSSO, keeps SSOAttempt.Ticket, and opens SSOAttempt.URL.
//  2. The identity provider sends the browser to a page of the client below SSOCallbackPath.
//  3. The client sends FinishSSO, with the operation that fits the purpose of the attempt.
//
// The ticket is the encrypted state of the attempt, so any node can finish it. It never appears in a URL, which ties
// the attempt to the browser that has started it.

// SSOCallbackPath followed by a provider's slug is the path of the provider's redirect URI.
const SSOCallbackPath = "/sso/"

// Purposes of an attempt.
const (
	SSOForLogin            = "LOGIN"
	SSOForLink             = "LINK"
	SSOForReauthentication = "REAUTHENTICATE"
	SSOForErasure          = "ERASE"
)

// ErrSSORequired refuses other ways to log in or register on a server that requires single sign-on.
var ErrSSORequired = Forbidden(ReasonSSORequired, "This server requires single sign-on. Log in through its website")

// StartSSO starts a login with an identity provider. Keep the reply's ticket and open its URL. When the provider sends the browser
// back, finish with `sso.login`.
type StartSSO struct {
	ProviderID AnyID  `json:"providerId" rule:"uuid"`
	InviteCode string `json:"inviteCode" rule:"trim,optional,max=128,string"` // used if the login creates an account
}

// StartOwnSSO starts linking an identity provider to the caller's account, or reauthenticating with it. Only the same login can
// finish the attempt, with `sso.finishOwn`. Linking needs reauthentication.
type StartOwnSSO struct {
	ProviderID AnyID  `json:"providerId" rule:"uuid"`
	Purpose    string `json:"purpose" rule:"enum=LINK;REAUTHENTICATE"`
}

// SSOAttempt is a started attempt. It expires after 15 minutes.
type SSOAttempt struct {
	URL    string `json:"url"`    // of the provider's login page
	State  string `json:"state"`  // the provider returns it in the query parameter of this name
	Ticket string `json:"ticket"` // needed to finish the attempt; never put it into a URL
}

// FinishSSO finishes an attempt.
type FinishSSO struct {
	Ticket      string `json:"ticket" rule:"max=4096,string,nonempty"`
	CallbackURL string `json:"callbackUrl" rule:"max=16384,string,nonempty"` // to which the provider has sent the browser
}

// SSOIdentity is an account at an identity provider that is linked to the caller's account.
type SSOIdentity struct {
	ID           AnyID   `json:"id"`
	ProviderID   *AnyID  `json:"providerId"`   // null: the provider is turned off or deleted
	ProviderName string  `json:"providerName"` // the issuer if the provider is deleted
	AccountName  string  `json:"accountName"`  // the email address or username there; may be empty
	CreatedAt    Instant `json:"createdAt"`
}

// UnlinkSSO unlinks an identity provider's account, and removes the roles that it has given. It fails for the caller's last way to
// log in.
type UnlinkSSO struct {
	ID AnyID `path:"id" json:"id" rule:"pathUUID"`
}

// Operations of users.
var (
	SSOStart = Define[StartSSO, SSOAttempt](Operation{
		Name: "sso.start", Method: "POST", Path: "/api/auth/sso/start", Status: 200, Public: true, Rate: RateSSO, Home: KindEdge,
	})
	// SSOLogin finishes an attempt from `sso.start`, and logs the user in. A first login can create an account.
	SSOLogin = Define[FinishSSO, Tokens](Operation{
		Name: "sso.login", Method: "POST", Path: "/api/auth/sso/login", Status: 200, Public: true, Rate: RateSSO, Home: KindEdge,
	})
	SSOStartOwn = Define[StartOwnSSO, SSOAttempt](Operation{
		Name: "sso.startOwn", Method: "POST", Path: "/api/account/sso/start", Status: 200, Rate: RateSSO, Home: KindEdge,
	})
	// SSOFinishOwn finishes an attempt from `sso.startOwn`, which links the provider or reauthenticates.
	SSOFinishOwn = Define[FinishSSO, Success](Operation{
		Name: "sso.finishOwn", Method: "POST", Path: "/api/account/sso/finish", Status: 200, Rate: RateSSO, Home: KindEdge,
	})
	// SSOIdentities returns the accounts at identity providers that are linked to the caller's account.
	SSOIdentities = Define[None, []SSOIdentity](Operation{
		Name: "sso.identities", Method: "GET", Path: "/api/account/sso/identities", Home: KindEdge,
	})
	SSOUnlink = Define[UnlinkSSO, Success](Operation{
		Name: "sso.unlink", Method: "DELETE", Path: "/api/account/sso/identities/{id}", Home: KindEdge, Reauth: true,
	})
)
