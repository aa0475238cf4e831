package protocol

// Community is a group of members with its own channels and roles.
type Community struct {
	ID          CommunityID `json:"id"`
	Name        string      `json:"name"`
	CreatedAt   Instant     `json:"createdAt"`
	Avatar      *FileID     `json:"avatar"` // file ID of its icon
	Banner      *FileID     `json:"banner"` // a file ID
	Description *string     `json:"description"`

	// Retention periods in days. The instance and each channel can also set retention periods; the shortest one applies.
	MessageRetentionDays *int `json:"messageRetentionDays"` // for messages with their files; null: no limit
	FileRetentionDays    *int `json:"fileRetentionDays"`    // for the files of messages; null: as long as their messages
	LogRetentionDays     *int `json:"logRetentionDays"`     // for the moderation log; null: no limit

	OwnerID *UserID `json:"ownerId,omitempty"` // absent: the community has no owner

	Language string `json:"language,omitempty"` // a BCP 47 tag, the default for public pages; absent: English

	// DefaultNotificationLevel applies to members who have no level for the channel or community, and who haven't chosen a
	// DefaultChannelLevel. With over MaxNotifiedByDefault members, "all" works like "mentions".
	DefaultNotificationLevel string `json:"defaultNotificationLevel,omitempty" enum:"all,mentions"`

	Audience string `json:"audience,omitempty" enum:"KNOWN,OPEN,APPROVAL"` // see ChooseAudience; absent: not chosen
}

// MaxNotifiedByDefault is the number of members up to which a community's default level "all" applies.
const MaxNotifiedByDefault = 100

// CreateCommunity creates a community. The caller becomes its admin.
//
// The rule "name" removes invisible characters and extra spaces.
type CreateCommunity struct {
	Name        string  `json:"name" rule:"name,max=100,min=1,string"`
	Description *string `json:"description" rule:"optional,max=500,string"`
	Avatar      *string `json:"avatar" rule:"optional,string"` // file ID of an image that the caller has uploaded
	Banner      *string `json:"banner" rule:"optional,string"` // file ID of an image that the caller has uploaded

	// Template chooses the first categories, channels and permissions. Without one, there is only the channel "general".
	Template *string `json:"template" rule:"optional,enum=FRIENDS;CLUB;PUBLIC"`
	Language *string `json:"language" rule:"optional,language"` // of the community and its template; null: English

	// DiscordTemplate replaces Template. It is a link such as https://discord.new/CODE, or the JSON of a template.
	DiscordTemplate *string    `json:"discordTemplate" rule:"optional,trim,max=100000,string"`
	Blueprint       *Blueprint `json:"-" cbor:"blueprint,omitempty"` // what the edge has made of it

	Owned *bool `json:"owned" rule:"optional,bool"` // the caller also becomes its owner

	ID CommunityID `json:"-" cbor:"id"` // chosen by the edge, the same for every retry
}

// SetCommunityOwner makes a member the community's owner, and a Community Admin. Only the present owner and instance owners may do
// that.
type SetCommunityOwner struct {
	ID     CommunityID `path:"id" json:"id" rule:"pathUUID"`
	UserID UserID      `json:"userId" rule:"uuid"`
}

// GetCommunity returns one community.
type GetCommunity struct {
	ID CommunityID `path:"id" json:"id" rule:"pathUUID"`
}

// UpdateCommunity changes a community. Absent fields keep their value. Messages and their files are deleted after
// MessageRetentionDays, and logs after LogRetentionDays; null means never. With FileRetentionDays, the files are deleted earlier than
// their messages. Of the periods of the server, the community and the channel, the shortest applies. A shorter period takes effect
// after 48 hours; until then, setting the previous one cancels it. Pinned messages stay, and a message with replies stays as long as
// one of them does. To change a period, the caller also needs DELETE_COMMUNITY.
type UpdateCommunity struct {
	ID          CommunityID   `path:"id" json:"id" rule:"pathUUID"`
	Name        *string       `json:"name" rule:"optional,name,max=100,min=1,string"`
	Description Patch[string] `json:"description" rule:"optional,max=500,string"`
	Avatar      Patch[string] `json:"avatar" rule:"optional,string"`                       // a file ID; null removes the icon
	Banner      Patch[string] `json:"banner" rule:"optional,string"`                       // a file ID; null removes the banner
	Language    *string       `json:"language,omitempty" rule:"optional,language=orEmpty"` // an empty text removes it

	DefaultNotificationLevel *string `json:"defaultNotificationLevel,omitempty" rule:"optional,enum=all;mentions"`

	// Changing any retention period needs DELETE_COMMUNITY, because a short one deletes much data.
	MessageRetentionDays Patch[int] `json:"messageRetentionDays" rule:"optional,max=36500,min=1,int"`
	FileRetentionDays    Patch[int] `json:"fileRetentionDays" rule:"optional,max=36500,min=1,int"`
	LogRetentionDays     Patch[int] `json:"logRetentionDays" rule:"optional,max=36500,min=1,int"`
}

// DeleteCommunity deletes a community with its channels and messages.
type DeleteCommunity GetCommunity

// CommunityStats is a community with counts, for administrators.
type CommunityStats struct {
	Community
	MemberCount  int `json:"memberCount"`
	ChannelCount int `json:"channelCount"`
}

// CommunityDetail is CommunityStats plus the number of messages. Lists of communities leave that number out, because
// counting takes too long.
type CommunityDetail struct {
	CommunityStats
	MessageCount int `json:"messageCount"` // without deleted messages
}

// ListCommunities returns a page of all communities. It is for administrators of the instance.
type ListCommunities struct {
	Limit             int    `query:"limit" json:"limit" rule:"queryInt=50"`
	ContinuationToken string `query:"continuationToken" json:"continuationToken" rule:"optional,string"`
	Search            string `query:"search" json:"search" rule:"optional,string"`
}

// CommunityPage contains communities, the newest first.
type CommunityPage struct {
	Communities       []CommunityStats `json:"communities"`
	ContinuationToken *CommunityID     `json:"continuationToken,omitempty"` // for the next page; absent on the last one
}

// InspectCommunity returns any community with its counts, for server administrators. They need not be members.
type InspectCommunity GetCommunity

// RemoveCommunity deletes any community with its channels and messages, for server administrators.
type RemoveCommunity GetCommunity

// MaxCommunities is the largest number of communities in one reply.
const MaxCommunities = 100

// Operations on communities.
var (
	CommunityCreate = Define[CreateCommunity, Community](Operation{
		Name: "community.create", Method: "POST", Path: "/api/community",
		Home: KindCommunity, Key: KeyNew, Permission: ActionCreateCommunity, Resource: ResourceInstance,
		Audit: LoggedChange(AuditCommunity),
	})
	// CommunityMine returns the caller's communities, in the order in which the caller joined them.
	CommunityMine = Define[None, []Community](Operation{
		Name: "community.mine", Method: "GET", Path: "/api/community/mine", Home: KindEdge,
	})
	CommunityGet = Define[GetCommunity, Community](Operation{
		Name: "community.get", Method: "GET", Path: "/api/community/{id}",
		Home: KindCommunity, Key: "id", Permission: ActionReadCommunity,
	})
	CommunityUpdate = Define[UpdateCommunity, Community](Operation{
		Name: "community.update", Method: "PATCH", Path: "/api/community/{id}",
		Home: KindCommunity, Key: "id", Permission: ActionUpdateCommunity,
		Audit: LoggedChange(AuditCommunity),
	})
	CommunitySetOwner = Define[SetCommunityOwner, None](Operation{
		Name: "community.setOwner", Method: "PUT", Path: "/api/community/{id}/owner", Status: 204,
		Home: KindCommunity, Key: "id", PeopleOnly: true, Reauth: true, Audit: Logged(),
	})
	CommunityDelete = Define[DeleteCommunity, None](Operation{
		Name: "community.delete", Method: "DELETE", Path: "/api/community/{id}", Status: 204,
		Home: KindCommunity, Key: "id", Permission: ActionDeleteCommunity, PeopleOnly: true,
		Audit: &Audit{Subject: AuditCommunity, OnServer: true},
	})
	// CommunityList returns the server's oldest communities, at most MaxCommunities. Use CommunityPages to get all.
	CommunityList = Define[None, []Community](Operation{
		Name: "community.list", Method: "GET", Path: "/api/community", Home: KindEdge, Permission: ActionReadAllCommunities,
	})
	// CommunityPages returns a page of all communities on the server, newest first and with counts.
	CommunityPages = Define[ListCommunities, CommunityPage](Operation{
		Name: "community.pages", Method: "GET", Path: "/api/community/admin/list",
		Home: KindEdge, Permission: ActionReadAllCommunities,
	})
	CommunityInspect = Define[InspectCommunity, CommunityDetail](Operation{
		Name: "community.inspect", Method: "GET", Path: "/api/community/admin/{id}",
		Home: KindEdge, Permission: ActionReadAllCommunities,
	})
	CommunityDeleteByAdmin = Define[RemoveCommunity, None](Operation{
		Name: "community.remove", Method: "DELETE", Path: "/api/community/admin/{id}", Status: 204,
		Home: KindCommunity, Key: "id", Permission: ActionDeleteCommunity, Resource: ResourceInstance,
		Audit: LoggedChange(AuditCommunity),
	})
)

// Events.
var (
	EventCommunityUpdated = DefineEvent[CommunityUpdated]("communityUpdated")
	EventCommunityDeleted = DefineEvent[CommunityDeleted]("communityDeleted")
)

// CommunityUpdated reports that a community's profile, settings or owner have changed. All members get it. Its fields have the current
// values, as in a Community.
type CommunityUpdated struct {
	CommunityID CommunityID `json:"communityId"`
	Name        string      `json:"name"`
	Description *string     `json:"description"`
	Avatar      *FileID     `json:"avatar"` // file ID of its icon
	Banner      *FileID     `json:"banner"` // a file ID

	MessageRetentionDays *int `json:"messageRetentionDays"`
	FileRetentionDays    *int `json:"fileRetentionDays"`
	LogRetentionDays     *int `json:"logRetentionDays"`

	OwnerID  *UserID `json:"ownerId,omitempty"`
	Language string  `json:"language,omitempty"`

	DefaultNotificationLevel string `json:"defaultNotificationLevel,omitempty" enum:"all,mentions"`
	Audience                 string `json:"audience,omitempty" enum:"KNOWN,OPEN,APPROVAL"`
}

// CommunityDeleted reports that a community was deleted. All members get it.
type CommunityDeleted struct {
	CommunityID CommunityID `json:"communityId"`
}

// AuditOwnerLost is the kind of the entry about an owner whose account was deleted or banned from the server.
var AuditOwnerLost = DefineAuditKind("community.loseOwner")
