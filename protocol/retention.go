package protocol

// MaxPendingRetention is the most changes that RetentionStatus lists.
const MaxPendingRetention = 100

// PendingRetention is a shorter retention period that doesn't apply yet. To cancel it, set its field to currentDays.
type PendingRetention struct {
	CommunityID   *CommunityID `json:"communityId"` // null: it is a period of the server
	CommunityName *string      `json:"communityName"`
	ChannelID     *ChannelID   `json:"channelId"`
	ChannelName   *string      `json:"channelName"`
	Field         string       `json:"field" enum:"messageRetentionDays,fileRetentionDays,logRetentionDays"`
	Days          int          `json:"days"`
	CurrentDays   *int         `json:"currentDays"` // the period that still applies; null: no limit
	EffectiveAt   Instant      `json:"effectiveAt"`
	ChangedBy     *string      `json:"changedBy"` // a username; null: the audit log doesn't have it
}

// DeletionPause is a time in which the server deletes no content automatically.
type DeletionPause struct {
	Reason string  `json:"reason" enum:"RESTORE,CLOCK_JUMP,CLOCK_SKEW,PROBATION"`
	Until  Instant `json:"until"`
}

// RetentionStatus is about the server or the communities that the caller owns. It is empty for other users.
type RetentionStatus struct {
	Pending []PendingRetention `json:"pending"` // those of the server, then of communities, then of channels
	Pause   *DeletionPause     `json:"pause"`

	Probations []Probation `json:"probations,omitempty"` // only for the server's owners
}

// RetentionPreview estimates what new periods would delete when they take effect. Except for the server's owners, it
// counts only in conversations that the caller can read.
type RetentionPreview struct {
	Messages       RetentionCount `json:"messages"`
	Files          RetentionCount `json:"files"`
	LogEntries     RetentionCount `json:"logEntries"`
	HasPublicPages bool           `json:"hasPublicPages"` // a period for messages or files applies to a published channel
}

// RetentionCount is a number of messages, files or log entries.
type RetentionCount struct {
	Count     int  `json:"count"`
	IsMinimum bool `json:"isMinimum"` // counting stopped early
}

// Requests for a RetentionPreview. Nothing is counted for an absent period.
type (
	// PreviewServerRetention estimates what new retention periods of the server would delete. Nothing is counted for an absent period.
	PreviewServerRetention struct {
		MessageRetentionDays *int `query:"messageRetentionDays" json:"messageRetentionDays" rule:"optional,numeric,max=36500,min=1,int"`
		FileRetentionDays    *int `query:"fileRetentionDays" json:"fileRetentionDays" rule:"optional,numeric,max=36500,min=1,int"`
		LogRetentionDays     *int `query:"logRetentionDays" json:"logRetentionDays" rule:"optional,numeric,max=36500,min=1,int"`
	}
	// PreviewCommunityRetention estimates what new retention periods of a community would delete. Nothing is counted for an absent period.
	PreviewCommunityRetention struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`

		MessageRetentionDays *int `query:"messageRetentionDays" json:"messageRetentionDays" rule:"optional,numeric,max=36500,min=1,int"`
		FileRetentionDays    *int `query:"fileRetentionDays" json:"fileRetentionDays" rule:"optional,numeric,max=36500,min=1,int"`
		LogRetentionDays     *int `query:"logRetentionDays" json:"logRetentionDays" rule:"optional,numeric,max=36500,min=1,int"`
	}
	// PreviewChannelRetention estimates what new retention periods of a channel would delete. Nothing is counted for an absent period.
	PreviewChannelRetention struct {
		ChannelID ChannelID `path:"channelId" json:"channelId" rule:"pathUUID"`

		MessageRetentionDays *int `query:"messageRetentionDays" json:"messageRetentionDays" rule:"optional,numeric,max=36500,min=1,int"`
		FileRetentionDays    *int `query:"fileRetentionDays" json:"fileRetentionDays" rule:"optional,numeric,max=36500,min=1,int"`
	}
)

// Operations on retention. InstanceUpdate, CommunityUpdate and ChannelUpdate set the periods.
var (
	// RetentionStatusGet returns pending retention changes, and whether automatic deletion is paused. It covers the server or the
	// communities that the caller owns.
	RetentionStatusGet = Define[None, RetentionStatus](Operation{
		Name: "retention.status", Method: "GET", Path: "/api/retention/status", Home: KindEdge,
	})
	RetentionPreviewServer = Define[PreviewServerRetention, RetentionPreview](Operation{
		Name: "retention.previewServer", Method: "GET", Path: "/api/retention/preview/server", Rate: RateDryRun,
		Home: KindEdge, Permission: ActionUpdateInstanceSettings,
	})
	RetentionPreviewCommunity = DefineGranted[PreviewCommunityRetention, TimedGrant, RetentionPreview](Operation{
		Name: "retention.previewCommunity", Method: "GET", Path: "/api/retention/preview/community/{communityId}", Rate: RateDryRun,
		Home: KindCommunity, Key: "communityId", Permission: ActionDeleteCommunity,
	})
	RetentionPreviewChannel = DefineGranted[PreviewChannelRetention, TimedGrant, RetentionPreview](Operation{
		Name: "retention.previewChannel", Method: "GET", Path: "/api/retention/preview/channel/{channelId}", Rate: RateDryRun,
		Home: KindCommunity, Key: "channelId", Locate: LocateChannel, Permission: ActionDeleteChannel,
	})
)
