package protocol

// States of a ClusterNode.
const (
	NodeActive   = "ACTIVE"
	NodeDraining = "DRAINING" // it runs no actors: DrainNode has moved them away, or it is starting or stopping
	NodeUnknown  = "UNKNOWN"  // it did not answer in time
)

// ClusterNode is a node of the cluster, as instance owners see it.
type ClusterNode struct {
	ID      string           `json:"id"`      // new after each start
	Name    string           `json:"name"`    // from --node-name, or the host name
	Address string           `json:"address"` // host:port at which other nodes reach it; empty: the server is a single node
	Self    bool             `json:"self"`    // the node that answers this request
	State   string           `json:"state" enum:"ACTIVE,DRAINING,UNKNOWN"`
	Version string           `json:"version"` // of the server; in the state UNKNOWN, this and the fields below are empty
	Sockets int              `json:"sockets"` // open connections of clients
	Actors  map[string]int64 `json:"actors"`  // running actors by kind

	RunsDatabase   bool   `json:"runsDatabase"`   // Postgres is embedded in this node, so all nodes need it
	StorageProblem string `json:"storageProblem"` // why the node can't serve all files; empty: no problem is known
}

// DrainNode moves the actors and the clients of a node to the other nodes.
type DrainNode struct {
	ID string `path:"id" json:"id" rule:"trim"`
}

// Operations on the nodes of the cluster. OwnersOnly restricts them to instance owners: a role with the Permission is
// not enough.
var (
	NodeList = Define[None, []ClusterNode](Operation{
		Name: "node.list", Method: "GET", Path: "/api/instance/nodes",
		Home: KindEdge, Permission: ActionReadInstanceStats, OwnersOnly: true,
	})
	NodeDrain = Define[DrainNode, Success](Operation{
		Name: "node.drain", Method: "POST", Path: "/api/instance/nodes/{id}/drain", Status: 200,
		Home: KindEdge, Permission: ActionUpdateInstanceSettings, OwnersOnly: true,
	})
)

// AskNodeLoad asks a node for its version, its numbers of sockets and actors, and its storage. The answer is *NodeLoad.
type AskNodeLoad struct{}

// NodeLoad answers AskNodeLoad. Its fields mean the same as in ClusterNode.
type NodeLoad struct {
	Version string           `json:"v"`
	Sockets int              `json:"s"`
	Actors  map[string]int64 `json:"a"`

	RunsDatabase   bool           `json:"d,omitempty"`
	StorageProblem string         `json:"p,omitempty"`
	Storage        *StorageSurvey `json:"f,omitempty"` // nil from nodes of earlier releases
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
