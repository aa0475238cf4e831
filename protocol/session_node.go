package protocol

// AccountChanged asks a node to drop a user's account from its cache, because the user's role, bans or logins
// have changed. The answer is *Done.
type AccountChanged struct {
	User UserID `json:"u"` // if User is Everybody (see below), the node drops all accounts
}

// DropCachedPages asks a node to drop all cached pages of messages, because they may contain deleted data.
type DropCachedPages struct{}

// NodeLost notifies the instance actor that a node has failed. The failed node may have ended logins without notifying
// the other nodes, so the actor closes the sockets of all ended logins. It also notifies the actors of users who were online,
// and have not connected to another node since.
type NodeLost struct{}

// AskConnectedUsers asks a node which users have a connection to it. The answer is *ConnectedUsers.
type AskConnectedUsers struct{}

// AskSubscribers asks a relay for the user of each socket in a topic, also a parked one. The answer is *ConnectedUsers.
type AskSubscribers struct {
	Topic Topic `json:"t"`
}

// ConnectedUsers answers AskConnectedUsers and AskSubscribers.
type ConnectedUsers struct {
	Users []UserID `json:"u"`
}
