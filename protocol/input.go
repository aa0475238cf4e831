package protocol

import (
	"context"
	"encoding/json"

	"github.com/rookery-chat/rookery/protocol/boundedjson"
)

// Input is a request before it is decoded into its Go type. REST requests use all fields, and sockets only Body.
type Input struct {
	Path  map[string]string // parameters of the path, percent-decoded
	Query map[string]string // query parameters; the last value if one is repeated
	Body  json.RawMessage   // valid JSON, or empty

	WantsNoReply bool // a request on a socket without an id

	// ExpectReply, if not nil, gets the size of a page as soon as its actor has sent it. An error ends the request.
	ExpectReply func(size int) error
}

type requestIDKey struct{}

// WithRequestID adds a request's id to the context. Log lines about the request contain this id.
func WithRequestID(ctx context.Context, id string) context.Context {
	return context.WithValue(ctx, requestIDKey{}, id)
}

// RequestID returns the id from WithRequestID, or an empty string.
func RequestID(ctx context.Context) string {
	id, _ := ctx.Value(requestIDKey{}).(string)
	return id
}

// Peer describes the client that sent a request.
type Peer struct {
	Address string // IP address of the client, not of a proxy
	Agent   string // User-Agent
	Origin  string // scheme and host that the client has connected to; empty for requests over a socket
	// Forwarded is Caller.Forwarded. It is set only for upgrades to websockets.
	Forwarded string
	// ProxyWarning is set only for DoctorRun.
	ProxyWarning *ProxyWarning
	// UsesCDN is set only for VoiceCheckAddress.
	UsesCDN bool
	// CountSocket adds one to the number of open sockets of the client's address, which the edge limits. A handler calls
	// it when it opens a websocket, and calls release when that websocket closes.
	CountSocket func() (release func())
}

type peerKey struct{}

// WithPeer adds the client to the context of a request.
func WithPeer(ctx context.Context, p Peer) context.Context {
	return context.WithValue(ctx, peerKey{}, p)
}

// PeerOf returns the client from WithPeer. The result's CountSocket is never nil: by default it does nothing.
func PeerOf(ctx context.Context) Peer {
	p, _ := ctx.Value(peerKey{}).(Peer)
	if p.CountSocket == nil {
		p.CountSocket = func() (release func()) { return func() {} }
	}
	return p
}

// BodyFields returns the fields of the body. It returns nil if the body is empty, an array, or over a limit.
func (in Input) BodyFields() map[string]any {
	var fields map[string]any
	if boundedjson.Unmarshal(in.Body, &fields) != nil {
		return nil
	}
	return fields
}
