package protocol

// MaxListedThreads is the largest number of threads in the answer to ListCommunityThreads.
const MaxListedThreads = 200

// ListCommunityThreads is the request of ThreadsInCommunity.
type ListCommunityThreads struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	ChannelID   *ChannelID  `json:"channelId" rule:"optional,uuid"` // only this channel
	Solved      bool        `json:"solved" rule:"optional,bool"`    // the solved threads instead of the others
	Before      *Instant    `json:"before" rule:"optional,isoDate"` // only threads without activity since this time
	Limit       *int        `json:"limit" rule:"optional,min=1,max=200,int"`
}

// ThreadsInCommunity returns the threads and posts of a community, the most recently active first. It returns their first messages,
// at most MaxListedThreads, from the channels that the caller can read. Threads without a name count as not solved.
var ThreadsInCommunity = DefineGranted[ListCommunityThreads, SearchGrant, []Message](Operation{
	Name: "thread.inCommunity", Method: "POST", Path: "/api/community/{communityId}/threads/list", Status: 200,
	Home: KindCommunity, Key: "communityId", Permission: ActionReadMessage,
})
