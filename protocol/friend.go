package protocol

// States of a friendship. Existing clients also know BLOCKED, which the server never sends, because it keeps blocks
// (BlockUser) apart from friendships.
const (
	FriendPending  = "PENDING"
	FriendAccepted = "ACCEPTED"
)

// Friendship is a friendship or a request for one. UserAID sent the request to UserBID.
type Friendship struct {
	ID        FriendshipID `json:"id"`
	UserAID   UserID       `json:"userAId"`
	UserBID   UserID       `json:"userBId"`
	CreatedAt Instant      `json:"createdAt"`
	Status    string       `json:"status" enum:"PENDING,ACCEPTED,BLOCKED"`
}

// Friend is a friend of the caller.
type Friend struct {
	PublicUser
	FriendshipID FriendshipID `json:"friendshipId"`
}

// FriendRequest is an unanswered friend request with both users.
type FriendRequest struct {
	Friendship
	UserA PublicUser `json:"userA"`
	UserB PublicUser `json:"userB"`
}

// FriendRequests contains the unanswered requests of the caller.
type FriendRequests struct {
	Sent     []FriendRequest `json:"sent"`
	Received []FriendRequest `json:"received"`
}

// FriendStatus is the relation between the caller and another user. All fields are null when there is none.
type FriendStatus struct {
	Status       *string       `json:"status" enum:"PENDING,ACCEPTED,BLOCKED"`
	FriendshipID *FriendshipID `json:"friendshipId"`
	Direction    *string       `json:"direction" enum:"sent,received"` // of a request, seen from the caller
}

// Success is the answer {"success":true}.
type Success struct {
	Success bool `json:"success"`
}

// Requests about friendships.
type (
	// GetFriendStatus returns whether the caller and another user are friends or have an open request.
	GetFriendStatus struct {
		UserID UserID `path:"userId" json:"userId" rule:"pathUUID"`
	}
	// RequestFriend sends a friend request to another user.
	RequestFriend struct {
		UserID UserID `path:"userId" json:"userId" rule:"pathUUID"`

		ID FriendshipID `json:"-" cbor:"id"` // chosen by the edge, the same for every retry
	}
	// AcceptFriend accepts a friend request that the caller received.
	AcceptFriend struct {
		ID FriendshipID `path:"id" json:"id" rule:"pathUUID"` // of the friendship, not of the user
	}

	// The next three requests have the same field as AcceptFriend.

	// DeclineFriend declines a friend request that the caller received.
	DeclineFriend AcceptFriend
	// CancelFriend withdraws a friend request that the caller sent.
	CancelFriend AcceptFriend
	// RemoveFriend ends a friendship of the caller.
	RemoveFriend AcceptFriend
)

// FriendshipUpdated reports that a friendship or friend request has begun, changed or ended. Both users get it, each with the other's
// ID.
type FriendshipUpdated struct {
	UserID       UserID       `json:"userId"` // the other user
	FriendshipID FriendshipID `json:"friendshipId"`
	Status       *string      `json:"status" enum:"PENDING,ACCEPTED"` // null: the friendship or the request has ended
	Direction    *string      `json:"direction" enum:"sent,received"` // of a request, seen from the user who gets the event
}

// MaxFriends is the largest number of friends, requests or blocked users in one reply.
const MaxFriends = 5000

// Operations on friendships.
var (
	// FriendList returns the caller's friends, ordered by username.
	FriendList = Define[None, []Friend](Operation{
		Name: "friend.list", Method: "GET", Path: "/api/friends", Home: KindEdge,
	})
	// FriendRequestList returns the unanswered friend requests from and to the caller, newest first.
	FriendRequestList = Define[None, FriendRequests](Operation{
		Name: "friend.requests", Method: "GET", Path: "/api/friends/requests", Home: KindEdge,
	})
	FriendStatusGet = Define[GetFriendStatus, FriendStatus](Operation{
		Name: "friend.status", Method: "GET", Path: "/api/friends/status/{userId}", Home: KindEdge,
	})
	FriendAsk = Define[RequestFriend, Friendship](Operation{
		Name: "friend.request", Method: "POST", Path: "/api/friends/request/{userId}", Home: KindUser, Key: KeyCaller,
	})
	FriendAccept = Define[AcceptFriend, Friendship](Operation{
		Name: "friend.accept", Method: "POST", Path: "/api/friends/accept/{id}", Home: KindUser, Key: KeyCaller,
	})
	FriendDecline = Define[DeclineFriend, Success](Operation{
		Name: "friend.decline", Method: "DELETE", Path: "/api/friends/decline/{id}", Home: KindUser, Key: KeyCaller,
	})
	FriendCancel = Define[CancelFriend, Success](Operation{
		Name: "friend.cancel", Method: "DELETE", Path: "/api/friends/cancel/{id}", Home: KindUser, Key: KeyCaller,
	})
	FriendRemove = Define[RemoveFriend, Success](Operation{
		Name: "friend.remove", Method: "DELETE", Path: "/api/friends/{id}", Home: KindUser, Key: KeyCaller,
	})
)

// Events.
var (
	EventFriendshipUpdated = DefineEvent[FriendshipUpdated]("friendshipUpdated")
)
