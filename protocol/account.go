package protocol

// ChangePassword replaces the caller's password and ends all logins of the caller. The reply has the tokens of a new login.
type ChangePassword struct {
	CurrentPassword string `json:"currentPassword"`                             // an account without one needs reauthentication instead
	NewPassword     string `json:"newPassword" rule:"nfc,max=128,min=8,string"` // nfc normalises the Unicode text

	// The edge checks CurrentPassword and hashes NewPassword. Then it empties both and sets the fields below.

	// VerifiedHash is the stored hash that CurrentPassword matched. If another request has replaced the stored hash
	// since the check, the password does not change.
	VerifiedHash string `json:"-" cbor:"proven"`
	Hash         string `json:"-" cbor:"hash"` // of NewPassword
}

// DeleteOwnAccount deletes the caller's account.
type DeleteOwnAccount struct {
	CurrentPassword string `json:"currentPassword"` // as in ChangePassword; the edge checks it and empties it
}

// EraseOwnAccount deletes the caller's account together with its messages.
type EraseOwnAccount DeleteOwnAccount

// MakeResetLink creates a link that can be used once to set the password of an account. Unless the caller is an instance
// owner, the account must have no channel, direct message or permission that the caller lacks.
type MakeResetLink struct {
	ID UserID `path:"id" json:"id" rule:"pathUUID"`
}

// ResetLink answers MakeResetLink. The server stores only a hash of the token, so it cannot show the link again.
type ResetLink struct {
	Token     string  `json:"token"`
	URL       string  `json:"url"` // of the page that asks for the new password
	ExpiresAt Instant `json:"expiresAt"`
}

// ResetPassword sets a new password. The token of a reset link proves that the caller may do so.
type ResetPassword struct {
	Token       string `json:"token" cbor:"-" rule:"trim,max=128,string,nonempty"`
	NewPassword string `json:"newPassword" rule:"nfc,max=128,min=8,string"`

	// The edge hashes Token and NewPassword. Then it empties both and sets the fields below.

	TokenHash [32]byte `json:"-" cbor:"token"` // SHA-256 of Token
	Hash      string   `json:"-" cbor:"hash"`  // of NewPassword
}

// Operations on accounts.
var (
	AccountPassword = Define[ChangePassword, Tokens](Operation{
		Name: "account.password", Method: "PATCH", Path: "/api/account/password", Rate: RatePassword,
		Home: KindUser, Key: KeyCaller,
	})
	AccountDelete = Define[DeleteOwnAccount, Success](Operation{
		Name: "account.delete", Method: "DELETE", Path: "/api/account", Rate: RatePassword,
		Home: KindInstance, Key: KeySingleton,
	})
	AccountErase = Define[EraseOwnAccount, Success](Operation{
		Name: "account.erase", Method: "POST", Path: "/api/account/erase", Status: 202, Rate: RatePassword,
		Home: KindInstance, Key: KeySingleton,
	})
	// AccountExport sends the caller's data as a ZIP archive. The HTTP server writes it, so the reply type is None.
	AccountExport = Define[None, None](Operation{
		Name: "account.export", Method: "GET", Path: "/api/account/export", Rate: RateExport, RESTOnly: true, Home: KindEdge,
	})
	AccountResetLink = Define[MakeResetLink, ResetLink](Operation{
		Name: "account.resetLink", Method: "POST", Path: "/api/users/admin/{id}/password-reset",
		Home: KindEdge, Permission: ActionUpdateUser,
		Audit: Logged(), HandsOver: HandsOverAccount,
	})
	AccountReset = Define[ResetPassword, Success](Operation{
		Name: "account.reset", Method: "POST", Path: "/api/account/password-reset", Status: 200, Public: true,
		Rate: RateReset, Home: KindInstance, Key: KeySingleton,
	})
)

// Events.
var (
	EventUserDeleted = DefineEvent[UserDeleted]("userDeleted")
)

// UserDeleted is the payload of the events userDeleted and userRestored.
type UserDeleted struct {
	UserID UserID `json:"userId"`
}
