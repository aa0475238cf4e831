package protocol

// MaxListedChanges limits PermissionReview.Changes.
const MaxListedChanges = 2000

// PermissionReview has what an owner must decide about the permissions of an import from Discord.
type PermissionReview struct {
	IsLocked bool `json:"isLocked"` // it is the first import, and members can write almost nowhere on Discord

	Code       string             `json:"code"` // stands for the permissions on Discord; see ImportConsent
	IsAccepted bool               `json:"isAccepted"`
	Changes    []PermissionChange `json:"changes"`
	Unlisted   int                `json:"unlisted"` // further changes
	// Withheld names the channels whose new messages stay on Discord, because more members could read them here.
	Withheld []string `json:"withheld"`
}

// Values of PermissionChange.Kind.
const (
	ChangeOfRole     = "ROLE"
	ChangeOfOrder    = "ORDER" // Target has the names of the roles, the highest first
	ChangeOfOverride = "OVERRIDE"
	ChangeToPrivate  = "PRIVATE"
	ChangeToPublic   = "PUBLIC"
)

// PermissionChange is what accepting a PermissionReview changes here.
type PermissionChange struct {
	Kind    string   `json:"kind" enum:"ROLE,ORDER,OVERRIDE,PRIVATE,PUBLIC"`
	Place   string   `json:"place"`  // a category or #channel; empty: the community
	Target  string   `json:"target"` // the name of a role or member
	Allow   []string `json:"allow,omitempty"`
	Deny    []string `json:"deny,omitempty"`
	Inherit []string `json:"inherit,omitempty"`
}

// ImportConsent is an owner's answer to a PermissionReview. Each field is empty or has its Code, so that the answer
// doesn't cover what has changed on Discord since.
type ImportConsent struct {
	Permissions string `json:"permissions,omitempty"` // apply the Changes
	Withheld    string `json:"withheld,omitempty"`    // import these messages anyway
}

// Consent returns the answer that the request has.
func (s *StartImport) Consent() ImportConsent {
	return ImportConsent{Permissions: s.AcceptPermissions, Withheld: s.ImportWithheld}
}
