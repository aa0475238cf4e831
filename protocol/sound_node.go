package protocol

// SoundsGrant allows the edge to read a community's sounds for the caller.
type SoundsGrant struct{}
