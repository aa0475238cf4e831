package protocol

// Limits of direct message groups.
const (
	MaxGroupMembers = 50
	MaxGroups       = 1000 // per user
)

// CreateDirect creates a DM or group DM with other users. If UserIDs names one other user and IsGroup is not true, it returns the
// existing DM of the two users, if they have one. With several other users, it always creates a group DM.
//
// The rule "name" removes invisible characters and extra spaces. The rule "atMost" limits the length of a string, and
// "arrayMax" that of a list.
type CreateDirect struct {
	UserIDs []UserID `json:"userIds" rule:"arrayMax=50,eachUUID,array"`
	Name    *string  `json:"name" rule:"optional,name,atMost=100,string"`
	IsGroup *bool    `json:"isGroup" rule:"optional,bool"`

	ID GroupID `json:"-" cbor:"id"` // chosen by the edge, the same for every retry
}

// GetDirect returns one DM or group DM.
type GetDirect struct {
	ID GroupID `path:"id" json:"id" rule:"pathUUID"`
}

// GetDirectMessages returns a page of the messages of a DM or group DM, newest first. ListGroupMessages does the same under another
// path.
type GetDirectMessages struct {
	ID                GroupID `path:"id" json:"id" rule:"pathUUID"`
	Limit             int     `query:"limit" json:"limit" rule:"queryInt=50"`      // at most MaxPage
	ContinuationToken string  `query:"continuationToken" json:"continuationToken"` // from the previous page
	Direction         string  `query:"direction" json:"direction"`                 // "newer"; any other value means older
}

// UpdateDirect changes the name and icon of a group DM. Only a conversation that was created as a group (DirectGroup.IsGroup) can have
// them.
type UpdateDirect struct {
	ID     GroupID       `path:"id" json:"id" rule:"pathUUID"`
	Name   Patch[string] `json:"name" rule:"optional,name,atMost=100,string"`
	Avatar Patch[string] `json:"avatar" rule:"optional,string"` // ID of a file that the caller has uploaded as GROUP_AVATAR
}

// AddDirectMembers adds users to a group DM of the caller, and posts a message that says so. A group has at most MaxGroupMembers
// members.
type AddDirectMembers struct {
	ID      GroupID  `path:"id" json:"id" rule:"pathUUID"`
	UserIDs []UserID `json:"userIds" rule:"arrayMax=50,eachUUID,array"`
}

// LeaveDirect removes the caller from a DM or group DM. In a group DM, it posts a message that says so.
type LeaveDirect GetDirect

// CloseDirect hides a DM from the caller's list until someone writes there. The caller stays a member, and DirectList still returns
// the DM: clients hide those in Start.ClosedDirectMessages.
type CloseDirect GetDirect

// ReopenDirect shows a closed DM in the caller's list again.
type ReopenDirect GetDirect

// DirectClosed reports that the user has closed or reopened a DM. The user's own devices get it. A message or reply reopens a DM
// without this event.
type DirectClosed struct {
	DirectMessageGroupID GroupID `json:"directMessageGroupId"`
	Closed               bool    `json:"closed"`
}

// ListGroupMessages returns a page of the messages of a DM or group DM, newest first.
type ListGroupMessages struct {
	GroupID           GroupID `path:"groupId" json:"groupId" rule:"pathUUID"`
	Limit             int     `query:"limit" json:"limit" rule:"queryInt=50"`      // at most MaxPage
	ContinuationToken string  `query:"continuationToken" json:"continuationToken"` // from the previous page
	Direction         string  `query:"direction" json:"direction"`                 // "newer"; any other value means older

	// With "people", the reply also has the users that the page shows. So it does with "unread", which is for opening a DM: with more
	// than MaxUnreadInPage unread messages, it returns the page around the last read one instead.
	Details string `query:"details" json:"details,omitempty" cbor:"-" rule:"optionalBlank,enum=people;unread"`
}

// DirectGroup is a DM or group DM as its members see it.
type DirectGroup struct {
	ID          GroupID            `json:"id"`
	Name        *string            `json:"name"`    // null: it has none
	Avatar      *FileID            `json:"avatar"`  // file ID of a group's icon
	IsGroup     bool               `json:"isGroup"` // false for a one-to-one conversation
	CreatedAt   Instant            `json:"createdAt"`
	Members     []DirectMember     `json:"members"`
	LastMessage *LastDirectMessage `json:"lastMessage"`
	// OtherUserDeleted is set in a one-to-one conversation if the account of the other user was deleted.
	OtherUserDeleted bool `json:"otherUserDeleted,omitempty"`
}

// DirectMember is a member of a group.
type DirectMember struct {
	ID       AnyID      `json:"id"` // of the membership
	GroupID  GroupID    `json:"groupId"`
	UserID   UserID     `json:"userId"`
	JoinedAt Instant    `json:"joinedAt"`
	User     DirectUser `json:"user"`
}

// DirectUser is the public profile of a group's member.
type DirectUser struct {
	ID          UserID  `json:"id"`
	Username    string  `json:"username"`
	DisplayName *string `json:"displayName"`
	AvatarID    *FileID `json:"avatarUrl"` // a file ID, not a URL
	Bot         bool    `json:"bot,omitempty"`
}

// LastDirectMessage is the newest message of a group.
type LastDirectMessage struct {
	ID                   MessageID `json:"id"`
	AuthorID             *UserID   `json:"authorId"`
	Spans                []Span    `json:"spans"`
	SentAt               Instant   `json:"sentAt"`
	DirectMessageGroupID *GroupID  `json:"directMessageGroupId,omitempty"` // only in lists of groups

	Call *CallSummary `json:"call,omitempty"` // only if the message stands for a call

	Extra *MessageExtra `json:"extra,omitempty"` // only if Spans describe it in English
}

// GroupMembers reports that the members, name or icon of a group DM have changed. Its members get it, and so does a user who has just
// left.
type GroupMembers struct {
	DirectMessageGroupID GroupID  `json:"directMessageGroupId"`
	UserIDs              []UserID `json:"userIds"` // all members; a receiver who is not among them has left
	Name                 *string  `json:"name"`
	Avatar               *FileID  `json:"avatar"` // file ID of the group's icon
}

// Operations on direct messages. Members of a group have every permission there, and others have none. So any
// Permission below, such as ActionDeleteMessage for leaving, only requires that the caller is a member.
var (
	// DirectSend sends a message to a DM or group DM.
	DirectSend = Define[SendMessage, Message](Operation{
		Name: "dm.send", Method: "POST", Path: "/api/messages/dm", Event: "sendDirectMessage", AckHasReply: true,
		EventGroup: MessageEvents, // the Socket.IO events that share a rate limit with this one

		Home: KindDM, Key: "directMessageGroupId", Permission: ActionCreateMessage,
	})
	DirectHistory = DefineGranted[ListGroupMessages, PageGrant, MessagePage](Operation{
		Name: "message.listGroup", Method: "GET", Path: "/api/messages/group/{groupId}", Rate: RateBurst,
		Home: KindDM, Key: "groupId", Permission: ActionReadMessage,
	})
	// DirectList returns the caller's DMs and group DMs, the most recently active first. It includes closed ones.
	DirectList = Define[None, []DirectGroup](Operation{
		Name: "dm.list", Method: "GET", Path: "/api/direct-messages", Rate: RateBurst, Home: KindEdge,
	})
	DirectCreate = DefineGranted[CreateDirect, DirectGrant, DirectGroup](Operation{
		Name: "dm.create", Method: "POST", Path: "/api/direct-messages", Home: KindUser, Key: KeyCaller,
	})
	DirectGet = DefineGranted[GetDirect, DirectGrant, DirectGroup](Operation{
		Name: "dm.get", Method: "GET", Path: "/api/direct-messages/{id}",
		Home: KindDM, Key: "id", Permission: ActionReadMessage,
	})
	DirectMessages = DefineGranted[GetDirectMessages, PageGrant, MessagePage](Operation{
		Name: "dm.messages", Method: "GET", Path: "/api/direct-messages/{id}/messages",
		Home: KindDM, Key: "id", Permission: ActionReadMessage,
	})
	DirectUpdate = DefineGranted[UpdateDirect, DirectGrant, DirectGroup](Operation{
		Name: "dm.update", Method: "PATCH", Path: "/api/direct-messages/{id}",
		Home: KindDM, Key: "id", Permission: ActionCreateMessage,
	})
	DirectAdd = DefineGranted[AddDirectMembers, DirectGrant, DirectGroup](Operation{
		Name: "dm.addMembers", Method: "POST", Path: "/api/direct-messages/{id}/members",
		Home: KindDM, Key: "id", Permission: ActionCreateMessage, PeopleOnly: true,
	})
	DirectLeave = Define[LeaveDirect, None](Operation{
		Name: "dm.leave", Method: "DELETE", Path: "/api/direct-messages/{id}/members/me", Status: 204,
		Home: KindDM, Key: "id", Permission: ActionDeleteMessage,
	})
	DirectClose = Define[CloseDirect, None](Operation{
		Name: "dm.close", Method: "PUT", Path: "/api/direct-messages/{id}/closed", Status: 204, Home: KindUser, Key: KeyCaller,
	})
	DirectReopen = Define[ReopenDirect, None](Operation{
		Name: "dm.reopen", Method: "DELETE", Path: "/api/direct-messages/{id}/closed", Status: 204, Home: KindUser, Key: KeyCaller,
	})
)

// Events.
var (
	EventDMGroupUpdated  = DefineEvent[GroupMembers]("dmGroupUpdated")
	EventDMClosedUpdated = DefineEvent[DirectClosed]("dmClosedUpdated")
)
