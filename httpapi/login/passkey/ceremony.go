package passkey

import (
	"context"
	"encoding/json"
	"fmt"

	spec "github.com/go-webauthn/webauthn/protocol"
	"github.com/go-webauthn/webauthn/webauthn"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Ceremony says what a challenge is for. An answer counts only for the same Ceremony.
type Ceremony struct {
	purpose      string
	user         protocol.UserID // zero: the passkey names the user
	verification spec.UserVerificationRequirement
}

// OnlyStep is a login without a password. The PIN or fingerprint that the device asks for is the other factor.
func OnlyStep() Ceremony { return Ceremony{purpose: "login", verification: spec.VerificationRequired} }

// SecondStep completes the login with a ticket.
func SecondStep(user protocol.UserID, ticket string) Ceremony {
	return Ceremony{"second step " + ticket, user, spec.VerificationDiscouraged}
}

// Reauthentication replaces the password in the caller's session.
func Reauthentication(c protocol.Caller) Ceremony {
	return Ceremony{"reauthentication " + c.Session.String(), c.UserID, spec.VerificationRequired}
}

func registration(c protocol.Caller) Ceremony {
	return Ceremony{purpose: "registration " + c.Session.String(), user: c.UserID}
}

func (c Ceremony) key(challenge string) persistence.ChallengeKey {
	return persistence.ChallengeKey{Purpose: "passkey " + c.purpose, Token: challenge}
}

// BeginRegistration returns the challenge with which the caller's device creates a passkey.
func (v *Verifier) BeginRegistration(ctx context.Context, caller protocol.Caller, username string) (*protocol.PasskeyChallenge, error) {
	a, err := v.loadAccount(ctx, caller.UserID)
	if err != nil {
		return nil, err
	}
	a.name = username
	options, session, err := v.relyingParty("").BeginRegistration(a) // excludes the passkeys that the user has
	if err != nil {
		return nil, fmt.Errorf("create challenge for a new passkey: %w", err)
	}
	return v.issue(ctx, registration(caller), options.Response, session)
}

// FinishRegistration verifies the answer to BeginRegistration, and returns the credential to store.
func (v *Verifier) FinishRegistration(ctx context.Context, caller protocol.Caller, answer []byte) (c persistence.PasskeyCredential, err error) {
	if len(answer) > maxAnswer {
		return c, protocol.ErrTooLarge
	}
	parsed, err := spec.ParseCredentialCreationResponseBytes(answer, answerPolicy)
	if err != nil {
		return c, v.refuse(err)
	}
	client := parsed.Response.CollectedClientData
	session, err := v.redeem(ctx, registration(caller), client.Challenge)
	if err != nil {
		return c, err
	}
	credential, err := v.relyingParty(client.Origin).CreateCredentialContext(ctx, &account{id: caller.UserID}, session, parsed)
	if err != nil {
		return c, v.refuse(err)
	}
	return encode(credential)
}

// Challenge returns a challenge for an existing passkey.
func (v *Verifier) Challenge(ctx context.Context, c Ceremony) (*protocol.PasskeyChallenge, error) {
	settings := []webauthn.LoginOption{webauthn.WithUserVerification(c.verification)}
	if !c.user.IsZero() {
		a, err := v.loadAccount(ctx, c.user)
		if err != nil {
			return nil, err
		}
		if len(a.credentials) == 0 {
			return nil, protocol.ErrFactorNotFound
		}
		settings = append(settings, webauthn.WithAllowedCredentials(a.credentials.CredentialDescriptors()))
	}
	options, session, err := v.relyingParty("").BeginDiscoverableLogin(settings...)
	if err != nil {
		return nil, fmt.Errorf("create challenge for a passkey: %w", err)
	}
	return v.issue(ctx, c, options.Response, session)
}

// Verify checks the answer to Challenge, and returns the user whose passkey has signed it.
func (v *Verifier) Verify(ctx context.Context, c Ceremony, answer []byte) (user protocol.UserID, err error) {
	if len(answer) > maxAnswer {
		return user, protocol.ErrTooLarge
	}
	parsed, err := spec.ParseCredentialRequestResponseBytes(answer, answerPolicy)
	if err != nil {
		return user, v.refuse(err)
	}
	client := parsed.Response.CollectedClientData
	session, err := v.redeem(ctx, c, client.Challenge)
	if err != nil {
		return user, err
	}
	claimed := c.user
	if claimed.IsZero() {
		if err := claimed.UnmarshalBinary(parsed.Response.UserHandle); err != nil {
			return user, v.refuse(err)
		}
	}
	a, err := v.loadAccount(ctx, claimed)
	if err != nil {
		return user, err
	}
	session.UserID = a.WebAuthnID()
	hasChanged := a.setBackupEligible(parsed.RawID, parsed.Response.AuthenticatorData.Flags.HasBackupEligible())
	credential, err := v.relyingParty(client.Origin).ValidateLogin(a, session, parsed)
	if err != nil {
		return user, v.refuse(err)
	}
	if hasChanged {
		v.Log.Info("the backup eligibility of a passkey has changed", "user", claimed.String(), "eligible", credential.Flags.BackupEligible)
	}
	return claimed, v.recordUse(ctx, claimed, credential)
}

func (v *Verifier) recordUse(ctx context.Context, user protocol.UserID, credential *webauthn.Credential) error {
	if credential.Authenticator.CloneWarning { // refusing would also lock out a user who has restored a device
		v.Log.Warn("the counter of a passkey has not increased; the passkey may have been copied", "user", user.String())
		credential.Authenticator.CloneWarning = false
	}
	encoded, err := encode(credential)
	if err != nil {
		return err
	}
	return v.DB.UsePasskey(ctx, user, encoded, v.now())
}

// issue stores the server's half of a challenge, and returns the client's.
func (v *Verifier) issue(ctx context.Context, c Ceremony, options any, session *webauthn.SessionData) (*protocol.PasskeyChallenge, error) {
	state, err := json.Marshal(session)
	if err != nil {
		return nil, err
	}
	if err := v.DB.StoreChallenge(ctx, c.key(session.Challenge), persistence.Challenge{User: c.user, State: state}, v.now()); err != nil {
		return nil, err
	}
	encoded, err := json.Marshal(options)
	return &protocol.PasskeyChallenge{Options: encoded}, err
}

// redeem deletes and returns what issue has stored.
func (v *Verifier) redeem(ctx context.Context, c Ceremony, challenge string) (session webauthn.SessionData, err error) {
	stored, err := v.DB.TakeChallenge(ctx, c.key(challenge), v.now())
	if err == nil {
		err = json.Unmarshal(stored.State, &session)
	}
	return session, err
}
