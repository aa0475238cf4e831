package protocol

import "slices"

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
	Role        string   `json:"role" enum:"OWNER,USER"`
	AvatarID    *FileID  `json:"avatarUrl"`
	BannerID    *FileID  `json:"bannerUrl"`
	LastSeen    *Instant `json:"lastSeen"` // null: the user has never connected
	DisplayName *string  `json:"displayName"`
	Bio         *string  `json:"bio"`
	Status      *string  `json:"status"`
	Placeholder bool     `json:"placeholder,omitempty"` // the author of imported messages, who has no account yet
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
}

// RegisterUser creates an account.
type RegisterUser struct {
	// Code is the code of an invite, and is optional while registration is open. It can also be the token of a ClaimLink:
	// then the person takes over a placeholder.
	Code     string  `json:"code" rule:"trim,optional,string"`
	Username string  `json:"username" rule:"trim,pattern=^[a-zA-Z0-9_-]+$|Username can only contain letters\\, numbers\\, underscores\\, and hyphens,max=32|Username must be at most 32 characters,min=2|Username must be at least 2 characters,string"`
	Password string  `json:"password" rule:"nfc,max=128|Password must be at most 128 characters,min=8|Password must be at least 8 characters,string"`
	Email    *string `json:"email" rule:"trim,optionalBlank,email"`

	ID UserID `json:"-" cbor:"id"` // chosen by the edge, the same for every retry
	// Hash is the argon2id hash of Password. The edge computes it and empties Password, because hashing would block an
	// actor for too long.
	Hash string `json:"-" cbor:"hash"`
}

// SetUserBan bans an account from the instance, or ends the ban.
type SetUserBan struct {
	ID     UserID `path:"id" json:"id" rule:"pathUUID"`
	Banned bool   `json:"banned" rule:"bool"`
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

// EraseUser deletes the account of another user together with its messages. Only instance owners can do this.
type EraseUser GetAccount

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
	})
	UserErase = Define[EraseUser, Success](Operation{
		Name: "user.erase", Method: "POST", Path: "/api/users/admin/{id}/erase", Status: 202,
		Home: KindInstance, Key: KeySingleton, Permission: ActionDeleteUser,
	})
	UserRole = Define[SetUserRole, AdminUser](Operation{
		Name: "user.role", Method: "PATCH", Path: "/api/users/admin/{id}/role",
		Home: KindInstance, Key: KeySingleton, Permission: ActionUpdateUser,
	})
	UserBan = Define[SetUserBan, AdminUser](Operation{
		Name: "user.ban", Method: "PATCH", Path: "/api/users/admin/{id}/ban",
		Home: KindInstance, Key: KeySingleton, Permission: ActionBanUser,
	})
)

// Events.
var (
	EventUserOnline  = DefineEvent[UserPresence]("userOnline")
	EventUserOffline = DefineEvent[UserPresence]("userOffline")
)

// Connect registers a socket with its user's actor. The answer is *Connected.
type Connect struct {
	Conn    ConnID    `json:"c"`
	Node    string    `json:"n"` // the node with the socket
	Session SessionID `json:"s"` // the login that the socket was opened with
	Idle    bool      `json:"i"` // the user is away from the screen
	// Parked means that the client has disconnected, but may come back and resume this socket. The socket still
	// receives events, but does not make the user online.
	Parked bool `json:"p"`
}

// Connected lists the topics that a socket must join. The list can change while the socket is joining them, for example
// when somebody creates a channel. If the socket's node cannot rule out such a change, it asks again with SyncTopics.
// If that answer has another Version or Checksum, the socket joins the new topics.
type Connected struct {
	User     PublicUser `json:"u"`
	Topics   []Topic    `json:"t"`
	Version  int64      `json:"v"` // rises when the user actor learns that the topics may have changed
	Checksum int64      `json:"r"` // a hash of Topics that does not depend on their order
	// IsCurrent is true in every answer with Topics. Only nodes of release 1fa4d355 read it: without it, they ask twice.
	IsCurrent bool `json:"x,omitempty"`
}

// SyncTopics asks a user actor for the present topics of a socket. The answer is *Connected.
type SyncTopics struct {
	Conn ConnID `json:"c"`
}

// Disconnect notifies a user actor that a socket is closed.
type Disconnect struct {
	Conn           ConnID `json:"c"`
	ClosedByClient bool   `json:"l,omitempty"` // the client will not resume the socket; false: the connection broke
}

// Heartbeat repeats Connect at regular intervals, so that a user actor that was loaded again knows the user's sockets.
type Heartbeat struct {
	Connect
}

// Logins selects logins of a user. If both fields are zero, it selects all.
type Logins struct {
	Only   []SessionID `json:"o,omitempty"` // selects only these logins; if it is set, Except is ignored
	Except SessionID   `json:"b,omitzero"`  // selects all logins except this one
}

// Has reports whether a login is selected.
func (l Logins) Has(session SessionID) bool {
	if len(l.Only) > 0 {
		return slices.Contains(l.Only, session)
	}
	return l.Except.IsZero() || session != l.Except
}

// EndSessions asks a user actor to close the sockets that were opened with certain logins. The
// answer is *Done when the relays have been notified.
type EndSessions struct {
	Logins
	Reason      string `json:"r"`           // shown to the clients
	HasNewLogin bool   `json:"n,omitempty"` // the user reconnects at once with a new login, and so stays online
}

// UserPresence is the payload of userOnline and userOffline.
type UserPresence struct {
	UserID      UserID  `json:"userId"`
	Username    string  `json:"username"`
	DisplayName *string `json:"displayName"`
	AvatarID    *FileID `json:"avatarUrl"`
}

// MemberPresence notifies a community that a member is online or offline. The answer is *PresenceAnswer.
type MemberPresence struct {
	User   UserID `json:"u"`
	Online bool   `json:"o"`
}

// PresenceAnswer is a community's answer to MemberPresence and to AskOnlineCount.
type PresenceAnswer struct {
	Online        int  `json:"n"` // number of members who are online
	TooManyOnline bool `json:"q"` // so many members are online that the community publishes no userOnline and userOffline
	Changed       bool `json:"c"` // MemberPresence has changed the member's state, so the community's members need an event
}

// RepeatMemberPresence asks a user actor to send MemberPresence again, because the community has not received one for
// some time. This way the community learns that a user is offline even if the user's actor and sockets were lost when a
// node failed.
type RepeatMemberPresence struct {
	Community CommunityID `json:"c"`
}

// AuthorHasRead notifies a user actor that the user has written a message, and so has read the conversation up to it.
// The user's other devices receive readReceiptUpdated. If AuthorHasRead gets lost, these devices show old unread
// counts until they load the counts again.
type AuthorHasRead struct {
	In      Place     `json:"c"`
	Message MessageID `json:"m"` // the message that the user has written
	Seq     int64     `json:"s"`
	At      Instant   `json:"a"`
}
