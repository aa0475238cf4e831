package protocol

// AccountChanged asks a node to drop a user's account from its cache, because the user's role, bans or logins
// have changed. The answer is *Done.
type AccountChanged struct {
	User UserID `json:"u"` // if User is Everybody (see below), the node drops all accounts
}

// DropCachedPages asks a node to drop all cached pages of messages, because they may contain deleted data.
type DropCachedPages struct{}

// NodeLost notifies the instance actor that a node has failed. The failed node may have ended logins without notifying
// the other nodes, so the actor closes the sockets of all ended logins.
type NodeLost struct{}
