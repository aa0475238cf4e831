package protocol

// GetUser returns a user's public profile.
type GetUser struct {
	ID UserID `path:"id" json:"id" rule:"pathUUID"`
}

// MaxUsers is the largest number of users in one GetUsers.
const MaxUsers = 100

// GetUsers returns the public profiles of up to MaxUsers users. UserIDs are joined by commas. Unknown and invalid IDs are ignored.
type GetUsers struct {
	UserIDs string `path:"userIds" json:"userIds"`
}

// GetUserByName returns the user with exactly this username.
type GetUserByName struct {
	Name string `path:"name" json:"name"`
}

// SearchUsers searches by a part of the username or display name, among the caller's friends, the members of the caller's DMs, and
// the members of the communities in which the caller has READ_MEMBER. With the server permission READ_USER, it searches all users. It
// ignores case and accents, and an empty text matches each of them. Any other user is found only by the exact username. That match
// comes first, and the rest is sorted by username.
type SearchUsers struct {
	Query             string `query:"q" json:"q"`
	CommunityID       string `query:"communityId" json:"communityId"`             // leave out members of this community
	Limit             int    `query:"limit" json:"limit" rule:"queryLimit"`       // page size; required
	ContinuationToken string `query:"continuationToken" json:"continuationToken"` // ID of the last user of the previous page
}

// ListUsers returns a page of all users, ordered by name.
type ListUsers struct {
	Limit             int    `query:"limit" json:"limit" rule:"queryLimit"`
	ContinuationToken string `query:"continuationToken" json:"continuationToken"`
}

// UserPage contains users.
type UserPage struct {
	Users             []PublicUser `json:"users"`
	ContinuationToken *UserID      `json:"continuationToken,omitempty"` // for the next page; absent on the last one
}

// UpdateProfile changes the caller's profile. Null or an empty text removes a value. The exception is DisplayName, where an empty
// text is an error. Avatar and Banner are file IDs.
//
// The rule "name" removes invisible characters and extra spaces.
type UpdateProfile struct {
	DisplayName Patch[string] `json:"displayName" rule:"optional,name,max=32,min=1,string"` // null: use the username
	Avatar      Patch[string] `json:"avatar" rule:"optional,string"`
	Banner      Patch[string] `json:"banner" rule:"optional,string"`
	Bio         Patch[string] `json:"bio" rule:"optional,max=500,string"`
	Status      Patch[string] `json:"status" rule:"optional,max=128,string"`
	// StatusSeconds is the time after which the status is removed, from a minute to 30 days. With null, the status stays. If
	// the field is absent, a new text stays, and an unchanged one keeps its time.
	StatusSeconds Patch[int] `json:"statusSeconds" rule:"optional,max=2592000,min=60,int"`
}

// Operations on profiles. A client may send one request for each user that it shows. The rate limits RatePerItem (REST
// and sockets) and RateBurst (only REST) allow for that.
var (
	// UserProfile returns the caller's own profile.
	UserProfile = Define[None, PublicUser](Operation{
		Name: "user.profile", Method: "GET", Path: "/api/users/profile", Home: KindEdge,
	})
	ProfileUpdate = Define[UpdateProfile, PublicUser](Operation{
		Name: "profile.update", Method: "PATCH", Path: "/api/users/profile", Home: KindUser, Key: KeyCaller,
	})
	UserGet = Define[GetUser, PublicUser](Operation{
		Name: "user.get", Method: "GET", Path: "/api/users/{id}", Rate: RatePerItem, Home: KindEdge,
	})

	UserMulti = Define[GetUsers, []PublicUser](Operation{
		Name: "user.multi", Method: "GET", Path: "/api/users/bulk/{userIds}", Rate: RateBurst, Home: KindEdge,
	})
	UserByName = Define[GetUserByName, PublicUser](Operation{
		Name: "user.byName", Method: "GET", Path: "/api/users/username/{name}", Home: KindEdge,
	})
	UserSearch = Define[SearchUsers, []PublicUser](Operation{
		Name: "user.search", Method: "GET", Path: "/api/users/search", Home: KindEdge,
	})
	UserList = Define[ListUsers, UserPage](Operation{
		Name: "user.list", Method: "GET", Path: "/api/users", Home: KindEdge, Permission: ActionReadUser,
	})
)

// Events.
var (
	EventUserProfileUpdated = DefineEvent[ProfileUpdated]("userProfileUpdated")
)

// ProfileUpdated reports that a user's profile has changed. The user's own devices get it, and so do their friends and the
// members of their communities and DMs.
type ProfileUpdated struct {
	UserID      UserID  `json:"userId"`
	Username    string  `json:"username"`
	DisplayName *string `json:"displayName"`
	AvatarID    *FileID `json:"avatarUrl"` // a file ID, not a URL
	BannerID    *FileID `json:"bannerUrl"` // a file ID, not a URL
	Bio         *string `json:"bio"`
	Status      *string `json:"status"` // the text in the profile, not the availability

	StatusExpiresAt *Instant `json:"statusExpiresAt,omitempty"` // absent: the status stays; its expiry causes another event
}
