package protocol

// AskNodeLoad asks a node for its version, its numbers of sockets and actors, and its storage. The answer is *NodeLoad.
type AskNodeLoad struct{}

// NodeLoad answers AskNodeLoad. Its fields mean the same as in ClusterNode.
type NodeLoad struct {
	Version string           `json:"v"`
	Sockets int              `json:"s"`
	Actors  map[string]int64 `json:"a"`

	RunsDatabase   bool           `json:"d,omitempty"`
	StorageProblem string         `json:"p,omitempty"`
	Storage        *StorageSurvey `json:"f,omitempty"`
	LowDisk        *LowDisk       `json:"l,omitempty"`
}

// StorageSurvey is what a node has found in its directory and bucket for files. Nodes compare their surveys to find out
// whether they share them.
type StorageSurvey struct {
	Writes  string   `json:"w,omitempty"` // ID of the storage for new files; empty: it has none, or did not answer
	Reads   []string `json:"r,omitempty"` // IDs of all storages of the node
	Found   []FileID `json:"f,omitempty"` // those of the newest files that the node has
	Missing []FileID `json:"m,omitempty"` // the other newest files
}

// LacksAll reports whether there are files, and the node has found none of them.
func (s *StorageSurvey) LacksAll() bool { return len(s.Missing) > 0 && len(s.Found) == 0 }

// StartDrain asks a node to move its actors and clients to other nodes. The answer is *Done when it has done so.
type StartDrain struct{}

// ReloadData asks a node to reload all data that it has in memory, because an import has changed the database.
// The answer is *Done when it has done so.
type ReloadData struct{}

// ReloadKeys asks a node to load the keys that another one has replaced. The answer is *Done when it uses them.
type ReloadKeys struct{}

// NodeActor is the name of the actor on each node that answers requests about that node, such as AskUnstored.
const NodeActor = "node"
