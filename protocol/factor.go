package protocol

import "encoding/json"

// A second factor is an authenticator app or a passkey. An account that has one also has backup codes, and its password
// alone no longer starts a session.

// Errors of second factors. Existing clients show their texts.
var (
	ErrSecondFactorRequired = Unauthorized(ReasonSecondFactorRequired, "This account uses two-factor authentication. "+
		"Add the 6-digit code from your authenticator app, or a backup code, to the end of your password.")
	ErrCodeIncorrect    = Forbidden(ReasonCodeIncorrect, "The code is incorrect or has already been used")
	ErrChallengeExpired = BadRequest(ReasonChallengeExpired, "This attempt has expired. Start again.")
	ErrFactorNotFound   = NotFound(ReasonNotFound, "Second factor not found")
)

// SecondStep tells a client how to continue a login that has failed with SECOND_FACTOR_REQUIRED.
type SecondStep struct {
	Ticket           string `json:"ticket"` // proves the first step for ten minutes, and nothing else
	HasAuthenticator bool   `json:"hasAuthenticator"`
	HasPasskey       bool   `json:"hasPasskey"`
}

// ProveSecondFactor completes a two-factor login with either a code or a passkey.
type ProveSecondFactor struct {
	Ticket  string          `json:"ticket" rule:"max=128,string,nonempty"`
	Code    string          `json:"code" rule:"optional,max=128,string"`      // of the authenticator app, or a backup code
	Passkey json.RawMessage `json:"passkey,omitempty" rule:"optional,object"` // answers session.passkeyChallenge with the ticket
}

// Factors describes how the caller can log in.
type Factors struct {
	HasPassword          bool      `json:"hasPassword"`
	AuthenticatorAddedAt *Instant  `json:"authenticatorAddedAt"` // null: no authenticator app
	BackupCodesLeft      int       `json:"backupCodesLeft"`
	Required             bool      `json:"required"` // the server suspends the privileges of users without a second factor
	Passkeys             []Passkey `json:"passkeys"`
	PasskeyDomain        string    `json:"passkeyDomain"` // passkeys work only on pages with this host name

	// IsLoginStale asks clients to reauthenticate before they give someone access, which would otherwise begin a probation.
	IsLoginStale bool `json:"isLoginStale,omitempty"`
}

// AuthenticatorSetup has the secret for an authenticator app. It takes effect with AddAuthenticator.
type AuthenticatorSetup struct {
	Secret string `json:"secret"` // base32
	URI    string `json:"uri"`    // for a QR code
}

// AddAuthenticator adds an authenticator app to the caller's account, replacing the previous one. The code must fit the session's
// latest secret from AccountBeginAuthenticator.
type AddAuthenticator struct {
	Code string `json:"code" rule:"max=128,string,nonempty"`
}

// BackupCodes are codes that stand in for a second factor. They are shown once, because the server stores only their hashes.
type BackupCodes struct {
	Codes []string `json:"backupCodes"` // empty if the account keeps its codes, as when it adds another factor
}

// GetUserFactors returns whether a given user has a second factor.
type GetUserFactors struct {
	ID UserID `path:"id" json:"id" rule:"pathUUID"`
}

// UserFactors answers GetUserFactors.
type UserFactors struct {
	Enabled bool `json:"enabled"`
}

// RemoveUserFactors removes another user's second factors and backup codes, and ends their sessions.
type RemoveUserFactors GetUserFactors

// Operations on second factors. Package login executes them.
var (
	SessionSecondFactor = Define[ProveSecondFactor, Tokens](Operation{
		Name: "session.secondFactor", Method: "POST", Path: "/api/auth/second-factor", Status: 200, Public: true,
		Rate: RateLogin, Home: KindEdge,
	})
	// AccountFactors returns how the caller can log in: password, authenticator app, passkeys and backup codes.
	AccountFactors = Define[None, Factors](Operation{
		Name: "account.factors", Method: "GET", Path: "/api/account/factors", Home: KindEdge,
	})
	// AccountBeginAuthenticator returns a new secret for an authenticator app. It takes effect with AddAuthenticator.
	AccountBeginAuthenticator = Define[None, AuthenticatorSetup](Operation{
		Name: "account.beginAuthenticator", Method: "POST", Path: "/api/account/authenticator/setup",
		Rate: RateLogin, Home: KindEdge, Reauth: true,
	})
	AccountAddAuthenticator = Define[AddAuthenticator, BackupCodes](Operation{
		Name: "account.addAuthenticator", Method: "PUT", Path: "/api/account/authenticator",
		Rate: RateLogin, Home: KindEdge, Reauth: true,
	})
	// AccountRemoveAuthenticator removes the authenticator app from the caller's account.
	AccountRemoveAuthenticator = Define[None, Success](Operation{
		Name: "account.removeAuthenticator", Method: "DELETE", Path: "/api/account/authenticator", Home: KindEdge, Reauth: true,
	})
	// AccountReplaceBackupCodes replaces the caller's backup codes, and returns the new ones.
	AccountReplaceBackupCodes = Define[None, BackupCodes](Operation{
		Name: "account.replaceBackupCodes", Method: "POST", Path: "/api/account/backup-codes",
		Rate: RateLogin, Home: KindEdge, Reauth: true,
	})
	AccountFactorsOf = Define[GetUserFactors, UserFactors](Operation{
		Name: "account.factorsOf", Method: "GET", Path: "/api/users/admin/{id}/factors",
		Home: KindEdge, Permission: ActionReadUser,
	})
	AccountRemoveFactors = Define[RemoveUserFactors, Success](Operation{
		Name: "account.removeFactors", Method: "DELETE", Path: "/api/users/admin/{id}/factors",
		Home: KindEdge, Permission: ActionUpdateUser, Reauth: true, Audit: Logged(),
	})
)
