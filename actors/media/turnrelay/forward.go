package turnrelay

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"time"

	"github.com/pion/stun/v4"
)

const (
	// allocateTimeout is how long a connection may stay open without an allocation.
	allocateTimeout = 20 * time.Second
	// writeTimeout is how long a client may leave media unread.
	writeTimeout = 30 * time.Second
	// maxUnsigned limits the requests before the first one with credentials. Browsers send one.
	maxUnsigned = 16
)

var (
	allocateRequest = stun.NewType(stun.MethodAllocate, stun.ClassRequest)
	errCredentials  = errors.New("no media server has issued these credentials")
)

// Node is a node that may have the call of a client.
type Node struct {
	Secret  Secret
	Address func(context.Context) (string, error) // returns the host:port of its Server
}

// Forward connects a client to the Server of the node that issued its credentials, until either side disconnects.
// It contacts no node before it has checked the credentials. It closes client.
func Forward(ctx context.Context, client net.Conn, nodes []Node) error {
	defer client.Close()
	deadline := time.Now().Add(allocateTimeout)
	ctx, cancel := context.WithDeadline(ctx, deadline)
	defer cancel()
	_ = client.SetDeadline(deadline)
	request, username, err := awaitCredentials(client)
	if err != nil {
		return err
	}
	issuer := slices.IndexFunc(nodes, func(n Node) bool { return n.Secret.key(username).Check(request) == nil })
	if issuer < 0 {
		return errors.Join(errCredentials, challenge(client, request))
	}
	address, err := nodes[issuer].Address(ctx)
	if err != nil {
		return fmt.Errorf("find the TURN server: %w", err)
	}
	server, err := new(net.Dialer).DialContext(ctx, "tcp", address)
	if err != nil {
		return err
	}
	defer server.Close()
	_ = server.SetDeadline(deadline)
	if err := resend(server, request, nodes[issuer].Secret.key(username)); err != nil {
		return fmt.Errorf("pass the request to the TURN server: %w", err)
	}
	_, _ = client.SetDeadline(time.Time{}), server.SetDeadline(time.Time{})
	ended := make(chan error, 2)
	go func() { ended <- pipe(server, client) }()
	go func() { ended <- pipe(client, server) }()
	return <-ended
}

// awaitCredentials returns the first request for an allocation that has a username. Clients send it when challenged.
func awaitCredentials(client io.ReadWriter) (*stun.Message, string, error) {
	for range maxUnsigned {
		request, err := readMessage(client)
		if err != nil {
			return nil, "", err
		}
		if request.Type != allocateRequest {
			continue
		}
		if username, ok := request.Attributes.Get(stun.AttrUsername); ok {
			return request, string(username.Value), nil
		}
		if err := challenge(client, request); err != nil {
			return nil, "", err
		}
	}
	return nil, "", errCredentials
}

// challenge asks for credentials. The nonce can be constant, because TLS already prevents replays.
func challenge(client io.Writer, request *stun.Message) error {
	return writeMessage(client, stun.NewTransactionIDSetter(request.TransactionID),
		stun.NewType(stun.MethodAllocate, stun.ClassErrorResponse), stun.CodeUnauthorized, stun.NewRealm(realm), stun.NewNonce("initial"))
}

// resend sends the client's request with a nonce of the server, because clients expect only one challenge for an
// allocation. Their next request gets the routine answer "stale nonce", from which they learn the server's.
func resend(server io.ReadWriter, request *stun.Message, key stun.MessageIntegrity) error {
	if err := writeMessage(server, stun.TransactionID, allocateRequest); err != nil {
		return err
	}
	response, err := readMessage(server)
	if err != nil {
		return err
	}
	var nonce stun.Nonce
	if err := nonce.GetFrom(response); err != nil {
		return err
	}
	parts := []stun.Setter{stun.NewTransactionIDSetter(request.TransactionID), allocateRequest, nonce}
	for _, attribute := range request.Attributes {
		if attribute.Type == stun.AttrMessageIntegrity { // what follows is not signed
			break
		}
		if attribute.Type != stun.AttrNonce {
			parts = append(parts, attribute)
		}
	}
	return writeMessage(server, append(parts, key)...)
}

// pipe is like io.Copy, but gives up on a receiver that has stopped reading.
func pipe(to, from net.Conn) error {
	buf := make([]byte, 4*maxFrame)
	for {
		n, err := from.Read(buf)
		if n > 0 {
			_ = to.SetWriteDeadline(time.Now().Add(writeTimeout))
			_, err = to.Write(buf[:n])
		}
		if err != nil {
			return err
		}
	}
}
