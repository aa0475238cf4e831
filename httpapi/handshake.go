package httpapi

import (
	"net/http"

	"github.com/google/uuid"
	lru "github.com/hashicorp/golang-lru/v2"
)

// How a WebSocket handshake has arrived.
const (
	handshakeIntact      = "intact"
	handshakeNoUpgrade   = "noUpgrade"   // a proxy has dropped the header Upgrade or Connection
	handshakeWrongOrigin = "wrongOrigin" // for the server's own client: a proxy has replaced the header Host
	handshakeRateLimited = "rateLimited"
)

const maxHandshakes = 4096

// handshakeLog lets a page ask why its WebSocket was refused, which browsers don't reveal. The page adds a random ID to
// the socket's URL, and fetches the same URL after a failure.
type handshakeLog struct{ results *lru.Cache[uuid.UUID, string] }

func newHandshakeLog() handshakeLog {
	results, _ := lru.New[uuid.UUID, string](maxHandshakes) // fails only for sizes below one
	return handshakeLog{results}
}

func handshakeID(r *http.Request) (id uuid.UUID, exists bool) {
	id, err := uuid.Parse(r.URL.Query().Get("handshake"))
	return id, err == nil
}

// asksAboutHandshake tells the question from a handshake by Sec-WebSocket-Key, which proxies pass like any unknown header.
func asksAboutHandshake(r *http.Request) bool {
	_, hasID := handshakeID(r)
	return hasID && r.Header.Get("Sec-Websocket-Key") == ""
}

func (l handshakeLog) record(r *http.Request, result string) {
	if id, exists := handshakeID(r); exists {
		l.results.Add(id, result)
	}
}

// answer sends the result of the last handshake with the request's ID, or an empty text if this node has seen none.
func (l handshakeLog) answer(x *exchange) {
	id, _ := handshakeID(x.r)
	result, _ := l.results.Get(id)
	x.w.Header().Set("Cache-Control", "no-store")
	_ = writeText(x, textType, http.StatusOK, result) // if it fails, the client has disconnected
}
