package rules

import "github.com/rookery-chat/rookery/protocol"

// PictureID parses the id of a picture in a request. An empty text removes the picture, as null does. An invalid id
// gets the same error as a missing file.
func PictureID(text protocol.Patch[string]) (protocol.Patch[protocol.FileID], error) {
	picture := protocol.Patch[protocol.FileID]{Given: text.Given} // Given: the request has the field, even as null
	if text.Value == nil || *text.Value == "" {
		return picture, nil
	}
	var id protocol.FileID
	if err := id.UnmarshalText([]byte(*text.Value)); err != nil || id.IsZero() {
		return picture, protocol.NotFound("File not found")
	}
	picture.Value = &id
	return picture, nil
}
