package protocol

// RemoveMessage deletes a message of another user and records that in the moderation log.
type RemoveMessage struct {
	MessageID MessageID `path:"messageId" json:"messageId" rule:"pathUUID"`
	Reason    *string   `json:"reason" rule:"optional,string"`
}

// MessageDeleteByModerator works even on messages of users with a higher role.
var MessageDeleteByModerator = Define[RemoveMessage, Moderated](Operation{
	Name: "message.remove", Method: "DELETE", Path: "/api/moderation/message/{messageId}",
	Home: KindChannel, Key: "messageId", Locate: LocateMessage, Permission: ActionDeleteAnyMessage,
})
