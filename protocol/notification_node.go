package protocol

// OverrideGrant means that the caller may read the channel. The edge then reads or changes the level in Postgres.
type OverrideGrant struct {
	Channel ChannelID `json:"c"`
}

// ChannelLevelChanged informs a user actor that the user's notification level of a channel was
// stored. The actor reads the level from Postgres and publishes notificationLevelUpdated.
type ChannelLevelChanged struct {
	Channel ChannelID `json:"c"`
}

// AddedNotifications carries the newNotification events of one message to the relay of a node. The payloads of these
// events differ only in their first two fields, notificationId and type. So Items has these two for each user, and Tail
// has the remaining fields once:
//
//	{"notificationId":"…","type":"USER_MENTION","messageId":"…", … ,"read":false}
//	└──────────── from an item ────────────────┘└──────────── Tail ─────────────┘
type AddedNotifications struct {
	Tail  []byte              `json:"t"` // the JSON of the payloads after id and type
	Items []AddedNotification `json:"i"`
}

// AddedNotification is the part of a newNotification event that belongs to one user.
type AddedNotification struct {
	User UserID `json:"u"`
	ID   AnyID  `json:"n"` // of the notification
	Type string `json:"t"` // a type of notification, such as NoticeUserMention
}

// Payload returns the payload for Items[i].
func (n *AddedNotifications) Payload(i int) []byte {
	item := &n.Items[i]
	const headSize = 96 // enough for the id and the type
	b := make([]byte, 0, headSize+len(n.Tail))
	b = append(b, `{"notificationId":"`...)
	b = item.ID.append(b)
	b = append(b, `","type":"`...)
	b = append(b, item.Type...) // a constant that needs no escapes
	b = append(b, `",`...)
	return append(b, n.Tail...)
}

// NotificationsWithdrawn informs the relay of a node that notifications were read or deleted. The devices
// of their users receive notificationRead.
type NotificationsWithdrawn struct {
	Items []WithdrawnNotification `json:"i"`
}

// WithdrawnNotification identifies a notification and its user.
type WithdrawnNotification struct {
	ID   AnyID  `json:"n"` // of the notification
	User UserID `json:"u"`
}

// ConfirmNotices asks a node to confirm that the notification events sent before it have arrived. The node sends the
// message back. That is proof enough, because messages between two nodes keep their order.
//
// The sender of a batch of notification events waits for these confirmations before it finishes the batch.
// Otherwise the next batch, sent by another node, could arrive first.
type ConfirmNotices struct{}

// AskOnlineMembers asks a community which of its members are online. The answer is *OnlineMembers.
type AskOnlineMembers struct {
	Users []UserID `json:"u"` // only ask about these; nil: about all members
}

// OnlineMembers lists members of a community who are online.
type OnlineMembers struct {
	Users       []UserID         `json:"u"`
	Unavailable []MemberPresence `json:"v,omitempty"` // those of Users who are idle or don't want to be disturbed
	Members     int              `json:"n,omitempty"` // online or not
}

// OnlyMentionsNotify informs a channel that no user has LevelAll there. This saves work: for the next 30 seconds, only
// the channel's thread replies and messages with a mention are checked for users to notify.
type OnlyMentionsNotify struct{}

// AllMessagesMayNotify reverts OnlyMentionsNotify, because a user may have LevelAll now. A community that receives it
// passes it on to its channels. Its members get it too when its default level begins to notify them.
type AllMessagesMayNotify struct {
	IsPassedOn bool `json:"p,omitempty"`
}

// NeedsNoStart implements ForRunningActor.
func (m *AllMessagesMayNotify) NeedsNoStart() bool { return m.IsPassedOn }
