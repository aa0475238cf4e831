package protocol

// ExpireUploads asks a conversation to stop waiting for the uploads of a message if UploadTimeout has passed.
type ExpireUploads struct {
	Message MessageID `json:"m"`
}
