package dispatch_test

import (
	"errors"
	"testing"

	"github.com/rookery-chat/rookery/actors/dispatch"
	"github.com/rookery-chat/rookery/actors/dispatch/dispatchtest"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

func TestNeededRevision(t *testing.T) {
	var lowest protocol.Revision
	stub := &dispatchtest.Cluster{}
	d := dispatch.New(dispatch.Config{Cluster: stub, DB: pgtest.New(t), LowestRevision: func() protocol.Revision { return lowest }})
	d.AddKnownID(someUUID)
	bot := protocol.Caller{UserID: ada.UserID, Bot: true}
	for _, tt := range []struct {
		name   string
		op     *protocol.Operation
		caller protocol.Caller
		query  map[string]string
		needs  protocol.Revision
	}{
		{"old operation", &protocol.InstanceRoleDelete.Operation, owner, nil, 1},
		{"old operation of a bot", &protocol.CategoryList.Operation, bot, nil, 1},
		{"new field", &protocol.InstanceRoleDelete.Operation, owner, map[string]string{"force": "true"}, 2},
		{"new operation", &protocol.CommunityInviteListAll.Operation, owner, nil, 2},
	} {
		for lowest = protocol.OldestRevision; lowest <= protocol.CurrentRevision; lowest++ {
			*stub = dispatchtest.Cluster{Reply: &protocol.Done{}}
			in := protocol.Input{Path: map[string]string{"roleId": someUUID, "communityId": someUUID}, Query: tt.query}
			_, err := d.Do(t.Context(), tt.op, tt.caller, in)
			if mustWait := lowest < tt.needs; errors.Is(err, protocol.ErrUpgrading) != mustWait || (stub.Kind == "") != mustWait {
				t.Errorf("%s beside revision %d: asked %q, error %v", tt.name, lowest, stub.Kind, err)
			}
		}
	}
}
