package protocol

// Channel types.
const (
	ChannelText  = "TEXT"
	ChannelVoice = "VOICE"
)

// Presets name the usual sets of permission overrides. They are only labels: the overrides decide.
const (
	PresetNormal       = "NORMAL"
	PresetReadOnly     = "READ_ONLY"
	PresetAnnouncement = "ANNOUNCEMENT"
	PresetModsOnly     = "MODS_ONLY"
	PresetCustom       = "CUSTOM"

	// PresetStage lets only moderators speak. It is stored as PresetCustom, because existing clients know no such label.
	PresetStage = "STAGE"
)

// MaxChannels is the largest number of channels in a community.
const MaxChannels = 500

// Channel is a text channel, voice channel or forum of a community.
type Channel struct {
	ID              ChannelID   `json:"id"`
	Name            string      `json:"name"`
	CommunityID     CommunityID `json:"communityId"`
	CreatedAt       Instant     `json:"createdAt"`
	Type            string      `json:"type" enum:"TEXT,VOICE"`
	Position        int         `json:"position"`        // lower comes first
	SlowmodeSeconds int         `json:"slowmodeSeconds"` // how long a member must wait between messages; 0: slow mode is off
	IsPrivate       bool        `json:"isPrivate"`       // only the members on its list and the roles that it allows see it

	// After how many days messages are deleted; null: the channel has no period of its own. If the community or the server has a
	// shorter period, that one counts.
	MessageRetentionDays *int `json:"messageRetentionDays"`
	FileRetentionDays    *int `json:"fileRetentionDays"` // like MessageRetentionDays, but only for the files of messages

	CategoryID *CategoryID `json:"categoryId"` // null: in no category
	Topic      *string     `json:"topic"`      // formatted like a message
	ArchivedAt *Instant    `json:"archivedAt"` // null: not archived. An archived channel can only be read
	// A label for the channel's permission overrides. Only the overrides decide.
	Preset            string `json:"preset" enum:"NORMAL,READ_ONLY,ANNOUNCEMENT,MODS_ONLY,CUSTOM"`
	PermissionsSynced bool   `json:"permissionsSynced"` // the channel gets each change of its category's overrides

	Forum     *Forum `json:"forum,omitempty"`     // absent unless the channel is a forum
	UserLimit int    `json:"userLimit,omitempty"` // of a voice channel's call; absent: none

	SlowmodeInThreads bool `json:"slowmodeInThreads,omitempty"` // thread replies count as messages for slow mode

	Publication *Publication `json:"publication,omitempty"` // absent unless the channel is published on the web

	// Only its community knows these.
	CreatedByBot UserID   `json:"-" cbor:"-"` // zero: by a person
	OpenRoles    []RoleID `json:"-" cbor:"-"` // see rules.Channel
	HiddenBy     RoleID   `json:"-" cbor:"-"` // the highest role of the member who hid it; zero: not known
}

// CreateChannel adds a channel to a community.
//
// The rule "name" removes invisible characters and extra spaces.
type CreateChannel struct {
	// If true, only the caller sees the channel, and the roles and members that Overrides allow READ_CHANNEL.
	//
	// The rule nonempty means required; false is allowed.
	IsPrivate       bool        `json:"isPrivate" rule:"nonempty,bool"`
	Name            string      `json:"name" rule:"name,max=100,nonempty,string"`
	CommunityID     CommunityID `json:"communityId" rule:"uuid,nonempty,string"`
	Type            string      `json:"type" rule:"enum=TEXT;VOICE"`
	Position        *float64    `json:"position" rule:"optional,number"`                        // accepted and ignored
	SlowmodeSeconds *float64    `json:"slowmodeSeconds" rule:"optional,max=21600,min=0,number"` // at most 6 hours; a fraction is cut off
	CategoryID      *CategoryID `json:"categoryId" rule:"optional,uuid"`                        // the channel gets its permissions
	Topic           *string     `json:"topic" rule:"optional,trim,max=1024,string"`
	UserLimit       *int        `json:"userLimit" rule:"optional,max=99,min=0,int"` // of a voice channel; 0: none

	// Without Overrides, the channel gets the overrides of this preset, as in SetOverrides.
	Preset *string `json:"preset" rule:"optional,enum=NORMAL;READ_ONLY;ANNOUNCEMENT;MODS_ONLY;CUSTOM;STAGE"`
	// The channel's first overrides. Without them and a Preset other than NORMAL, the channel is synced with its category.
	Overrides *[]Override `json:"overwrites" rule:"optional,arrayMax=1000,array"`

	ID ChannelID `json:"-" cbor:"id"` // chosen by the edge, the same for every retry
}

// NeededRevision implements RevisionDependent.
func (r CreateChannel) NeededRevision() Revision {
	return revisionIf(r.IsPrivate && len(ValueOr(r.Overrides, nil)) > 0, 10)
}

// ListChannels returns the channels of a community that the caller can read. Callers who may manage channels get all.
type ListChannels struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
}

// GetChannel returns one channel.
type GetChannel struct {
	ID ChannelID `path:"id" json:"id" rule:"pathUUID"`
}

// UpdateChannel changes a channel. Absent fields keep their value. Messages and their files are deleted after MessageRetentionDays;
// null means never. With FileRetentionDays, the files are deleted earlier than their messages. Of the periods of the server, the
// community and the channel, the shortest applies. A shorter period takes effect after 48 hours; until then, setting the previous one
// cancels it. Pinned messages stay, and a message with replies stays as long as one of them does. To change a period, the caller also
// needs DELETE_CHANNEL.
type UpdateChannel struct {
	ID              ChannelID `path:"id" json:"id" rule:"pathUUID"`
	Name            *string   `json:"name" rule:"optional,name,max=100,string,nonempty"`
	SlowmodeSeconds *int      `json:"slowmodeSeconds" rule:"optional,max=21600,min=0,int"` // at most 6 hours
	Position        *int      `json:"position" rule:"optional,min=0,int"`
	IsPrivate       *bool     `json:"isPrivate" rule:"optional,bool"`
	Archived        *bool     `json:"archived" rule:"optional,bool"`              // an archived channel can only be read
	UserLimit       *int      `json:"userLimit" rule:"optional,max=99,min=0,int"` // of a voice channel; 0: none

	SlowmodeInThreads *bool `json:"slowmodeInThreads,omitempty" rule:"optional,bool"`
	// If the channel becomes private, it gets back the list and the roles that it had when it was last private.
	RestoresAudience *bool `json:"restoresAudience,omitempty" rule:"optional,bool"`

	Topic Patch[string] `json:"topic" rule:"optional,trim,max=1024,string"` // an empty text removes it, like null

	// Changing it needs DELETE_CHANNEL, because a short period deletes many messages. With null, the channel has no period of its own.
	MessageRetentionDays Patch[int] `json:"messageRetentionDays" rule:"optional,max=36500,min=1,int"`
	// Like MessageRetentionDays, but only for the files of messages.
	FileRetentionDays Patch[int] `json:"fileRetentionDays" rule:"optional,max=36500,min=1,int"`
}

// DeleteChannel deletes a channel with its messages.
type DeleteChannel GetChannel

// ListMentionable returns the channels that the caller can read, and so mention in a message.
type ListMentionable ListChannels

// MoveChannel moves a channel to a place among the channels of its type in a category. The place is named by a neighbor,
// so it stays right if the caller's list lacks channels or is out of date.
type MoveChannel struct {
	ID         ChannelID   `path:"id" json:"id" rule:"pathUUID"`
	CategoryID *CategoryID `json:"categoryId" rule:"optional,uuid"` // null: no category
	BeforeID   *ChannelID  `json:"beforeId" rule:"optional,uuid"`   // the channel that will follow it there; null: none

	// SyncPermissions replaces the channel's overrides with those of the category. Without it, the channel keeps its own.
	SyncPermissions *bool `json:"syncPermissions" rule:"optional,bool"`
	IncludesView    bool  `json:"includesView,omitempty" rule:"optional,bool"` // as in SyncOverrides
}

// NeededRevision implements RevisionDependent.
func (r MoveChannel) NeededRevision() Revision { return revisionIf(r.IncludesView, 10) }

// MoveChannelUp swaps a channel with the previous one of the same type, whose category it enters.
type MoveChannelUp struct {
	ID          ChannelID   `path:"id" json:"id" rule:"pathUUID"`
	CommunityID CommunityID `json:"communityId" rule:"uuid,string,nonempty"`
}

// MoveChannelDown swaps a channel with the next one of the same type, whose category it enters.
type MoveChannelDown MoveChannelUp

// Operations on channels. The community's actor owns the list of its channels and their settings. The actor of each
// channel owns only the messages.
var (
	ChannelCreate = Define[CreateChannel, Channel](Operation{
		Name: "channel.create", Method: "POST", Path: "/api/channels",
		Home: KindCommunity, Key: "communityId", Permission: ActionCreateChannel,
		Audit: LoggedChange(AuditChannel),
	})
	ChannelList = Define[ListChannels, []Channel](Operation{
		Name: "channel.list", Method: "GET", Path: "/api/channels/community/{communityId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionReadChannel,
	})
	ChannelGet = Define[GetChannel, Channel](Operation{
		Name: "channel.get", Method: "GET", Path: "/api/channels/{id}",
		Home: KindCommunity, Key: "id", Locate: LocateChannel, Permission: ActionReadChannel,
	})
	ChannelMentionable = Define[ListMentionable, []Channel](Operation{
		Name: "channel.mentionable", Method: "GET", Path: "/api/channels/community/{communityId}/mentionable",
		Home: KindCommunity, Key: "communityId", Permission: ActionReadChannel,
	})
	ChannelUpdate = Define[UpdateChannel, Channel](Operation{
		Name: "channel.update", Method: "PATCH", Path: "/api/channels/{id}",
		Home: KindCommunity, Key: "id", Locate: LocateChannel, Permission: ActionUpdateChannel,
		Audit: LoggedChange(AuditChannel),
	})
	ChannelDelete = Define[DeleteChannel, None](Operation{
		Name: "channel.delete", Method: "DELETE", Path: "/api/channels/{id}", Status: 204,
		Home: KindCommunity, Key: "id", Locate: LocateChannel, Permission: ActionDeleteChannel,
		Audit: LoggedChange(AuditChannel),
	})
	ChannelMove = Define[MoveChannel, []Channel](Operation{
		Name: "channel.move", Method: "POST", Path: "/api/channels/{id}/move", Status: 200,
		Home: KindCommunity, Key: "id", Locate: LocateChannel, Permission: ActionUpdateChannel,
		Audit: LoggedChange(AuditChannel),
	})
	ChannelMoveUp = Define[MoveChannelUp, []Channel](Operation{
		Name: "channel.moveUp", Method: "POST", Path: "/api/channels/{id}/move-up", Status: 200,
		Home: KindCommunity, Key: "communityId", Permission: ActionUpdateChannel,
		Audit: LoggedChange(AuditChannel),
	})
	ChannelMoveDown = Define[MoveChannelDown, []Channel](Operation{
		Name: "channel.moveDown", Method: "POST", Path: "/api/channels/{id}/move-down", Status: 200,
		Home: KindCommunity, Key: "communityId", Permission: ActionUpdateChannel,
		Audit: LoggedChange(AuditChannel),
	})
)

// Events.
var (
	// EventChannelCreated reports that a channel was created, or that the user has gained access to it. Members who have the channel
	// in their list get it.
	EventChannelCreated = DefineEvent[ChannelChanged]("channelCreated")
	// EventChannelUpdated reports that a channel has changed. Members who have the channel in their list get it. Add the channel if
	// you don't know it yet.
	EventChannelUpdated    = DefineEvent[ChannelChanged]("channelUpdated")
	EventChannelDeleted    = DefineEvent[ChannelDeleted]("channelDeleted")
	EventChannelsReordered = DefineEvent[ChannelsReordered]("channelsReordered")
)

// ChannelChanged has a new or changed channel.
type ChannelChanged struct {
	CommunityID CommunityID `json:"communityId"`
	Channel     Channel     `json:"channel"`
}

// ChannelDeleted reports that a channel was deleted, or that the user has lost access to it. Members who had the channel in their list
// get it.
type ChannelDeleted struct {
	CommunityID CommunityID `json:"communityId"`
	ChannelID   ChannelID   `json:"channelId"`
}

// ChannelsReordered reports that a community's channels were moved. All members get it. It contains only the channels that are neither
// private nor hidden from anyone. For each other channel that has moved, its readers get channelUpdated.
type ChannelsReordered struct {
	CommunityID CommunityID `json:"communityId"`
	Channels    []Channel   `json:"channels"`
}
