package protocol

// AdvanceEvent asks a community to start or end a scheduled event, if that is due at a time. The answer is *Done.
type AdvanceEvent struct {
	Event AnyID   `json:"e"`
	Now   Instant `json:"n"`
}
