package protocol

// Limits of identity providers.
const (
	MaxSSOProviders = 20
	MaxClaimLength  = 500 // characters in the name or the value of a claim
)

// AuditSSOProvider is the provider whose slug is AuditRecord.Code.
const AuditSSOProvider AuditSubject = "ssoProvider"

// AnyClaimValue matches every value of a claim.
const AnyClaimValue = "*"

// PublicSSOProvider is an identity provider as the login page shows it.
type PublicSSOProvider struct {
	ID        AnyID  `json:"id"`
	Name      string `json:"name"`
	IsDiscord bool   `json:"isDiscord,omitempty"`
}

// SSOProvider is an identity provider as instance owners see it. SaveSSOProvider explains the fields.
type SSOProvider struct {
	ID                 AnyID         `json:"id"`
	Slug               string        `json:"slug"`
	Name               string        `json:"name"`
	Issuer             string        `json:"issuer"`
	ClientID           string        `json:"clientId"`
	HasClientSecret    bool          `json:"hasClientSecret"`
	Scopes             string        `json:"scopes"`
	Enabled            bool          `json:"enabled"`
	AllowsRegistration bool          `json:"allowsRegistration"`
	RequiredClaim      string        `json:"requiredClaim"`
	RequiredValue      string        `json:"requiredValue"`
	RoleMappings       []RoleMapping `json:"roleMappings"`
}

// RoleMapping gives a role of the instance or of a community to users with a value in a claim.
type RoleMapping struct {
	Claim       string       `json:"claim" required:"true"` // dots separate the names of nested claims
	Value       string       `json:"value" required:"true"`
	RoleID      RoleID       `json:"roleId" required:"true"`
	CommunityID *CommunityID `json:"communityId,omitempty"` // of the role; ignored in requests
}

// SSOSettings has everything that instance owners configure about single sign-on.
type SSOSettings struct {
	Providers      []SSOProvider `json:"providers"`
	Required       bool          `json:"required"`
	UnlinkedUsers  int64         `json:"unlinkedUsers"`  // how many users can't log in if it is required
	RedirectPrefix string        `json:"redirectPrefix"` // a provider's redirect URI without the slug
}

// SaveSSOProvider creates the identity provider with this slug, or replaces its settings.
type SaveSSOProvider struct {
	Slug     string `path:"slug" json:"slug" rule:"pattern=^[a-z0-9-]+$|slug can only contain lowercase letters\\, numbers and hyphens,max=50,string"`
	Name     string `json:"name" rule:"name,max=50,string,nonempty"`
	Issuer   string `json:"issuer" rule:"trim,max=500,string,nonempty"` // an HTTPS URL, or discord; HTTP only on the server's own machine
	ClientID string `json:"clientId" rule:"trim,max=500,string,nonempty"`
	// ClientSecret stays as it is if it is absent. An empty text removes it.
	ClientSecret       *string `json:"clientSecret" cbor:"-" rule:"trim,optional,max=2000,string"`
	Scopes             string  `json:"scopes" rule:"trim,optional,max=1000,string"` // separated by spaces; empty: openid profile email
	Enabled            bool    `json:"enabled" rule:"bool"`
	AllowsRegistration bool    `json:"allowsRegistration" rule:"bool"` // a first login creates an account, if the registration mode allows it
	// Only users with RequiredValue in RequiredClaim may use the provider. Both are empty, or neither.
	RequiredClaim string        `json:"requiredClaim" rule:"trim,optional,max=500,string"`
	RequiredValue string        `json:"requiredValue" rule:"trim,optional,max=500,string"`
	RoleMappings  []RoleMapping `json:"roleMappings" rule:"optional,arrayMax=100,array"`

	ID AnyID `json:"-" cbor:"id"` // of a new provider

	// The edge replaces ClientSecret with these fields.
	ReplacesSecret  bool   `json:"-" cbor:"replacesSecret"`
	EncryptedSecret []byte `json:"-" cbor:"secret"`
}

// DeleteSSOProvider deletes an identity provider. The links of accounts stay, and work again with a new provider of the same issuer.
type DeleteSSOProvider struct {
	Slug string `path:"slug" json:"slug" rule:"max=50,string,nonempty"`
}

// CheckSSOProvider contacts an identity provider to test its settings.
type CheckSSOProvider DeleteSSOProvider

// Values of SSOCheck.Result.
const (
	SSOCheckPassed       = "OK"
	SSOCheckUnreachable  = "UNREACHABLE"
	SSOCheckOtherIssuer  = "ISSUER_MISMATCH"
	SSOCheckClientDenied = "CLIENT_REJECTED"
)

// SSOCheck is the reply to CheckSSOProvider.
type SSOCheck struct {
	Result string `json:"result" enum:"OK,UNREACHABLE,ISSUER_MISMATCH,CLIENT_REJECTED"`
	Detail string `json:"detail"` // ISSUER_MISMATCH: the issuer that the provider reports; UNREACHABLE: the error
}

// RequireSSO makes single sign-on the only way to register and to log in, or ends that. Instance owners are exempt.
type RequireSSO struct {
	Required bool `json:"required" rule:"bool"`
}

// Operations on identity providers. They are for instance owners only, because whoever controls a provider can log in to
// all accounts that are linked to it.
var (
	// SSOSettingsGet returns the identity providers and the other settings of single sign-on.
	SSOSettingsGet = Define[None, SSOSettings](Operation{
		Name: "sso.settings", Method: "GET", Path: "/api/instance/sso",
		Home: KindEdge, Permission: ActionReadInstanceSettings, OwnersOnly: true,
	})
	SSORequire = Define[RequireSSO, Success](Operation{
		Name: "sso.require", Method: "PUT", Path: "/api/instance/sso/required",
		Home: KindInstance, Key: KeySingleton, Permission: ActionUpdateInstanceSettings, OwnersOnly: true, Reauth: true,
		Audit: Logged("required"),
	})
	SSOProviderSave = Define[SaveSSOProvider, Success](Operation{
		Name: "sso.saveProvider", Method: "PUT", Path: "/api/instance/sso/providers/{slug}",
		Home: KindInstance, Key: KeySingleton, Permission: ActionUpdateInstanceSettings, OwnersOnly: true, Reauth: true,
		Audit: LoggedChange(AuditSSOProvider),
	})
	SSOProviderDelete = Define[DeleteSSOProvider, Success](Operation{
		Name: "sso.deleteProvider", Method: "DELETE", Path: "/api/instance/sso/providers/{slug}",
		Home: KindInstance, Key: KeySingleton, Permission: ActionUpdateInstanceSettings, OwnersOnly: true, Reauth: true,
		Audit: LoggedChange(AuditSSOProvider),
	})
	SSOProviderCheck = Define[CheckSSOProvider, SSOCheck](Operation{
		Name: "sso.checkProvider", Method: "GET", Path: "/api/instance/sso/providers/{slug}/check", Rate: RateSSO,
		Home: KindEdge, Permission: ActionReadInstanceSettings, OwnersOnly: true,
	})
)
