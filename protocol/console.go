package protocol

// Limits of a Console. They keep its size independent of the number of nodes, actors and users.
const (
	MaxConsoleNodes    = 24
	MaxConsoleChannels = 8
	MaxConsoleEvents   = 12
	MaxConsoleRates    = 64 // channels in ConsoleNode.Rates
)

// Console is the data of the administrators' dashboard, which shows what the cluster is doing right now.
type Console struct {
	At        Instant          `json:"at"`
	NodeCount int              `json:"nodeCount"`
	Nodes     []ConsoleNode    `json:"nodes"`    // the first 24, by name
	Total     ConsoleFigures   `json:"total"`    // of all nodes
	Channels  []ConsoleChannel `json:"channels"` // the 8 busiest, the busiest first
	// Messages counts the new messages of the last 15 minutes, in periods of 10 seconds. The last period is still
	// running.
	Messages   []int64 `json:"messages"`
	LastPeriod int64   `json:"lastPeriod"` // number of the last period in Messages: its Unix time divided by 10 s
	// How long requests waited for their turn.
	//
	// They wait in the mailbox of their actor.
	MailboxWait ConsoleTimes   `json:"mailboxWait"`
	CommitTime  ConsoleTimes   `json:"commitTime"` // how long the database took to store queued rows
	Events      []ConsoleEvent `json:"events"`     // the last 12, newest first
}

// ConsoleNode is a node of the cluster.
type ConsoleNode struct {
	ID        string   `json:"id"` // new after each start
	Name      string   `json:"name"`
	State     string   `json:"state" enum:"ACTIVE,DRAINING,UNKNOWN"` // UNKNOWN: the fields below are empty
	Version   string   `json:"version"`
	StartedAt *Instant `json:"startedAt"`
	Processor float64  `json:"processor"` // CPU usage of the server: 0 is idle, 1 means that all its processors are busy
	Memory    uint64   `json:"memory"`    // bytes that the server uses for its data
	// Rates has the messages per minute of each of the node's 64 busiest channels, the busiest first.
	Rates   []float64      `json:"rates"`
	Figures ConsoleFigures `json:"figures"`
}

// ConsoleFigures are the statistics of one node, or the sums over all nodes.
type ConsoleFigures struct {
	Connections      int              `json:"connections"`      // of clients
	Resumable        int64            `json:"resumable"`        // sessions that wait for a client whose connection broke
	Actors           map[string]int64 `json:"actors"`           // how many channels, users and the like are in memory, by kind
	Calls            int64            `json:"calls"`            // running calls in channels and direct message groups
	Recordings       int              `json:"recordings"`       // screen shares that are being recorded
	QueuedRows       int64            `json:"queuedRows"`       // rows that wait to be written to the database
	DatabaseUsed     int              `json:"databaseUsed"`     // database connections in use
	DatabaseCapacity int              `json:"databaseCapacity"` // size of the connection pools
}

// ConsoleChannel is a busy channel. The client can look up its name with the operation channel.get.
type ConsoleChannel struct {
	ID        ChannelID `json:"id"`
	PerMinute float64   `json:"perMinute"` // messages
}

// ConsoleTimes is a histogram of durations, counted since the nodes started.
type ConsoleTimes struct {
	Bounds []float64 `json:"bounds"` // upper bound of each bucket in milliseconds; the last bucket has no bound
	Counts []uint64  `json:"counts"` // number of durations in each bucket; one element longer than Bounds
}

// Types of a ConsoleEvent.
const (
	NodeStarted = "STARTED"
	NodeStopped = "STOPPED"
	NodeFailed  = "FAILED"
	ActorsMoved = "MOVED" // actors have moved from ConsoleEvent.From to ConsoleEvent.Node
)

// ConsoleEvent is a change of the cluster. The fields after Name are only for MOVED.
type ConsoleEvent struct {
	Type      string           `json:"type" enum:"STARTED,STOPPED,FAILED,MOVED"`
	At        Instant          `json:"at"`
	Node      string           `json:"node"`                // ID of the node
	Name      string           `json:"name"`                // of the node
	From      string           `json:"from,omitempty"`      // ID of the node that had the work before
	FromName  string           `json:"fromName,omitempty"`  // name of the node in From
	Actors    map[string]int64 `json:"actors,omitempty"`    // how many channels, users and the like have moved, by kind
	Channel   *ChannelID       `json:"channel,omitempty"`   // the channel that moved last
	SlowestMs int64            `json:"slowestMs,omitempty"` // the longest time that one of them needed to load
}

// ConsoleGet returns live statistics of the server and its nodes, for the admin dashboard.
var ConsoleGet = Define[None, Console](Operation{
	Name: "console.get", Method: "GET", Path: "/api/instance/console",
	Home: KindEdge, Permission: ActionReadInstanceSettings,
})
