package servertest

import (
	"fmt"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// TestSemaphoreLoginWithSecondFactor checks the error codes, from which Semaphore Chat's clients choose what they tell the user.
func TestSemaphoreLoginWithSecondFactor(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	u := sharedStage(t).newFactorUser(t, 'm')
	u.addAuthenticator()
	for _, row := range []struct {
		client, password string
		want             protocol.Reason
	}{
		{"mobile-native", load.Password, "PASSWORD_SIGN_IN_OFF"},
		{"desktop-native", load.Password, "PASSWORD_SIGN_IN_OFF"},
		{"desktop-native", "wrong", protocol.ReasonUnauthenticated},
		{"mobile-native", load.Password + " " + u.backupCode(), ""},
		{"mobile-native", load.Password + " " + u.secret.Code(0), protocol.ReasonUnauthenticated},
		{"web", load.Password, protocol.ReasonSecondFactorRequired},
		{"app", load.Password, protocol.ReasonSecondFactorRequired},
	} {
		body := fmt.Sprintf(`{"username":%q,"password":%q}`, u.vars["me.name"], row.password)
		got := sendJSON(t, "POST", u.stage.nodes[0].url()+"/api/auth/login", body,
			"X-Client-Type: "+row.client, "X-Device-Id: "+newID().String())
		if u.decode(got).ErrorCode != row.want {
			t.Errorf("%s with %q: got %s, want the error %q", row.client, row.password, got, row.want)
		}
	}
}
