package passkey

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"net/url"
	"strings"
	"time"

	spec "github.com/go-webauthn/webauthn/protocol"
	"github.com/go-webauthn/webauthn/webauthn"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	localhost = "localhost"
	// maxAnswer limits a device's answer, and so a stored credential, in bytes. A usual one has about 1,000.
	maxAnswer = 32 << 10
)

// answerPolicy accepts unsorted CBOR maps, which some authenticators send.
var answerPolicy = spec.WithResponsePolicy(spec.ResponsePolicy{MaxAuthenticationSize: maxAnswer, AllowNonCanonicalKeyOrder: true})

// Verifier issues challenges and verifies their answers. All fields except PublicURL are required.
type Verifier struct {
	PublicURL string
	DB        *persistence.DB
	Log       *slog.Logger
	Now       func() time.Time
}

// Domain returns the host name that passkeys belong to.
func (v *Verifier) Domain() string { return DomainOf(v.PublicURL) }

// DomainOf returns the domain name in a server's public URL, or localhost if it has none that browsers offer passkeys for.
func DomainOf(publicURL string) string {
	host := hostOf(publicURL)
	isSecure := strings.HasPrefix(publicURL, "https:") || strings.HasSuffix(host, "."+localhost)
	// The library accepts a name without a dot, but the stored passkeys of such a server belong to localhost.
	if isSecure && strings.Contains(host, ".") && spec.ValidateRPID(host) == nil {
		return host
	}
	return localhost
}

func hostOf(origin string) string {
	u, err := url.Parse(origin)
	if err != nil {
		return ""
	}
	return u.Hostname()
}

// relyingParty configures the library. page is the origin that an answer names, which only localhost accepts on any port.
func (v *Verifier) relyingParty(page string) *webauthn.WebAuthn {
	domain, origin := v.Domain(), v.PublicURL
	if domain == localhost {
		origin = "http://" + localhost
		if hostOf(page) == localhost {
			origin = page
		}
	}
	return &webauthn.WebAuthn{Config: &webauthn.Config{
		RPID: domain, RPDisplayName: domain, RPOrigins: []string{origin}, AttestationPreference: spec.PreferNoAttestation,
		RPTopOriginVerificationMode:       spec.TopOriginExplicitVerificationMode, // and none is listed: no frames
		ExtensionsUnsolicitedOutputPolicy: spec.UnsolicitedOutputPolicyIgnore,
		// Only preferred, because a security key without storage or a PIN is still a good second step.
		AuthenticatorSelection: spec.AuthenticatorSelection{
			ResidentKey: spec.ResidentKeyRequirementPreferred, UserVerification: spec.VerificationPreferred,
		},
	}}
}

// account implements webauthn.User.
type account struct {
	id          protocol.UserID
	name        string
	credentials webauthn.Credentials
}

func (a *account) WebAuthnID() []byte                         { return a.id[:] }
func (a *account) WebAuthnName() string                       { return a.name }
func (a *account) WebAuthnDisplayName() string                { return a.name }
func (a *account) WebAuthnCredentials() []webauthn.Credential { return a.credentials }

// setBackupEligible keeps the library from refusing a passkey whose flag has changed. The standard says that it never does,
// but updates of password managers change it, and nothing here depends on it.
func (a *account) setBackupEligible(id []byte, isEligible bool) (hasChanged bool) {
	for i := range a.credentials {
		if c := &a.credentials[i]; bytes.Equal(c.ID, id) {
			hasChanged, c.Flags.BackupEligible = c.Flags.BackupEligible != isEligible, isEligible
		}
	}
	return hasChanged
}

func (v *Verifier) loadAccount(ctx context.Context, user protocol.UserID) (*account, error) {
	records, err := v.DB.PasskeyRecords(ctx, user, v.Domain())
	if err != nil {
		return nil, err
	}
	a := &account{id: user, credentials: make(webauthn.Credentials, len(records))}
	for i, record := range records {
		if err := json.Unmarshal(record, &a.credentials[i]); err != nil {
			return nil, fmt.Errorf("decode passkey of user %s: %w", user, err)
		}
	}
	return a, nil
}

func encode(c *webauthn.Credential) (persistence.PasskeyCredential, error) {
	record, err := json.Marshal(c)
	return persistence.PasskeyCredential{ID: c.ID, Record: record}, err
}

// refuse logs the reason for the operator, who may have set a wrong public URL.
func (v *Verifier) refuse(reason error) error {
	v.Log.Info("passkey refused", "domain", v.Domain(), "reason", reason)
	return protocol.ErrPasskeyRefused
}

func (v *Verifier) now() protocol.Instant { return protocol.InstantOf(v.Now()) }
