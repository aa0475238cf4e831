package protocol

// TimedGrant means that the caller may list bans, timeouts, pins or the moderation log. The edge reads the list from
// Postgres.
type TimedGrant struct {
	Now Instant `json:"n"` // the edge omits bans and timeouts that ended before this time; unused for logs and pins
}
