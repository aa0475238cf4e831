package protocol

// ErrNoDiskSpace refuses a file that would take the disk space that is reserved for the database.
var ErrNoDiskSpace = Unavailable(ReasonDiskFull, "The server doesn't have enough disk space for this file. Tell its operator")

// Ownership says whether the server's database owns a storage of files. Only the owner deletes from it.
type Ownership string

// The values of Ownership.
const (
	OwnershipOwn     Ownership = "OWN"
	OwnershipPending Ownership = "PENDING" // Postgres has a new address, and the old one may still be using the storage
	OwnershipForeign Ownership = "FOREIGN"
	OwnershipCopy    Ownership = "COPY"    // a test copy owns no storage
	OwnershipUnknown Ownership = "UNKNOWN" // the storage or the database did not answer
)

// StorageHealth has what the server's owners must know about its disks and its storage of files.
type StorageHealth struct {
	Ownership   Ownership `json:"ownership" enum:"OWN,PENDING,FOREIGN,COPY,UNKNOWN"`
	KeptOrphans int       `json:"keptOrphans"` // files that the database doesn't know, and that only the operator can delete
	LowDisks    []LowDisk `json:"lowDisks"`    // at most one for each node

	Backups BackupHealth `json:"backups" enum:"OK,PENDING,NONE,FAILED,OVERDUE,OFF"`
}

// LowDisk is a disk that is running out of space.
type LowDisk struct {
	Node         string `json:"node"`
	Path         string `json:"path"`
	FreeBytes    uint64 `json:"freeBytes"`
	ReserveBytes uint64 `json:"reserveBytes"` // the server refuses files that would leave less
}

// StorageCheck returns the health of the server's disks, file storage and backups.
var StorageCheck = Define[None, StorageHealth](Operation{
	Name: "storage.health", Method: "GET", Path: "/api/storage/health",
	Home: KindEdge, Permission: ActionReadInstanceStats, OwnersOnly: true,
})
