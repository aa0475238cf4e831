package protocol

// MaxListedFollowers is the largest number of followers in the answer to ListFollowers.
const MaxListedFollowers = 1000

// Follower is a user who is subscribed to a thread.
type Follower struct {
	UserID UserID  `json:"userId"`
	Since  Instant `json:"since"`
}

// Requests about the followers of a thread in a channel.
type (
	// ListFollowers returns up to MaxListedFollowers followers who can read a thread, the earliest first. It is for bots, the author
	// of the thread's first message, the member who named it, and members with MANAGE_THREADS.
	ListFollowers GetThread
	// AddFollower subscribes a member to a thread that they can read. It succeeds if the member is subscribed already. It is for the
	// author of the thread's first message, the member who named it, and members with MANAGE_THREADS.
	AddFollower struct {
		ParentMessageID MessageID `path:"parentMessageId" json:"parentMessageId" rule:"pathUUID"`
		UserID          UserID    `path:"userId" json:"userId" rule:"pathUUID"`
	}
	// RemoveFollower ends a user's subscription to a thread. It succeeds if there is none. It is for the author of the thread's
	// first message, the member who named it, and members with MANAGE_THREADS.
	RemoveFollower AddFollower
)

// Operations on the followers of threads.
var (
	ThreadFollowers = DefineGranted[ListFollowers, TimedGrant, []Follower](Operation{
		Name: "thread.followers", Method: "GET", Path: "/api/threads/{parentMessageId}/followers",
		Home: KindChannel, Key: "parentMessageId", Locate: LocateMessage, Permission: ActionReadMessage,
	})
	ThreadAddFollower = DefineGranted[AddFollower, FollowerGrant, None](Operation{
		Name: "thread.addFollower", Method: "PUT", Path: "/api/threads/{parentMessageId}/followers/{userId}", Status: 204,
		Home: KindChannel, Key: "parentMessageId", Locate: LocateMessage, Permission: ActionReplyInThreads,
		Audit: Logged(),
	})
	ThreadRemoveFollower = Define[RemoveFollower, None](Operation{
		Name: "thread.removeFollower", Method: "DELETE", Path: "/api/threads/{parentMessageId}/followers/{userId}", Status: 204,
		Home: KindChannel, Key: "parentMessageId", Locate: LocateMessage, Permission: ActionReplyInThreads,
		Audit: Logged(),
	})
)
