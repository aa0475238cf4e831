package protocol

// GetOnboarding returns whether the server still needs its first owner.
type GetOnboarding struct{}

// GetPublicSettings returns the settings that clients need before the login.
type GetPublicSettings struct{}

// OnboardingStatus says whether the instance still needs its first instance owner.
type OnboardingStatus struct {
	NeedsSetup bool   `json:"needsSetup"`
	HasUsers   bool   `json:"hasUsers"`
	SetupToken string `json:"setupToken,omitempty"` // for SetupInstance; absent when the server is set up

	// SetupTokenRequired means that this caller gets no SetupToken, and needs the one in the link that the server prints.
	SetupTokenRequired bool `json:"setupTokenRequired"`
}

// SetupInstance creates the first instance owner and, by default, a first community. It works once.
//
// The SetupToken comes from the setup link that the server prints, or from GetOnboarding, which by default gives it only to
// callers on the machine of a server that no other machine can reach. A page of another site can make their browser
// send both requests, but it cannot read the first reply.
//
// In the tags, "nfc" normalises the encoding of accented letters, and "name" removes invisible characters and extra spaces.
type SetupInstance struct {
	AdminUsername          string  `json:"adminUsername" rule:"trim,printable,max=32,min=3,string,nonempty"`
	AdminPassword          string  `json:"adminPassword" rule:"nfc,min=8,string,nonempty"`
	AdminEmail             *string `json:"adminEmail" rule:"trim,optional,email"`
	InstanceName           string  `json:"instanceName" rule:"name,max=100,string,nonempty"`
	InstanceDescription    *string `json:"instanceDescription" rule:"optional,max=500,string"`
	DefaultCommunityName   *string `json:"defaultCommunityName" rule:"optional,name,max=100,string"`
	CreateDefaultCommunity *bool   `json:"createDefaultCommunity" rule:"optional,bool"`
	CreateInvite           *bool   `json:"createInvite" rule:"optional,bool"`      // a permanent one; absent: true
	MembersMayInvite       *bool   `json:"membersMayInvite" rule:"optional,bool"`  // members may invite people to the first community
	SetupToken             string  `json:"setupToken" rule:"trim,string,nonempty"` // from the server's setup link, or from GetOnboarding

	Hash string `json:"-" cbor:"hash"` // argon2id hash of AdminPassword; the edge sets it and empties AdminPassword
}

// SetupDone is the answer to SetupInstance.
type SetupDone struct {
	Success            bool         `json:"success"`
	Message            string       `json:"message"`
	AdminUserID        UserID       `json:"adminUserId"`
	DefaultCommunityID *CommunityID `json:"defaultCommunityId,omitempty"`
}

// SemaphoreAPILevel says which features of Semaphore Chat its apps may use here: those of its version 0.16.
const SemaphoreAPILevel = 1

// PublicSettings are the settings that everybody may see.
type PublicSettings struct {
	Name             string `json:"name"`
	APILevel         int    `json:"apiLevel"` // which features the apps of Semaphore Chat may use
	RegistrationMode string `json:"registrationMode" enum:"OPEN,INVITE_ONLY,CLOSED"`
	MaxFileSizeBytes int64  `json:"maxFileSizeBytes"`

	AttachmentTypeCaps AttachmentCaps `json:"attachmentTypeCaps"`
	MaxMessageLength   int            `json:"maxMessageLength"` // in code points

	SSOProviders        []PublicSSOProvider `json:"ssoProviders,omitempty"`
	SSORequired         bool                `json:"ssoRequired,omitempty"` // see RequireSSO
	DesktopBrowserLogin bool                `json:"desktopBrowserLogin"`   // see AuthorizeDesktop
	AppBrowserLogin     bool                `json:"appBrowserLogin"`       // the same for the Android app of Semaphore Chat

	MemberInvites        bool `json:"memberInvites,omitempty"`        // as in InstanceSettings
	AllowsPublishing     bool `json:"allowsPublishing,omitempty"`     // as in InstanceSettings
	MessageRetentionDays *int `json:"messageRetentionDays,omitempty"` // messages are deleted after this many days; absent: never
	GIFSearchEnabled     bool `json:"gifSearchEnabled"`               // the operator has configured a provider of GIFs
	PasswordResetEnabled bool `json:"passwordResetEnabled"`           // the server sends email
	HasTerms             bool `json:"hasTerms,omitempty"`             // the server has terms of use
}

// Operations on onboarding and public settings.
var (
	OnboardingGet = Define[GetOnboarding, OnboardingStatus](Operation{
		Name: "onboarding.status", Method: "GET", Path: "/api/onboarding/status", Public: true,
		Home: KindInstance, Key: KeySingleton,
	})
	OnboardingSetup = Define[SetupInstance, SetupDone](Operation{
		Name: "onboarding.setup", Method: "POST", Path: "/api/onboarding/setup", Status: 200, Public: true, Rate: RateSetup,
		Home: KindInstance, Key: KeySingleton,
	})
	InstancePublic = Define[GetPublicSettings, PublicSettings](Operation{
		Name: "instance.public", Method: "GET", Path: "/api/instance/settings/public", Public: true,
		Home: KindInstance, Key: KeySingleton,
	})
)
