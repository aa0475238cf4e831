package protocol

// MaxListedFollowers is the largest number of followers in the answer to ListFollowers.
const MaxListedFollowers = 1000

// Follower is a user who is subscribed to a thread.
type Follower struct {
	UserID UserID  `json:"userId"`
	Since  Instant `json:"since"`
}

// Requests about the followers of a thread in a channel. They are for the author of its first message, the member who
// named it, and members with MANAGE_THREADS. Bots may also list the followers of other threads.
type (
	// ListFollowers returns the followers who can read the thread, the earliest first.
	ListFollowers GetThread
	// AddFollower subscribes a member who can read the thread. It succeeds if the member is subscribed already.
	AddFollower struct {
		ParentMessageID MessageID `path:"parentMessageId" json:"parentMessageId" rule:"pathUUID"`
		UserID          UserID    `path:"userId" json:"userId" rule:"pathUUID"`
	}
	// RemoveFollower ends a user's subscription. It succeeds if there is none.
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
