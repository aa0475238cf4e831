package service

import "github.com/rookery-chat/rookery/protocol"

// readPage returns the page of a list that follows the continuation token of a request. read gets the id in the token,
// or the zero id for the first page, which has no token. For a malformed token the page is empty.
func readPage[T any, ID ~[16]byte](token string, read func(after ID) ([]T, error)) ([]T, error) {
	after, ok := parseOptionalID[ID](token)
	if !ok {
		return nil, nil
	}
	return read(after)
}

// parseOptionalID parses an id. Empty text gives the zero id. ok is false for malformed text and for an id of all zeros.
func parseOptionalID[ID ~[16]byte](text string) (id ID, ok bool) {
	if text == "" {
		return id, true
	}
	parsed, err := protocol.ParseID[protocol.AnyID](text)
	return ID(parsed), err == nil && !parsed.IsZero()
}
