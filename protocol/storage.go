package protocol

// UserStorage says how much a user stores.
type UserStorage struct {
	UserID      UserID  `json:"userId"`
	Username    string  `json:"username"`
	UsedBytes   int64   `json:"usedBytes"`
	QuotaBytes  int64   `json:"quotaBytes"`
	PercentUsed float64 `json:"percentUsed"` // of the quota, with two decimals; 0 without a quota
	FileCount   int64   `json:"fileCount"`   // without deleted files
}

// UserStorageList is a page of users. The one who uses most of the quota comes first.
type UserStorageList struct {
	Users []UserStorage `json:"users"`
	Total int64         `json:"total"` // number of users who match the request
}

// StorageDistribution counts users by how much of their quota they use. The ranges do not overlap: for example,
// Under50Percent counts the users from 25 % to under 50 %.
type StorageDistribution struct {
	Under25Percent int64 `json:"under25Percent"`
	Under50Percent int64 `json:"under50Percent"`
	Under75Percent int64 `json:"under75Percent"`
	Under90Percent int64 `json:"under90Percent"`
	Over90Percent  int64 `json:"over90Percent"`
}

// TypeStorage says how much space the files of one resource type take.
type TypeStorage struct {
	Type  string `json:"type"` // such as USER_AVATAR
	Bytes int64  `json:"bytes"`
	Count int64  `json:"count"`
}

// InstanceStorage says how much all users store, and describes the machine.
type InstanceStorage struct {
	TotalStorageUsedBytes      int64               `json:"totalStorageUsedBytes"`
	TotalFileCount             int64               `json:"totalFileCount"`
	TotalUserCount             int64               `json:"totalUserCount"`
	AverageStoragePerUserBytes int64               `json:"averageStoragePerUserBytes"`
	UserStorageDistribution    StorageDistribution `json:"userStorageDistribution"`
	StorageByType              []TypeStorage       `json:"storageByType"`
	DefaultQuotaBytes          int64               `json:"defaultQuotaBytes"`
	MaxFileSizeBytes           int64               `json:"maxFileSizeBytes"`
	UsersApproachingQuota      int64               `json:"usersApproachingQuota"` // they use 75 to 90 % of their quota
	UsersOverQuota             int64               `json:"usersOverQuota"`        // they use 90 % or more
	Server                     Machine             `json:"server"`
}

// Machine describes the machine of the node that handles the request. Unknown values are 0.
type Machine struct {
	MemoryTotalBytes  uint64     `json:"memoryTotalBytes"`
	MemoryUsedBytes   uint64     `json:"memoryUsedBytes"`
	MemoryFreeBytes   uint64     `json:"memoryFreeBytes"`
	MemoryUsedPercent float64    `json:"memoryUsedPercent"`
	CPUCores          int        `json:"cpuCores"`
	CPUModel          string     `json:"cpuModel"`
	LoadAverage       [3]float64 `json:"loadAverage"` // over 1, 5 and 15 minutes
	DiskTotalBytes    uint64     `json:"diskTotalBytes"`
	DiskUsedBytes     uint64     `json:"diskUsedBytes"`
	DiskFreeBytes     uint64     `json:"diskFreeBytes"`
	DiskUsedPercent   float64    `json:"diskUsedPercent"`
	Platform          string     `json:"platform"`
	Hostname          string     `json:"hostname"`
	Uptime            float64    `json:"uptime"` // seconds
}

// Requests about storage.
type (
	// ListStorage returns how much users store, those with the highest share of their quota first. It lists the users who use at
	// least MinPercentUsed of their quota, leaves out the first Skip, and returns at most Take.
	//
	// The rule queryOffset accepts any integer from 0 up.
	ListStorage struct {
		Skip           int `query:"skip" json:"skip" rule:"queryOffset=0"`
		Take           int `query:"take" json:"take" rule:"queryInt=20"`
		MinPercentUsed int `query:"minPercentUsed" json:"minPercentUsed" rule:"queryOffset=0"`
	}
	// GetUserStorage returns how much one user stores.
	GetUserStorage struct {
		UserID UserID `path:"userId" json:"userId" rule:"pathUUID"`
	}
	// SetUserQuota sets how much a user may store.
	SetUserQuota struct {
		UserID     UserID `path:"userId" json:"userId" rule:"pathUUID"`
		QuotaBytes int64  `json:"quotaBytes" rule:"min=0,number,whole"`
	}
	// RecountUserStorage replaces the stored total of a user by the sum of the user's files.
	RecountUserStorage GetUserStorage
	// UpdateStorageSettings changes the default quota and the largest file size. Absent fields keep their value.
	UpdateStorageSettings struct {
		DefaultStorageQuotaBytes *int64 `json:"defaultStorageQuotaBytes" rule:"optional,min=1073741824,number,whole"`     // at least 1 GiB
		MaxFileSizeBytes         *int64 `json:"maxFileSizeBytes" rule:"optional,max=1073741824,min=1048576,number,whole"` // 1 MiB to 1 GiB
	}
)

// Operations on storage.
var (
	// StorageMine returns how much the caller stores, and their quota.
	StorageMine = Define[None, UserStorage](Operation{
		Name: "storage.mine", Method: "GET", Path: "/api/storage/my-usage", Home: KindEdge,
	})
	// StorageInstance returns how much all users store, and the load of the server's machine.
	StorageInstance = Define[None, InstanceStorage](Operation{
		Name: "storage.instance", Method: "GET", Path: "/api/storage/instance",
		Home: KindEdge, Permission: ActionReadInstanceStats,
	})
	StorageList = Define[ListStorage, UserStorageList](Operation{
		Name: "storage.list", Method: "GET", Path: "/api/storage/users", Home: KindEdge, Permission: ActionManageUserStorage,
	})
	StorageGet = Define[GetUserStorage, UserStorage](Operation{
		Name: "storage.get", Method: "GET", Path: "/api/storage/users/{userId}",
		Home: KindEdge, Permission: ActionManageUserStorage,
	})
	StorageQuota = Define[SetUserQuota, UserStorage](Operation{
		Name: "storage.quota", Method: "PATCH", Path: "/api/storage/users/{userId}/quota",
		Home: KindInstance, Key: KeySingleton, Permission: ActionManageUserStorage,
		Audit: LoggedChange(AuditUser),
	})
	StorageRecount = Define[RecountUserStorage, UserStorage](Operation{
		Name: "storage.recount", Method: "POST", Path: "/api/storage/users/{userId}/recalculate",
		Home: KindInstance, Key: KeySingleton, Permission: ActionManageUserStorage,
		Audit: Logged(),
	})
	StorageSettings = Define[UpdateStorageSettings, Success](Operation{
		Name: "storage.settings", Method: "PATCH", Path: "/api/storage/settings",
		Home: KindInstance, Key: KeySingleton, Permission: ActionUpdateInstanceSettings,
		Audit: LoggedChange(AuditServer),
	})
)
