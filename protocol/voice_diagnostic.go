package protocol

// StartConnectionTest is the request of VoiceTest.
type StartConnectionTest struct {
	// Node is a number from 1 to ConnectionTest.NodeCount. The default is the first node.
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

// VoiceTest returns what a browser needs to try each network path to a media server.
var VoiceTest = Define[StartConnectionTest, ConnectionTest](Operation{
	Name: "voice.test", Method: "POST", Path: "/api/voice/diagnostics/connection-test",
	Home: KindEdge, Rate: RateConnectionTest, PeopleOnly: true,
})

// The values of MediaAddressCheck.Warning.
const (
	MediaAddressUnresolved = "UNRESOLVED" // DNS has no address for the name
	MediaAddressPrivate    = "PRIVATE"    // users on the internet can't reach the address
	MediaAddressMismatch   = "MISMATCH"   // the public URL leads to another address
)

// MediaAddressCheck compares the media address of the node that answers with the public URL. It is empty without a built-in
// media server.
type MediaAddressCheck struct {
	Warning    string `json:"warning,omitempty" enum:"UNRESOLVED,PRIVATE,MISMATCH"`
	Host       string `json:"host"`       // the name or IP address in --media-address
	Address    string `json:"address"`    // the last known IP address of Host; may be empty
	URLAddress string `json:"urlAddress"` // a public IP address of the public URL; may be empty
}

// VoiceCheckAddress compares the media server's address with the server's public URL. With it, a client can tell a wrong media
// address from a firewall. Only over HTTP does it recognize a CDN.
var VoiceCheckAddress = Define[None, MediaAddressCheck](Operation{
	Name: "voice.checkAddress", Method: "GET", Path: "/api/voice/diagnostics/media-address", Home: KindEdge, PeopleOnly: true,
})
