package protocol

// UploadGrant means that the caller may upload a file. At most one field is set, and says what the file is for.
// All fields are nil if, for example, the file is for a message that does not exist yet.
type UploadGrant struct {
	UserID      *UserID
	CommunityID *CommunityID
	MessageID   *MessageID
}

// FileGrant means that the caller may read a file. It says where the content is.
type FileGrant struct {
	File      File
	Path      string // in the storage
	Thumbnail string // path of the thumbnail; empty: none

	MayHaveMetadata bool // an earlier release stored the content, so it must be cleaned on its way out
}

// FileChanged makes a conversation read a message from Postgres again, because one of the message's files has got a
// thumbnail or was deleted. If FileChanged gets lost, clients get the old message until the conversation reloads it.
type FileChanged struct {
	Message MessageID `json:"m"`
}

// FilesDeleted notifies a conversation that files of its messages were deleted. It may get lost, like FileChanged.
type FilesDeleted struct {
	Files    []FileID    `json:"f"`
	Messages []MessageID `json:"m"` // at most MaxMessagesInFilesDeleted
}

// MaxMessagesInFilesDeleted is the largest number of messages in one FilesDeleted.
const MaxMessagesInFilesDeleted = 100

// FileSummary is what a link to a file needs to know about it.
type FileSummary struct {
	ID            FileID
	ResourceType  string
	Community     CommunityID
	Width, Height int // 0 unless it is an image
}
