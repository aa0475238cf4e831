package protocol

// Apps log in through the browser, where every way to log in works. The app opens the page /#/app-login, or Semaphore Chat's
// /#/desktop-login, with a PKCE challenge (RFC 7636). The page gets a code for it, and passes the code to the app.

// AuthorizeDesktop creates a code with which an app can log in to the caller's account once.
type AuthorizeDesktop struct {
	CodeChallenge       string `json:"codeChallenge" rule:"pattern=^[A-Za-z0-9_-]{43}$|codeChallenge must be a SHA-256 hash in base64url,string"`
	CodeChallengeMethod string `json:"codeChallengeMethod" rule:"enum=S256"`
	Password            string `json:"password" rule:"optional,string"` // without it, the session needs reauthentication
}

// DesktopCode is the reply to AuthorizeDesktop.
type DesktopCode struct {
	Code             string `json:"code"`
	ExpiresInSeconds int    `json:"expiresInSeconds"`
}

// RedeemDesktopCode exchanges the code of a login through the browser for tokens. Every failure has status 401 and uses up the code.
type RedeemDesktopCode struct {
	Code         string `json:"code" required:"true"`
	CodeVerifier string `json:"codeVerifier" required:"true"`
}

// DesktopSignIn reports to the user's own devices that an app has logged in through the browser.
//
// The edge sends it to the user's actor, which publishes it.
type DesktopSignIn struct {
	IPAddress  string  `json:"ipAddress"`
	SignedInAt Instant `json:"signedInAt"`
}

// Operations for logins through the browser.
var (
	DesktopAuthorize = Define[AuthorizeDesktop, DesktopCode](Operation{
		Name: "session.authorizeDesktop", Method: "POST", Path: "/api/auth/desktop/authorize", Status: 200, Rate: RateLogin,
		Home: KindEdge,
	})
	DesktopRedeem = Define[RedeemDesktopCode, Tokens](Operation{
		Name: "session.redeemDesktopCode", Method: "POST", Path: "/api/auth/desktop/token", Status: 200, Public: true,
		Rate: RateLogin, Home: KindEdge,
	})
)

// Events.
var (
	EventDesktopSignIn = DefineEvent[DesktopSignIn]("desktopSignIn")
)
