package protocol

// UploadTimeout is how long a message waits for the upload of its next attachment: 10 minutes, in milliseconds.
// Although it is a duration, it has the type Instant, so that it can be added to a time.
const UploadTimeout Instant = 10 * 60 * 1000

// AddAttachment adds an uploaded file to a message. A client can send a message first and upload its files afterwards;
// Message.PendingAttachments counts the outstanding uploads. A request without FileID reports that an upload failed.
type AddAttachment struct {
	ID     MessageID `path:"id" json:"id" rule:"pathUUID"`
	FileID *FileID   `json:"fileId" rule:"optional,uuid"`
}

// AttachmentAdd is the operation for the request AddAttachment. Only the author of the message may call it. The actor of
// the channel or group checks this, so the operation itself only needs the permission to read.
var AttachmentAdd = Define[AddAttachment, Message](Operation{
	Name: "attachment.add", Method: "POST", Path: "/api/messages/{id}/attachments",
	Home: KindChannel, Key: "id", Locate: LocateMessage, Permission: ActionReadMessage,
})
