package undo

import (
	"net/http"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

func TestEveryOperationDeclaresItsLoss(t *testing.T) {
	t.Parallel()
	times := map[string]int{}
	for _, d := range declarations {
		for name := range strings.FieldsSeq(d.operations) {
			if times[name]++; d.reason == "" {
				t.Errorf("%s has no reason", name)
			}
		}
	}
	for _, op := range protocol.Operations() {
		switch loss := Losses[op.Name]; {
		case op.Method == http.MethodGet:
			continue
		case times[op.Name] != 1:
			t.Errorf("loss.go declares %s %d times", op.Name, times[op.Name])
		case loss == Own && op.IsLogged():
			t.Errorf("%s needs a privilege, so it reaches more than the caller's own data", op.Name)
		case loss == Nothing && op.Method == http.MethodDelete:
			t.Errorf("%s deletes something", op.Name)
		case loss == Reversible && op.Home != protocol.KindCommunity && op.Home != protocol.KindChannel:
			t.Errorf("%s isn't in the log of a community, so nothing undoes it", op.Name)
		case loss != Own && loss != Nothing && !op.IsLogged():
			t.Errorf("%s changes the data of others without an entry in the audit log", op.Name)
		}
		delete(times, op.Name)
	}
	if len(times) > 0 {
		t.Errorf("these operations don't exist: %v", times)
	}
}
