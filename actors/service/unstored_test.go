package service

import (
	"context"
	"log/slog"
	"testing"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
)

// TestGroupListWaitsOnlyForGroups lists the groups of a user who has received unstored messages in a group and a channel.
func TestGroupListWaitsOnlyForGroups(t *testing.T) {
	t.Parallel()
	s, stub := newService(t)
	log := slog.New(slog.DiscardHandler)
	node, err := cluster.Start(t.Context(), cluster.Config{Log: log})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = node.Stop(context.Background()) })
	s.cfg.Nodes = NewNodeDirectory(node, log)
	err = s.cfg.Nodes.Serve(LocalNode{UnstoredPlaces: func(context.Context, protocol.UserID) ([]protocol.Place, error) {
		return []protocol.Place{protocol.InChannel(protocol.ChannelID{1}), protocol.InGroup(protocol.GroupID{2})}, nil
	}})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := s.dispatcher.Do(t.Context(), &protocol.DirectList.Operation, ada, protocol.Input{}); err != nil {
		t.Fatal(err)
	}
	if stub.Asked != 1 || stub.Kind != string(protocol.KindDM) {
		t.Errorf("%d actors were asked, the last of kind %q", stub.Asked, stub.Kind)
	}
}
