package protocol

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"strconv"
	"time"
)

// Resource types. They say what a file is used for.
const (
	FileUserAvatar      = "USER_AVATAR"
	FileUserBanner      = "USER_BANNER"
	FileCommunityBanner = "COMMUNITY_BANNER"
	FileCommunityAvatar = "COMMUNITY_AVATAR"
	FileGroupAvatar     = "GROUP_AVATAR" // of a direct message group
	FileAttachment      = "MESSAGE_ATTACHMENT"
	FileEmoji           = "CUSTOM_EMOJI"
	FileSticker         = "STICKER"
	FileSound           = "SOUNDBOARD_SOUND"
	FileEventCover      = "EVENT_COVER"
	FileClip            = "REPLAY_CLIP"
	FileMessageAvatar   = "MESSAGE_AVATAR" // shown in place of the author's picture; belongs to a community
	FilePreview         = "LINK_PREVIEW"   // the image of a link preview; belongs to a message, and has no uploader
)

// Storage types. They say where the content of a file is stored.
const (
	StorageLocal = "LOCAL"
	StorageS3    = "S3"
	StorageAzure = "AZURE_BLOB"
	StorageGCS   = "GCS"
)

// Errors of files. Clients see the texts.
var (
	ErrFileNotFound = NotFound(ReasonFileNotFound, "File not found")
	ErrFileDenied   = Forbidden(ReasonForbidden, "Access denied")
	ErrNoThumbnail  = NotFound(ReasonThumbnailNotFound, "No thumbnail available for this file")
	ErrForeignFile  = Forbidden(ReasonFileNotOwned, "You can only delete your own files")
	ErrFileInUse    = Conflict(ReasonFileInUse, "A community or group uses this file")
	ErrFileRequired = &Error{Code: CodeUnprocessable, Reason: ReasonFileRequired, Message: "File is required"}

	// ErrFileUnsupported means that this server is not configured for the file's storage type. The server supports all
	// types above, but the text is part of the API and must not change.
	ErrFileUnsupported = &Error{Code: CodeUnsupported, Reason: ReasonStorageUnsupported, Message: "Only local file storage is supported at this time"}
)

// File describes an uploaded file.
type File struct {
	ID           FileID       `json:"id"`
	Filename     string       `json:"filename"`
	MimeType     string       `json:"mimeType"`
	FileType     string       `json:"fileType" enum:"IMAGE,VIDEO,AUDIO,DOCUMENT,OTHER"`
	Size         int64        `json:"size"`     // bytes
	Checksum     string       `json:"checksum"` // SHA-256 in hex
	UploadedByID *UserID      `json:"uploadedById"`
	UploadedAt   Instant      `json:"uploadedAt"`
	DeletedAt    *Instant     `json:"deletedAt"`
	ResourceType string       `json:"resourceType" enum:"USER_AVATAR,USER_BANNER,COMMUNITY_BANNER,COMMUNITY_AVATAR,MESSAGE_ATTACHMENT,CUSTOM_EMOJI,REPLAY_CLIP,GROUP_AVATAR,MESSAGE_AVATAR,LINK_PREVIEW,SOUNDBOARD_SOUND,EVENT_COVER,STICKER"`
	UserID       *UserID      `json:"fileUserId"`      // the user whose avatar or banner it is
	CommunityID  *CommunityID `json:"fileCommunityId"` // the community whose avatar or banner it is
	MessageID    *MessageID   `json:"fileMessageId"`   // the message that shows it
	StorageType  string       `json:"storageType"`     // LOCAL, S3, AZURE_BLOB or GCS
	Width        *int         `json:"-" cbor:"width"`  // pixels; nil or 0: not a picture or video, or not known
	Height       *int         `json:"-" cbor:"height"`
	Memo         *Memo        `json:"memo,omitempty"`        // only for a voice message
	Description  string       `json:"description,omitempty"` // alt text
	HasThumbnail bool         `json:"hasThumbnail"`          // a video gets one some time after its upload

	// The server couldn't parse all of this TIFF or raw photo, so it may still have a GPS position. Ask the user before you send it.
	MayHaveLocation bool `json:"mayHaveLocation,omitempty"`
}

// ScaledWidths are the widths, in pixels, to which the server scales pictures down on request.
var ScaledWidths = []int{96, 320, 960}

// ThumbnailWidth is the one of ScaledWidths that serves as a picture's thumbnail. Apps show it about 400 points wide.
const ThumbnailWidth = 960

// IsScalable reports whether the server tries to scale a file down, and so whether it has a thumbnail from the start.
// Browsers scale an SVG well, and a GIF may be animated. Package persistence has the same condition in SQL.
func (f *File) IsScalable() bool {
	return f.FileType == "IMAGE" && f.MimeType != "image/svg+xml" && f.MimeType != "image/gif"
}

// PreviewVersion increases when the server scales pictures differently, so that stored and cached versions are replaced.
// The web client has the same number in its URLs.
const PreviewVersion = 2

// UploadFile uploads a file in one request. The body is a multipart form with these fields, and with the content in the part "file".
type UploadFile struct {
	ResourceType string `json:"resourceType" rule:"enum=USER_AVATAR;USER_BANNER;COMMUNITY_BANNER;COMMUNITY_AVATAR;MESSAGE_ATTACHMENT;CUSTOM_EMOJI;REPLAY_CLIP;GROUP_AVATAR;MESSAGE_AVATAR;SOUNDBOARD_SOUND;EVENT_COVER;STICKER,nonempty"`
	ResourceID   string `json:"resourceId" rule:"optional,string"`  // the user, community, group or message that the file is for; empty: not known yet
	Description  string `json:"description" rule:"optional,string"` // alt text

	// Only for a voice message, which needs Waveform too.
	DurationMs string `json:"durationMs" rule:"optional,string"`
	// Only for a voice message: base64 of a byte for each equal part of the duration, from 0 (silent) to 255.
	Waveform string `json:"waveform" rule:"optional,string"`
}

// UploadForMessage checks whether the caller may upload a file for a message, and fails if not. Only the message's author may.
type UploadForMessage struct {
	MessageID MessageID `path:"messageId" json:"messageId" rule:"pathUUID"`
}

// UploadForCommunity checks whether the caller may upload a community's icon or banner, and fails if not.
type UploadForCommunity struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
}

// DeleteFile marks a file of the caller as deleted.
type DeleteFile struct {
	ID FileID `path:"id" json:"id" rule:"pathUUID"`
}

// GetFile names the file whose thumbnail, metadata or link is requested.
//
// The rule pathID treats a malformed ID like one that does not exist, so the reply is ErrFileNotFound.
type GetFile struct {
	ID FileID `path:"id" json:"id" rule:"pathID"`
}

// GetContent downloads a file. An image that isn't animated is scaled down to the smallest of 96, 320 and 960 pixels that is at least
// Width. If there is no such width, the client gets the original. A signed link can replace the token.
type GetContent struct {
	ID    FileID `path:"id" json:"id" rule:"pathID"`
	Width string `query:"w" json:"w"` // the width in pixels that the client needs; empty: the original
}

// FileMetadata describes a file without its content.
type FileMetadata struct {
	ID           FileID `json:"id"`
	Filename     string `json:"filename"`
	MimeType     string `json:"mimeType"`
	FileType     string `json:"fileType" enum:"IMAGE,VIDEO,AUDIO,DOCUMENT,OTHER"`
	Size         int64  `json:"size"` // bytes
	HasThumbnail bool   `json:"hasThumbnail"`
}

// SignedURL is a link to a file for clients that cannot send a token, such as an <img> element.
type SignedURL struct {
	URL       string  `json:"url"`
	ExpiresAt Instant `json:"expiresAt"`
}

// Operations on files. FileGet, FileThumbnail and FileMetadataGet also accept a signed link instead of a token.
//   - Multipart names the form field that contains the uploaded file.
//   - Serves is the media type of a response that consists of a file's bytes. The reply type is then None.
//   - RESTOnly operations are not available over sockets.
var (
	FileUpload = DefineGranted[UploadFile, UploadGrant, File](Operation{
		Name: "file.upload", Method: "POST", Path: "/api/file-upload", RESTOnly: true, Home: KindEdge, Multipart: "file",
	})
	FileForMessage = Define[UploadForMessage, None](Operation{
		Name: "file.forMessage", Method: "GET", Path: "/api/file-upload/message/{messageId}", Status: 204,
		Home: KindChannel, Key: "messageId", Locate: LocateMessage, Permission: ActionCreateMessage,
	})
	FileForCommunity = Define[UploadForCommunity, None](Operation{
		Name: "file.forCommunity", Method: "GET", Path: "/api/file-upload/community/{communityId}", Status: 204,
		Home: KindCommunity, Key: "communityId", Permission: ActionUpdateCommunity,
	})
	FileDelete = Define[DeleteFile, File](Operation{
		Name: "file.delete", Method: "DELETE", Path: "/api/file-upload/{id}", Home: KindEdge,
	})
	FileGet = DefineGranted[GetContent, FileGrant, None](Operation{
		Name: "file.get", Method: "GET", Path: "/api/file/{id}", RESTOnly: true, Rate: RatePerItem,
		Home: KindEdge, Serves: "application/octet-stream",
	})
	// FileThumbnail downloads the thumbnail of a file, and fails if it has none. That of a video is a JPEG. That of a picture is usually
	// what FileGet returns for a width of 960: a JPEG, a PNG or the original. A signed link can replace the token.
	FileThumbnail = DefineGranted[GetFile, FileGrant, None](Operation{
		Name: "file.thumbnail", Method: "GET", Path: "/api/file/{id}/thumbnail", RESTOnly: true, Rate: RatePerItem,
		Home: KindEdge, Serves: "image/jpeg",
	})
	// FileMetadataGet returns a file's name, type and size. A signed link can replace the token.
	FileMetadataGet = Define[GetFile, FileMetadata](Operation{
		Name: "file.metadata", Method: "GET", Path: "/api/file/{id}/metadata", Rate: RateBurst, Home: KindEdge,
	})
	// FileSign returns a link to a file that works for an hour without a token. Anyone who has the link can read the file with the
	// caller's permissions.
	FileSign = Define[GetFile, SignedURL](Operation{
		Name: "file.signedUrl", Method: "GET", Path: "/api/file/{id}/signed-url", Rate: RateBurst, Home: KindEdge,
	})
)

// SignedURLSeconds is how long a signed link works.
const SignedURLSeconds = 3600

// FileSigner signs links to files. It returns the current secret key, which is the same on all nodes.
type FileSigner func() []byte

// Key returns the current key. A nil FileSigner has an empty one.
func (k FileSigner) Key() []byte {
	if k == nil {
		return nil
	}
	return k()
}

// Sign returns the signature of a link. Until the time exp (Unix seconds), anybody who has the link can read the file
// with the permissions of this user.
func (k FileSigner) Sign(file FileID, user UserID, exp int64) string {
	return hex.EncodeToString(k.sum(file.String(), user.String(), strconv.FormatInt(exp, 10)))
}

// Verify reports whether a signature is valid for the other parts of the link. It does not check whether exp has
// passed. With an empty key it always returns false, because anybody could sign with that key.
func (k FileSigner) Verify(signature, file, user, exp string) bool {
	got, err := hex.DecodeString(signature)
	return err == nil && len(k.Key()) > 0 && hmac.Equal(got, k.sum(file, user, exp))
}

// sum returns the signature as bytes: an HMAC of the three parts.
func (k FileSigner) sum(file, user, exp string) []byte {
	mac := hmac.New(sha256.New, k.Key())
	mac.Write([]byte(file + ":" + user + ":" + exp))
	return mac.Sum(nil)
}

// Link returns a signed link that works for SignedURLSeconds.
func (k FileSigner) Link(file FileID, user UserID, now time.Time) *SignedURL {
	exp := now.Unix() + SignedURLSeconds
	return &SignedURL{
		URL: "/api/file/" + file.String() + "?sig=" + k.Sign(file, user, exp) + "&exp=" + strconv.FormatInt(exp, 10) +
			"&uid=" + user.String(),
		ExpiresAt: InstantOf(time.Unix(exp, 0)),
	}
}
