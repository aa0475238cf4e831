package gatewaytest

import (
	"bytes"
	"cmp"
	"compress/zlib"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/gorilla/websocket"
	"github.com/klauspost/compress/zstd"

	"github.com/rookery-chat/rookery/protocol/discord"
)

// readTimeout bounds the wait for a message. Answers to heartbeats do not prolong it.
const readTimeout = time.Minute

// Message is a message of the gateway.
type Message struct {
	Op     discord.Opcode  `json:"op"`
	Name   string          `json:"t"`
	Number int64           `json:"s"`
	Data   json.RawMessage `json:"d"`

	t testing.TB
}

// Into decodes the data.
func (m Message) Into(v any) {
	m.t.Helper()
	if err := json.Unmarshal(m.Data, v); err != nil {
		m.t.Fatalf("decode %s %s: %v", m.Name, m.Data, err)
	}
}

// Client is one connection to the gateway. The test's cleanup closes it.
type Client struct {
	Conn      *websocket.Conn
	SessionID string
	Ready     Message // set by Identify

	OnDispatch func(Message) // if it is set, Read calls it

	t          testing.TB
	stream     stream
	messages   *json.Decoder // nil before the first Read
	hasReadAck bool          // the last message was the answer to a heartbeat
	token      string
	lastNumber atomic.Int64
	interval   time.Duration // of heartbeats
	writing    sync.Mutex
}

// Connect dials the server at an HTTP origin and identifies. It has read READY, but no GUILD_CREATE.
func Connect(t testing.TB, origin, token string, intents discord.Intents) *Client {
	t.Helper()
	c := Dial(t, origin, "v=10&encoding=json")
	c.Expect(discord.OpHello)
	c.Identify(token, intents)
	return c
}

// Dial connects with a query, and reads nothing.
func Dial(t testing.TB, origin, query string) *Client {
	t.Helper()
	dialer := websocket.Dialer{HandshakeTimeout: readTimeout} // unlike the default one, it uses no proxy
	conn, response, err := dialer.DialContext(t.Context(), "ws"+strings.TrimPrefix(origin, "http")+discord.GatewayPath+"?"+query, nil)
	if err != nil {
		t.Fatalf("dial the gateway: %v", err)
	}
	_ = response.Body.Close()
	t.Cleanup(func() { _ = conn.Close() })
	return &Client{Conn: conn, t: t, stream: stream{conn: conn, query: query}}
}

// Send sends a message.
func (c *Client) Send(op discord.Opcode, data any) {
	c.t.Helper()
	if err := c.write(op, data); err != nil {
		c.t.Fatalf("send opcode %d: %v", op, err)
	}
}

func (c *Client) write(op discord.Opcode, data any) error {
	c.writing.Lock()
	defer c.writing.Unlock()
	return c.Conn.WriteJSON(map[string]any{"op": op, "d": data})
}

// Identify starts a session after hello, and reads READY.
func (c *Client) Identify(token string, intents discord.Intents) {
	c.t.Helper()
	c.Send(discord.OpIdentify, map[string]any{"token": token, "intents": intents})
	c.lastNumber.Store(0)
	if c.Ready = c.Next(); c.Ready.Name != "READY" {
		c.t.Fatalf("got opcode %d %s instead of READY", c.Ready.Op, c.Ready.Name)
	}
	var ready struct {
		SessionID string `json:"session_id"`
	}
	c.Ready.Into(&ready)
	c.token, c.SessionID = token, ready.SessionID
	go c.sendHeartbeats(c.interval)
}

// Resume asks for this client's session on a new connection. The missed events and RESUMED are still to be read.
func (c *Client) Resume(origin string) *Client {
	c.t.Helper()
	next := Dial(c.t, origin, c.stream.query)
	next.Expect(discord.OpHello)
	next.token, next.SessionID = c.token, c.SessionID
	next.lastNumber.Store(c.LastNumber())
	next.Send(discord.OpResume, map[string]any{"token": c.token, "session_id": c.SessionID, "seq": c.LastNumber()})
	go next.sendHeartbeats(next.interval)
	return next
}

func (c *Client) sendHeartbeats(interval time.Duration) {
	for {
		select {
		case <-time.After(interval):
			if c.write(discord.OpHeartbeat, c.LastNumber()) != nil {
				return
			}
		case <-c.t.Context().Done():
			return
		}
	}
}

// LastNumber returns the sequence number of the last dispatch that was read.
func (c *Client) LastNumber() int64 { return c.lastNumber.Load() }

// Read returns the next message. After a close frame the error is a *websocket.CloseError.
func (c *Client) Read() (Message, error) {
	c.t.Helper()
	m := Message{t: c.t}
	if !c.hasReadAck {
		_ = c.Conn.SetReadDeadline(time.Now().Add(readTimeout))
	}
	if c.messages == nil {
		text, err := c.stream.decompressed()
		if err != nil {
			return m, cmp.Or(c.stream.err, err)
		}
		c.messages = json.NewDecoder(text)
	}
	if err := c.messages.Decode(&m); err != nil {
		return m, cmp.Or(c.stream.err, err)
	}
	c.hasReadAck = m.Op == discord.OpHeartbeatAck
	switch m.Op {
	case discord.OpDispatch:
		if last := c.lastNumber.Swap(m.Number); m.Number != last+1 {
			c.t.Fatalf("%s has the number %d after %d", m.Name, m.Number, last)
		}
		if c.OnDispatch != nil {
			c.OnDispatch(m)
		}
	case discord.OpHello:
		var hello struct {
			Milliseconds int64 `json:"heartbeat_interval"`
		}
		m.Into(&hello)
		c.interval = time.Duration(hello.Milliseconds) * time.Millisecond
	default:
	}
	return m, nil
}

// Expect reads the next message, which must have an opcode.
func (c *Client) Expect(op discord.Opcode) Message {
	c.t.Helper()
	m, err := c.Read()
	if err != nil || m.Op != op {
		c.t.Fatalf("got opcode %d %s, error %v; want opcode %d", m.Op, m.Name, err, op)
	}
	return m
}

// Next returns the next message that is not the answer to a heartbeat.
func (c *Client) Next() Message {
	c.t.Helper()
	for {
		m, err := c.Read()
		if err != nil {
			c.t.Fatalf("read the gateway after dispatch %d: %v", c.LastNumber(), err)
		}
		if m.Op != discord.OpHeartbeatAck {
			return m
		}
	}
}

// Await skips the dispatches before the next one with a name, and returns that.
func (c *Client) Await(name string) Message {
	c.t.Helper()
	list := c.Until(func(m Message) bool { return m.Name == name })
	return list[len(list)-1]
}

// Until returns the next dispatches, up to and including the first for which isLast is true.
func (c *Client) Until(isLast func(Message) bool) (list []Message) {
	c.t.Helper()
	for {
		m := c.Next()
		if m.Op != discord.OpDispatch {
			c.t.Fatalf("got opcode %d instead of a dispatch", m.Op)
		}
		if list = append(list, m); isLast(m) {
			return list
		}
	}
}

// ExpectClose reads up to the close frame, which must have a code. It returns its reason, and the dispatches before it.
func (c *Client) ExpectClose(code int) (reason string, before []Message) {
	c.t.Helper()
	for {
		m, err := c.Read()
		if closed, ok := errors.AsType[*websocket.CloseError](err); ok && closed.Code == code {
			return closed.Text, before
		}
		if err != nil {
			c.t.Fatalf("got %v, want the close code %d", err, code)
		}
		if m.Op == discord.OpDispatch {
			before = append(before, m)
		}
	}
}

// stream reads the payloads of all websocket messages, one after the other.
type stream struct {
	conn  *websocket.Conn
	query string
	rest  []byte
	err   error // of the connection, which a decompressor may replace
}

func (s *stream) decompressed() (io.Reader, error) {
	switch {
	case strings.Contains(s.query, "zlib-stream"):
		return zlib.NewReader(s)
	case strings.Contains(s.query, "zstd-stream"):
		return zstd.NewReader(s, zstd.WithDecoderConcurrency(1)) // starts no goroutine, and does not read ahead
	}
	return s, nil
}

func (s *stream) Read(p []byte) (int, error) {
	if len(s.rest) == 0 {
		if s.err = s.readMessage(); s.err != nil {
			return 0, s.err
		}
	}
	n := copy(p, s.rest)
	s.rest = s.rest[n:]
	return n, nil
}

func (s *stream) readMessage() (err error) {
	var kind int
	kind, s.rest, err = s.conn.ReadMessage()
	switch {
	case err != nil:
		s.rest = nil
		return err
	case (kind == websocket.BinaryMessage) != strings.Contains(s.query, "compress="):
		return fmt.Errorf("a websocket message has the type %d", kind)
	case strings.Contains(s.query, "zlib-stream") && !bytes.HasSuffix(s.rest, []byte{0, 0, 0xff, 0xff}):
		return errors.New("a message of zlib-stream does not end with a flush")
	}
	return nil
}
