package servertest

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"maps"
	"net"
	"sync"
	"testing"
	"time"

	"github.com/gobwas/ws"
	"github.com/gobwas/ws/wsutil"

	"github.com/rookery-chat/rookery/protocol/rookeryws"
)

// bothVersions are the subprotocols that the web client offers.
var bothVersions = []string{"rookery.v2.json", "rookery.v1.json"}

// nativeClient is a client of the native websocket protocol. It reads one frame at a time.
type nativeClient struct {
	t         *testing.T
	conn      net.Conn
	lastEvent int64 // number of the last event

	schemas  *schemaCheck // of the node; may be nil
	requests sync.Map     // the sentRequest of each id, for schemas
}

// frame has the fields of all frames that the server sends. protocol/rookeryws describes them.
type frame struct {
	ID  int64           `json:"id"`
	OK  json.RawMessage `json:"ok"`
	Err *struct {
		Code    string
		Status  int
		Message string
		Fields  map[string][]string
	} `json:"err"`
	Ev  string          `json:"ev"`  // name of an event
	N   int64           `json:"n"`   // number of the event on this connection
	Ch  string          `json:"ch"`  // stream, for example channel:<id>
	Ep  int64           `json:"ep"`  // epoch of the stream's owner
	Seq int64           `json:"seq"` // number of the message in the stream
	Rev int64           `json:"rev"` // number of the change in the stream
	D   json.RawMessage `json:"d"`

	isBinary bool
	size     int    // on the wire
	tail     []byte // the text after the first member
}

// dialNative connects and sends hello with a token.
func dialNative(t *testing.T, n *node, token string) *nativeClient {
	t.Helper()
	return dialNativeWith(t, n, token, nil)
}

// dialNativeWith connects and sends hello with a token and more options.
func dialNativeWith(t *testing.T, n *node, token string, options map[string]any) *nativeClient {
	t.Helper()
	return dialNativeOffering(t, n, token, options, "rookery.v1.json")
}

func dialNativeOffering(t *testing.T, n *node, token string, options map[string]any, subprotocols ...string) *nativeClient {
	t.Helper()
	conn, _, _, err := ws.Dialer{Protocols: subprotocols}.Dial(within(t), "ws://"+n.addr+"/ws")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { conn.Close() })
	c := &nativeClient{t: t, conn: conn, schemas: n.schemas}
	hello := map[string]any{"token": token}
	maps.Copy(hello, options)
	c.send(map[string]any{"op": "hello", "d": hello})
	return c
}

func (c *nativeClient) send(v any) {
	c.t.Helper()
	raw, err := json.Marshal(v)
	if err != nil {
		c.t.Fatal(err)
	}
	if request := (sentRequest{raw: raw}); c.schemas != nil && json.Unmarshal(raw, &request) == nil {
		if request.ID == 0 {
			c.schemas.checkRequest(request)
		} else {
			c.requests.Store(request.ID, request)
		}
	}
	if err := wsutil.WriteClientText(c.conn, raw); err != nil {
		c.t.Fatal(err)
	}
}

// readFrame reads a frame and fails if the server closes the connection instead.
func (c *nativeClient) readFrame() frame {
	c.t.Helper()
	f, code := c.readFrameOrClose()
	if code != 0 {
		c.t.Fatalf("the server closed the connection with code %d", code)
	}
	return f
}

// readFrameOrClose reads a frame, or returns the code with which the server closed the connection. It
// checks that the numbers of events have no gap.
func (c *nativeClient) readFrameOrClose() (f frame, code ws.StatusCode) {
	c.t.Helper()
	if err := c.conn.SetReadDeadline(time.Now().Add(testTimeout)); err != nil {
		c.t.Fatal(err)
	}
	raw, op, err := wsutil.ReadServerData(struct {
		io.Reader
		io.Writer
	}{c.conn, controlReplies{c.conn}})
	if closed, ok := errors.AsType[wsutil.ClosedError](err); ok {
		return f, closed.Code
	}
	if err != nil {
		c.t.Fatal(err)
	}
	f.isBinary = op == ws.OpBinary
	f.size = ws.HeaderSize(ws.Header{Length: int64(len(raw))}) + len(raw)
	if raw, err = rookeryws.Expand(raw); err != nil {
		c.t.Fatal(err)
	}
	_, f.tail, _ = bytes.Cut(raw, []byte(","))
	if err := json.Unmarshal(raw, &f); err != nil {
		c.t.Fatalf("%s: %v", raw, err)
	}
	if c.schemas != nil {
		sent, _ := c.requests.LoadAndDelete(f.ID)
		request, _ := sent.(sentRequest)
		c.schemas.checkFrame(f, raw, request)
	}
	if f.N != 0 {
		if f.N != c.lastEvent+1 {
			c.t.Errorf("event %d arrived after event %d, want no gap", f.N, c.lastEvent)
		}
		c.lastEvent = f.N
	}
	return f, 0
}

// controlReplies writes the replies to pings and close frames. It ignores errors, because the server may have closed the connection
// since it sent them, and what it sent after them is still to be read.
type controlReplies struct{ conn io.Writer }

func (r controlReplies) Write(frame []byte) (int, error) {
	_, _ = r.conn.Write(frame)
	return len(frame), nil
}

// closeCode reads until the server closes the connection and returns its code.
func (c *nativeClient) closeCode() ws.StatusCode {
	c.t.Helper()
	for {
		if _, code := c.readFrameOrClose(); code != 0 {
			return code
		}
	}
}

// awaitFrame reads frames until wanted returns true for one. It skips all others: other users cause events, too.
func (c *nativeClient) awaitFrame(what string, wanted func(frame) bool) frame {
	c.t.Helper()
	count := 0
	for limit := time.Now().Add(testTimeout); time.Now().Before(limit); count++ {
		if f := c.readFrame(); wanted(f) {
			return f
		}
	}
	c.t.Fatalf("read %d frames, but not %s", count, what)
	return frame{}
}

// awaitEvent reads frames until an event of that name arrives.
func (c *nativeClient) awaitEvent(name string) frame {
	c.t.Helper()
	return c.awaitFrame("event "+name, func(f frame) bool { return f.Ev == name })
}

// call sends a request and waits for its reply.
func (c *nativeClient) call(id int64, op string, d any) frame {
	c.t.Helper()
	c.send(map[string]any{"id": id, "op": op, "d": d})
	return c.awaitFrame("the reply to "+op, func(f frame) bool { return f.ID == id })
}
