package protocol

// ShowTyping shows the caller as typing in a conversation for about eight seconds. It is for callers without a socket.
type ShowTyping struct {
	ChannelID            *ChannelID `json:"channelId" rule:"optional,uuid"`
	DirectMessageGroupID *GroupID   `json:"directMessageGroupId" rule:"optional,uuid"`
}

// TypingShow publishes the event userTyping.
var TypingShow = Define[ShowTyping, None](Operation{
	Name: "typing.show", Method: "POST", Path: "/api/messages/typing", Status: 204,
	Home: KindChannel, Key: "channelId", Locate: LocatePlace, Permission: ActionCreateMessage,
})
