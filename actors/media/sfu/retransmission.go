//go:build !noembedsfu && (cgo || !darwin)

package sfu

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"slices"
	"time"

	"github.com/livekit/livekit-server/pkg/config"
	"github.com/livekit/livekit-server/pkg/rtc"
	"github.com/livekit/livekit-server/pkg/service"
	"github.com/livekit/mediatransportutil/pkg/nack"
	"github.com/livekit/protocol/auth"
	"github.com/livekit/protocol/livekit"
	"github.com/livekit/protocol/webhook"
	"github.com/pion/webrtc/v4"

	"github.com/rookery-chat/rookery/protocol/panics"
)

// repeatNACKs makes LiveKit ask for a lost packet for up to two seconds, instead of five times. It discards each request (NACK)
// that falls due while it handles a packet of a repair stream. A browser that lacks the bandwidth for its best layer fills that
// stream with padding, so most requests never leave. Browsers ignore repetitions within a round trip.
func repeatNACKs() {
	nack.NackQueueParamsDefault.MaxTries = 50
	nack.NackQueueParamsDefault.MaxInterval = 40 * time.Millisecond
}

// pairingInterval is how long the first retransmissions of a layer may wait. LiveKit queues them meanwhile.
const pairingInterval = 50 * time.Millisecond

// rtxPairing tells LiveKit which repair stream (RTX, RFC 4588) belongs to which simulcast layer. LiveKit 1.13.5 learns that
// only if Pion reads the repair stream, which Pion no longer does since 4.2.18. It would discard all retransmissions, and
// video would freeze at each lost packet. LiveKit 1.13.6 doesn't need this.
//
// Turning RTX off is no remedy: browsers then probe the bandwidth with padding in the video stream, and never resend padding.
type rtxPairing struct {
	listener net.Listener
	keys     auth.KeyProvider
}

// newRTXPairing adds a webhook to the configuration, because LiveKit has no other way to report a new track.
func newRTXPairing(conf *config.Config) (*rtxPairing, error) {
	listener, err := new(net.ListenConfig).Listen(context.Background(), "tcp", "127.0.0.1:0")
	if err != nil {
		return nil, fmt.Errorf("open a port for reports of tracks: %w", err)
	}
	for key := range conf.Keys { // there is one
		conf.WebHook.APIKey = key
	}
	conf.WebHook.URLs = append(conf.WebHook.URLs, "http://"+listener.Addr().String())
	return &rtxPairing{listener, auth.NewFileBasedKeyProviderFromMap(conf.Keys)}, nil
}

// serve runs until the process exits.
func (p *rtxPairing) serve(rooms *service.RoomManager) {
	handle := func(w http.ResponseWriter, r *http.Request) {
		r.Body = http.MaxBytesReader(w, r.Body, maxReportSize)
		event, err := webhook.ReceiveWebhookEvent(r, p.keys)
		if err != nil || event.Event != webhook.EventTrackPublished {
			return
		}
		room := rooms.GetRoom(r.Context(), livekit.RoomName(event.Room.GetName()))
		if room == nil {
			return
		}
		if publisher, ok := room.GetParticipantByID(livekit.ParticipantID(event.Participant.GetSid())).(*rtc.ParticipantImpl); ok {
			go pairLayers(publisher, event.Track)
		}
	}
	server := &http.Server{Handler: http.HandlerFunc(handle), ReadHeaderTimeout: reportReadTimeout}
	_ = server.Serve(p.listener) // nothing closes the listener
}

// pairLayers returns when all layers of the track are paired, or the track has ended. It polls, because a repair stream
// appears only with its first packet, and Pion doesn't report that.
func pairLayers(publisher *rtc.ParticipantImpl, info *livekit.TrackInfo) {
	defer panics.Log(nil, "pair the repair streams of a track")
	track, receiver := publisher.GetPublishedTrack(livekit.TrackID(info.GetSid())), publisher.GetPublisherRTPReceiver(info.GetMid())
	if track == nil || receiver == nil {
		return
	}
	// Without simulcast, the session description names the pair.
	unpaired := slices.DeleteFunc(receiver.Tracks(), func(layer *webrtc.TrackRemote) bool { return layer.RID() == "" })
	for ; len(unpaired) > 0 && track.IsOpen(); time.Sleep(pairingInterval) {
		unpaired = slices.DeleteFunc(unpaired, func(layer *webrtc.TrackRemote) bool {
			repair, base := uint32(layer.RtxSSRC()), uint32(layer.SSRC())
			if repair == 0 || base == 0 {
				return false
			}
			publisher.GetBufferFactory().SetRTXPair(repair, base, layer.RID())
			return true
		})
	}
}
