package protocol

// StartConnectionTest returns what a browser needs to try each network path to a media server.
type StartConnectionTest struct {
	// Node is a number from 1 to ConnectionTest.NodeCount; nil: the first node.
	Node *int `json:"node" rule:"optional,max=10000,min=1,int"`
}

// ConnectionTest answers StartConnectionTest.
type ConnectionTest struct {
	URL string `json:"url,omitempty"` // see VoiceInfo
	// Tokens has one token each for UDP, TCP and TURN. It opens an empty room for a minute, in which its holder can neither
	// send nor receive anything.
	Tokens      []string `json:"tokens"`
	IsExternal  bool     `json:"isExternal"`  // the operator runs the media server, which then counts as the only node
	IsReachable bool     `json:"isReachable"` // the media server has answered a request of this server
	Node        int      `json:"node"`        // the node's position by name, from 1
	NodeCount   int      `json:"nodeCount"`
	NodeID      string   `json:"nodeId"` // see ConsoleNode, which has the name for those who may know it
}

// VoiceTest starts a connection test.
var VoiceTest = Define[StartConnectionTest, ConnectionTest](Operation{
	Name: "voice.test", Method: "POST", Path: "/api/voice/diagnostics/connection-test",
	Home: KindEdge, Rate: RateConnectionTest, PeopleOnly: true,
})
