package sfu

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"encoding/base64"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/gobwas/ws"
	"github.com/livekit/protocol/livekit"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

const (
	refused = "refused"
	dropped = "dropped"
)

func listOf(n int, element string) string {
	return "[" + strings.Join(slices.Repeat([]string{element}, n), ",") + "]"
}

func offerOf(sdp string) string { return `{"offer":{"sdp":"` + sdp + `"}}` }

func fromJSON[M proto.Message](t testing.TB, text string, message M) M {
	t.Helper()
	if err := protojson.Unmarshal([]byte(text), message); err != nil {
		t.Fatal(err)
	}
	return message
}

func encodedRequest(t testing.TB, text string, isJSON bool) []byte {
	t.Helper()
	encoded, err := encodeSignal(fromJSON(t, text, new(livekit.SignalRequest)), isJSON)
	if err != nil {
		t.Fatal(err)
	}
	return encoded
}

// guardCases has an empty want for requests that are forwarded unchanged.
var guardCases = map[string]struct{ request, want string }{
	"ping":       {request: `{"pingReq":{"timestamp":1}}`},
	"leave":      {request: `{"leave":{}}`},
	"mute":       {request: `{"mute":{"sid":"a","muted":true}}`},
	"metadata":   {request: `{"updateMetadata":{"metadata":"x","attributes":{"a":"b"}}}`},
	"simulcast":  {request: `{"addTrack":{"type":"VIDEO","layers":[{"width":1},{"quality":1,"bitrate":2},{"quality":2,"height":3}]}}`},
	"frame rate": {request: `{"trackSetting":{"trackSids":["a"],"quality":"HIGH","fps":15}}`},
	"large call": {request: offerOf(strings.Repeat(`m=audio 9 UDP/TLS/RTP/SAVPF 111\r\na=mid:0\r\n`, 1000))},

	"simulation":        {`{"simulate":{"speakerUpdate":1000000}}`, dropped},
	"data track":        {`{"publishDataTrackRequest":{"pubHandle":1}}`, dropped},
	"data subscription": {`{"updateDataSubscription":{}}`, dropped},
	"data blob":         {`{"storeDataBlobRequest":{}}`, dropped},

	"large track":       {`{"addTrack":{"name":"` + strings.Repeat("x", maxRequestSize) + `"}}`, refused},
	"large request":     {`{"mute":{"sid":"` + strings.Repeat("x", maxRequestSize) + `"}}`, refused},
	"large candidate":   {`{"trickle":{"candidateInit":"` + strings.Repeat("x", maxRequestSize) + `"}}`, refused},
	"track permissions": {`{"subscriptionPermission":{"trackPermissions":` + listOf(maxTrackPermissions+1, "{}") + `}}`, refused},
	"empty messages":    {`{"syncState":{"publishTracks":` + listOf(maxSignalFields, "{}") + `}}`, refused},

	"surplus candidates": {
		offerOf(strings.Repeat(`a=candidate:1\r\n`, maxSDPCandidates+1) + "a=mid:0"),
		offerOf(strings.Repeat(`a=candidate:1\r\n`, maxSDPCandidates) + "a=mid:0"),
	},
}

func TestSignalGuard(t *testing.T) {
	t.Parallel()
	for name, c := range guardCases {
		for _, isJSON := range []bool{false, true} {
			got, err := filterSignal(encodedRequest(t, c.request, isJSON), isJSON)
			isExpected := got == nil && (err != nil) == (c.want == refused)
			if c.want != refused && c.want != dropped {
				isExpected = err == nil && bytes.Equal(got, encodedRequest(t, cmp.Or(c.want, c.request), isJSON))
			}
			if !isExpected {
				t.Errorf("%s, JSON %t: got %.100q, %v; want %q", name, isJSON, got, err, c.want)
			}
		}
	}
}

func compressedJoinRequest(t testing.TB, text string) string {
	t.Helper()
	var compressed bytes.Buffer
	data, _ := proto.Marshal(fromJSON(t, text, new(livekit.JoinRequest)))
	writer := gzip.NewWriter(&compressed)
	writer.Write(data)
	writer.Close()
	data, _ = proto.Marshal(&livekit.WrappedJoinRequest{Compression: livekit.WrappedJoinRequest_GZIP, JoinRequest: compressed.Bytes()})
	return base64.URLEncoding.EncodeToString(data)
}

func TestJoinRequest(t *testing.T) {
	t.Parallel()
	for request, isValid := range map[string]bool{
		`{"clientInfo":{"protocol":16},"reconnect":true,"addTrackRequests":[{"cid":"a"}],"publisherOffer":{"sdp":"v=0"}}`: true,

		`{"addTrackRequests":` + listOf(maxJoinTracks+1, "{}") + `}`: false,
		`{"metadata":"` + strings.Repeat("x", maxJoinRequest) + `"}`: false,
	} {
		err := checkJoin(httptest.NewRequest(http.MethodGet, "/rtc/v1?join_request="+compressedJoinRequest(t, request), nil))
		if (err == nil) != isValid {
			t.Errorf("%.100s: error = %v", request, err)
		}
	}
}

type recordedConn struct{ bytes.Buffer }

func (*recordedConn) Close() error { return nil }

// TestSignalingInPieces checks that neither fragments nor the sizes of writes change what is forwarded, or what it costs.
func TestSignalingInPieces(t *testing.T) {
	t.Parallel()
	testenv.Check(t, func(r *rapid.T) {
		var sent bytes.Buffer
		var want []string
		send := func(opCode ws.OpCode, isFinal bool, payload []byte) {
			ws.WriteFrame(&sent, ws.MaskFrame(ws.NewFrame(opCode, isFinal, payload)))
		}
		for _, size := range rapid.SliceOfN(rapid.IntRange(0, 300), 1, 5).Draw(r, "sizes") {
			message := encodedRequest(t, offerOf(strings.Repeat("x", size)), false)
			cut := rapid.IntRange(0, len(message)).Draw(r, "cut")
			send(ws.OpBinary, false, message[:cut])
			send(ws.OpPong, true, []byte("pong"))
			send(ws.OpContinuation, true, message[cut:])
			want = append(want, "pong", string(message))
		}
		conn, waits := new(recordedConn), 0
		signaling := &limitedSignaling{ReadWriteCloser: conn, wait: func(int) error { waits++; return nil }}
		for piece := range slices.Chunk(sent.Bytes(), rapid.IntRange(1, 400).Draw(r, "piece")) {
			if _, err := signaling.Write(piece); err != nil {
				r.Fatal(err)
			}
		}
		var got []string
		for conn.Len() > 0 {
			frame, err := ws.ReadFrame(conn)
			if err != nil {
				r.Fatal(err)
			}
			got = append(got, string(ws.UnmaskFrame(frame).Payload))
		}
		if !slices.Equal(got, want) || waits != len(want)/2*3 { // three frames for each pair
			r.Fatalf("forwarded %q after %d waits, want %q", got, waits, want)
		}
	})
}

func FuzzSignaling(f *testing.F) {
	for _, c := range guardCases {
		if len(c.request) < 1000 {
			f.Add([]byte(c.request))
			f.Add(encodedRequest(f, c.request, false))
		}
	}
	f.Add([]byte(compressedJoinRequest(f, `{"addTrackRequests":[{"layers":[{}]}]}`)))
	f.Add(ws.MustCompileFrame(ws.MaskFrame(ws.NewTextFrame([]byte(`{"ping":1}`)))))
	f.Fuzz(func(t *testing.T, data []byte) {
		for _, isJSON := range []bool{false, true} {
			if message, _ := filterSignal(data, isJSON); message != nil {
				if again, err := filterSignal(message, isJSON); again == nil {
					t.Errorf("the guard doesn't accept its own output %q: %v", message, err)
				}
			}
		}
		decodeJoinRequest(string(data))
		signaling := newLimitedSignaling(t.Context(), new(recordedConn), slog.New(slog.DiscardHandler))
		signaling.received.Write(data)
		for frame, err := signaling.nextFrame(); err == nil; frame, err = signaling.nextFrame() { // Write would hide a panic
			signaling.handleFrame(frame)
		}
	})
}
