package protocol

// AuditGrant means that the caller may read a community's audit log.
type AuditGrant struct {
	Listed   []AnyID     `json:"l"` // the channels and categories in the caller's list
	Readable []ChannelID `json:"r"` // the channels whose messages the caller can read
	ListsAll bool        `json:"a"` // the caller lists even private channels without being in them
}
