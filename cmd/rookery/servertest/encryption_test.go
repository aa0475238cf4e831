package servertest

import (
	"encoding/base32"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/login/otp"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// upcomingCode stays valid for at least a minute.
func upcomingCode(secret otp.Secret) string { return secret.Code(otp.Step(time.Now()) + 1) }

func enrollAuthenticator(t *testing.T, api load.API) (secret otp.Secret, backupCode string) {
	t.Helper()
	callExpecting(t, api, "", "POST /api/auth/reauthenticate", "password", load.Password)
	secret, err := base32.StdEncoding.DecodeString(callExpecting(t, api, "", "POST /api/account/authenticator/setup")["secret"].(string))
	if err != nil {
		t.Fatal(err)
	}
	reply := callExpecting(t, api, "", "PUT /api/account/authenticator", "code", upcomingCode(secret))
	return secret, reply["backupCodes"].([]any)[0].(string)
}

// TestEncryptedSecretSurvives follows the secret of an authenticator app from the embedded Postgres through a backup into
// a cluster. The operator then sets a key, restores another backup, and finally loses the key.
func TestEncryptedSecretSurvives(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	const key = "a key of more than thirty-two characters"
	first := startNode(t)
	owner, err := first.api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	secret, backupCode := enrollAuthenticator(t, first.api().WithToken(owner.Token))
	var database string
	logIn := func(n *node, code, reason string) map[string]any {
		t.Helper()
		if _, err := connectDatabase(t, database).Exec(within(t), `UPDATE two_factor SET last_step = 0`); err != nil { // saves waiting for a new code
			t.Fatal(err)
		}
		return callExpecting(t, n.api(), reason, "POST /api/auth/login", "username", "owner", "password", load.Password+code)
	}
	expectKeyIn := func(n *node, place string) {
		t.Helper()
		if out := n.admin("doctor").out; !strings.Contains(out, "the key is in "+place) {
			t.Errorf("doctor doesn't name %s:\n%s", place, out)
		}
	}
	moveToNewDatabase := func(from *node) {
		t.Helper()
		archive := filepath.Join(t.TempDir(), "archive.tar.zst")
		runCommand(t, "backup", "--data", from.data, archive)
		database = pgtest.Empty(t).Pool().Config().ConnString()
		out := runCommand(t, "restore", "--data", t.TempDir(), "--database-url", database, archive)
		if strings.Contains(out, "needs its --encryption-key") != slices.Contains(from.args, "--encryption-key") {
			t.Errorf("restore is wrong about the key:\n%s", out)
		}
	}
	stop := func(n *node) {
		t.Helper()
		if err := n.stop(); err != nil {
			t.Fatal(err)
		}
	}

	keyFile := filepath.Join(first.data, "encryption.key")
	expectKeyIn(first, keyFile)
	moveToNewDatabase(first)
	stop(first)
	if err := os.Remove(keyFile); err != nil {
		t.Fatal(err)
	}
	expectCommandError(t, "copy encryption.key", append([]string{"serve"}, first.args...)...)

	withoutKey := joinCluster(t, database, nil)
	expectKeyIn(withoutKey, "the database")
	withKey := joinCluster(t, database, []*node{withoutKey}, "--encryption-key", key)
	expectKeyIn(withKey, "--encryption-key")
	logIn(withoutKey, upcomingCode(secret), "")
	logIn(withKey, upcomingCode(secret), "")

	moveToNewDatabase(withKey)
	expectCommandError(t, "set --encryption-key", "serve", "--data", t.TempDir(), "--listen", freeAddr(t), "--database-url", database)
	restored := startNode(t, "--database-url", database, "--encryption-key", key)
	logIn(restored, upcomingCode(secret), "")
	stop(restored)

	restored.refuse(1, "the encryption key works", "reset-encryption-key", "--yes")
	restored.args = restored.args[:len(restored.args)-2]
	restored.refuse(1, "add --yes", "reset-encryption-key")
	restored.succeed("reset-encryption-key", "--yes")
	restored.start()
	logIn(restored, "", "SECOND_FACTOR_REQUIRED")
	logIn(restored, upcomingCode(secret), "SECRET_UNREADABLE")
	api := restored.api().WithToken(logIn(restored, backupCode, "")["accessToken"].(string))
	callExpecting(t, api, "", "POST /api/auth/reauthenticate", "password", load.Password)
	callExpecting(t, api, "", "DELETE /api/account/authenticator")
	secret, _ = enrollAuthenticator(t, api)
	logIn(restored, upcomingCode(secret), "")
}
