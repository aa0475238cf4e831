package protocol

// PartGrant means that the caller may send a part.
type PartGrant struct {
	Key    AnyID // of the caller's upload, or the ID of an import
	Offset int64
}
