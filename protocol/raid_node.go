package protocol

// NewcomersGrant means that the caller may review newcomers. The edge reads them from Postgres.
type NewcomersGrant struct {
	Now      Instant     `json:"n"`
	Since    Instant     `json:"s"`
	Channels []ChannelID `json:"c"` // those that the caller may read
}

// ReportsAboutChanged makes a community start or end the hold of a newcomer whom its members have reported.
type ReportsAboutChanged struct {
	User UserID `json:"u"`
}
