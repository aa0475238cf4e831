package protocol

// UploadTimeout is how long a message waits for the upload of its next attachment: 10 minutes, in milliseconds.
// Although it is a duration, it has the type Instant, so that it can be added to a time.
const UploadTimeout Instant = 10 * 60 * 1000

// AddAttachment is the request of AttachmentAdd.
type AddAttachment struct {
	ID     MessageID `path:"id" json:"id" rule:"pathUUID"` // of the message
	FileID *FileID   `json:"fileId" rule:"optional,uuid"`  // absent: reports that an upload has failed
}

// AttachmentAdd adds an uploaded file to a message of the caller. A client can send a message first and upload its files afterward;
// Message.PendingAttachments counts the outstanding uploads.
//
// The actor of the channel or group checks that the caller is the author, so the operation itself only needs the permission to read.
var AttachmentAdd = Define[AddAttachment, Message](Operation{
	Name: "attachment.add", Method: "POST", Path: "/api/messages/{id}/attachments",
	Home: KindChannel, Key: "id", Locate: LocateMessage, Permission: ActionReadMessage,
})
