package protocol

// Limits of imports.
const (
	// ImportPartSize is the size of a numbered part of an export, in bytes. Only the last part is smaller. Cloud storage
	// such as S3 can store a part of this size with a single request.
	ImportPartSize = 4 << 20
	// MaxImports is the largest number of unfinished imports.
	MaxImports = 10
)

// States of an Import.
const (
	ImportUploading = "UPLOADING"
	ImportChecking  = "CHECKING" // the server reads the export to find out what it contains
	ImportReady     = "READY"    // an instance owner has to start the import
	ImportRunning   = "IMPORTING"
	ImportDone      = "DONE"
	ImportFailed    = "FAILED"  // an instance owner can start it again
	ImportDeleted   = "DELETED" // no client sees it; the server has yet to delete the uploaded parts
)

// ImportFromSemaphore is the Import.Source for Semaphore Chat, another chat server. Such imports read its database.
const ImportFromSemaphore = "semaphore"

// Import copies the data of another chat server into this server. An instance owner uploads the other server's export
// file in parts. Semaphore is different: this server reads the old server's database directly, and the upload contains
// only the files that the old server stored.
type Import struct {
	ID             AnyID           `json:"id"`
	Source         string          `json:"source" enum:"slack,mattermost,discord,semaphore"`
	Name           string          `json:"name"`   // as in CreateImport; for Semaphore: address and name of the old database
	Public         bool            `json:"public"` // with the source discord: every member can read the channels
	FileName       string          `json:"fileName"`
	FileSize       int64           `json:"fileSize"` // 0: nothing is uploaded
	FileModifiedAt Instant         `json:"fileModifiedAt"`
	ReceivedParts  int             `json:"receivedParts"` // numbered parts only; also the number of the next one
	ReceivedBytes  int64           `json:"receivedBytes"` // also the offset of the next part
	State          string          `json:"state" enum:"UPLOADING,CHECKING,READY,IMPORTING,DONE,FAILED"`
	Found          []ImportCount   `json:"found"`    // what the export has; null until the server has checked it
	Preview        *ImportPreview  `json:"preview"`  // null until the server has checked the export
	Progress       *ImportProgress `json:"progress"` // only in the states CHECKING and IMPORTING; null until a node works on it
	Result         *ImportResult   `json:"result"`   // only in the state DONE
	Error          *string         `json:"error"`    // only in the state FAILED
	CreatedAt      Instant         `json:"createdAt"`

	Discord *DiscordSource `json:"discord,omitempty"` // only if it reads from an API instead of a file
}

// ImportCount is how many records of a kind an export has.
type ImportCount struct {
	Kind  string `json:"kind"` // in the plural, such as messages
	Count int64  `json:"count"`
}

// ImportPreview is what the check of an export predicts.
type ImportPreview struct {
	Damage string `json:"damage"` // in English: how the archive is damaged; empty: it is intact
	// IsSampled means that the preview has read only some messages of each channel, so Misplaced is a lower bound.
	IsSampled bool `json:"isSampled,omitempty"`
	// Misplaced counts the messages that will appear below newer ones, because those are already here.
	Misplaced   int64          `json:"misplaced"`
	MisplacedIn []string       `json:"misplacedIn"` // names of the channels that get the most of them
	Reasons     []ImportReason `json:"reasons"`     // why records will be repaired or left out
	Expiring    ImportExpiry   `json:"expiring,omitzero"`

	Permissions *PermissionReview  `json:"permissions,omitempty"`
	Deleted     []DeletedCommunity `json:"deleted,omitempty"`
}

// DeletedCommunity is a community of an export that was imported earlier, and then deleted here.
type DeletedCommunity struct {
	ID   CommunityID `json:"id"`
	Name string      `json:"name"`
	// IsTrashed means that the import fails until the community is restored or purged. A purged one is imported anew.
	IsTrashed bool `json:"isTrashed"`
}

// ImportExpiry estimates how much of an import is older than the retention periods here, which will delete it.
type ImportExpiry struct {
	Messages    int64 `json:"messages"`
	LosingFiles int64 `json:"losingFiles"` // messages that stay, but lose any files that they have
}

// ImportProgress says how far a running import has got. Share starts at 0 in each phase. In the phase COPYING, the
// server joins the uploaded parts into one temporary file. Imports from Discord's API have the phases STRUCTURE and FETCHING,
// and after IMPORTING, when the messages can be read, REACTIONS and FILES.
type ImportProgress struct {
	Phase       string  `json:"phase" enum:"COPYING,CHECKING,IMPORTING,STRUCTURE,FETCHING,REACTIONS,FILES"`
	Share       float64 `json:"share"`       // from 0 to 1
	SecondsLeft int64   `json:"secondsLeft"` // an estimate; 0: not known yet

	// Only imports from Discord's API have these.
	TotalShare       float64 `json:"totalShare,omitempty"` // of all phases
	TotalSecondsLeft int64   `json:"totalSecondsLeft,omitempty"`
	WaitSeconds      int64   `json:"waitSeconds,omitempty"` // until it continues after a rate limit or an outage
}

// ImportResult is what has happened to the records of an export.
type ImportResult struct {
	Kinds    []ImportedKind `json:"kinds"`
	Reasons  []ImportReason `json:"reasons"`
	Expiring ImportExpiry   `json:"expiring,omitzero"`

	CommunityIDs []CommunityID `json:"communityIds,omitempty"` // the first 20 that this import has created

	// Only imports from Discord's API have these.
	Missing   int64 `json:"missing,omitempty"`   // downloads that have failed, and that the next import tries again
	Removable int64 `json:"removable,omitempty"` // messages that DiscordSource.RemoveDeleted would have removed
	Removed   int64 `json:"removed,omitempty"`

	Permissions *PermissionReview `json:"permissions,omitempty"`
}

// ImportedKind counts records of a kind. Each record counts as imported, known or left out.
type ImportedKind struct {
	Kind     string `json:"kind"`
	Imported int64  `json:"imported"`
	Known    int64  `json:"known"` // records that this server already had
	LeftOut  int64  `json:"leftOut"`
	Repaired int64  `json:"repaired"` // counts repairs, such as a shortened text, and not records
}

// ImportReason says why records were repaired or left out.
type ImportReason struct {
	Kind      string   `json:"kind"`
	LeftOut   bool     `json:"leftOut"`   // false: they were repaired
	Misplaced bool     `json:"misplaced"` // they are messages that appear below newer ones; LeftOut is false
	Text      string   `json:"text"`      // English
	Count     int64    `json:"count"`
	Places    []string `json:"places"` // locations in the export (not channels) of the first few of these records
}

// Requests about imports.
type (
	// CreateImport creates an import from a Slack, Mattermost or Discord export, which is uploaded next. A client that resumes an
	// upload compares FileName, FileSize and FileModifiedAt with the user's file, to verify that it is the same file.
	CreateImport struct {
		Source         string  `json:"source" rule:"enum=slack;mattermost;discord"`
		FileName       string  `json:"fileName" rule:"trim,max=200,string,nonempty"`
		FileSize       int64   `json:"fileSize" rule:"max=107374182400,min=1,number,whole"` // at most 100 GiB
		FileModifiedAt Instant `json:"fileModifiedAt" rule:"isoDate"`
		// For Slack, Name is the name of the new community. For Mattermost, it names the old server, to distinguish
		// the imports of several servers. Discord imports do not use it.
		Name   string `json:"name" rule:"optional,name,max=100,string"`
		Public bool   `json:"public" rule:"optional,bool"` // Discord: every member can read the channels
	}
	// CreateSemaphoreImport creates an import from the database of a Semaphore server. It connects to the database, and announces the
	// upload of a ZIP file with that server's files. Without a FileSize, nothing is uploaded, and the import has no files.
	//
	// DatabaseURL (with its password) and RefreshSecret are secrets: no reply contains them, and the server deletes
	// them when the import ends.
	CreateSemaphoreImport struct {
		DatabaseURL    string  `json:"databaseUrl" rule:"trim,max=2000,string,nonempty"`
		RefreshSecret  string  `json:"refreshSecret" rule:"optional,trim,max=2000,string"` // JWT_REFRESH_SECRET of the old server; with it, users stay logged in
		FileName       string  `json:"fileName" rule:"optional,trim,max=200,string"`
		FileSize       int64   `json:"fileSize" rule:"optional,max=107374182400,min=0,number,whole"`
		FileModifiedAt Instant `json:"fileModifiedAt" rule:"optional,isoDate"`
	}
	// AppendToImport uploads the next part of an import's file. The body is the part: 32 KiB to 4 MiB, or less at the end. The server
	// ignores it unless Offset equals receivedBytes, so continue at receivedBytes of the reply. The last part ends the upload.
	AppendToImport struct {
		ID     AnyID `path:"id" json:"id" rule:"pathUUID"`
		Offset int64 `query:"offset" json:"offset" rule:"numeric,min=0,number,whole"`
	}
	// SendImportPart uploads a numbered part of an import's file. Each part but the last has 4 MiB. Parts count from 0 and must arrive
	// in order. The server ignores a part out of order. In the reply, receivedParts says which part to send next.
	SendImportPart struct {
		ID     AnyID `path:"id" json:"id" rule:"pathUUID"`
		Number int   `query:"number" json:"number" rule:"queryOffset=0"` // which part this is; 0 if absent
	}
	// StartImport starts an import whose export was checked, or one that has failed.
	StartImport struct {
		ID          AnyID  `path:"id" json:"id" rule:"pathUUID"`
		DatabaseURL string `json:"databaseUrl" rule:"optional,trim,max=2000,string"` // Semaphore: required after a failure
		// Semaphore: JWT_REFRESH_SECRET of the old server; with it, users stay logged in.
		RefreshSecret string `json:"refreshSecret" rule:"optional,trim,max=2000,string"`
		Token         string `json:"token" rule:"optional,trim,max=200,string"` // of a Discord bot: required after a failure

		// The PermissionReview.Code, to apply the review's changes.
		AcceptPermissions string `json:"acceptPermissions" rule:"optional,trim,max=64,string"`
		// The PermissionReview.Code, to import the withheld messages anyway.
		ImportWithheld string `json:"importWithheld" rule:"optional,trim,max=64,string"`
	}
	// DeleteImport deletes an import with the uploaded export. What was imported stays.
	DeleteImport struct {
		ID AnyID `path:"id" json:"id" rule:"pathUUID"`
	}
)

// Operations on imports.
var (
	// ImportList returns the server's imports with their state and progress.
	ImportList = Define[None, []Import](Operation{
		Name: "import.list", Method: "GET", Path: "/api/instance/imports",
		Home: KindEdge, Permission: ActionUpdateInstanceSettings, Resource: ResourceInstance, OwnersOnly: true,
	})
	ImportCreate = Define[CreateImport, Import](Operation{
		Name: "import.create", Method: "POST", Path: "/api/instance/imports",
		Home: KindEdge, Permission: ActionUpdateInstanceSettings, Resource: ResourceInstance, OwnersOnly: true,
		Audit: LoggedChange(AuditImport),
	})
	ImportSemaphore = Define[CreateSemaphoreImport, Import](Operation{
		Name: "import.semaphore", Method: "POST", Path: "/api/instance/imports/semaphore",
		Home: KindEdge, Permission: ActionUpdateInstanceSettings, Resource: ResourceInstance, OwnersOnly: true,
		Audit: LoggedChange(AuditImport),
	})
	ImportAppend = DefineGranted[AppendToImport, PartGrant, Import](Operation{
		Name: "import.append", Method: "PUT", Path: "/api/instance/imports/{id}/content", RESTOnly: true, Rate: RateBurst,
		Home: KindEdge, Permission: ActionUpdateInstanceSettings, Resource: ResourceInstance, OwnersOnly: true,
		Receives: "application/octet-stream",
		Audit:    NotLogged, // import.create stands for the whole upload
	})
	ImportPart = DefineGranted[SendImportPart, ImportPartGrant, Import](Operation{
		Name: "import.part", Method: "PUT", Path: "/api/instance/imports/{id}/parts", RESTOnly: true, Rate: RateBurst,
		Home: KindEdge, Permission: ActionUpdateInstanceSettings, Resource: ResourceInstance, OwnersOnly: true,
		Receives: "application/octet-stream",
		Audit:    NotLogged, // import.create stands for the whole upload
	})
	ImportStart = Define[StartImport, Import](Operation{
		Name: "import.start", Method: "POST", Path: "/api/instance/imports/{id}/start", Status: 200,
		Home: KindEdge, Permission: ActionUpdateInstanceSettings, Resource: ResourceInstance, OwnersOnly: true,
		Audit: LoggedChange(AuditImport),
	})
	ImportDelete = Define[DeleteImport, Success](Operation{
		Name: "import.delete", Method: "DELETE", Path: "/api/instance/imports/{id}",
		Home: KindEdge, Permission: ActionUpdateInstanceSettings, Resource: ResourceInstance, OwnersOnly: true,
		Audit: LoggedChange(AuditImport),
	})
)
