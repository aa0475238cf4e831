package protocol

// CategoryIllegal is the Complaint.Category that always reaches the server's admins.
const CategoryIllegal = "illegal"

// MaxSharedCommunities limits the reply to ListSharedCommunities.
const MaxSharedCommunities = 100

// SharedCommunity is a community whose moderators can get a copy of a report.
type SharedCommunity struct {
	ID   CommunityID `json:"id"`
	Name string      `json:"name"`
}

// ListSharedCommunities returns the communities whose members the caller can list, and in which a user has been a member
// since the caller joined.
type ListSharedCommunities struct {
	UserID UserID `path:"userId" json:"userId" rule:"pathUUID"`
}

// ReportSharedCommunities returns the communities whose moderators can get a copy of a report about a user. These are the values
// that sharedCommunityId can have.
var ReportSharedCommunities = Define[ListSharedCommunities, []SharedCommunity](Operation{
	Name: "report.sharedCommunities", Method: "GET", Path: "/api/reports/user/{userId}/communities", Home: KindEdge,
})
