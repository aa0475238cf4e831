package protocol

// States of a ClusterNode.
const (
	NodeActive   = "ACTIVE"
	NodeDraining = "DRAINING" // it runs no actors: DrainNode has moved them away, or it is starting or stopping
	NodeUnknown  = "UNKNOWN"  // it did not answer in time
	NodeOut      = "OUT"      // it is not a member, because it can't reach Postgres or another node
)

// ClusterNode is a node of the cluster, as instance owners see it.
type ClusterNode struct {
	ID      string           `json:"id"`      // new after each start
	Name    string           `json:"name"`    // from --node-name, or the host name
	Address string           `json:"address"` // host:port at which other nodes reach it; empty: the server is a single node
	Self    bool             `json:"self"`    // the node that answers this request
	State   string           `json:"state" enum:"ACTIVE,DRAINING,UNKNOWN,OUT"`
	Problem string           `json:"problem"` // why the node is OUT
	Version string           `json:"version"` // of the server; in the states UNKNOWN and OUT, this and the node's figures are empty
	Sockets int              `json:"sockets"` // open connections of clients
	Actors  map[string]int64 `json:"actors"`  // how many channels, users and so on the node runs, by kind

	RunsDatabase   bool   `json:"runsDatabase"`   // the database is embedded in this node, so all nodes need it
	StorageProblem string `json:"storageProblem"` // why the node can't serve all files; empty: no problem is known
}

// DrainNode moves the work and the clients of a node to the other nodes.
type DrainNode struct {
	ID string `path:"id" json:"id" rule:"trim"`
}

// Operations on the nodes of the cluster. OwnersOnly restricts them to instance owners: a role with the Permission is
// not enough.
var (
	// NodeList returns the nodes of the cluster, with their state and load.
	NodeList = Define[None, []ClusterNode](Operation{
		Name: "node.list", Method: "GET", Path: "/api/instance/nodes",
		Home: KindEdge, Permission: ActionReadInstanceStats, OwnersOnly: true,
	})
	NodeDrain = Define[DrainNode, Success](Operation{
		Name: "node.drain", Method: "POST", Path: "/api/instance/nodes/{id}/drain", Status: 200,
		Home: KindEdge, Permission: ActionUpdateInstanceSettings, OwnersOnly: true,
		Audit: Logged("id"),
	})
)
