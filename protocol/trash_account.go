package protocol

// ListTrashedAccounts lists the accounts that staff have deleted. An item's name is the username.
type ListTrashedAccounts ListTrashedCommunities

// RestoreUser restores a deleted account, with the bots that were deleted with it. Large or many accounts finish after the reply.
type RestoreUser struct {
	ID UserID `path:"id" json:"id" rule:"pathUUID"`
	// SameDeleter also restores all other accounts that the same admin has deleted.
	SameDeleter *bool `json:"sameDeleter" rule:"optional,bool"`
}

// PurgeUser deletes an account in the trash permanently, with its bots.
type PurgeUser struct {
	ID UserID `path:"id" json:"id" rule:"pathUUID"`
	// EraseMessages is implied if the account was deleted with EraseUser.
	EraseMessages *bool `json:"eraseMessages" rule:"optional,bool"`
}

// EventUserRestored reports that a deleted account is back. The members of its communities and DMs get it.
var EventUserRestored = DefineEvent[UserDeleted]("userRestored")

// Operations on deleted accounts.
var (
	TrashAccounts = Define[ListTrashedAccounts, TrashPage](Operation{
		Name: "trash.accounts", Method: "GET", Path: "/api/trash/accounts",
		Home: KindEdge, Permission: ActionDeleteUser, OwnersOnly: true,
	})
	UserRestore = Define[RestoreUser, Success](Operation{
		Name: "user.restore", Method: "POST", Path: "/api/trash/accounts/{id}/restore", Status: 200,
		Home: KindInstance, Key: KeySingleton, Permission: ActionDeleteUser, OwnersOnly: true,
		Audit: Logged("sameDeleter"), HandsOver: HandsOverPermissions,
	})
	UserPurge = Define[PurgeUser, Success](Operation{
		Name: "user.purge", Method: "POST", Path: "/api/trash/accounts/{id}/purge", Status: 202,
		Home: KindInstance, Key: KeySingleton, Permission: ActionDeleteUser, OwnersOnly: true, Reauth: true,
		Audit: Logged("eraseMessages"),
	})
)
