package protocol

// AliasGrant means that the caller may read alias groups. The edge reads them from Postgres.
type AliasGrant struct{}

// AliasDeleted notifies a conversation that an alias group was deleted, so that the messages in its memory no longer
// mention the group. If this notification gets lost, the mentions stay until the messages are loaded again.
type AliasDeleted struct {
	Group AliasGroupID `json:"g"`
}

// TopicsChanged notifies a user actor that a community has moved the user's sockets into or out of topics. A socket
// that is still connecting may have fetched its list of topics before the move, so it must fetch the list again.
type TopicsChanged struct{}
