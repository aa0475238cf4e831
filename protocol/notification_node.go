package protocol

import (
	"crypto/subtle"
	"time"
)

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
	// Age is set if the events are repeated after a crash. Clients that have connected since have counted them already.
	Age time.Duration `json:"a,omitempty"`

	RepliedUser *UserID `json:"r,omitempty"` // see Message.RepliedUser
}

// Users returns the user of each item.
func (n *AddedNotifications) Users() [][16]byte {
	users := make([][16]byte, len(n.Items))
	for i := range users {
		users[i] = n.Items[i].User
	}
	return users
}

// An alert is a notification without a row: that of an ordinary message for a member who follows the community's default level.
// Its ID is that of the message, mixed with the user's and with another UUID version.
const messageIDVersion, alertIDVersion = 0x70, 0x80

// AlertID returns the ID of a user's alert about a message.
func AlertID(message MessageID, user UserID) AnyID { return mixID(message, user, alertIDVersion) }

// IsAlertID reports whether a new notification is an alert. Imported notifications can have IDs of any version.
func IsAlertID(id AnyID) bool { return id[6]&0xf0 == alertIDVersion }

// AlertedMessage is the reverse of AlertID.
func AlertedMessage(id AnyID, user UserID) MessageID { return mixID(id, user, messageIDVersion) }

func mixID(id, user [16]byte, version byte) [16]byte {
	id[6] = id[6]&0x0f | version
	subtle.XORBytes(id[9:], id[9:], user[9:])
	return id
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
	const headSize = 112 // enough for what precedes the tail
	b := make([]byte, 0, headSize+len(n.Tail))
	b = append(b, `{"notificationId":"`...)
	b = item.ID.append(b)
	b = append(b, `","type":"`...)
	b = append(b, item.Type...) // a constant that needs no escapes
	b = append(b, `",`...)
	if IsAlertID(item.ID) {
		b = append(b, `"transient":true,`...)
	}
	b = appendIf(b, IsInlineReply(item.Type, item.User, n.RepliedUser), `"isReply":true,`)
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
	// With IsBounded, an answer about all members has at most MaxOnlineMembers users. Nodes of revision 9 ignore it.
	IsBounded bool `json:"b,omitempty"`
}

// OnlineMembers lists members of a community who are online.
type OnlineMembers struct {
	Users       []UserID         `json:"u"`
	Unavailable []MemberPresence `json:"v,omitempty"` // those of Users who are idle or don't want to be disturbed
	Members     int              `json:"n,omitempty"` // online or not
	LeftOut     int              `json:"l,omitempty"` // online, but not in Users; see IsBounded
}

// ListenersChanged says that plain messages may notify other users than before. A user actor passes it on to the user's
// communities, and a community to its channels. The answer is *Done.
type ListenersChanged struct {
	IsPassedOn bool `json:"p,omitempty"` // by a community
}

// NeedsNoStart implements ForRunningActor.
func (m *ListenersChanged) NeedsNoStart() bool { return m.IsPassedOn }
