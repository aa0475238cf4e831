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
	// CreateUpload announces a file. Repeating it returns the state of the upload; other values begin a new one.
	CreateUpload struct {
		Key      AnyID  `path:"key" json:"key" rule:"pathUUID"`
		Filename string `json:"filename" rule:"max=1000,string,nonempty"`
		MimeType string `json:"mimeType" rule:"optional,max=255,string"`
		Size     int64  `json:"size" rule:"min=0,number,whole"` // bytes

		// These are the fields of UploadFile.
		ResourceType string `json:"resourceType" rule:"max=32,string,nonempty"`
		ResourceID   string `json:"resourceId" rule:"optional,string"`
		Description  string `json:"description" rule:"optional,string"`
		DurationMs   string `json:"durationMs" rule:"optional,max=32,string"`
		Waveform     string `json:"waveform" rule:"optional,max=4096,string"`
	}
	// AppendToUpload sends a part as the request body. The server ignores it unless Offset is Upload.ReceivedBytes.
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
	UploadFinish = DefineGranted[UploadKey, UploadKey, Upload](Operation{
		Name: "upload.finish", Method: "POST", Path: "/api/uploads/{key}/finish", Status: 200, RESTOnly: true,
		Home: KindEdge,
	})
	UploadDiscard = Define[UploadKey, None](Operation{
		Name: "upload.discard", Method: "DELETE", Path: "/api/uploads/{key}", Status: 204, Home: KindEdge,
	})
)
