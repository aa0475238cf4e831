package media

import (
	"context"
	"errors"
	"io"
	"net"

	"github.com/rookery-chat/rookery/actors/media/turnrelay"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
)

// TURN returns the handler that forwards a browser's TURN connection to the media server of its call. It is nil if
// this node offers no TURN. Call it after Start.
func (s *Servers) TURN() func(net.Conn) {
	if s.OwnServer().Paths().TURNPort == 0 {
		return nil
	}
	_, secret := s.OwnServer().Credentials()
	return func(client net.Conn) {
		var nodes []turnrelay.Node
		for _, m := range s.node.View().Members { // including draining nodes, whose calls last until they stop
			nodes = append(nodes, turnrelay.Node{
				Secret:  turnrelay.NodeSecret(secret, m.ID),
				Address: func(ctx context.Context) (string, error) { return s.turnAddress(ctx, m.ID) },
			})
		}
		if err := turnrelay.Forward(context.Background(), client, nodes); !errors.Is(err, io.EOF) {
			s.cfg.Log.Debug("a TURN connection failed", "error", withoutAddresses(err))
		}
	}
}

// turnAddress returns the address of a node's TURN server. It doesn't start an idle media server, which has no calls.
func (s *Servers) turnAddress(ctx context.Context, node string) (string, error) {
	ask := &protocol.AskMediaServerAddress{StayIdle: true}
	address, err := cluster.ReplyAs[protocol.MediaServerAddress](s.node.AskNode(ctx, node, actorName, ask))
	if err != nil {
		return "", err
	}
	if address.TURN == "" {
		return "", errIdle
	}
	return address.TURN, nil
}

// withoutAddresses keeps the addresses of users out of the log.
func withoutAddresses(err error) error {
	if e, ok := errors.AsType[*net.OpError](err); ok {
		return e.Err
	}
	return err
}
