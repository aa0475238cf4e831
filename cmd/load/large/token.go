package large

import (
	"encoding/json"
	"os"
	"path/filepath"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// Signer makes access tokens, because logging thousands of users in would take minutes.
type Signer struct {
	Secret string `json:"jwtSecret"`
}

// ReadSigner reads the secret from a server's data directory.
func ReadSigner(dataDir string) (s Signer, err error) {
	text, err := os.ReadFile(filepath.Join(dataDir, "secrets.json"))
	if err == nil {
		err = json.Unmarshal(text, &s)
	}
	return s, err
}

// Token returns a token that is valid for an hour.
func (s Signer) Token(user, username string) (string, error) {
	now := time.Now()
	return jwt.NewWithClaims(jwt.SigningMethodHS256, jwt.MapClaims{
		"username": username, "role": "USER", "sub": user, "iat": now.Unix(), "exp": now.Add(time.Hour).Unix(),
		"sid": protocol.NewID[protocol.AnyID]().String(), "jti": protocol.NewID[protocol.AnyID]().String(),
	}).SignedString([]byte(s.Secret))
}
