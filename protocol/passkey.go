package protocol

import "encoding/json"

// MaxPasskeys is how many passkeys an account can have.
const MaxPasskeys = 50

// ErrPasskeyRefused answers a passkey that is unknown, or whose answer to a challenge is wrong.
var ErrPasskeyRefused = Forbidden(ReasonPasskeyRefused, "The passkey could not be verified")

// Passkey is a WebAuthn credential as its user sees it.
type Passkey struct {
	ID         AnyID    `json:"id"`
	Name       string   `json:"name"`
	Domain     string   `json:"domain"` // the passkey works only while this is Factors.PasskeyDomain
	CreatedAt  Instant  `json:"createdAt"`
	LastUsedAt *Instant `json:"lastUsedAt"`
}

// PasskeyChallenge can be answered once, on any node. Options and answers have the JSON forms of WebAuthn Level 3.
type PasskeyChallenge struct {
	Options json.RawMessage `json:"options"` // for navigator.credentials.create or get
}

// GetPasskeyChallenge returns the challenge that begins a login with a passkey.
type GetPasskeyChallenge struct {
	Ticket string `json:"ticket" rule:"optional,max=128,string"` // of a SecondStep; empty: the passkey is the only step
}

// PasskeyLogin logs in with a passkey alone. The device must have verified its user, for example by a PIN.
type PasskeyLogin struct {
	Passkey json.RawMessage `json:"passkey" rule:"object"`
}

// AddPasskey adds a passkey to the caller's account, by answering the challenge of BeginPasskey.
type AddPasskey struct {
	Name    string          `json:"name" rule:"name,max=64,string,nonempty"`
	Passkey json.RawMessage `json:"passkey" rule:"object"`
}

// BeginPasskey returns the challenge with which a device creates a passkey.
type BeginPasskey struct{}

// RenamePasskey renames one of the caller's passkeys.
type RenamePasskey struct {
	ID   AnyID  `path:"id" json:"id" rule:"pathUUID"`
	Name string `json:"name" rule:"name,max=64,string,nonempty"`
}

// RemovePasskey removes one of the caller's passkeys, unless it is the only way to log in.
type RemovePasskey struct {
	ID AnyID `path:"id" json:"id" rule:"pathUUID"`
}

// Operations on passkeys. Package login executes them.
var (
	SessionPasskeyChallenge = Define[GetPasskeyChallenge, PasskeyChallenge](Operation{
		Name: "session.passkeyChallenge", Method: "POST", Path: "/api/auth/passkey/challenge", Public: true,
		Rate: RateLogin, Home: KindEdge,
	})
	SessionPasskey = Define[PasskeyLogin, Tokens](Operation{
		Name: "session.passkey", Method: "POST", Path: "/api/auth/passkey", Status: 200, Public: true,
		Rate: RateLogin, Home: KindEdge,
	})
	AccountBeginPasskey = Define[BeginPasskey, PasskeyChallenge](Operation{
		Name: "account.beginPasskey", Method: "POST", Path: "/api/account/passkey-challenge",
		Rate: RateLogin, Home: KindEdge, Reauth: true,
	})
	AccountAddPasskey = Define[AddPasskey, BackupCodes](Operation{
		Name: "account.addPasskey", Method: "POST", Path: "/api/account/passkeys", Rate: RateLogin, Home: KindEdge, Reauth: true,
	})
	AccountRenamePasskey = Define[RenamePasskey, Success](Operation{
		Name: "account.renamePasskey", Method: "PATCH", Path: "/api/account/passkeys/{id}", Home: KindEdge, Reauth: true,
	})
	AccountRemovePasskey = Define[RemovePasskey, Success](Operation{
		Name: "account.removePasskey", Method: "DELETE", Path: "/api/account/passkeys/{id}", Home: KindEdge, Reauth: true,
	})
)
