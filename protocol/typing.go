package protocol

// ShowTyping is the request of TypingShow.
type ShowTyping struct {
	ChannelID            *ChannelID `json:"channelId" rule:"optional,uuid"`
	DirectMessageGroupID *GroupID   `json:"directMessageGroupId" rule:"optional,uuid"`
}

// TypingShow shows the caller as typing in a channel or DM for about eight seconds. It is for callers without a socket, and causes
// the event userTyping.
var TypingShow = Define[ShowTyping, None](Operation{
	Name: "typing.show", Method: "POST", Path: "/api/messages/typing", Status: 204,
	Home: KindChannel, Key: "channelId", Locate: LocatePlace, Permission: ActionCreateMessage,
})
