package dispatch_test

import (
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

func TestWebhooksRunOnlyTheirOperations(t *testing.T) {
	t.Parallel()
	d, _ := newDispatcher(t)
	caller := (&protocol.Webhook{ID: protocol.NewID[protocol.WebhookID]()}).Caller()
	for _, op := range protocol.Operations() {
		if op.AllowsWebhooks() || op.Debug {
			continue
		}
		if _, err := d.Do(t.Context(), op, caller, protocol.Input{}); !protocol.HasCode(err, protocol.CodeForbidden) {
			t.Errorf("%s: %v", op.Name, err)
		}
	}
}
