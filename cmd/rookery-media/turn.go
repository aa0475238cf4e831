package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"strconv"

	"github.com/livekit/livekit-server/pkg/config"
	"github.com/livekit/livekit-server/pkg/service"
	"github.com/livekit/protocol/auth"
	"github.com/livekit/protocol/livekit"
	"github.com/twitchtv/twirp"

	"github.com/rookery-chat/rookery/actors/media/turnrelay"
)

// startTURN starts the TURN server that the configuration announces, if any. It runs until the process exits.
func startTURN(conf *config.Config, localIP net.IP, rooms *service.RoomManager) error {
	if len(conf.RTC.TURNServers) == 0 {
		return nil
	}
	withPort := func(port int) string { return net.JoinHostPort(conf.BindAddresses[0], strconv.Itoa(port)) }
	listener, err := new(net.ListenConfig).Listen(context.Background(), "tcp", withPort(conf.TURN.TLSPort))
	if err != nil {
		return fmt.Errorf("open a port for TURN: %w", err)
	}
	calls := ownCalls{api: livekit.NewRoomServiceProtobufClient("http://"+withPort(int(conf.Port)), http.DefaultClient), rooms: rooms}
	for key, secret := range conf.Keys { // there is one
		calls.token = auth.NewAccessToken(key, secret).SetVideoGrant(&auth.VideoGrant{RoomList: true})
	}
	server := &turnrelay.Server{
		Secret: turnrelay.Secret(conf.RTC.TURNServers[0].Secret), Watch: calls.watch,
		Media: &net.UDPAddr{IP: localIP, Port: conf.RTC.UDPPort.Start},
	}
	go server.Serve(listener)
	return nil
}

// ownCalls finds participants in the LiveKit of this process. Only the API can list rooms, and only the RoomManager
// signals that a participant leaves.
type ownCalls struct {
	api   livekit.RoomService
	token *auth.AccessToken
	rooms *service.RoomManager
}

func (c ownCalls) watch(ctx context.Context, participant string) (<-chan struct{}, error) {
	token, err := c.token.ToJWT()
	if err != nil {
		return nil, fmt.Errorf("sign a token: %w", err)
	}
	ctx, err = twirp.WithHTTPRequestHeaders(ctx, http.Header{"Authorization": {"Bearer " + token}})
	if err != nil {
		return nil, fmt.Errorf("authorize the request: %w", err)
	}
	list, err := c.api.ListRooms(ctx, &livekit.ListRoomsRequest{})
	if err != nil {
		return nil, fmt.Errorf("list rooms: %w", err)
	}
	for _, listed := range list.Rooms {
		room := c.rooms.GetRoom(ctx, livekit.RoomName(listed.Name))
		if room == nil { // it has just ended
			continue
		}
		if p := room.GetParticipantByID(livekit.ParticipantID(participant)); p != nil && !p.IsClosed() {
			return p.Disconnected(), nil
		}
	}
	return nil, errors.New("the participant is in no call")
}
