package protocol

// MaxOverrides is the largest number of overrides of one channel or category.
const MaxOverrides = 1000

// Whom an override applies to.
const (
	TargetEveryone = "EVERYONE"
	TargetRole     = "ROLE"
	TargetMember   = "MEMBER"
)

// OverridableActions are the actions that an override can name, in the order in which clients show them.
// Managing a channel is not among them, so no override can keep a manager from changing it back.
var OverridableActions = []Action{
	ActionReadChannel, ActionCreateMessage, ActionReplyInThreads, ActionEmbedLinks, ActionAttachFiles, ActionCreatePoll, ActionMentionEveryone,
	ActionCreateReaction, ActionPinMessage, ActionUnpinMessage, ActionDeleteAnyMessage,
	ActionManageThreads, ActionJoinChannel, ActionSpeak, ActionVideo, ActionScreenShare,
	ActionMuteParticipant, ActionCaptureReplay, ActionReadSoundboardSound, ActionManageWebhooks,
}

// Override allows and denies actions in a channel, whatever the roles say. READ_CHANNEL stands for seeing the channel
// and reading its messages. The API calls overrides "overwrites", as Semaphore Chat does.
type Override struct {
	TargetType string   `json:"targetType" required:"true" enum:"EVERYONE,ROLE,MEMBER"`
	RoleID     *RoleID  `json:"roleId"` // only for ROLE, which needs it
	UserID     *UserID  `json:"userId"` // only for MEMBER, which needs it
	Allow      []string `json:"allow"`  // names of permissions, such as CREATE_MESSAGE
	Deny       []string `json:"deny"`   // names of permissions
}

// HasTargetOf reports whether two overrides apply to the same role or member, or both to everyone.
func (o Override) HasTargetOf(other Override) bool {
	return ValueOr(o.RoleID, RoleID{}) == ValueOr(other.RoleID, RoleID{}) && ValueOr(o.UserID, UserID{}) == ValueOr(other.UserID, UserID{})
}

// ChannelOverrides are the overrides of a channel: that for everyone first, then those of roles, then those of members.
type ChannelOverrides struct {
	ChannelID         ChannelID  `json:"channelId"`
	Preset            string     `json:"preset" enum:"NORMAL,READ_ONLY,ANNOUNCEMENT,MODS_ONLY,CUSTOM"`
	PermissionsSynced bool       `json:"permissionsSynced"` // the channel follows the overrides of its category
	Overrides         []Override `json:"overwrites"`
	Revision          string     `json:"revision"` // changes with the preset and the overrides
	IsPrivate         bool       `json:"isPrivate"`

	OverridableActions []string `json:"overridableActions,omitempty"` // absent in lists of channels
}

// ChannelWithOverrides is an entry of the reply to ListOverrides.
type ChannelWithOverrides struct {
	ChannelOverrides
	Name     string `json:"name"`
	Type     string `json:"type" enum:"TEXT,VOICE"`
	Position int    `json:"position"`
}

// CategoryOverrides are the overrides of a category. Its synced channels have copies of them.
type CategoryOverrides struct {
	CategoryID CategoryID `json:"categoryId"`
	Preset     string     `json:"preset" enum:"NORMAL,READ_ONLY,ANNOUNCEMENT,MODS_ONLY,CUSTOM"`
	Overrides  []Override `json:"overwrites"`
	Revision   string     `json:"revision"` // changes with the preset and the overrides
}

// ListOverrides returns the permission overrides of all channels of a community. That includes channels that the caller cannot see.
type ListOverrides ListChannels

// GetOverrides returns the permission overrides of a channel.
type GetOverrides GetChannel

// SetOverrides replaces the permission overrides of a channel, all or nothing. Without a list, the channel gets the overrides of the
// preset.
type SetOverrides struct {
	ID         ChannelID   `path:"id" json:"id" rule:"pathUUID"`
	Preset     string      `json:"preset" rule:"enum=NORMAL;READ_ONLY;ANNOUNCEMENT;MODS_ONLY;CUSTOM;STAGE"`
	Overrides  *[]Override `json:"overwrites" rule:"optional,arrayMax=1000,array"`
	KeepAccess bool        `json:"keepAccess" rule:"optional,bool"` // refuse a change that hides the channel from the caller

	IsPrivate *bool `json:"isPrivate,omitempty" rule:"optional,bool"` // changing it needs UPDATE_CHANNEL
	// The request also says who sees the channel. Otherwise it lets no one into a private channel, and a preset keeps a hidden channel
	// hidden. In a private channel, allowing a member READ_CHANNEL puts them on its list.
	IncludesView bool `json:"includesView,omitempty" rule:"optional,bool"`
	// The members to take off the list of a private channel.
	UnlistedIDs []UserID `json:"unlistedIds,omitempty" rule:"optional,array,eachUUID,arrayMax=1000"`

	ExpectedRevision  *string `json:"expectedRevision,omitempty" rule:"optional,max=100,string"` // 409 if the stored one differs
	ExpectedIsPrivate *bool   `json:"expectedIsPrivate,omitempty" rule:"optional,bool"`          // likewise
}

// NeededRevision implements RevisionDependent.
func (r SetOverrides) NeededRevision() Revision {
	isConditional := r.ExpectedRevision != nil || r.ExpectedIsPrivate != nil
	return revisionIf(isConditional || r.IsPrivate != nil || r.IncludesView || len(r.UnlistedIDs) > 0, 10)
}

// SyncOverrides gives a channel the overrides of its category, now and whenever they change. A hidden channel keeps who sees it.
type SyncOverrides struct {
	ID         ChannelID `path:"id" json:"id" rule:"pathUUID"`
	KeepAccess bool      `json:"keepAccess" rule:"optional,bool"` // refuse a change that hides the channel from the caller
	// The category also decides who sees the channel, which is then no longer private.
	IncludesView bool `json:"includesView,omitempty" rule:"optional,bool"`
}

// NeededRevision implements RevisionDependent.
func (r SyncOverrides) NeededRevision() Revision { return revisionIf(r.IncludesView, 10) }

// GetCategoryOverrides returns the permission overrides of a category.
type GetCategoryOverrides struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	ID          CategoryID  `path:"id" json:"id" rule:"pathUUID"`
}

// SetCategoryOverrides replaces the permission overrides of a category and its synced channels. Without a list, they get the
// overrides of the preset. Private channels keep who sees them.
type SetCategoryOverrides struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	ID          CategoryID  `path:"id" json:"id" rule:"pathUUID"`
	Preset      string      `json:"preset" rule:"enum=NORMAL;READ_ONLY;ANNOUNCEMENT;MODS_ONLY;CUSTOM"`
	Overrides   *[]Override `json:"overwrites" rule:"optional,arrayMax=1000,array"`
	KeepAccess  bool        `json:"keepAccess" rule:"optional,bool"`

	ExpectedRevision *string `json:"expectedRevision,omitempty" rule:"optional,max=100,string"` // 409 if the stored one differs
}

// NeededRevision implements RevisionDependent.
func (r SetCategoryOverrides) NeededRevision() Revision {
	return revisionIf(r.ExpectedRevision != nil, 10)
}

// ChangeOverrides changes some permission overrides of a channel, and keeps the others. Each entry replaces the override with the
// same target. An entry without actions removes it.
type ChangeOverrides struct {
	ID        ChannelID  `path:"id" json:"id" rule:"pathUUID"`
	Overrides []Override `json:"overwrites" rule:"arrayMax=100,array"`

	IncludesView bool `json:"includesView,omitempty" rule:"optional,bool"` // as in SetOverrides
}

// NeededRevision implements RevisionDependent.
func (r ChangeOverrides) NeededRevision() Revision { return revisionIf(r.IncludesView, 10) }

// ChangeCategoryOverrides changes some permission overrides of a category and its synced channels. Each entry replaces the override
// with the same target. An entry without actions removes it.
type ChangeCategoryOverrides struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	ID          CategoryID  `path:"id" json:"id" rule:"pathUUID"`
	Overrides   []Override  `json:"overwrites" rule:"arrayMax=100,array"`
}

// Operations on overrides.
var (
	OverrideList = Define[ListOverrides, []ChannelWithOverrides](Operation{
		Name: "override.list", Method: "GET", Path: "/api/channels/community/{communityId}/permissions",
		Home: KindCommunity, Key: "communityId", Permission: ActionManageChannelPermissions,
	})
	OverrideGet = Define[GetOverrides, ChannelOverrides](Operation{
		Name: "override.get", Method: "GET", Path: "/api/channels/{id}/overwrites",
		Home: KindCommunity, Key: "id", Locate: LocateChannel, Permission: ActionManageChannelPermissions,
	})
	OverrideSet = Define[SetOverrides, ChannelOverrides](Operation{
		Name: "override.set", Method: "PUT", Path: "/api/channels/{id}/overwrites",
		Home: KindCommunity, Key: "id", Locate: LocateChannel, Permission: ActionManageChannelPermissions,
		Audit: LoggedChange(AuditChannel),
	})
	OverrideChange = Define[ChangeOverrides, ChannelOverrides](Operation{
		Name: "override.change", Method: "PATCH", Path: "/api/channels/{id}/overwrites",
		Home: KindCommunity, Key: "id", Locate: LocateChannel, Permission: ActionManageChannelPermissions,
		Audit: LoggedChange(AuditChannel),
	})
	OverrideSync = Define[SyncOverrides, ChannelOverrides](Operation{
		Name: "override.sync", Method: "POST", Path: "/api/channels/{id}/sync-permissions", Status: 200,
		Home: KindCommunity, Key: "id", Locate: LocateChannel, Permission: ActionManageChannelPermissions,
		Audit: LoggedChange(AuditChannel),
	})
	OverrideGetOfCategory = Define[GetCategoryOverrides, CategoryOverrides](Operation{
		Name: "override.getOfCategory", Method: "GET", Path: "/api/categories/community/{communityId}/{id}/overwrites",
		Home: KindCommunity, Key: "communityId", Permission: ActionManageChannelPermissions,
	})
	OverrideChangeOfCategory = Define[ChangeCategoryOverrides, CategoryOverrides](Operation{
		Name: "override.changeOfCategory", Method: "PATCH", Path: "/api/categories/community/{communityId}/{id}/overwrites",
		Home: KindCommunity, Key: "communityId", Permission: ActionManageChannelPermissions,
		Audit: LoggedChange(AuditCategory),
	})
	OverrideSetOfCategory = Define[SetCategoryOverrides, CategoryOverrides](Operation{
		Name: "override.setOfCategory", Method: "PUT", Path: "/api/categories/community/{communityId}/{id}/overwrites",
		Home: KindCommunity, Key: "communityId", Permission: ActionManageChannelPermissions,
		Audit: LoggedChange(AuditCategory),
	})
)

// EventChannelPermissionsUpdated reports that a channel's overrides have changed, or that it was archived or unarchived. Those who
// see the channel get it, and should call permission.mineInChannel again.
var EventChannelPermissionsUpdated = DefineEvent[ChannelPermissionsUpdated]("channelPermissionsUpdated")

// ChannelPermissionsUpdated is the payload of the event channelPermissionsUpdated.
type ChannelPermissionsUpdated struct {
	CommunityID CommunityID `json:"communityId"`
	ChannelID   ChannelID   `json:"channelId"`
}

// Errors about what a member may do in a channel.
var (
	ReasonAttachNotAllowed    = defineReason("ATTACH_NOT_ALLOWED")
	ReasonChannelArchived     = defineReason("CHANNEL_ARCHIVED")
	ReasonChannelHidden       = defineReason("CHANNEL_HIDDEN")
	ReasonDeniedInChannel     = defineReason("DENIED_IN_CHANNEL")
	ReasonHiddenByHigherRole  = defineReason("HIDDEN_BY_HIGHER_ROLE")
	ReasonHidesFromHigherRole = defineReason("HIDES_FROM_HIGHER_ROLE")
	ReasonLocksOut            = defineReason("LOCKS_OUT")
	ReasonRulesNotAccepted    = defineReason("RULES_NOT_ACCEPTED")
	ReasonUpgradeInProgress   = defineReason("UPGRADE_IN_PROGRESS")
)
