package protocol

import (
	"encoding/json"
	"time"
)

// ReauthenticationLifetime is how long a session may call operations with Reauth after Reauthenticate.
const ReauthenticationLifetime = 10 * time.Minute

// Errors of reauthentication. Neither is a 401, which clients take for the end of their session.
var (
	ErrReauthenticationRequired = Forbidden(ReasonReauthenticationRequired, "Confirm your password or a passkey first")
	ErrPasswordIncorrect        = Forbidden(ReasonPasswordIncorrect, "Current password is incorrect")
)

// Reauthenticate confirms the caller's identity with their password or a passkey. For the next 10 minutes, the session may call the
// operations that need a fresh login.
type Reauthenticate struct {
	Password string          `json:"password" rule:"optional,string"`
	Passkey  json.RawMessage `json:"passkey,omitempty" rule:"optional,object"` // answers session.reauthChallenge
}

// Operations of reauthentication. Package login executes them.
var (
	SessionReauthenticate = Define[Reauthenticate, Success](Operation{
		Name: "session.reauthenticate", Method: "POST", Path: "/api/auth/reauthenticate", Status: 200,
		Rate: RatePassword, Home: KindEdge,
	})
	// SessionReauthChallenge returns the passkey challenge that SessionReauthenticate answers.
	SessionReauthChallenge = Define[None, PasskeyChallenge](Operation{
		Name: "session.reauthChallenge", Method: "POST", Path: "/api/auth/reauthenticate/challenge", Rate: RateLogin, Home: KindEdge,
	})
)
