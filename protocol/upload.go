package protocol

import "fmt"

// Limits of resumable uploads.
const (
	// MinPartSize and MaxPartSize are the sizes, in bytes, between which a client chooses for each part of an upload or
	// an import. Only the last part can be smaller.
	MinPartSize = 32 * kib
	MaxPartSize = ImportPartSize
	// MaxUnfinishedUploads is how many uploads a user can have begun and not finished.
	MaxUnfinishedUploads = 50
)

// Errors of resumable uploads.
var (
	ErrUploadNotFound   = NotFound(ReasonUploadNotFound, "There is no such upload, or it has expired: create it again")
	ErrUploadIncomplete = Conflict(ReasonUploadIncomplete, "The upload is not complete: send the remaining parts first")
	ErrTooManyUploads   = Conflict(ReasonTooManyUploads,
		fmt.Sprintf("You have %d unfinished uploads: finish or discard one first", MaxUnfinishedUploads))
)

// Upload is the state of a file that a client sends in parts.
type Upload struct {
	ReceivedBytes int64 `json:"receivedBytes"` // also the offset of the next part
	File          *File `json:"file"`          // null until the upload is finished
}

// Requests about uploads. The client chooses the Key, which has a meaning only for its user.
type (
	// CreateUpload begins a resumable upload under a UUID of the caller's choice. It reserves the file's size in the quota. Repeat
	// the request to learn where to continue; with other values it begins a new upload. An upload expires 24 hours after its last
	// part.
	CreateUpload struct {
		Key      AnyID  `path:"key" json:"key" rule:"pathUUID"`
		Filename string `json:"filename" rule:"max=1000,string,nonempty"`
		MimeType string `json:"mimeType" rule:"optional,max=255,string"`
		Size     int64  `json:"size" rule:"min=0,number,whole"` // bytes

		ResourceType string `json:"resourceType" rule:"max=32,string,nonempty"` // as in UploadFile
		ResourceID   string `json:"resourceId" rule:"optional,string"`          // as in UploadFile
		Description  string `json:"description" rule:"optional,string"`         // alt text
		DurationMs   string `json:"durationMs" rule:"optional,max=32,string"`   // of a voice message
		Waveform     string `json:"waveform" rule:"optional,max=4096,string"`   // of a voice message
	}
	// AppendToUpload sends the next part of an upload as the request body. A part has 32 KiB to 4 MiB, or less at the end. The
	// server ignores it unless Offset equals `receivedBytes`, so continue at `receivedBytes` of the reply.
	AppendToUpload struct {
		Key    AnyID `path:"key" json:"key" rule:"pathUUID"`
		Offset int64 `query:"offset" json:"offset" rule:"numeric,min=0,number,whole"`
	}
	// UploadKey names an upload of the caller.
	UploadKey struct {
		Key AnyID `path:"key" json:"key" rule:"pathUUID"`
	}
)

// Operations on uploads. Each can be repeated.
var (
	UploadCreate = Define[CreateUpload, Upload](Operation{
		Name: "upload.create", Method: "PUT", Path: "/api/uploads/{key}", Home: KindEdge,
	})
	UploadAppend = DefineGranted[AppendToUpload, PartGrant, Upload](Operation{
		Name: "upload.append", Method: "PUT", Path: "/api/uploads/{key}/content", RESTOnly: true, Rate: RateBurst,
		Home: KindEdge, Receives: "application/octet-stream",
	})
	// UploadFinish checks and stores the file of an upload whose parts have all arrived. While `file` is null in the reply, repeat
	// the request every second.
	UploadFinish = DefineGranted[UploadKey, UploadKey, Upload](Operation{
		Name: "upload.finish", Method: "POST", Path: "/api/uploads/{key}/finish", Status: 200, RESTOnly: true,
		Home: KindEdge,
	})
	// UploadDiscard cancels an unfinished upload.
	UploadDiscard = Define[UploadKey, None](Operation{
		Name: "upload.discard", Method: "DELETE", Path: "/api/uploads/{key}", Status: 204, Home: KindEdge,
	})
)
