package protocol

// BlockUser blocks another user. The two users can then no longer send each other friend requests or
// direct messages. In a group of three or more members the block has no effect.
type BlockUser struct {
	UserID UserID `path:"userId" json:"userId" rule:"pathUUID"`
}

// UnblockUser ends a block.
type UnblockUser BlockUser

// GetBlocked returns whether the caller blocks a user.
type GetBlocked BlockUser

// Blocked answers GetBlocked.
type Blocked struct {
	Blocked bool `json:"blocked"`
}

// BlockUpdated is the payload of the event blockUpdated. It says whether the receiver now blocks the user UserID.
type BlockUpdated struct {
	UserID  UserID `json:"userId"`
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
