package protocol

import "time"

// NodeTable decides which nodes are members of the cluster. See cluster.Referee.
type NodeTable struct {
	Version int64        // rises whenever a node is admitted, is put out, or leaves
	Nodes   []NodeRecord // members in the order of their admission
}

// NodeRecord is a node in the NodeTable.
type NodeRecord struct {
	ID, Name      string
	GossipAddress string // host:port
	Address       string // host:port of remoting
	IsMember      bool
	IsDraining    bool
	Problem       string   // why the node is not a member
	Unreachable   []string // IDs of the members that it can't reach, sorted

	// By the referee's clock, which may jump.
	HeartbeatAt time.Time
	Age         time.Duration // of that heartbeat
}
