package protocol

// Values of PublicUser.Role. A user with the role OWNER is an instance owner, who has every
// permission except in the direct messages of others.
const (
	RoleOwner = "OWNER"
	RoleUser  = "USER"
)

// PublicUser is a user as other users see them.
type PublicUser struct {
	ID          UserID   `json:"id"`
	Username    string   `json:"username"`
	Role        string   `json:"role" enum:"OWNER,USER"` // OWNER: an instance owner
	AvatarID    *FileID  `json:"avatarUrl"`              // a file ID
	BannerID    *FileID  `json:"bannerUrl"`              // a file ID
	LastSeen    *Instant `json:"lastSeen"`               // null: the user has never connected
	DisplayName *string  `json:"displayName"`
	Bio         *string  `json:"bio"`
	Status      *string  `json:"status"` // a text that the user has set

	StatusExpiresAt *Instant `json:"statusExpiresAt,omitempty"` // absent: the status stays

	Placeholder bool `json:"placeholder,omitempty"` // the author of imported messages, who has no account yet
	Bot         bool `json:"bot,omitempty"`
}

// AdminUser is a user as administrators see them.
type AdminUser struct {
	PublicUser
	Email             *string  `json:"email"`
	Verified          bool     `json:"verified"`
	CreatedAt         Instant  `json:"createdAt"`
	StatusUpdatedAt   *Instant `json:"statusUpdatedAt"`
	Banned            bool     `json:"banned"`
	BannedAt          *Instant `json:"bannedAt"`
	BannedByID        *UserID  `json:"bannedById"`
	StorageQuotaBytes int64    `json:"storageQuotaBytes"`
	StorageUsedBytes  int64    `json:"storageUsedBytes"`
	DeletingSince     *Instant `json:"deletingSince"` // the account is being deleted; null: it is not
	BanReason         *string  `json:"banReason,omitempty"`
	RestorableUntil   *Instant `json:"restorableUntil,omitempty"` // the end of the trash's period for what the ban has cleaned up
	FormerUsernames   []string `json:"formerUsernames,omitempty"` // of the last UsernameReservationDays, the newest first
	HasPassword       bool     `json:"hasPassword"`
	Linked            bool     `json:"linked"` // to a provider of single sign-on
}

// RegisterUser creates an account.
type RegisterUser struct {
	// Code is the code of an invite. It is optional while registration is open. It can also be the token of a ClaimLink: then the
	// person takes over a placeholder.
	Code string `json:"code" rule:"trim,optional,string"`
	// Username has ASCII letters, digits, underscores, hyphens and periods, but no period at the end or after another.
	// It is stored in lowercase.
	Username string  `json:"username" rule:"trim,username,max=32|Username must be at most 32 characters,min=2|Username must be at least 2 characters,string"`
	Password string  `json:"password" rule:"nfc,max=128|Password must be at most 128 characters,min=8|Password must be at least 8 characters,string"`
	Email    *string `json:"email" rule:"trim,optionalBlank,email"`

	ID UserID `json:"-" cbor:"id"` // chosen by the edge, the same for every retry
	// Hash is the argon2id hash of Password. The edge computes it and empties Password, because hashing would block an
	// actor for too long.
	Hash string `json:"-" cbor:"hash"`
}

// ListAccounts returns a page of all accounts for administrators, the newest first.
type ListAccounts struct {
	Limit             *int   `query:"limit" json:"limit" rule:"optional,numeric,max=100,min=1,number,whole"`
	ContinuationToken string `query:"continuationToken" json:"continuationToken"`
	Banned            string `query:"banned" json:"banned" rule:"optional,enum=true;false"`
	Role              string `query:"role" json:"role" rule:"optional,enum=OWNER;USER"`
	Search            string `query:"search" json:"search"`
}

// AccountPage contains accounts.
type AccountPage struct {
	Users             []AdminUser `json:"users"`
	ContinuationToken *UserID     `json:"continuationToken,omitempty"` // for the next page; absent on the last one
}

// GetAccount returns one account for administrators.
type GetAccount struct {
	ID UserID `path:"id" json:"id" rule:"pathUUID"`
}

// SetUserRole makes a user an instance owner, or an ordinary user again.
type SetUserRole struct {
	ID   UserID `path:"id" json:"id" rule:"pathUUID"`
	Role string `json:"role" rule:"enum=OWNER;USER"`
}

// DeleteUser deletes the account of another user.
type DeleteUser GetAccount

// EraseUser deletes another user's account with all its messages and their files. Others' replies stay. Only instance owners can do
// this. Without a fresh login, the account goes to the trash, and its messages stay until it is purged. The account's logins end at
// once. A job then deletes at least about 100,000 messages an hour, and the account at the end. Until then administrators see
// `deletingSince`.
type EraseUser GetAccount

// SetPassword sets the password of another account and ends its logins. It creates and uses a reset link, so the rules of
// MakeResetLink apply, and the user learns of it in the same way.
type SetPassword struct {
	ID       UserID `path:"id" json:"id" rule:"pathUUID"`
	Password string `json:"password" rule:"nfc,max=128,min=8,string"`
}

// Operations on accounts.
var (
	UserRegister = Define[RegisterUser, PublicUser](Operation{
		Name: "user.register", Method: "POST", Path: "/api/users", Public: true, Rate: RateRegister,
		Home: KindInstance, Key: KeySingleton,
	})
	UserAdminList = Define[ListAccounts, AccountPage](Operation{
		Name: "user.adminList", Method: "GET", Path: "/api/users/admin/list", Home: KindEdge, Permission: ActionReadUser,
	})
	UserAdminGet = Define[GetAccount, AdminUser](Operation{
		Name: "user.adminGet", Method: "GET", Path: "/api/users/admin/{id}", Home: KindEdge, Permission: ActionReadUser,
	})
	UserDelete = Define[DeleteUser, Success](Operation{
		Name: "user.delete", Method: "DELETE", Path: "/api/users/admin/{id}",
		Home: KindInstance, Key: KeySingleton, Permission: ActionDeleteUser,
		Audit: Logged(),
	})
	UserErase = Define[EraseUser, Success](Operation{
		Name: "user.erase", Method: "POST", Path: "/api/users/admin/{id}/erase", Status: 202,
		Home: KindInstance, Key: KeySingleton, Permission: ActionDeleteUser,
		Audit: Logged(),
	})
	UserRole = Define[SetUserRole, AdminUser](Operation{
		Name: "user.role", Method: "PATCH", Path: "/api/users/admin/{id}/role",
		Home: KindInstance, Key: KeySingleton, Permission: ActionUpdateUser,
		Audit: LoggedChange(AuditUser), HandsOver: HandsOverAccount,
	})
	AccountSetPassword = Define[SetPassword, AdminUser](Operation{
		Name: "account.setPassword", Method: "PATCH", Path: "/api/users/admin/{id}/password", Rate: RatePassword,
		Home: KindEdge, Permission: ActionUpdateUser,
		Audit: Logged(), HandsOver: HandsOverAccount,
	})
	UserBan = Define[SetUserBan, AdminUser](Operation{
		Name: "user.ban", Method: "PATCH", Path: "/api/users/admin/{id}/ban",
		Home: KindInstance, Key: KeySingleton, Permission: ActionBanUser,
		Audit: LoggedChange(AuditUser, "deleteMessageSeconds", "restore"), HandsOver: HandsOverPermissions,
	})
)

// Events.
var (
	// EventUserOnline reports that a user has come online, or that their availability has changed. Friends and the members of the
	// user's DMs and communities get it, except in very large communities.
	EventUserOnline = DefineEvent[UserPresence]("userOnline")
	// EventUserOffline reports that a user has gone offline or become invisible. Friends and the members of the user's DMs and
	// communities get it, except in very large communities.
	EventUserOffline = DefineEvent[UserPresence]("userOffline")
)

// UserPresence names the user who has come online or gone offline.
type UserPresence struct {
	UserID      UserID  `json:"userId"`
	Username    string  `json:"username"`
	DisplayName *string `json:"displayName"`
	AvatarID    *FileID `json:"avatarUrl"` // a file ID

	Availability Availability `json:"availability,omitempty" enum:"idle,dnd"` // userOnline is repeated when it changes
}
