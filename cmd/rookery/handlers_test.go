package main

import (
	"testing"

	"github.com/rookery-chat/rookery/actors/channel"
	"github.com/rookery-chat/rookery/actors/community"
	"github.com/rookery-chat/rookery/actors/dm"
	"github.com/rookery-chat/rookery/actors/instance"
	"github.com/rookery-chat/rookery/actors/recording"
	"github.com/rookery-chat/rookery/actors/user"
	"github.com/rookery-chat/rookery/protocol"
)

// TestEveryOperationHasHandler is not in the package turn, where go test would compile all actors once more for it.
func TestEveryOperationHasHandler(t *testing.T) {
	kinds := map[protocol.Kind]interface {
		Handles(*protocol.Operation) bool
	}{
		protocol.KindChannel: channel.New(), protocol.KindDM: dm.New(), protocol.KindCommunity: community.New(),
		protocol.KindUser: user.New(), protocol.KindInstance: instance.New(),
		protocol.KindReplay: recording.New(recording.Config{}),
	}
	for _, op := range protocol.Operations() {
		if kind := kinds[op.Home]; op.Home != protocol.KindEdge && (kind == nil || !kind.Handles(op)) {
			t.Errorf("%s has no handler in the kind %s", op.Name, op.Home)
		}
	}
}
