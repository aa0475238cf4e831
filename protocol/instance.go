package protocol

// InstanceSettings are the settings that administrators see.
type InstanceSettings struct {
	ID                       AnyID   `json:"id"`
	Name                     string  `json:"name"`
	Description              *string `json:"description"`
	RegistrationMode         string  `json:"registrationMode" enum:"OPEN,INVITE_ONLY,CLOSED"`
	MemberInvites            bool    `json:"memberInvites"` // with INVITE_ONLY: invites to a community let people register
	CreatedAt                Instant `json:"createdAt"`
	UpdatedAt                Instant `json:"updatedAt"`
	DefaultStorageQuotaBytes int64   `json:"defaultStorageQuotaBytes"` // the storage quota that each new user gets
	MaxFileSizeBytes         int64   `json:"maxFileSizeBytes"`
	VapidPublicKey           *string `json:"vapidPublicKey"` // for web push (RFC 8292); null: push is off
	VapidSubject             *string `json:"vapidSubject"`   // URL or mail address of the operator

	// Retention periods: after how many days data is deleted.
	MessageRetentionDays *int `json:"messageRetentionDays"` // for messages with their files; null: no limit
	FileRetentionDays    *int `json:"fileRetentionDays"`    // for the files of messages; null: as long as their messages
	LogRetentionDays     *int `json:"logRetentionDays"`     // for moderation logs and old logins; null: no limit

	AllowsPublishing bool   `json:"allowsPublishing,omitempty"` // communities can publish channels on the web
	PublicContact    string `json:"publicContact,omitempty"`    // where visitors of those pages report abuse
	// How many accounts the publications of one member can create in 24 hours.
	VisitorsPerDay int `json:"visitorsPerDay,omitempty"`

	// The limit that invites show as Invite.AccountsPerDay.
	InvitedPerDay int `json:"invitedPerDay,omitempty"`

	// FirstContactsPerDay is how many strangers a user can approach in a day without an answer. An account under a day old gets
	// a quarter. 0: no limit. Absent: no limit, because the server was upgraded and its owners haven't decided yet.
	FirstContactsPerDay *int `json:"firstContactsPerDay,omitempty"`
}

// GetInstanceSettings returns the server's settings.
type GetInstanceSettings struct{}

// UpdateInstanceSettings changes the server's settings. Absent fields keep their value. Messages and their files are deleted after
// MessageRetentionDays, and logs after LogRetentionDays; null means never. With FileRetentionDays, the files are deleted earlier than
// their messages. Of the periods of the server, the community and the channel, the shortest applies. A shorter period takes effect
// after 48 hours; until then, setting the previous one cancels it. Pinned messages stay, and a message with replies stays as long as
// one of them does. The period for logs also shortens how long data about earlier logins is kept.
//
// Some rules in its tags are not obvious:
//   - The rule "name" removes invisible characters and extra spaces.
//   - "numeric" accepts a number that is sent as text, such as "5".
//   - "number" demands a number, and "whole" demands that it is an integer.
//   - "max" and "atMost" limit a number, or the length of a string.
//   - "max" also reports a value of the wrong type. "atMost" leaves that to another rule, here "number".
type UpdateInstanceSettings struct {
	Name                     *string       `json:"name" rule:"optional,name,max=100,string"`
	Description              Patch[string] `json:"description" rule:"optional,max=500,string"`
	RegistrationMode         *string       `json:"registrationMode" rule:"optional,enum=OPEN;INVITE_ONLY;CLOSED"`
	MemberInvites            *bool         `json:"memberInvites" rule:"optional,bool"`
	DefaultStorageQuotaBytes *int64        `json:"defaultStorageQuotaBytes" rule:"optional,numeric,min=0,number,whole"`
	// At most 1 GiB.
	//
	// The rule repeats MaxUpload.
	MaxFileSizeBytes     *int64     `json:"maxFileSizeBytes" rule:"optional,numeric,atMost=1073741824,min=0,number,whole"`
	MessageRetentionDays Patch[int] `json:"messageRetentionDays" rule:"optional,max=36500,min=1,int"`
	FileRetentionDays    Patch[int] `json:"fileRetentionDays" rule:"optional,max=36500,min=1,int"`
	LogRetentionDays     Patch[int] `json:"logRetentionDays" rule:"optional,max=36500,min=1,int"`

	AllowsPublishing *bool   `json:"allowsPublishing" rule:"optional,bool"`
	PublicContact    *string `json:"publicContact" rule:"optional,name,max=200,string"`
	VisitorsPerDay   *int    `json:"visitorsPerDay,omitempty" rule:"optional,max=10000,min=1,int"`
	InvitedPerDay    *int    `json:"invitedPerDay,omitempty" rule:"optional,max=10000,min=1,int"`

	FirstContactsPerDay *int `json:"firstContactsPerDay,omitempty" rule:"optional,max=1000,min=0,int"`
}

// InstanceStats contains counts for administrators.
type InstanceStats struct {
	TotalUsers       int64 `json:"totalUsers"`
	TotalCommunities int64 `json:"totalCommunities"`
	TotalChannels    int64 `json:"totalChannels"`
	TotalMessages    int64 `json:"totalMessages"` // without deleted ones
	ActiveInvites    int64 `json:"activeInvites"`
	BannedUsers      int64 `json:"bannedUsers"`
}

// Operations on the instance.
var (
	InstanceGet = Define[GetInstanceSettings, InstanceSettings](Operation{
		Name: "instance.settings", Method: "GET", Path: "/api/instance/settings",
		Home: KindInstance, Key: KeySingleton, Permission: ActionReadInstanceSettings,
	})
	InstanceUpdate = Define[UpdateInstanceSettings, InstanceSettings](Operation{
		Name: "instance.update", Method: "PATCH", Path: "/api/instance/settings",
		Home: KindInstance, Key: KeySingleton, Permission: ActionUpdateInstanceSettings,
		Audit: LoggedChange(AuditServer),
	})
	// InstanceStatsGet returns the server's counts of users, communities, channels, messages and invites.
	InstanceStatsGet = Define[None, InstanceStats](Operation{
		Name: "instance.stats", Method: "GET", Path: "/api/instance/stats",
		Home: KindEdge, Permission: ActionReadInstanceStats,
	})
)
