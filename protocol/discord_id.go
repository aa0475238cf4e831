package protocol

// GetDiscordID returns the ID that something has in the Discord API. A bot's application has the ID of its user.
type GetDiscordID struct {
	Kind string `path:"kind" json:"kind" rule:"enum=user;community;category;channel;role;message;thread;webhook"`
	ID   AnyID  `path:"id" json:"id" rule:"pathUUID"` // for a thread, of its first message
}

// DiscordID is a snowflake in decimal digits.
type DiscordID struct {
	ID string `json:"id"`
}

// DiscordIDGet needs the permission to read the thing itself.
var DiscordIDGet = Define[GetDiscordID, DiscordID](Operation{
	Name: "discordId.get", Method: "GET", Path: "/api/discord-ids/{kind}/{id}", Home: KindEdge,
})
