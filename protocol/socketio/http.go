package socketio

// Refusal is a reason for refusing an HTTP request to /socket.io/. The response has the status RefusalStatus and
// the body that the method Body returns.
type Refusal int

// The refusals. The codes are those of the official server.
const (
	TransportUnknown   Refusal = 0 // any transport but websocket, such as HTTP long polling, which official clients try first
	SessionUnknown     Refusal = 1 // the request has a session id (the query parameter sid), which only polling clients get
	BadRequest         Refusal = 3 // transport=websocket without an upgrade
	UnsupportedVersion Refusal = 5 // the query parameter EIO, the version of Engine.IO, is not 4
)

// RefusalStatus is the HTTP status of every refusal.
const RefusalStatus = 400

var refusalBodies = map[Refusal]string{
	TransportUnknown:   `{"code":0,"message":"Transport unknown: this server speaks websocket only, connect with transports: [\"websocket\"]"}`,
	SessionUnknown:     `{"code":1,"message":"Session ID unknown"}`,
	BadRequest:         `{"code":3,"message":"Bad request"}`,
	UnsupportedVersion: `{"code":5,"message":"Unsupported protocol version"}`,
}

// Body returns the JSON body of the response.
func (r Refusal) Body() string { return refusalBodies[r] }
