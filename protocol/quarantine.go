package protocol

// Limits of the quarantine.
const (
	QuarantinePageSize      = 25
	MaxShownCopies          = 50 // of one file
	MaxQuarantinedAddresses = 20 // of one uploader
)

// Errors of the quarantine.
var (
	ReasonFileBlocked        = defineReason("FILE_BLOCKED")
	ReasonQuarantineNotFound = defineReason("QUARANTINE_NOT_FOUND")

	// ErrFileBlocked refuses an upload with the checksum of a quarantined file.
	ErrFileBlocked = BadRequest(ReasonFileBlocked, "The admins of this server have blocked this file")
)

// Quarantine describes a file that is kept, but served to no one, like every file with the same checksum.
type Quarantine struct {
	ID        FileID            `json:"id"`        // of the reported file
	Checksums []string          `json:"checksums"` // SHA-256
	CreatedAt Instant           `json:"createdAt"`
	DeletedAt *Instant          `json:"deletedAt"` // when an owner deleted the copies; uploads are still refused
	CopyCount int               `json:"copyCount"`
	Copies    []QuarantinedCopy `json:"copies"` // the reported one, then the oldest; at most MaxShownCopies
}

// QuarantinedCopy has what was known about one upload when it was quarantined.
type QuarantinedCopy struct {
	FileID       FileID  `json:"fileId"`
	Filename     string  `json:"filename"`
	MimeType     string  `json:"mimeType"`
	Size         int64   `json:"size"`
	UploadedAt   Instant `json:"uploadedAt"`
	UploaderID   *UserID `json:"uploaderId"` // null: a webhook, a link preview, or an account that was already deleted
	UploaderName string  `json:"uploaderName"`

	// Only owners get these fields.
	Addresses   []string `json:"addresses,omitempty"` // of the uploader's sessions, and the networks of earlier logins
	StorageType string   `json:"storageType,omitempty"`
	StoragePath string   `json:"storagePath,omitempty"`
}

// QuarantinePage has quarantined files, the newest first.
type QuarantinePage struct {
	Files             []Quarantine `json:"files"`
	ContinuationToken string       `json:"continuationToken,omitempty"`
}

// Requests about the quarantine.
type (
	// QuarantineFile quarantines a file of an entry in the server's queue of reports. Repeating it changes nothing.
	QuarantineFile struct {
		ReportID AnyID  `json:"reportId" rule:"uuid"`
		FileID   FileID `json:"fileId" rule:"uuid"`
	}
	// ListQuarantine returns a page of the quarantined files, the newest first. Admins who aren't owners don't get files that they
	// have uploaded.
	ListQuarantine struct {
		ContinuationToken string `query:"continuationToken" json:"continuationToken"`
	}
	// ReleaseFile ends the quarantine of a file. It deletes what the quarantine has recorded, including the copies that only it has kept.
	ReleaseFile struct {
		ID FileID `path:"id" json:"id" rule:"pathUUID"`
	}
	// DeleteQuarantined deletes all copies of a quarantined file, and the records of their uploaders.
	DeleteQuarantined struct {
		ID FileID `path:"id" json:"id" rule:"pathUUID"`
	}
)

// Operations on the quarantine.
var (
	QuarantineAdd = Define[QuarantineFile, None](Operation{
		Name: "quarantine.add", Method: "POST", Path: "/api/quarantine", Status: 204,
		Home: KindEdge, Permission: ActionReviewServerReports, Audit: Logged(),
	})
	QuarantineList = Define[ListQuarantine, QuarantinePage](Operation{
		Name: "quarantine.list", Method: "GET", Path: "/api/quarantine", Rate: RateBurst,
		Home: KindEdge, Permission: ActionReviewServerReports,
	})
	QuarantineRelease = Define[ReleaseFile, None](Operation{
		Name: "quarantine.release", Method: "POST", Path: "/api/quarantine/{id}/release", Status: 204,
		Home: KindEdge, Permission: ActionReviewServerReports, OwnersOnly: true, Reauth: true, Audit: Logged(),
	})
	QuarantineDelete = Define[DeleteQuarantined, None](Operation{
		Name: "quarantine.delete", Method: "DELETE", Path: "/api/quarantine/{id}", Status: 204,
		Home: KindEdge, Permission: ActionReviewServerReports, OwnersOnly: true, Reauth: true, Audit: Logged(),
	})
)
