package protocol

// MaxBannedAtOnce is the largest number of users in BanUsers.
const MaxBannedAtOnce = 100

// SetUserBan bans an account from the server, or ends the ban.
type SetUserBan struct {
	ID     UserID `path:"id" json:"id" rule:"pathUUID"`
	Banned bool   `json:"banned" rule:"bool"`
	// Reason explains a ban. The user can see it.
	Reason *string `json:"reason,omitempty" rule:"optional,string"`
	// DeleteMessageSeconds makes a ban move the user's profile and sent friend requests to the trash. The same goes for their
	// messages in all communities and their unanswered direct messages from this many seconds before the ban, at most 7 days.
	DeleteMessageSeconds *int `json:"deleteMessageSeconds,omitempty" rule:"optional,max=604800,min=0,int"`
	// Restore makes the end of a ban restore what DeleteMessageSeconds has removed.
	Restore *bool `json:"restore,omitempty" rule:"optional,bool"`
}

// BanUsers bans up to MaxBannedAtOnce accounts from the server, like SetUserBan. It also closes the open reports and alerts about
// them in the server's queue.
type BanUsers struct {
	UserIDs              []UserID `json:"userIds" rule:"arrayMax=100,eachUUID,array"`
	Reason               *string  `json:"reason" rule:"optional,string"`
	DeleteMessageSeconds *int     `json:"deleteMessageSeconds" rule:"optional,max=604800,min=0,int"`
}

// BannedUsers is the reply to BanUsers.
type BannedUsers struct {
	UserIDs []UserID `json:"userIds"` // without those whom the caller can't ban, and those who don't exist
}

// Operations on server bans.
var (
	UserBanMany = Define[BanUsers, BannedUsers](Operation{
		Name: "user.banMany", Method: "POST", Path: "/api/users/admin/bans", Status: 200,
		Home: KindInstance, Key: KeySingleton, Permission: ActionBanUser,
		Audit: Logged("deleteMessageSeconds"),
	})
)
