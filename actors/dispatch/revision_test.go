package dispatch_test

import (
	"errors"
	"testing"

	"github.com/rookery-chat/rookery/actors/dispatch"
	"github.com/rookery-chat/rookery/actors/dispatch/dispatchtest"
	"github.com/rookery-chat/rookery/protocol"
)

type extendedRequest struct {
	NewField bool `json:"newField" rule:"optional,bool"`
}

func (r *extendedRequest) NeededRevision() protocol.Revision {
	if r.NewField {
		return protocol.CurrentRevision
	}
	return 0
}

// The test has its own operations, because the gates of real ones are deleted after each release.
var (
	oldOperation = protocol.Define[extendedRequest, protocol.None](protocol.Operation{
		Name: "test.old", Method: "POST", Path: "/api/test/old", Home: protocol.KindUser, Key: protocol.KeyCaller,
	})
	newOperation = protocol.Define[protocol.None, protocol.None](protocol.Operation{
		Name: "test.new", Method: "POST", Path: "/api/test/new", Home: protocol.KindUser, Key: protocol.KeyCaller,
		Revision: protocol.CurrentRevision,
	})
)

func TestNeededRevision(t *testing.T) {
	var lowest protocol.Revision
	stub := &dispatchtest.Cluster{}
	d := dispatch.New(dispatch.Config{Cluster: stub, LowestRevision: func() protocol.Revision { return lowest }})
	for _, tt := range []struct {
		name  string
		op    *protocol.Operation
		body  string
		needs protocol.Revision
	}{
		{"old operation", &oldOperation.Operation, `{}`, protocol.OldestRevision},
		{"new field", &oldOperation.Operation, `{"newField":true}`, protocol.CurrentRevision},
		{"new operation", &newOperation.Operation, `{}`, protocol.CurrentRevision},
	} {
		for lowest = protocol.OldestRevision; lowest <= protocol.CurrentRevision; lowest++ {
			*stub = dispatchtest.Cluster{Reply: &protocol.Done{}}
			_, err := d.Do(t.Context(), tt.op, ada, protocol.Input{Body: []byte(tt.body)})
			mustWait := lowest < tt.needs
			if errors.Is(err, protocol.ErrUpgrading) != mustWait || (stub.Kind == "") != mustWait {
				t.Errorf("%s beside revision %d: asked %q, error %v", tt.name, lowest, stub.Kind, err)
			}
		}
	}
}
