package protocol

// BlockUser blocks another user. The two users can then no longer send each other friend requests or
// direct messages. In a group of three or more members the block has no effect.
type BlockUser struct {
	UserID UserID `path:"userId" json:"userId" rule:"pathUUID"`
}

// UnblockUser unblocks a user.
type UnblockUser BlockUser

// GetBlocked returns whether the caller blocks a user.
type GetBlocked BlockUser

// Blocked answers GetBlocked.
type Blocked struct {
	Blocked bool `json:"blocked"`
}

// BlockUpdated reports that the user has blocked or unblocked someone. Only the devices of the user who blocks get it.
type BlockUpdated struct {
	UserID  UserID `json:"userId"` // who was blocked or unblocked
	Blocked bool   `json:"blocked"`
}

// Operations on blocks.
var (
	BlockAdd = Define[BlockUser, Success](Operation{
		Name: "block.add", Method: "POST", Path: "/api/users/block/{userId}", Home: KindUser, Key: KeyCaller,
	})
	BlockRemove = Define[UnblockUser, Success](Operation{
		Name: "block.remove", Method: "DELETE", Path: "/api/users/block/{userId}", Home: KindUser, Key: KeyCaller,
	})
	// BlockList returns the users whom the caller blocks, ordered by username.
	BlockList = Define[None, []PublicUser](Operation{
		Name: "block.list", Method: "GET", Path: "/api/users/blocked", Home: KindEdge,
	})
	BlockGet = Define[GetBlocked, Blocked](Operation{
		Name: "block.get", Method: "GET", Path: "/api/users/blocked/{userId}", Home: KindEdge,
	})
)

// Events.
var (
	EventBlockUpdated = DefineEvent[BlockUpdated]("blockUpdated")
)
