package auth

import (
	"testing"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func TestPanicInLoadFailsTheRequest(t *testing.T) {
	t.Parallel()
	a := newAccounts(time.Now, func(protocol.UserID) (*persistence.AccountState, error) { panic("a defect") })
	if account, err := a.get(t.Context(), protocol.UserID{1}); account != nil || err == nil {
		t.Errorf("got %v, %v", account, err)
	}
}
