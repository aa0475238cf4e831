package sfu_test

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"
	"github.com/livekit/protocol/livekit"
	"github.com/pion/webrtc/v4"
	"google.golang.org/protobuf/proto"

	"github.com/rookery-chat/rookery/actors/media/sfu"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// nativeSDK imitates the signaling of one of LiveKit's SDKs. Both send their token only in a header, and send no Origin.
type nativeSDK struct {
	name, path string
	// query joins a call, or resumes it for a participant.
	query func(t *testing.T, participant string, offer *livekit.SessionDescription) string
	// sendsOfferAhead means that the first offer is in the query, and is for the only peer connection.
	sendsOfferAhead bool
}

var nativeSDKs = []nativeSDK{
	{name: "Rust 0.10", path: "/rtc/v1", query: rustQuery, sendsOfferAhead: true},
	{name: "Android 2.31", path: "/rtc", query: androidQuery},
}

func rustQuery(t *testing.T, participant string, offer *livekit.SessionDescription) string {
	join, err := proto.Marshal(&livekit.JoinRequest{
		ClientInfo: &livekit.ClientInfo{
			Sdk: livekit.ClientInfo_RUST, Version: "0.10.1", Protocol: 18, ClientProtocol: 2, Os: "Windows",
			Capabilities: []livekit.ClientInfo_Capability{livekit.ClientInfo_CAP_PACKET_TRAILER, 99}, // some are newer than the server
		},
		ConnectionSettings: &livekit.ConnectionSettings{}, PublisherOffer: offer, Reconnect: participant != "", ParticipantSid: participant,
	})
	check(t, err)
	var compressed bytes.Buffer
	w := gzip.NewWriter(&compressed)
	_, _ = w.Write(join) // Close returns its error
	check(t, w.Close())
	wrapper := &livekit.WrappedJoinRequest{Compression: livekit.WrappedJoinRequest_GZIP, JoinRequest: compressed.Bytes()}
	wrapped, err := proto.Marshal(wrapper)
	check(t, err)
	return "join_request=" + url.QueryEscape(base64.URLEncoding.EncodeToString(wrapped))
}

func androidQuery(_ *testing.T, participant string, _ *livekit.SessionDescription) string {
	query := "protocol=13&auto_subscribe=0&adaptive_stream=0&sdk=android&version=2.31.0&device_model=Google%20Pixel%209&os=android" +
		"&os_version=16&network=wifi&client_protocol=2&capabilities=CAP_COMPRESSION_DEFLATE_RAW"
	if participant != "" {
		query += "&reconnect=1&sid=" + participant
	}
	return query
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// nativeApp is in a call through a forwarder.
type nativeApp struct {
	signalling
	sdk         nativeSDK
	url         string
	header      http.Header
	publisher   *webrtc.PeerConnection // only makes descriptions; it never connects
	participant string
}

func joinAsApp(t *testing.T, s *sfu.Server, sdk nativeSDK, blocked ...protocol.Action) *nativeApp {
	t.Helper()
	token, err := s.Sign(sfu.Token{
		Identity: t.Name(), Room: "room", Expires: time.Now().Add(time.Hour), Blocked: protocol.NewActionSet(blocked...),
	})
	check(t, err)
	a := &nativeApp{t: t, sdk: sdk, url: startForwarder(t, s) + sdk.path, header: http.Header{"Authorization": {"Bearer " + token}}}
	var settings webrtc.SettingEngine
	settings.SetInterfaceFilter(func(string) bool { return false })
	settings.SetICEMulticastDNSMode(1 /* disabled */)
	a.publisher, err = webrtc.NewAPI(webrtc.WithSettingEngine(settings)).NewPeerConnection(webrtc.Configuration{})
	check(t, err)
	t.Cleanup(func() { _ = a.publisher.Close() })
	_, err = a.publisher.CreateDataChannel("_reliable", nil)
	check(t, err)
	var offer *livekit.SessionDescription
	if sdk.sendsOfferAhead {
		receiving := webrtc.RTPTransceiverInit{Direction: webrtc.RTPTransceiverDirectionRecvonly}
		for range 3 {
			for _, kind := range []webrtc.RTPCodecType{webrtc.RTPCodecTypeAudio, webrtc.RTPCodecTypeVideo} {
				_, err := a.publisher.AddTransceiverFromKind(kind, receiving)
				check(t, err)
			}
		}
		offer = a.offer()
	}
	a.connect(offer)
	a.participant = next(a, (*livekit.SignalResponse).GetJoin).Participant.Sid
	if sdk.sendsOfferAhead {
		a.acceptAnswer()
	}
	return a
}

func (a *nativeApp) connect(offer *livekit.SessionDescription) {
	a.t.Helper()
	conn, _, err := websocket.DefaultDialer.DialContext(within(a.t), a.url+"?"+a.sdk.query(a.t, a.participant, offer), a.header)
	check(a.t, err)
	a.t.Cleanup(func() { _ = conn.Close() })
	check(a.t, conn.SetReadDeadline(time.Now().Add(time.Minute)))
	a.conn = conn
}

func (a *nativeApp) send(request *livekit.SignalRequest) {
	a.t.Helper()
	message, err := proto.Marshal(request)
	check(a.t, err)
	check(a.t, a.conn.WriteMessage(websocket.BinaryMessage, message))
}

// next returns the next response of one kind.
func next[T any](a *nativeApp, get func(*livekit.SignalResponse) *T) *T {
	a.t.Helper()
	for {
		response, err := a.read()
		check(a.t, err)
		if wanted := get(response); wanted != nil {
			return wanted
		}
	}
}

func (a *nativeApp) offer() *livekit.SessionDescription {
	a.t.Helper()
	offer, err := a.publisher.CreateOffer(nil)
	check(a.t, err)
	check(a.t, a.publisher.SetLocalDescription(offer))
	return &livekit.SessionDescription{Type: "offer", Sdp: offer.SDP}
}

// acceptAnswer returns the last video section of the answer.
func (a *nativeApp) acceptAnswer() string {
	a.t.Helper()
	sdp := next(a, (*livekit.SignalResponse).GetAnswer).Sdp
	check(a.t, a.publisher.SetRemoteDescription(webrtc.SessionDescription{Type: webrtc.SDPTypeAnswer, SDP: sdp}))
	sections := strings.Split(sdp, "\nm=video")
	section, _, _ := strings.Cut(sections[len(sections)-1], "\nm=")
	return section
}

var appLayers = []*livekit.VideoLayer{
	{Quality: livekit.VideoQuality_HIGH, Width: 1280, Height: 720, Bitrate: 1_700_000},
	{Quality: livekit.VideoQuality_MEDIUM, Width: 640, Height: 360, Bitrate: 450_000},
	{Quality: livekit.VideoQuality_LOW, Width: 320, Height: 180, Bitrate: 160_000},
}

// addVideo announces a track. Further codecs are backups, which have no track until a viewer needs them.
func (a *nativeApp) addVideo(source livekit.TrackSource, codec string, backups ...string) {
	a.t.Helper()
	track := &livekit.AddTrackRequest{
		Cid: source.String(), Type: livekit.TrackType_VIDEO, Source: source, Width: 1280, Height: 720, Layers: appLayers,
		SimulcastCodecs: []*livekit.SimulcastCodec{{Codec: codec, Cid: source.String(), Layers: appLayers}},
	}
	for _, backup := range backups {
		track.SimulcastCodecs = append(track.SimulcastCodecs, &livekit.SimulcastCodec{Codec: backup, Layers: appLayers[:1]})
		track.BackupCodecPolicy = livekit.BackupCodecPolicy_SIMULCAST
	}
	a.send(&livekit.SignalRequest{Message: &livekit.SignalRequest_AddTrack{AddTrack: track}})
}

func (a *nativeApp) expectCodecs(want string) {
	a.t.Helper()
	var got []string
	for _, codec := range next(a, (*livekit.SignalResponse).GetTrackPublished).Track.Codecs {
		got = append(got, strings.ToLower(codec.MimeType))
	}
	if strings.Join(got, " ") != want {
		a.t.Errorf("the track has the codecs %v, want %s", got, want)
	}
}

// publishCamera offers only VP8, whatever the server has said about codecs.
func (a *nativeApp) publishCamera() {
	a.t.Helper()
	a.addVideo(livekit.TrackSource_CAMERA, "vp8")
	a.expectCodecs("video/vp8")
	vp8 := webrtc.RTPCodecCapability{MimeType: webrtc.MimeTypeVP8, ClockRate: 90000}
	track, err := webrtc.NewTrackLocalStaticRTP(vp8, livekit.TrackSource_CAMERA.String(), "stream")
	check(a.t, err)
	sender, err := a.publisher.AddTransceiverFromTrack(track, webrtc.RTPTransceiverInit{Direction: webrtc.RTPTransceiverDirectionSendonly})
	check(a.t, err)
	check(a.t, sender.SetCodecPreferences([]webrtc.RTPCodecParameters{{RTPCodecCapability: vp8, PayloadType: 96}}))
	a.send(&livekit.SignalRequest{Message: &livekit.SignalRequest_Offer{Offer: a.offer()}})
	if section := a.acceptAnswer(); !strings.Contains(section, "VP8/90000") || !strings.Contains(section, "a=recvonly") {
		a.t.Errorf("the server refuses the camera:%s", section)
	}
}

// validate asks why a connection has failed, as the SDKs do.
func (a *nativeApp) validate() (status int) {
	a.t.Helper()
	target := "http" + strings.TrimPrefix(a.url, "ws") + "/validate?" + a.sdk.query(a.t, "", nil)
	request, err := http.NewRequestWithContext(within(a.t), http.MethodGet, target, http.NoBody)
	check(a.t, err)
	request.Header = a.header
	response, err := http.DefaultClient.Do(request)
	check(a.t, err)
	defer response.Body.Close()
	return response.StatusCode
}

func TestNativeApps(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	s := start(t, config(t))
	for _, sdk := range nativeSDKs {
		t.Run(sdk.name+" publishes and resumes", func(t *testing.T) {
			a := joinAsApp(t, s, sdk)
			a.publishCamera()
			a.addVideo(livekit.TrackSource_SCREEN_SHARE, "h264", "vp8")
			a.expectCodecs("video/h264 video/vp8") // the first is the one that is recorded
			a.connect(nil)                         // as after a change of network, of which the server knows nothing
			next(a, (*livekit.SignalResponse).GetReconnect)
			a.send(&livekit.SignalRequest{Message: &livekit.SignalRequest_SyncState{SyncState: &livekit.SyncState{}}})
			check(t, pingWithPadding(a.conn, 0))
			if status := a.validate(); status != http.StatusOK {
				t.Errorf("validation gives %d", status)
			}
			a.header.Set("Authorization", "Bearer other")
			if status := a.validate(); status != http.StatusUnauthorized { // only then do the apps fetch a new token
				t.Errorf("validation of a wrong token gives %d, want 401", status)
			}
		})
		t.Run(sdk.name+" without the permission", func(t *testing.T) {
			a := joinAsApp(t, s, sdk, protocol.ActionVideo)
			a.addVideo(livekit.TrackSource_CAMERA, "vp8")
			if refusal := next(a, (*livekit.SignalResponse).GetRequestResponse); refusal.Reason != livekit.RequestResponse_NOT_ALLOWED {
				t.Errorf("the camera gets %v", refusal)
			}
		})
	}
}
