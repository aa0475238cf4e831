package protocol

import "time"

// Lifetimes of tokens. Existing clients renew an access token only after a request has failed, so a
// shorter lifetime would cause more failed requests.
const (
	AccessTokenLifetime = time.Hour
	RefreshLifetime     = 30 * 24 * time.Hour
)

// Login logs a user in. An unknown username and a wrong password get the same error, so that callers cannot find out
// which usernames exist.
type Login struct {
	Username string `json:"username" required:"true"` // or a confirmed email address
	Password string `json:"password" required:"true"`
	// RefreshToken is the token of an earlier login on the same device, which this login replaces.
	// Browsers send it as a cookie instead.
	RefreshToken string `json:"refreshToken,omitempty"`
}

// Tokens has the tokens of a login.
type Tokens struct {
	AccessToken  string `json:"accessToken"`            // valid for an hour
	RefreshToken string `json:"refreshToken,omitempty"` // absent for browsers, which get it as a cookie
	IsNewAccount bool   `json:"isNewAccount,omitempty"` // single sign-on has just created the account
}

// Refresh is the request to renew the tokens of a login, or to log out. Browsers send the token as a cookie instead.
type Refresh struct {
	RefreshToken string `json:"refreshToken"`
	// RetryKey is a random UUID that the client stores until it has an answer. A refresh that repeats it doesn't count as
	// reuse of the token.
	RetryKey string `json:"retryKey,omitempty" rule:"optional,uuid"`
}

// Text is an answer that contains only a text.
type Text struct {
	Message string `json:"message"`
}

// Session is one login of a user, on one device.
type Session struct {
	ID         AnyID   `json:"id"` // changes when the login's tokens are renewed
	DeviceName string  `json:"deviceName"`
	IPAddress  *string `json:"ipAddress"`
	CreatedAt  Instant `json:"createdAt"`
	LastUsedAt Instant `json:"lastUsedAt"`
	ExpiresAt  Instant `json:"expiresAt"`
	IsCurrent  bool    `json:"isCurrent"`
}

// RevokeSession ends one login of the caller.
type RevokeSession struct {
	SessionID AnyID `path:"sessionId" json:"sessionId" rule:"pathUUID"` // from SessionList
}

// ListUserSessions returns the logins of any user.
type ListUserSessions struct {
	ID UserID `path:"id" json:"id" rule:"pathUUID"`
}

// RevokeUserSessions ends all logins of any user.
type RevokeUserSessions ListUserSessions

// RevokedSessions is the answer to SessionRevokeOthers and SessionRevokeAll.
type RevokedSessions struct {
	Message      string `json:"message"`
	RevokedCount int    `json:"revokedCount"`
}

// Operations on logins. Those that concern the caller's own logins read and set cookies. Package login executes
// them. A client that calls them over a socket has no cookies, and gets all tokens in the reply.
var (
	SessionLogin = Define[Login, Tokens](Operation{
		Name: "session.login", Method: "POST", Path: "/api/auth/login", Status: 200, Public: true, Rate: RateLogin,
		Home: KindEdge,
	})
	// SessionRefresh exchanges a refresh token for new tokens. Each refresh token works once: reusing it can end the login. Browsers
	// send the token as a cookie.
	SessionRefresh = Define[Refresh, Tokens](Operation{
		Name: "session.refresh", Method: "POST", Path: "/api/auth/refresh", Status: 200, Public: true, Rate: RateLogin,
		Home: KindEdge,
	})
	// SessionLogout ends the caller's login. Over HTTP, it also works with an expired access token.
	SessionLogout = Define[Refresh, Text](Operation{
		Name: "session.logout", Method: "POST", Path: "/api/auth/logout", Rate: RateLogout, Home: KindEdge,
	})
	// SessionList returns the caller's logins, the most recently used first.
	SessionList = Define[None, []Session](Operation{
		Name: "session.list", Method: "GET", Path: "/api/auth/sessions", Home: KindEdge,
	})
	SessionRevoke = Define[RevokeSession, Text](Operation{
		Name: "session.revoke", Method: "DELETE", Path: "/api/auth/sessions/{sessionId}", Home: KindEdge,
	})
	// SessionRevokeOthers ends all logins of the caller except the current one.
	SessionRevokeOthers = Define[None, RevokedSessions](Operation{
		Name: "session.revokeOthers", Method: "DELETE", Path: "/api/auth/sessions", Home: KindEdge,
	})
	// The next two operations are for instance owners only: a role with the Permission is not enough.
	SessionListOf = Define[ListUserSessions, []Session](Operation{
		Name: "session.listOf", Method: "GET", Path: "/api/users/admin/{id}/sessions",
		Home: KindEdge, Permission: ActionReadUser, OwnersOnly: true,
	})
	SessionRevokeAll = Define[RevokeUserSessions, RevokedSessions](Operation{
		Name: "session.revokeAll", Method: "DELETE", Path: "/api/users/admin/{id}/sessions",
		Home: KindInstance, Key: KeySingleton, Permission: ActionUpdateUser, OwnersOnly: true,
		Audit: Logged(),
	})
)

// Everybody stands for all users in AccountChanged. It is the zero UserID.
var Everybody UserID
