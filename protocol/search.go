package protocol

// MaxSearchOffset is the largest offset of a search. Users who need more results can search for more words.
const MaxSearchOffset = 1000

// Searches for text in messages. A blank Query finds nothing.
//
// The matches are ranked, best first. Offset (0 by default) skips that many of them, and the next Limit matches form the
// page. The reply lists that page by time, newest first.
//
// The fields after Offset are filters. After and Before are exclusive bounds for the time when a message was sent.
// The rule optionalBlank skips the checks of a filter that is missing, null or empty.
type (
	// SearchChannel searches the messages of a channel.
	SearchChannel struct {
		ChannelID     ChannelID `path:"channelId" json:"channelId" rule:"pathUUID"`
		Query         string    `query:"q" json:"q" rule:"optional,max=512,string"`
		Limit         int       `query:"limit" json:"limit" rule:"queryInt=50"`
		Offset        int       `query:"offset" json:"offset" rule:"queryOffset=0"`
		AuthorID      *UserID   `query:"authorId" json:"authorId" rule:"optionalBlank,uuid"`
		HasAttachment string    `query:"hasAttachment" json:"hasAttachment" rule:"optionalBlank,enum=true;false"`
		FileType      string    `query:"fileType" json:"fileType" rule:"optionalBlank,enum=IMAGE;VIDEO;AUDIO;DOCUMENT;OTHER"`
		After         Instant   `query:"after" json:"after" rule:"optionalBlank,isoDate"`
		Before        Instant   `query:"before" json:"before" rule:"optionalBlank,isoDate"`
	}
	// SearchGroup searches the messages of a direct message group.
	SearchGroup struct {
		GroupID       GroupID `path:"groupId" json:"groupId" rule:"pathUUID"`
		Query         string  `query:"q" json:"q" rule:"optional,max=512,string"`
		Limit         int     `query:"limit" json:"limit" rule:"queryInt=50"`
		Offset        int     `query:"offset" json:"offset" rule:"queryOffset=0"`
		AuthorID      *UserID `query:"authorId" json:"authorId" rule:"optionalBlank,uuid"`
		HasAttachment string  `query:"hasAttachment" json:"hasAttachment" rule:"optionalBlank,enum=true;false"`
		FileType      string  `query:"fileType" json:"fileType" rule:"optionalBlank,enum=IMAGE;VIDEO;AUDIO;DOCUMENT;OTHER"`
		After         Instant `query:"after" json:"after" rule:"optionalBlank,isoDate"`
		Before        Instant `query:"before" json:"before" rule:"optionalBlank,isoDate"`
	}
	// SearchCommunity searches all channels of a community that the caller may read.
	SearchCommunity struct {
		CommunityID   CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		Query         string      `query:"q" json:"q" rule:"optional,max=512,string"`
		Limit         int         `query:"limit" json:"limit" rule:"queryInt=50"`
		Offset        int         `query:"offset" json:"offset" rule:"queryOffset=0"`
		ChannelID     *ChannelID  `query:"channelId" json:"channelId" rule:"optionalBlank,uuid"` // search only this channel
		AuthorID      *UserID     `query:"authorId" json:"authorId" rule:"optionalBlank,uuid"`
		HasAttachment string      `query:"hasAttachment" json:"hasAttachment" rule:"optionalBlank,enum=true;false"`
		FileType      string      `query:"fileType" json:"fileType" rule:"optionalBlank,enum=IMAGE;VIDEO;AUDIO;DOCUMENT;OTHER"`
		After         Instant     `query:"after" json:"after" rule:"optionalBlank,isoDate"`
		Before        Instant     `query:"before" json:"before" rule:"optionalBlank,isoDate"`
	}
)

// FoundMessage is a message that SearchCommunity has found.
type FoundMessage struct {
	Message
	ChannelName string `json:"channelName"`
}

// Operations that search messages.
var (
	SearchInChannel = DefineGranted[SearchChannel, SearchGrant, []Message](Operation{
		Name: "search.channel", Method: "GET", Path: "/api/messages/search/channel/{channelId}",
		Home: KindChannel, Key: "channelId", Permission: ActionReadMessage,
	})
	SearchInGroup = DefineGranted[SearchGroup, SearchGrant, []Message](Operation{
		Name: "search.group", Method: "GET", Path: "/api/messages/search/group/{groupId}",
		Home: KindDM, Key: "groupId", Permission: ActionReadMessage,
	})
	SearchInCommunity = DefineGranted[SearchCommunity, SearchGrant, []FoundMessage](Operation{
		Name: "search.community", Method: "GET", Path: "/api/messages/search/community/{communityId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionReadMessage,
	})
)
