package sfu

import (
	"fmt"
	"strings"

	"github.com/livekit/protocol/livekit"
	"google.golang.org/protobuf/proto"
)

// Limits of one request that LiveKit doesn't have itself.
const (
	maxRequestSize      = 16 << 10 // bytes, unless it has a session description or lists tracks; LiveKit keeps ICE candidates whole
	maxTrackPermissions = 64       // LiveKit logs a line for each one that it can't resolve
)

// maxSDPCandidates is the most that LiveKit accepts in a session description. A machine with many addresses has more.
const maxSDPCandidates = 256

// filterSignal returns the message to forward, or nil to drop it. It encodes the request again, so LiveKit sees the same type.
func filterSignal(message []byte, isJSON bool) ([]byte, error) {
	var request livekit.SignalRequest
	if err := decodeSignal(message, isJSON, &request); err != nil {
		return nil, err
	}
	if isAllowed, err := checkSignal(&request); err != nil || !isAllowed {
		return nil, err
	}
	return encodeSignal(&request, isJSON)
}

// checkSignal may change the request.
func checkSignal(request *livekit.SignalRequest) (isAllowed bool, err error) {
	switch m := request.Message.(type) {
	case *livekit.SignalRequest_Offer:
		dropSurplusCandidates(m.Offer)
		return true, nil
	case *livekit.SignalRequest_Answer:
		dropSurplusCandidates(m.Answer)
		return true, nil
	case *livekit.SignalRequest_Subscription, *livekit.SignalRequest_SyncState, *livekit.SignalRequest_TrackSetting:
		return true, nil
	case *livekit.SignalRequest_SubscriptionPermission:
		if len(m.SubscriptionPermission.TrackPermissions) > maxTrackPermissions {
			return false, fmt.Errorf("more than %d track permissions", maxTrackPermissions)
		}
	case *livekit.SignalRequest_Trickle, *livekit.SignalRequest_AddTrack, *livekit.SignalRequest_UpdateMetadata,
		*livekit.SignalRequest_Mute, *livekit.SignalRequest_Leave, *livekit.SignalRequest_Ping, *livekit.SignalRequest_PingReq,
		*livekit.SignalRequest_UpdateAudioTrack, *livekit.SignalRequest_UpdateVideoTrack:
	default: // simulated speech and failures, data tracks and data blobs, which calls don't use
		return false, nil
	}
	if size := proto.Size(request); size > maxRequestSize {
		return false, fmt.Errorf("a request has %d bytes, more than %d", size, maxRequestSize)
	}
	return true, nil
}

func dropSurplusCandidates(description *livekit.SessionDescription) {
	var kept strings.Builder
	candidates := 0
	for line := range strings.Lines(description.Sdp) {
		if strings.HasPrefix(line, "a=candidate:") {
			if candidates++; candidates > maxSDPCandidates {
				continue
			}
		}
		kept.WriteString(line)
	}
	description.Sdp = kept.String()
}
