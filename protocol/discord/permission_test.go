package discord

import (
	"testing"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func TestPermissionsBothWays(t *testing.T) {
	testenv.Check(t, func(t *rapid.T) {
		before := protocol.NewActionSet(rapid.SliceOf(rapid.SampledFrom(protocol.AllActions())).Draw(t, "actions")...)
		if after := PermissionsOf(before).Apply(before); after != before {
			t.Errorf("saving a role unchanged gives %v", after.Names())
		}
		wanted := Permissions(rapid.Uint64().Draw(t, "bits")) &^ Administrator
		got := PermissionsOf(wanted.Apply(before))
		for _, e := range equivalents {
			if got.Has(e.bit) != wanted.Has(e.bit) {
				t.Errorf("the bit %d doesn't come back", e.bit)
			}
		}
	})
}
