package protocol

// SearchGrant means that the caller may search. The edge searches in Postgres.
type SearchGrant struct {
	Channels []ChannelID `json:"c"` // for SearchCommunity: the channels that the caller may read
	Names    []string    `json:"n"` // of Channels, in the same order
}
