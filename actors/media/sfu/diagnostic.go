package sfu

import (
	"fmt"
	"time"

	"github.com/golang-jwt/jwt/v5"
	"github.com/livekit/protocol/auth"
)

// SignForConnectionTest returns a token with which a participant can connect to a room and do nothing there.
func (s *Server) SignForConnectionTest(room, identity string, expires time.Time) (string, error) {
	grant := &auth.VideoGrant{Room: room, RoomJoin: true}
	grant.SetCanPublish(false)
	grant.SetCanPublishData(false)
	grant.SetCanSubscribe(false)
	signed, err := jwt.NewWithClaims(jwt.SigningMethodHS256, tokenClaims{
		Issuer: s.cfg.Key, Subject: identity, ExpiresAt: jwt.NewNumericDate(expires),
		Video: grant,
	}).SignedString([]byte(*s.secret.Load()))
	if err != nil {
		return "", fmt.Errorf("sign the token of a connection test: %w", err)
	}
	return signed, nil
}
