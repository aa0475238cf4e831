package sfu

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/livekit/protocol/livekit"
	lksdk "github.com/livekit/server-sdk-go/v2"
	"github.com/twitchtv/twirp"

	"github.com/rookery-chat/rookery/protocol"
)

// roomService returns a client of a LiveKit server, which may run on another node. All servers share key and secret.
func (s *Server) roomService(serverURL string) *lksdk.RoomServiceClient {
	s.ConnectDirectly(serverURL)
	return lksdk.NewRoomServiceClient(serverURL, s.cfg.Key, *s.secret.Load())
}

// Participants lists the people in a room, without recorders. The list is empty if the room does not exist.
func (s *Server) Participants(ctx context.Context, serverURL, room string) ([]protocol.VoiceParticipant, error) {
	list, err := s.roomService(serverURL).ListParticipants(ctx, &livekit.ListParticipantsRequest{Room: room})
	if err != nil && !isNotFound(err) {
		return nil, fmt.Errorf("list participants: %w", err)
	}
	var people []protocol.VoiceParticipant
	for _, p := range list.GetParticipants() { // list is nil if the room does not exist
		if p.Kind != livekit.ParticipantInfo_STANDARD || p.Permission.GetHidden() || p.State == livekit.ParticipantInfo_DISCONNECTED {
			continue // not a person, or hidden from the others, or no longer connected
		}
		joined := cmp.Or(p.JoinedAtMs, p.JoinedAt*1000) // older servers report only seconds
		blocked := blockedBy(p.Permission)
		people = append(people, protocol.VoiceParticipant{
			SID: p.Sid, Identity: p.Identity, JoinedAt: protocol.Instant(joined), Metadata: p.Metadata, Tracks: tracksOf(p),
			Ticket: p.Attributes[ticketAttribute],             // id of the permission to join, from the participant's token
			Active: p.State == livekit.ParticipantInfo_ACTIVE, // false: still connecting
			Muted:  blocked.Has(protocol.ActionSpeak), Blocked: blocked, Disguised: disguisedIn(p.Tracks),
		})
	}
	return people, nil
}

// Remove disconnects a participant. It is not an error if the participant is not in the room.
func (s *Server) Remove(ctx context.Context, serverURL, room, identity string) error {
	_, err := s.roomService(serverURL).RemoveParticipant(ctx, &livekit.RoomParticipantIdentity{Room: room, Identity: identity})
	if err != nil && !isNotFound(err) {
		return fmt.Errorf("remove a participant: %w", err)
	}
	return nil
}

// SetBlocked sets what a participant may not publish. The server ends and refuses the tracks of these sources.
func (s *Server) SetBlocked(ctx context.Context, serverURL, room, identity string, blocked protocol.ActionSet) error {
	// The update replaces all permissions of the participant.
	update := &livekit.UpdateParticipantRequest{Room: room, Identity: identity, Permission: permissionWithout(blocked)}
	if _, err := s.roomService(serverURL).UpdateParticipant(ctx, update); err != nil {
		return fmt.Errorf("change what a participant may publish: %w", err)
	}
	return nil
}

func isNotFound(err error) bool {
	e, isAPIError := errors.AsType[twirp.Error](err)
	return isAPIError && e.Code() == twirp.NotFound
}
