package rules

import "github.com/rookery-chat/rookery/protocol"

// PictureID parses the picture field of an update request. For null or an empty text, the result has a nil Value, which
// removes the picture. An invalid id gets the same error as a missing file.
func PictureID(text protocol.Patch[string]) (protocol.Patch[protocol.FileID], error) {
	picture := protocol.Patch[protocol.FileID]{Given: text.Given} // Given: the request has the field, even as null
	if text.Value == nil || *text.Value == "" {
		return picture, nil
	}
	var id protocol.FileID
	if err := id.UnmarshalText([]byte(*text.Value)); err != nil || id.IsZero() {
		return picture, protocol.NotFound(protocol.ReasonFileNotFound, "File not found")
	}
	picture.Value = &id
	return picture, nil
}
