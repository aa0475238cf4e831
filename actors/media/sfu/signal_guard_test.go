package sfu

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"encoding/base64"
	"fmt"
	"log/slog"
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

	descriptorLine = `a=extmap:12 https://aomediacodec.github.io/av1-rtp-spec/#dependency-descriptor-rtp-header-extension\r\n`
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
	"large call": {request: offerOf(strings.Repeat(`m=audio 9 UDP/TLS/RTP/SAVPF 111\r\na=mid:0\r\n`, maxSections))},

	"simulation":        {`{"simulate":{"speakerUpdate":1000000}}`, dropped},
	"data track":        {`{"publishDataTrackRequest":{"pubHandle":1}}`, dropped},
	"data subscription": {`{"updateDataSubscription":{}}`, dropped},
	"data blob":         {`{"storeDataBlobRequest":{}}`, dropped},

	"frame rate of no layer":   {`{"trackSetting":{"quality":"OFF","fps":15}}`, `{"trackSetting":{"quality":"OFF"}}`},
	"fields of the server":     {`{"addTrack":{"layers":[{"spatialLayer":-7,"rid":"x","ssrc":1}]}}`, `{"addTrack":{"layers":[{}]}}`},
	"dependency descriptor":    {offerOf(`v=0\r\n` + descriptorLine + `a=mid:0\r\n`), offerOf(`v=0\r\na=mid:0\r\n`)},
	"descriptor in an answer":  {`{"answer":{"sdp":"` + descriptorLine + `"}}`, `{"answer":{}}`},
	"descriptor within a line": {offerOf(`t=0 0 ` + descriptorLine), offerOf("")},

	"negative quality":    {`{"addTrack":{"layers":[{"quality":-1}]}}`, refused},
	"repeated quality":    {`{"addTrack":{"layers":[{"quality":2},{"quality":2}]}}`, refused},
	"quality of a codec":  {`{"addTrack":{"simulcastCodecs":[{"layers":[{"quality":3}]}]}}`, refused},
	"layer mode":          {`{"addTrack":{"simulcastCodecs":[{"videoLayerMode":99}]}}`, refused},
	"codecs of a track":   {`{"addTrack":{"simulcastCodecs":` + listOf(maxTrackCodecs+1, "{}") + `}}`, refused},
	"large track":         {`{"addTrack":{"name":"` + strings.Repeat("x", maxRequestSize) + `"}}`, refused},
	"large request":       {`{"mute":{"sid":"` + strings.Repeat("x", maxRequestSize) + `"}}`, refused},
	"large candidate":     {`{"trickle":{"candidateInit":"` + strings.Repeat("x", maxCandidateSize) + `"}}`, refused},
	"long track ID":       {`{"subscription":{"trackSids":["` + strings.Repeat("x", maxNameLength+1) + `"]}}`, refused},
	"track permissions":   {`{"subscriptionPermission":{"trackPermissions":` + listOf(maxTrackPermissions+1, "{}") + `}}`, refused},
	"empty messages":      {`{"syncState":{"publishTracks":` + listOf(maxSignalFields, "{}") + `}}`, refused},
	"sections":            {offerOf(strings.Repeat(`m=audio\r\n`, maxSections+1)), refused},
	"lines of a section":  {offerOf(strings.Repeat(`a=ssrc:1\r\n`, maxSectionLines+1)), refused},
	"codecs of a section": {offerOf("m=audio" + strings.Repeat(" 1", maxMediaLineSize)), refused},

	"surplus candidates": {
		offerOf(strings.Repeat(`a=candidate:1\r\n`, maxSDPCandidates+1) + "a=mid:0"),
		offerOf(strings.Repeat(`a=candidate:1\r\n`, maxSDPCandidates) + "a=mid:0"),
	},
}

func TestSignalGuard(t *testing.T) {
	t.Parallel()
	for name, c := range guardCases {
		for _, isJSON := range []bool{false, true} {
			got, err := new(signalGuard).filter(encodedRequest(t, c.request, isJSON), isJSON)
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

func TestLimitsOfSignalingConnection(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	const attempts = maxNamedTracks + 10
	for request, want := range map[string]int{ // # is a new number each time
		`{"addTrack":{"cid":"#"}}`:                                     maxAddedTracks,
		`{"trickle":{"candidateInit":"#"}}`:                            maxCandidates,
		`{"updateMetadata":{"attributes":{"#":"x"}}}`:                  maxAttributeKeys,
		`{"updateMetadata":{"attributes":{"same":"#"}}}`:               attempts,
		`{"subscription":{"trackSids":["#"]}}`:                         maxNamedTracks,
		`{"subscription":{"participantTracks":[{"trackSids":["#"]}]}}`: maxNamedTracks,
		`{"syncState":{"subscription":{"trackSids":["#"]}}}`:           maxNamedTracks,
		`{"syncState":{"trackSidsDisabled":["#"]}}`:                    maxNamedTracks,
		`{"trackSetting":{"trackSids":["#"]}}`:                         maxNamedTracks,
		`{"trackSetting":{"trackSids":["same"],"width":#}}`:            attempts,
	} {
		var guard signalGuard
		forwarded := 0
		for i := range attempts {
			if message, _ := guard.filter([]byte(strings.ReplaceAll(request, "#", fmt.Sprint(i))), true); message != nil {
				forwarded++
			}
		}
		if forwarded != want {
			t.Errorf("%s was forwarded %d times, want %d", request, forwarded, want)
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
	const ordinary = `{"clientInfo":{"protocol":16},"reconnect":true,"addTrackRequests":[{"cid":"a"}],"publisherOffer":{"sdp":"v=0"}}`
	for _, c := range []struct{ request, want string }{
		{ordinary, ordinary},
		{`{"publisherOffer":{"sdp":"` + descriptorLine + `"}}`, `{"publisherOffer":{}}`},
		{`{"addTrackRequests":[{"layers":[{"quality":-1}]}]}`, refused},
		{`{"addTrackRequests":` + listOf(maxJoinTracks+1, "{}") + `}`, refused},
		{`{"metadata":"` + strings.Repeat("x", maxJoinRequest) + `"}`, refused},
	} {
		cleaned, err := cleanJoinRequest(compressedJoinRequest(t, c.request))
		if (err != nil) != (c.want == refused) {
			t.Errorf("%.100s: error = %v", c.request, err)
		} else if got, _ := decodeJoinRequest(cleaned); err == nil && !proto.Equal(got, fromJSON(t, c.want, new(livekit.JoinRequest))) {
			t.Errorf("%s became %v", c.request, got)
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
			if message, _ := new(signalGuard).filter(data, isJSON); message != nil {
				if again, err := new(signalGuard).filter(message, isJSON); again == nil {
					t.Errorf("the guard doesn't accept its own output %q: %v", message, err)
				}
			}
		}
		cleanJoinRequest(string(data))
		signaling := newLimitedSignaling(t.Context(), new(recordedConn), slog.New(slog.DiscardHandler))
		signaling.received.Write(data)
		for frame, err := signaling.nextFrame(); err == nil; frame, err = signaling.nextFrame() { // Write would hide a panic
			signaling.handleFrame(frame)
		}
	})
}
