package protocol

// GetDiscordID is the request of DiscordIDGet.
type GetDiscordID struct {
	Kind string `path:"kind" json:"kind" rule:"enum=user;community;category;channel;role;message;thread;webhook"`
	ID   AnyID  `path:"id" json:"id" rule:"pathUUID"` // for a thread, of its first message
}

// DiscordID is a snowflake in decimal digits.
type DiscordID struct {
	ID string `json:"id"`
}

// DiscordIDGet returns the ID that a user, channel, message or the like has in the Discord API. The caller needs the permission to
// read the thing itself. A bot's application has the ID of its user.
var DiscordIDGet = Define[GetDiscordID, DiscordID](Operation{
	Name: "discordId.get", Method: "GET", Path: "/api/discord-ids/{kind}/{id}", Home: KindEdge,
})
