package protocol

// ChannelMembersGrant means that the caller may read the members. The edge reads them from Postgres.
type ChannelMembersGrant struct{}
