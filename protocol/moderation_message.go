package protocol

// RemoveMessage deletes a message of another user and records that in the moderation log.
type RemoveMessage struct {
	MessageID   MessageID `path:"messageId" json:"messageId" rule:"pathUUID"`
	Reason      *string   `json:"reason" rule:"optional,string"`
	KeepReplies bool      `json:"keepReplies" rule:"optional,bool"` // otherwise the whole thread is deleted
}

// MessageDeleteByModerator deletes a message as a moderator, and records that in the moderation log. It works even on messages of
// users with a higher role, but not in DMs.
var MessageDeleteByModerator = Define[RemoveMessage, Moderated](Operation{
	Name: "message.remove", Method: "DELETE", Path: "/api/moderation/message/{messageId}",
	Home: KindChannel, Key: "messageId", Locate: LocateMessage, Permission: ActionDeleteAnyMessage,
	Audit: Logged(),
})

// RemoveMessages deletes up to 100 messages and thread replies of one channel as a moderator. It makes one entry in the moderation
// log. It skips those that do not exist there, and fails if none does. Other replies stay.
type RemoveMessages struct {
	ChannelID  ChannelID   `path:"channelId" json:"channelId" rule:"pathUUID"`
	MessageIDs []MessageID `json:"messageIds" rule:"arrayMax=100,arrayMin=1,eachUUID,array"`
	Reason     *string     `json:"reason" rule:"optional,string"`
}

// ClearReactions removes reactions from a message as a moderator. It removes all of them, or only those with Emoji, those of
// UserID, or both, and records that in the moderation log.
type ClearReactions struct {
	MessageID MessageID `path:"messageId" json:"messageId" rule:"pathUUID"`
	Emoji     *string   `json:"emoji" rule:"optional,nonempty,string"`
	UserID    *UserID   `json:"userId" rule:"optional,uuid"`
}

// Operations on several messages or reactions.
var (
	MessageDeleteMany = Define[RemoveMessages, Moderated](Operation{
		Name: "message.removeMany", Method: "POST", Path: "/api/moderation/delete-messages/{channelId}", Status: 200,
		Home: KindChannel, Key: "channelId", Permission: ActionDeleteAnyMessage,
		Audit: Logged(),
	})
	ReactionClear = Define[ClearReactions, Moderated](Operation{
		Name: "reaction.clear", Method: "POST", Path: "/api/moderation/remove-reactions/{messageId}", Status: 200,
		Home: KindChannel, Key: "messageId", Locate: LocateMessage, Permission: ActionDeleteAnyMessage,
		Audit: Logged("emoji", "userId"),
	})
)
