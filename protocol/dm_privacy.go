package protocol

// PrivacySettings are a user's choices about who can reach and read them. It is also the request that changes them.
type PrivacySettings struct {
	// Who may write to the user, call them, and add them to groups: everyone; friends and the members of the user's
	// communities; or only friends. "everyone" excludes users who are banned from one of the user's communities, unless
	// they are friends or share another community. A community to which someone else has added the user is shared only
	// once the user accepts its rules or an invite, or writes there. A request without it keeps the value.
	DirectMessages string `json:"directMessages" rule:"optional,enum=everyone;communities;friends" enum:"everyone,communities,friends"`

	// What published channels show of the user. A request without it keeps the value.
	PublicAs *string `json:"publicAs,omitempty" rule:"optional,enum=named;anonymous;hidden" enum:"named,anonymous,hidden"`
	// Whether published channels also show the user's imported messages. A request without it keeps the value.
	PublishesImported *bool `json:"publishesImported,omitempty" rule:"optional,bool"`
}

// GetDirectRefusal returns whether privacy settings would refuse the caller's messages in a DM.
type GetDirectRefusal GetDirect

// DirectRefusal is the answer to GetDirectRefusal.
type DirectRefusal struct {
	Reason Reason `json:"reason,omitempty"` // DM_NOT_ACCEPTED or DM_OWN_PRIVACY; absent if the settings allow them
}

// Operations on privacy settings.
var (
	// PrivacyGet returns the caller's privacy settings.
	PrivacyGet = Define[None, PrivacySettings](Operation{
		Name: "privacy.get", Method: "GET", Path: "/api/privacy-settings", Home: KindEdge,
	})
	// PrivacySet changes the caller's privacy settings.
	PrivacySet = Define[PrivacySettings, PrivacySettings](Operation{
		Name: "privacy.set", Method: "PUT", Path: "/api/privacy-settings", Home: KindEdge,
	})
	DirectRefusalGet = Define[GetDirectRefusal, DirectRefusal](Operation{
		Name: "dm.refusal", Method: "GET", Path: "/api/direct-messages/{id}/refusal", Rate: RateBurst,
		Home: KindDM, Key: "id", Permission: ActionReadMessage,
	})
)

// Refusals because of PrivacySettings. ErrDMNotAccepted does not reveal whether a setting or a ban is the cause.
var (
	ErrDMNotAccepted = Forbidden(ReasonDMNotAccepted, "This user doesn't accept direct messages from you")
	ErrDMOwnPrivacy  = Forbidden(ReasonDMOwnPrivacy, "Your privacy settings don't allow direct messages with this user")
)
