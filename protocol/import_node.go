package protocol

// ImportPartGrant means that the caller may upload a part.
type ImportPartGrant struct {
	ID     AnyID // of the import
	Number int
	Size   int64 // required size of the part in bytes; 0: it is not the expected part, so the server ignores it
}
