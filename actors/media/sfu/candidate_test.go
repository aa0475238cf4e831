package sfu

import (
	"bytes"
	"io"
	"net"
	"slices"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/gobwas/ws"
	"github.com/livekit/protocol/livekit"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

const (
	ownCandidate    = "candidate:77 1 udp 2000 172.17.0.2 7882 typ host"
	publicCandidate = "candidate:nat0udp 1 udp 1488 203.0.113.5 7882 typ host"
	lanCandidate    = "candidate:nat1udp 1 udp 1744 192.168.1.2 7882 typ host"
)

func homeAddresses() forwardedAddresses {
	return forwardedAddresses{net.ParseIP("203.0.113.5"), net.ParseIP("192.168.1.2")}
}

func extendStream(stream []byte) ([]byte, error) {
	return io.ReadAll(&natSignaling{addresses: homeAddresses, ReadWriteCloser: struct {
		io.Reader
		io.WriteCloser
	}{Reader: iotest.OneByteReader(bytes.NewReader(stream))}})
}

func frameOf(op ws.OpCode, response *livekit.SignalResponse) []byte {
	payload, _ := proto.Marshal(response)
	if op == ws.OpText {
		payload, _ = protojson.Marshal(response)
	}
	return ws.MustCompileFrame(ws.NewFrame(op, true, payload))
}

func trickleFrame(op ws.OpCode, candidate string, isFinal bool) []byte {
	return frameOf(op, &livekit.SignalResponse{Message: &livekit.SignalResponse_Trickle{Trickle: &livekit.TrickleRequest{
		CandidateInit: `{"candidate":"` + candidate + `","sdpMid":"0","sdpMLineIndex":0,"usernameFragment":null}`, Final: isFinal,
	}}})
}

func offerFrame(op ws.OpCode, candidates ...string) []byte {
	offer := &livekit.SessionDescription{Sdp: "v=0\r\na=" + strings.Join(candidates, "\r\na=") + "\r\na=end-of-candidates\r\n"}
	return frameOf(op, &livekit.SignalResponse{Message: &livekit.SignalResponse_Offer{Offer: offer}})
}

func TestSignalingGainsOnlyForwardedCandidates(t *testing.T) {
	testenv.Check(t, func(t *rapid.T) {
		op := rapid.SampledFrom([]ws.OpCode{ws.OpBinary, ws.OpText}).Draw(t, "encoding")
		token := &livekit.SignalResponse_RefreshToken{RefreshToken: strings.Repeat("x", rapid.IntRange(0, 70_000).Draw(t, "size"))}
		unchanged := slices.Concat(
			ws.CompiledPing, frameOf(op, &livekit.SignalResponse{Message: token}), trickleFrame(op, "", true),
			trickleFrame(op, "candidate:1 1 udp 2000 2001:db8::1 7882 typ host", false),
			trickleFrame(op, "candidate:1 1 udp 2000 198.51.100.7 5000 typ srflx", false),
		)
		got, err := extendStream(slices.Concat(trickleFrame(op, ownCandidate, true), unchanged, offerFrame(op, ownCandidate)))
		want := slices.Concat(
			trickleFrame(op, publicCandidate, false), trickleFrame(op, lanCandidate, false), trickleFrame(op, ownCandidate, true),
			unchanged, offerFrame(op, publicCandidate, lanCandidate, ownCandidate),
		)
		if err != nil || !bytes.Equal(got, want) {
			t.Fatalf("got %q, %v, want %q", got, err, want)
		}
	})
}

func FuzzExtendMessage(f *testing.F) {
	f.Add([]byte(`{"trickle":{"candidateInit":"{\"candidate\":\"`+ownCandidate+`\"}"}}`), true)
	f.Add(offerFrame(ws.OpBinary, ownCandidate)[ws.MinHeaderSize:], false)
	f.Fuzz(func(t *testing.T, message []byte, isJSON bool) {
		if n := len(homeAddresses().extendMessage(message, isJSON)); n < 1 || n > 1+len(homeAddresses()) {
			t.Errorf("one message became %d", n)
		}
	})
}
