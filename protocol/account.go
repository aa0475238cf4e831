package protocol

// ChangePassword replaces the caller's password and ends all logins of the caller. The reply has the tokens of a new login.
type ChangePassword struct {
	CurrentPassword string `json:"currentPassword"`                             // an account without one needs reauthentication instead
	NewPassword     string `json:"newPassword" rule:"nfc,max=128,min=8,string"` // the server normalizes it to Unicode NFC

	// The edge checks CurrentPassword and hashes NewPassword. Then it empties both and sets the fields below.

	// VerifiedHash is the stored hash that CurrentPassword matched. If another request has replaced the stored hash
	// since the check, the password does not change.
	VerifiedHash string `json:"-" cbor:"proven"`
	Hash         string `json:"-" cbor:"hash"` // of NewPassword
}

// DeleteOwnAccount deletes the caller's account. Its messages stay; EraseOwnAccount deletes them too.
type DeleteOwnAccount struct {
	// An account without a password needs reauthentication instead.
	//
	// The edge checks the password and empties the field.
	CurrentPassword string `json:"currentPassword"`
}

// EraseOwnAccount deletes the caller's account with all its messages and their files. Others' replies stay. Its sessions end
// immediately. A job then deletes at least about 100,000 messages an hour, and the account at the end. Until then, administrators see
// deletingSince.
type EraseOwnAccount DeleteOwnAccount

// MakeResetLink creates a single-use link that sets the password of an account. Unless the caller is an instance owner, the account
// must have no channel, direct message or permission that the caller lacks.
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
	// AccountExport downloads the caller's data as a ZIP file.
	//
	// The HTTP server writes it, so the reply type is None.
	AccountExport = Define[None, None](Operation{
		Name: "account.export", Method: "GET", Path: "/api/account/export", Rate: RateExport, RESTOnly: true, Home: KindEdge,
		Serves: "application/zip",
	})
	AccountResetLink = Define[MakeResetLink, ResetLink](Operation{
		Name: "account.resetLink", Method: "POST", Path: "/api/users/admin/{id}/password-reset",
		Home: KindEdge, Permission: ActionUpdateUser,
		Audit: Logged(), HandsOver: HandsOverAccount,
	})
	// AccountReset sets a new password with the token of a reset link. It ends all sessions of the account.
	AccountReset = Define[ResetPassword, Success](Operation{
		Name: "account.reset", Method: "POST", Path: "/api/account/password-reset", Status: 200, Public: true,
		Rate: RateReset, Home: KindInstance, Key: KeySingleton,
	})
)

// Events.
var (
	// EventUserDeleted reports that an account was deleted. The members of its communities and DMs get it.
	EventUserDeleted = DefineEvent[UserDeleted]("userDeleted")
)

// UserDeleted names an account that was deleted or restored.
type UserDeleted struct {
	UserID UserID `json:"userId"`
}
