package protocol

// MaxListedThreads is the largest number of threads in the answer to ListCommunityThreads.
const MaxListedThreads = 200

// ListCommunityThreads returns the first messages of the threads and posts in the channels that the caller can read,
// the one with the latest activity first. Threads without a name count as not solved.
type ListCommunityThreads struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	ChannelID   *ChannelID  `json:"channelId" rule:"optional,uuid"` // only this channel
	Solved      bool        `json:"solved" rule:"optional,bool"`    // the solved threads instead of the others
	Before      *Instant    `json:"before" rule:"optional,isoDate"` // only threads without activity since this time
	Limit       *int        `json:"limit" rule:"optional,min=1,max=200,int"`
}

// ThreadsInCommunity lists threads across channels.
var ThreadsInCommunity = DefineGranted[ListCommunityThreads, SearchGrant, []Message](Operation{
	Name: "thread.inCommunity", Method: "POST", Path: "/api/community/{communityId}/threads/list", Status: 200,
	Home: KindCommunity, Key: "communityId", Permission: ActionReadMessage,
})
