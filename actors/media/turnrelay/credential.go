package turnrelay

import (
	"crypto/hmac"
	"crypto/sha1"
	"crypto/sha256"
	"encoding/base64"
	"strings"

	"github.com/pion/stun/v4"
)

const realm = "rookery"

// Secret is what one media server derives its participants' passwords from.
type Secret string

// NodeSecret returns the Secret of a node. All nodes share apiSecret.
func NodeSecret(apiSecret, node string) Secret {
	mac := hmac.New(sha256.New, []byte(apiSecret))
	mac.Write([]byte("turn " + node))
	return Secret(base64.StdEncoding.EncodeToString(mac.Sum(nil)))
}

// password is what LiveKit gives to a participant.
func (s Secret) password(username string) string {
	mac := hmac.New(sha1.New, []byte(s))
	mac.Write([]byte(username))
	return base64.StdEncoding.EncodeToString(mac.Sum(nil))
}

// key returns the key that signs a user's requests.
func (s Secret) key(username string) stun.MessageIntegrity {
	return stun.NewLongTermIntegrity(username, realm, s.password(username))
}

// participantOf returns the ID in a username of the form "expiry:ID". The expiry is ignored: credentials end with the
// call, and must work until then, because a browser allocates again when its network changes.
func participantOf(username string) string {
	_, id, _ := strings.Cut(username, ":")
	return id
}
