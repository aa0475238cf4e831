package sfu

import (
	"errors"
	"fmt"
	"time"

	"github.com/golang-jwt/jwt/v5"
	"github.com/livekit/protocol/auth"

	"github.com/rookery-chat/rookery/protocol"
)

// Token allows a participant to join a room.
type Token struct {
	Identity string // id of the user
	Name     string // the user's name, as the other participants see it
	Room     string // id of the channel or group
	Ticket   string // optional: a random id that Rookery stores for the user's login; it is valid until that login ends
	Expires  time.Time

	Blocked protocol.ActionSet // see protocol.VoiceGrant.Refused
}

type tokenClaims struct {
	jwt.RegisteredClaims
	auth.ClaimGrants
}

const ticketAttribute = "rookery.ticket" // the participant attribute that holds Token.Ticket

// Sign encodes a token as a JWT that LiveKit accepts.
func (s *Server) Sign(t Token) (string, error) {
	grant := &auth.VideoGrant{Room: t.Room, RoomJoin: true}
	grant.SetCanUpdateOwnMetadata(true) // a client reports in its metadata whether it has turned off the sound
	if p := permissionWithout(t.Blocked); !p.CanPublish {
		grant.SetCanPublish(false)
		grant.SetCanPublishData(true) // it would follow CanPublish
	} else if len(p.CanPublishSources) > 0 {
		grant.SetCanPublishSources(p.CanPublishSources)
	}
	if t.Blocked.Has(protocol.Listening) {
		grant.SetCanSubscribe(false)
	}
	signed, err := jwt.NewWithClaims(jwt.SigningMethodHS256, tokenClaims{
		// There is no NotBefore, because the clock of the media server may be behind.
		Issuer: s.cfg.Key, Subject: t.Identity, ExpiresAt: jwt.NewNumericDate(t.Expires),
		Name: t.Name, Video: grant, Attributes: map[string]string{ticketAttribute: t.Ticket},
	}).SignedString([]byte(*s.secret.Load()))
	if err != nil {
		return "", fmt.Errorf("sign a LiveKit token: %w", err)
	}
	return signed, nil
}

// ErrToken means that a token was not made by Sign, or that it has expired.
var ErrToken = errors.New("not a valid LiveKit token")

// Verify is the reverse of Sign. It also reads the tokens with which LiveKit replaces those during a call.
func (s *Server) Verify(token string) (Token, error) {
	var c tokenClaims
	parser := jwt.NewParser(jwt.WithValidMethods([]string{"HS256"}), jwt.WithIssuer(s.cfg.Key), jwt.WithExpirationRequired())
	if _, err := parser.ParseWithClaims(token, &c, func(*jwt.Token) (any, error) { return []byte(*s.secret.Load()), nil }); err != nil {
		return Token{}, errors.Join(ErrToken, err)
	}
	if c.Video == nil {
		return Token{}, ErrToken
	}
	return Token{
		Identity: c.Subject, Name: c.Name, Room: c.Video.Room, Ticket: c.Attributes[ticketAttribute], Expires: c.ExpiresAt.Time,
		Blocked: blockedBy(c.Video.ToPermission()),
	}, nil
}
