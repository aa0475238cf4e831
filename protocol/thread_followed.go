package protocol

// FollowedThread is a thread or post to which the caller has subscribed.
type FollowedThread struct {
	ID        MessageID `json:"id"` // of its first message
	ChannelID ChannelID `json:"channelId"`
	Title     string    `json:"title"` // its name, or else the start of its first message; may be empty
}

// ThreadFollowed returns up to 50 channel threads that the caller follows, the latest first. It lists those that were active or
// followed in the last 7 days, among the caller's newest 500 subscriptions.
var ThreadFollowed = Define[None, []FollowedThread](Operation{
	Name: "thread.followed", Method: "GET", Path: "/api/followed-threads", Home: KindEdge, PeopleOnly: true,
})

// ThreadSubscription says whether a user is subscribed to a thread.
type ThreadSubscription struct {
	ParentMessageID MessageID `json:"parentMessageId"`
	IsSubscribed    bool      `json:"isSubscribed"`
}

// EventThreadSubscriptionUpdated reports that the user has subscribed to a thread, or unsubscribed. The user's own devices get it
// after ThreadSubscribe and ThreadUnsubscribe.
var EventThreadSubscriptionUpdated = DefineEvent[ThreadSubscription]("threadSubscriptionUpdated")
