package protocol

// MaxSearchOffset is the largest offset of a search. Users who need more results can search for more words.
const MaxSearchOffset = 1000

// MaxSearchIDs is the number of IDs that fit into the AuthorIDs or the ChannelIDs of SearchMessages.
const MaxSearchIDs = 10

// Values for the FileType of SearchMessages that stand for several types.
const (
	MediaFiles    = "MEDIA"
	NonMediaFiles = "NON_MEDIA"
)

// Searches for text in messages.
//
// The fields after Offset are filters. After and Before are exclusive bounds for the time when a message was sent.
// The rule optionalBlank skips the checks of a filter that is missing, null or empty.
type (
	// SearchChannel searches the messages of a channel. It also finds the names of their files. Offset (at most MaxSearchOffset) and
	// Limit (at most MaxPage) select a page of the best matches, and the reply lists that page newest first. A blank Query finds
	// nothing.
	SearchChannel struct {
		ChannelID     ChannelID `path:"channelId" json:"channelId" rule:"pathUUID"`
		Query         string    `query:"q" json:"q" rule:"optional,max=512,string"`
		Limit         int       `query:"limit" json:"limit" rule:"queryInt=50"`
		Offset        int       `query:"offset" json:"offset" rule:"queryOffset=0"`
		AuthorID      *UserID   `query:"authorId" json:"authorId" rule:"optionalBlank,uuid"`
		HasAttachment string    `query:"hasAttachment" json:"hasAttachment" rule:"optionalBlank,enum=true;false"`
		FileType      string    `query:"fileType" json:"fileType" rule:"optionalBlank,enum=IMAGE;VIDEO;AUDIO;DOCUMENT;OTHER"`
		After         Instant   `query:"after" json:"after" rule:"optionalBlank,isoDate"`   // exclusive
		Before        Instant   `query:"before" json:"before" rule:"optionalBlank,isoDate"` // exclusive
	}
	// SearchGroup searches the messages of a DM. It also finds the names of their files. Offset (at most MaxSearchOffset) and Limit
	// (at most MaxPage) select a page of the best matches, and the reply lists that page newest first. A blank Query finds nothing.
	SearchGroup struct {
		GroupID       GroupID `path:"groupId" json:"groupId" rule:"pathUUID"`
		Query         string  `query:"q" json:"q" rule:"optional,max=512,string"`
		Limit         int     `query:"limit" json:"limit" rule:"queryInt=50"`
		Offset        int     `query:"offset" json:"offset" rule:"queryOffset=0"`
		AuthorID      *UserID `query:"authorId" json:"authorId" rule:"optionalBlank,uuid"`
		HasAttachment string  `query:"hasAttachment" json:"hasAttachment" rule:"optionalBlank,enum=true;false"`
		FileType      string  `query:"fileType" json:"fileType" rule:"optionalBlank,enum=IMAGE;VIDEO;AUDIO;DOCUMENT;OTHER"`
		After         Instant `query:"after" json:"after" rule:"optionalBlank,isoDate"`   // exclusive
		Before        Instant `query:"before" json:"before" rule:"optionalBlank,isoDate"` // exclusive
	}
	// SearchCommunity searches the messages in all channels of a community that the caller may read. It also finds the names of
	// their files. Offset (at most MaxSearchOffset) and Limit (at most MaxPage) select a page of the best matches, and the reply
	// lists that page newest first. A blank Query finds nothing.
	SearchCommunity struct {
		CommunityID   CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		Query         string      `query:"q" json:"q" rule:"optional,max=512,string"`
		Limit         int         `query:"limit" json:"limit" rule:"queryInt=50"`
		Offset        int         `query:"offset" json:"offset" rule:"queryOffset=0"`
		ChannelID     *ChannelID  `query:"channelId" json:"channelId" rule:"optionalBlank,uuid"` // search only this channel
		AuthorID      *UserID     `query:"authorId" json:"authorId" rule:"optionalBlank,uuid"`
		HasAttachment string      `query:"hasAttachment" json:"hasAttachment" rule:"optionalBlank,enum=true;false"`
		FileType      string      `query:"fileType" json:"fileType" rule:"optionalBlank,enum=IMAGE;VIDEO;AUDIO;DOCUMENT;OTHER"`
		After         Instant     `query:"after" json:"after" rule:"optionalBlank,isoDate"`   // exclusive
		Before        Instant     `query:"before" json:"before" rule:"optionalBlank,isoDate"` // exclusive
	}
)

// SearchMessages searches the messages of a community or a DM, with more filters than the other searches. It takes either
// CommunityID or GroupID, needs READ_MESSAGE there, and pages as SearchCommunity does. Unlike the other searches, it reports when it
// stops at its limit of time or rows, and can continue from there. With a blank Query it finds the newest messages that pass the
// filters. The FileType MEDIA stands for images and videos, and NON_MEDIA for all other files. To list the files of one channel or DM,
// set FileType alone, and page with Before.
type SearchMessages struct {
	CommunityID   *CommunityID `query:"communityId" json:"communityId" rule:"optionalBlank,uuid"`
	ChannelID     *ChannelID   `query:"channelId" json:"channelId" rule:"optionalBlank,uuid"` // only with CommunityID
	GroupID       *GroupID     `query:"groupId" json:"groupId" rule:"optionalBlank,uuid"`
	Query         string       `query:"q" json:"q" rule:"optional,max=512,string"`
	Limit         int          `query:"limit" json:"limit" rule:"queryInt=50"`
	Offset        int          `query:"offset" json:"offset" rule:"queryOffset=0"` // counts from the ContinuationToken
	AuthorID      *UserID      `query:"authorId" json:"authorId" rule:"optionalBlank,uuid"`
	HasAttachment string       `query:"hasAttachment" json:"hasAttachment" rule:"optionalBlank,enum=true;false"`

	FileType string `query:"fileType" json:"fileType" rule:"optionalBlank,enum=IMAGE;VIDEO;AUDIO;DOCUMENT;OTHER;MEDIA;NON_MEDIA"`

	After             Instant `query:"after" json:"after" rule:"optionalBlank,isoDate"`   // exclusive
	Before            Instant `query:"before" json:"before" rule:"optionalBlank,isoDate"` // exclusive
	ContinuationToken string  `query:"continuationToken" json:"continuationToken" rule:"optional,max=100,string"`

	AuthorIDs string  `query:"authorIds" json:"authorIds" rule:"optional,max=369,string"` // up to 10 more authors, separated by commas
	Mentions  *UserID `query:"mentions" json:"mentions" rule:"optionalBlank,uuid"`        // a user whom the text mentions by name
	HasLink   string  `query:"hasLink" json:"hasLink" rule:"optionalBlank,enum=true;false"`
	Pinned    string  `query:"pinned" json:"pinned" rule:"optionalBlank,enum=true;false"`

	// ChannelIDs lists up to 10 more channels, separated by commas.
	ChannelIDs string `query:"channelIds" json:"channelIds" rule:"optional,max=369,string"`
	// Exclude lists whole words and phrases that a message must not contain, separated by commas.
	Exclude string `query:"exclude" json:"exclude" rule:"optional,max=512,string"`
}

// SearchPage is the reply to SearchMessages. SearchedBackTo and ContinuationToken are absent unless the search has stopped
// early. Then it has examined all messages since SearchedBackTo, and some older ones, which a continuation may find again.
type SearchPage struct {
	Messages          []FoundMessage `json:"messages"`
	SearchedBackTo    *Instant       `json:"searchedBackTo,omitempty"`
	ContinuationToken string         `json:"continuationToken,omitempty"`
}

// FoundMessage is a message that a search has found. In a direct message group, ChannelName is empty.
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
	// The edge asks for the grant of SearchInCommunity or SearchInGroup.
	Search = Define[SearchMessages, SearchPage](Operation{
		Name: "search.messages", Method: "GET", Path: "/api/search/messages", Home: KindEdge,
	})
)
