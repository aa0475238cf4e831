package protocol

// BackupHealth sums up the state of a server's backups.
type BackupHealth string

// The values of BackupHealth.
const (
	BackupOK      BackupHealth = "OK"
	BackupPending BackupHealth = "PENDING" // there is no backup yet, but it's too early to warn
	BackupNone    BackupHealth = "NONE"    // there is neither a schedule nor a recent backup
	BackupFailed  BackupHealth = "FAILED"
	BackupOverdue BackupHealth = "OVERDUE"
	BackupOff     BackupHealth = "OFF" // the operator has turned them off, or the server is a test copy
)

// BackupKind says what has started a backup.
type BackupKind string

// The values of BackupKind. Only the first two are stored in the destination.
const (
	BackupScheduled  BackupKind = "SCHEDULED"
	BackupManual     BackupKind = "MANUAL"
	BackupByCommand  BackupKind = "COMMAND"
	BackupDownloaded BackupKind = "DOWNLOAD"
)

// Backup is one attempt to back up the server.
type Backup struct {
	Kind         BackupKind `json:"kind" enum:"SCHEDULED,MANUAL,COMMAND,DOWNLOAD"`
	Name         string     `json:"name"` // for rookery restore --backup; empty for a command or a download
	StartedAt    Instant    `json:"startedAt"`
	IsRunning    bool       `json:"isRunning"`
	Error        string     `json:"error"`
	Files        int64      `json:"files"`
	MissingFiles int64      `json:"missingFiles"` // those of the files that the storage didn't have
	IsStored     bool       `json:"isStored"`     // it was in the destination during the last backup
	IsEncrypted  bool       `json:"isEncrypted"`

	// Each backup in the destination rereads a share of the files that earlier ones have stored.
	CheckedFiles  int64 `json:"checkedFiles"`
	RepairedFiles int64 `json:"repairedFiles"`
	DamagedFiles  int64 `json:"damagedFiles"` // could not be repaired

	IsUnconfirmed bool `json:"-" cbor:"unconfirmed"` // started without a fresh login, so it replaces only others like it
}

// HasSucceeded reports whether the backup has ended without an error.
func (b Backup) HasSucceeded() bool { return !b.IsRunning && b.Error == "" }

// BackupStatus describes a server's backups to its owners.
type BackupStatus struct {
	Health       BackupHealth `json:"health" enum:"OK,PENDING,NONE,FAILED,OVERDUE,OFF"`
	Destination  string       `json:"destination"`  // a folder or a bucket; empty: the server stores no backups
	IsDataFolder bool         `json:"isDataFolder"` // the destination is the default, so owners can turn the schedule on and off
	IsCopy       bool         `json:"isCopy"`       // the server was restored with --copy
	NextAt       *Instant     `json:"nextAt"`       // null: there is no schedule
	Keep         int          `json:"keep"`         // how many scheduled backups are kept
	LastAttempt  *Backup      `json:"lastAttempt"`  // to store a backup in the destination
	LastSuccess  *Backup      `json:"lastSuccess"`  // of any kind
	Stored       []Backup     `json:"stored"`       // newest first
	OtherSeries  int          `json:"otherSeries"`  // folders in the destination that this server never deletes from
	KeyID        string       `json:"keyId"`        // changes when the server's keys are replaced

	KeepWeekly  int  `json:"keepWeekly"`  // how many older backups are kept, one for each week
	KeepMonthly int  `json:"keepMonthly"` // how many older backups are kept, one for each month
	IsEncrypted bool `json:"isEncrypted"` // new backups in the destination are encrypted to the operator's public key
	// LacksUploads means that the destination is the default one in the bucket of the uploads, so that backups don't copy them.
	LacksUploads bool `json:"lacksUploads"`
	// DestinationProblem says why the node that answers can't use the destination. Then Health is FAILED, even without an attempt.
	DestinationProblem string          `json:"destinationProblem"`
	Former             []FormerBackups `json:"former"`
}

// FormerBackups are backups in a place that is no longer the destination, so no rotation deletes them.
type FormerBackups struct {
	Destination  string   `json:"destination"`  // without a URL's login and parameters
	Folder       string   `json:"folder"`       // in that destination
	Names        []string `json:"names"`        // oldest first
	IsDataFolder bool     `json:"isDataFolder"` // owners can delete them, if they are this server's
	IsOwn        bool     `json:"isOwn"`        // false: another server's, or from before a restore
}

// ScheduleBackups turns the scheduled backups into the default destination on or off.
type ScheduleBackups struct {
	Enabled bool `json:"enabled" rule:"bool"`
}

// ReplaceKeys makes the keys in all existing backups useless on this server.
type ReplaceKeys struct {
	// KeyID is from BackupStatus, so that a repeated request doesn't disconnect everyone again.
	KeyID string `json:"keyId" rule:"max=64,string,nonempty"`
}

// ErrKeysReplaced refuses to replace keys that aren't the current ones.
var ErrKeysReplaced = Conflict(ReasonConflict, "The keys with this keyId have already been replaced")

// ErrBackupSetting refuses a request that the operator's settings rule out.
var ErrBackupSetting = Conflict(ReasonBackupSetting, "The server's --backup-to setting doesn't allow this")

// ErrBackupRunning refuses to delete backups during a backup.
var ErrBackupRunning = Conflict(ReasonBackupRunning, "A backup is running. Try again when it has finished")

// The operations on backups.
var (
	// BackupGet returns the state of the server's backups.
	BackupGet = Define[None, BackupStatus](Operation{
		Name: "backup.status", Method: "GET", Path: "/api/instance/backups",
		Home: KindEdge, Permission: ActionReadInstanceSettings, OwnersOnly: true,
	})
	// BackupStart starts a backup. It replies once the backup is running; BackupGet shows how it ends.
	BackupStart = Define[None, BackupStatus](Operation{
		Name: "backup.start", Method: "POST", Path: "/api/instance/backups", Status: 202,
		Home: KindEdge, Permission: ActionUpdateInstanceSettings, OwnersOnly: true, Audit: Logged(),
	})
	BackupSchedule = Define[ScheduleBackups, BackupStatus](Operation{
		Name: "backup.schedule", Method: "PUT", Path: "/api/instance/backups/schedule",
		Home: KindEdge, Permission: ActionUpdateInstanceSettings, OwnersOnly: true, Reauth: true, Audit: Logged("enabled"),
	})
	// BackupDeleteAll deletes the backups in the default destination, or those in the data folder if the operator has chosen
	// another. These backups keep deleted uploads on the disk.
	BackupDeleteAll = Define[None, BackupStatus](Operation{
		Name: "backup.deleteAll", Method: "DELETE", Path: "/api/instance/backups",
		Home: KindEdge, Permission: ActionUpdateInstanceSettings, OwnersOnly: true, Reauth: true, Audit: Logged(),
	})
	// BackupReplaceKeys replaces the server's keys, so that those in existing backups are useless. It ends all access tokens and
	// closes all sockets, including the caller's.
	BackupReplaceKeys = Define[ReplaceKeys, BackupStatus](Operation{
		Name: "backup.replaceKeys", Method: "POST", Path: "/api/instance/backups/replace-keys", Status: 200,
		Home: KindEdge, Permission: ActionUpdateInstanceSettings, OwnersOnly: true, Reauth: true, Audit: Logged(),
	})
	// BackupCheckDownload checks whether BackupDownload would be refused, and fails if so. Call it first, because a page can't see the
	// errors of a download.
	BackupCheckDownload = Define[None, Success](Operation{
		Name: "backup.checkDownload", Method: "GET", Path: "/api/instance/backups/download/check",
		Home: KindEdge, Permission: ActionUpdateInstanceSettings, OwnersOnly: true, Reauth: true,
	})
	// BackupDownload downloads a new backup with all files, but without the signing keys.
	//
	// The HTTP server writes it.
	BackupDownload = Define[None, None](Operation{
		Name: "backup.download", Method: "GET", Path: "/api/instance/backups/download",
		Rate: RateExport, RESTOnly: true, Serves: "application/zstd",
		Home: KindEdge, Permission: ActionUpdateInstanceSettings, OwnersOnly: true, Reauth: true, Audit: Logged(),
	})
)
