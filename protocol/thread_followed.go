package protocol

// FollowedThread is a thread or post to which the caller has subscribed.
type FollowedThread struct {
	ID        MessageID `json:"id"` // of its first message
	ChannelID ChannelID `json:"channelId"`
	Title     string    `json:"title"` // its name, or else the start of its first message; may be empty
}

// ThreadFollowed returns up to 50 followed threads in channels that were active or followed in the last 7 days, the
// latest first. It looks at the caller's newest 500 subscriptions.
var ThreadFollowed = Define[None, []FollowedThread](Operation{
	Name: "thread.followed", Method: "GET", Path: "/api/followed-threads", Home: KindEdge, PeopleOnly: true,
})

// ThreadSubscription is the payload of threadSubscriptionUpdated.
type ThreadSubscription struct {
	ParentMessageID MessageID `json:"parentMessageId"`
	IsSubscribed    bool      `json:"isSubscribed"`
}

// EventThreadSubscriptionUpdated goes to a user's own devices after ThreadSubscribe and ThreadUnsubscribe.
var EventThreadSubscriptionUpdated = DefineEvent[ThreadSubscription]("threadSubscriptionUpdated")
