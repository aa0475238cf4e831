package servertest

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/fxamacker/cbor/v2"
	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/login/passkey"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// softwareKey is a synced passkey that can also give the wrong answers that no browser would. Package web tests a browser.
type softwareKey struct {
	id, user       protocol.AnyID
	private        ed25519.PrivateKey
	domain, origin string
	flags          byte
}

// Flags in the data of an authenticator.
const userPresent, userVerified, backedUp, hasCredential = 0x01, 0x04, 0x18, 0x40

func (u *factorUser) addPasskey() softwareKey {
	u.t.Helper()
	return u.addPasskeyAt("localhost", "http://localhost:3000")
}

func (u *factorUser) addPasskeyAt(domain, origin string) softwareKey {
	u.t.Helper()
	_, private, _ := ed25519.GenerateKey(rand.Reader)
	k := softwareKey{newID(), u.id("me"), private, domain, origin, userPresent | userVerified | backedUp}
	reply := u.does("account.addPasskey", "name", "Laptop", "passkey", k.create(u.does("account.beginPasskey")))
	u.backupCodes = append(u.backupCodes, reply.Codes...)
	return k
}

func (k softwareKey) create(challenge factorReply) map[string]any {
	k.flags |= hasCredential
	// Ed25519 in COSE. Like some devices, this one doesn't sort the keys of its maps.
	public := slices.Concat([]byte{0xa4, 0x03, 0x27, 0x01, 0x01, 0x20, 0x06, 0x21, 0x58, 0x20}, k.private.Public().(ed25519.PublicKey))
	data := slices.Concat(k.authenticatorData(), make([]byte, 16) /* the model */, []byte{0, byte(len(k.id))}, k.id[:], public)
	attestation, _ := cbor.Marshal(map[string]any{"fmt": "none", "attStmt": struct{}{}, "authData": data})
	return k.answer(map[string][]byte{"clientDataJSON": k.clientData("webauthn.create", challenge), "attestationObject": attestation})
}

func (k softwareKey) sign(challenge factorReply) map[string]any {
	client, data := k.clientData("webauthn.get", challenge), k.authenticatorData()
	hash := sha256.Sum256(client)
	signature := ed25519.Sign(k.private, slices.Concat(data, hash[:]))
	return k.answer(map[string][]byte{"clientDataJSON": client, "authenticatorData": data, "signature": signature, "userHandle": k.user[:]})
}

func (k softwareKey) authenticatorData() []byte {
	hash := sha256.Sum256([]byte(k.domain))
	return append(hash[:], k.flags, 0, 0, 0, 0) // synced passkeys don't count their uses
}

func (k softwareKey) clientData(ceremony string, challenge factorReply) []byte {
	data, _ := json.Marshal(map[string]string{"type": ceremony, "origin": k.origin, "challenge": gjson.GetBytes(challenge.Options, "challenge").Str})
	return data
}

func (k softwareKey) answer(fields map[string][]byte) map[string]any {
	id, response := base64.RawURLEncoding.EncodeToString(k.id[:]), map[string]string{}
	for name, value := range fields {
		response[name] = base64.RawURLEncoding.EncodeToString(value)
	}
	return map[string]any{"id": id, "rawId": id, "type": "public-key", "response": response}
}

func TestPasskeyDomain(t *testing.T) {
	for publicURL, want := range map[string]string{
		"https://chat.example.com:8443": "chat.example.com", "http://chat.localhost": "chat.localhost",
		"": "localhost", "https://192.0.2.1": "localhost", "https://chat": "localhost", "http://chat.example.com": "localhost",
	} {
		if got := passkey.DomainOf(publicURL); got != want {
			t.Errorf("%q: got %s, want %s", publicURL, got, want)
		}
	}
}

func TestPasskeyAnswers(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	stage := sharedStage(t)
	u, other := stage.newFactorUser(t, 'm'), stage.newFactorUser(t, 'm')
	key, otherKey := u.addPasskey(), other.addPasskey()
	for name, spoil := range map[string]func(*softwareKey){
		"another origin":    func(k *softwareKey) { k.origin = "https://localhost.invalid" },
		"another domain":    func(k *softwareKey) { k.domain = "chat.invalid" },
		"another user":      func(k *softwareKey) { k.user = otherKey.user },
		"another key":       func(k *softwareKey) { k.private = otherKey.private },
		"an unknown ID":     func(k *softwareKey) { k.id = newID() },
		"no PIN":            func(k *softwareKey) { k.flags &^= userVerified },
		"no one at the key": func(k *softwareKey) { k.flags &^= userPresent },
	} {
		spoiled := key
		spoil(&spoiled)
		for begin, finish := range map[string]string{"session.passkeyChallenge": "session.passkey", "session.reauthChallenge": "session.reauthenticate"} {
			if got := u.try(finish, "passkey", spoiled.sign(u.does(begin))).ErrorCode; got != protocol.ReasonPasskeyRefused {
				t.Errorf("%s with %s: got the error %q", finish, name, got)
			}
		}
	}
	signed := key.sign(u.does("session.passkeyChallenge"))
	u.does("session.passkey", "passkey", signed)
	u.fails(protocol.ReasonChallengeExpired, "session.passkey", "passkey", signed)
	u.fails(protocol.ReasonPasskeyRefused, "session.reauthenticate", "passkey", otherKey.sign(u.does("session.reauthChallenge")))
	u.does("session.reauthenticate", "passkey", key.sign(u.does("session.reauthChallenge")))
	other.fails(protocol.ReasonPasskeyRefused, "account.addPasskey", "name", "Copy", "passkey", key.create(other.does("account.beginPasskey")))

	for range 2 { // an update of a password manager can change these flags
		key.flags ^= backedUp
		u.does("session.passkey", "passkey", key.sign(u.does("session.passkeyChallenge")))
	}

	// A key without a PIN is a second step, and never the only one.
	key.flags &^= userVerified
	ticket := u.ticket()
	signed = otherKey.sign(u.does("session.passkeyChallenge", "ticket", ticket))
	u.fails(protocol.ReasonPasskeyRefused, "session.secondFactor", "ticket", ticket, "passkey", signed)
	signed = key.sign(u.does("session.passkeyChallenge", "ticket", ticket))
	u.fails(protocol.ReasonChallengeExpired, "session.passkey", "passkey", signed)
	u.does("session.secondFactor", "ticket", ticket, "passkey", signed)

	stage.exec(t, `UPDATE app_user SET banned = true, banned_at = now() WHERE id = $1`, other.id("me"))
	other.fails(protocol.ReasonAccountBanned, "session.passkey", "passkey", otherKey.sign(other.does("session.passkeyChallenge")))
}

func TestPasskeyRemoval(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	stage := sharedStage(t)
	u, other := stage.newFactorUser(t, 'm'), stage.newFactorUser(t, 'O')
	u.addPasskey()
	u.addPasskey()
	if len(u.backupCodes) != 10 {
		t.Errorf("got %d backup codes, want 10 for the first passkey and none for the second", len(u.backupCodes))
	}
	passkeys := u.does("account.factors").Passkeys
	other.fails(protocol.ReasonNotFound, "account.renamePasskey", "id", passkeys[0].ID, "name", "Mine")
	other.fails(protocol.ReasonNotFound, "account.removePasskey", "id", passkeys[0].ID)

	const setHash = `UPDATE app_user SET password_hash = $2 WHERE id = $1`
	stage.exec(t, setHash, u.id("me"), "")
	u.does("account.removePasskey", "id", passkeys[0].ID)
	u.fails(protocol.ReasonLastLoginMethod, "account.removePasskey", "id", passkeys[1].ID)
	stage.exec(t, setHash, u.id("me"), stage.hash)
	u.logIn(protocol.ReasonSecondFactorRequired, load.Password)
	u.does("account.removePasskey", "id", passkeys[1].ID)
	u.logIn("", load.Password)
}

func TestPasskeyBelongsToPublicURL(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t)
	n := startNode(t, "--database-url", database, "--public-url", "https://chat.localhost:8443")
	u := newStage(t, database, n).newFactorUser(t, 'm')
	key := u.addPasskeyAt("chat.localhost", "https://chat.localhost:8443")
	u.does("session.passkey", "passkey", key.sign(u.does("session.passkeyChallenge")))
	for _, key.origin = range []string{"https://chat.localhost", "http://chat.localhost:8443", "https://a.chat.localhost:8443", "http://localhost"} {
		u.fails(protocol.ReasonPasskeyRefused, "session.passkey", "passkey", key.sign(u.does("session.passkeyChallenge")))
	}

	u.stage.exec(t, `UPDATE passkey SET domain = 'earlier.localhost'`)
	if u.logIn(protocol.ReasonSecondFactorRequired, load.Password).Details.SecondStep.HasPasskey {
		t.Error("the login offers a passkey of another domain")
	}
	u.logIn("", load.Password+u.backupCode())
	if report, _ := n.command("doctor").Output(); !strings.Contains(string(report), "1 passkey created for another domain") {
		t.Errorf("the doctor says:\n%s", report)
	}
}

func TestPasskeyOfEarlierDomainIsNoWayIn(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	u := sharedStage(t).newFactorUser(t, 'm')
	u.addPasskey()
	u.stage.exec(t, `UPDATE passkey SET domain = 'earlier.localhost' WHERE user_id = $1`, u.id("me"))
	u.stage.exec(t, `UPDATE app_user SET password_hash = '' WHERE id = $1`, u.id("me"))
	u.fails(protocol.ReasonLastLoginMethod, "sso.unlink", "id", u.id("identity"))

	u.addPasskey()
	u.does("sso.unlink", "id", u.id("identity"))
	passkeys := u.does("account.factors").Passkeys
	u.fails(protocol.ReasonLastLoginMethod, "account.removePasskey", "id", passkeys[1].ID)
	u.does("account.removePasskey", "id", passkeys[0].ID)
}

func TestPasskeyWithSSORequired(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t)
	stage := newStage(t, database, startNode(t, "--database-url", database))
	u, owner := stage.newFactorUser(t, 'm'), stage.newFactorUser(t, 'O')
	key, ownerKey := u.addPasskey(), owner.addPasskey()
	ticket := u.ticket()
	stage.exec(t, `UPDATE instance_settings SET sso_required = true`)
	u.fails(protocol.ReasonSSORequired, "session.passkey", "passkey", key.sign(u.does("session.passkeyChallenge")))
	owner.does("session.passkey", "passkey", ownerKey.sign(owner.does("session.passkeyChallenge")))

	u.fails(protocol.ReasonSSORequired, "session.secondFactor", "ticket", ticket, "code", u.backupCode())
	u.logIn(protocol.ReasonSSORequired, load.Password+u.backupCode())
	if left := u.does("account.factors").BackupCodesLeft; left != 10 {
		t.Errorf("%d backup codes are left after refused logins, want all 10", left)
	}
}
