package servertest

import (
	"archive/zip"
	"io/fs"
	"maps"
	"strings"
	"sync"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/login/otp"
	"github.com/rookery-chat/rookery/protocol"
)

func TestFactorLifecycle(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	u := sharedStage(t).newFactorUser(t, 'm')
	u.logIn(protocol.ReasonUnauthenticated, load.Password+"123456")
	u.does("account.beginAuthenticator") // changes nothing without a code
	earlier := u.withToken(u.logIn("", load.Password).AccessToken)
	earlier.does("account.factors")

	u.addAuthenticator()
	earlier.fails(protocol.ReasonTokenRevoked, "account.factors")
	if u.stage.countRows(t, `SELECT count(*) FROM two_factor WHERE position($1::bytea IN encrypted_secret) > 0`, []byte(u.secret)) > 0 {
		t.Error("the secret is stored as it is")
	}
	ticket, used := u.ticket(), u.backupCode()
	u.withToken(ticket).fails(protocol.ReasonUnauthenticated, "account.factors")
	u.fails(protocol.ReasonCodeIncorrect, "session.secondFactor", "ticket", ticket)
	u.does("session.secondFactor", "ticket", ticket, "code", used)
	u.fails(protocol.ReasonChallengeExpired, "session.secondFactor", "ticket", ticket, "code", u.backupCode())
	if left := u.does("account.factors").BackupCodesLeft; left != 9 {
		t.Errorf("%d backup codes are left, want 9", left)
	}

	ticket = u.ticket()
	u.fails(protocol.ReasonCodeIncorrect, "session.secondFactor", "ticket", ticket, "code", used)
	fresh := u.does("account.replaceBackupCodes").Codes
	u.fails(protocol.ReasonCodeIncorrect, "session.secondFactor", "ticket", ticket, "code", u.backupCode())
	u.stage.exec(t, `UPDATE login_challenge SET expires_at = now() - interval '1 minute' WHERE user_id = $1`, u.id("me"))
	u.fails(protocol.ReasonChallengeExpired, "session.secondFactor", "ticket", ticket, "code", fresh[0])
	u.logIn(protocol.ReasonUnauthenticated, "wrong "+fresh[0])
	u.logIn("", load.Password+" "+fresh[0])

	u.does("account.removeAuthenticator")
	u.logIn("", load.Password)
	u.logIn(protocol.ReasonUnauthenticated, load.Password+fresh[1])
}

// proveAtOnce sends a code with each ticket, to both nodes at the same time, and counts the errors.
func (u *factorUser) proveAtOnce(code string, tickets ...string) map[protocol.Reason]int {
	reasons := make([]protocol.Reason, len(tickets))
	var all sync.WaitGroup
	for i, ticket := range tickets {
		client := u.withToken("")
		client.requests = i
		all.Go(func() { reasons[i] = client.try("session.secondFactor", "ticket", ticket, "code", code).ErrorCode })
	}
	all.Wait()
	counts := map[protocol.Reason]int{}
	for _, reason := range reasons {
		counts[reason]++
	}
	return counts
}

func TestFactorCodesAcrossNodes(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	u := sharedStage(t).newFactorUser(t, 'm')
	u.addAuthenticator()
	for _, code := range []string{u.appCode(), u.backupCode()} {
		if got := u.proveAtOnce(code, u.ticket(), u.ticket()); got[""] != 1 || got[protocol.ReasonCodeIncorrect] != 1 {
			t.Errorf("two logins with the code %s: %v", code, got)
		}
	}
	a, b := u.ticket(), u.ticket()
	want := map[protocol.Reason]int{protocol.ReasonCodeIncorrect: otp.FreeAttempts, protocol.ReasonTooManyCodes: 3}
	if got := u.proveAtOnce("wrong", a, a, a, a, b, b, b, b); !maps.Equal(got, want) {
		t.Errorf("eight guesses: got %v, want %v", got, want)
	}

	const failMore = `UPDATE two_factor SET failures = 20, failed_at = now() - $2::interval WHERE user_id = $1`
	u.stage.exec(t, failMore, u.id("me"), "3 hours")
	if u.logIn(protocol.ReasonTooManyCodes, load.Password+u.appCode()).RetryAfterMs == 0 {
		t.Error("the error doesn't say how long to wait")
	}
	u.does("session.secondFactor", "ticket", a, "code", u.backupCode())
	u.stage.exec(t, failMore, u.id("me"), "5 hours")
	u.does("session.secondFactor", "ticket", b, "code", u.appCode())
}

// TestReauthentication sends every request of the matrix whose operation has Reauth, in a session that has only logged in.
func TestReauthentication(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	u := sharedStage(t).newFactorUser(t, 'O')
	u = u.withToken(u.logIn("", load.Password).AccessToken) // the user's first session has reauthenticated
	u.fails(protocol.ReasonPasswordIncorrect, "session.reauthenticate", "password", "wrong")
	u.fails(protocol.ReasonPasswordIncorrect, "session.reauthenticate")
	socket := dialNative(t, u.stage.nodes[1], u.token)
	socket.awaitEvent("ready")
	isTested := map[string]bool{}
	for i, r := range readMatrix(t) {
		if r.op.Reauth && !isTested[r.op.Name] { // later rows may be invalid on purpose
			isTested[r.op.Name] = true
			c := call{r.op, u.fill(t, r.request)}
			expectRefusedWith(t, r.name, protocol.ErrReauthenticationRequired, c.send(t, u.stage.nodes[0], u.token))
			if !r.op.RESTOnly {
				expectRefusedWith(t, r.name, protocol.ErrReauthenticationRequired, c.on(t, socket, int64(i+1)))
			}
		}
	}
	u.does("session.reauthenticate", "password", load.Password)
	u.does("account.beginAuthenticator")
	u.stage.exec(t, `UPDATE reauthentication SET expires_at = expires_at - interval '11 minutes' WHERE user_id = $1`, u.id("me"))
	u.fails(protocol.ReasonReauthenticationRequired, "account.beginAuthenticator")
}

func TestFactorsRemovedByAdmin(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	stage := sharedStage(t)
	u, manager, admin := stage.newFactorUser(t, 'I'), stage.newFactorUser(t, 'U'), stage.newFactorUser(t, 'I')
	u.addAuthenticator()
	key := u.addPasskey()
	manager.fails(protocol.ReasonForbidden, "account.removeFactors", "id", u.vars["me"])
	admin.does("account.removeFactors", "id", u.vars["me"])
	u.fails(protocol.ReasonTokenRevoked, "account.factors")
	u.fails(protocol.ReasonPasskeyRefused, "session.passkey", "passkey", key.sign(u.does("session.passkeyChallenge")))
	u.logIn("", load.Password)
}

func TestFactorsAreExportedAndDeleted(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	u := sharedStage(t).newFactorUser(t, 'm')
	u.addAuthenticator()
	u.addPasskey()
	export := call{op: &protocol.AccountExport.Operation}.send(t, u.stage.nodes[0], u.token).body
	archive, err := zip.NewReader(strings.NewReader(export), int64(len(export)))
	if err != nil {
		t.Fatal(err)
	}
	for file, want := range map[string]string{"twoFactor.jsonl": `"backupCodesLeft" : 10`, "passkeys.jsonl": "Laptop"} {
		if got, err := fs.ReadFile(archive, file); !strings.Contains(string(got), want) {
			t.Errorf("%s has %s, want %s: %v", file, got, want, err)
		}
	}
	u.does("account.delete", "currentPassword", load.Password)
	await(t, "deletion of the factors", func() bool {
		return u.stage.countRows(t, `SELECT count(*) FROM two_factor FULL JOIN passkey USING (user_id) WHERE user_id = $1`, u.id("me")) == 0
	})
}
