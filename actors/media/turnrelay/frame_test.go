package turnrelay

import (
	"bytes"
	"errors"
	"io"
	"testing"
	"testing/iotest"

	"github.com/pion/stun/v4"
	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

func TestFramesKeepTheirBoundaries(t *testing.T) {
	testenv.Check(t, func(t *rapid.T) {
		var frames [][]byte
		for _, size := range rapid.SliceOf(rapid.IntRange(0, 1500)).Draw(t, "sizes") {
			data := bytes.Repeat([]byte{0xff}, size)
			frame := append([]byte{0x40, 1, byte(size >> 8), byte(size)}, data...)
			for len(frame)%4 != 0 {
				frame = append(frame, 0)
			}
			if rapid.Bool().Draw(t, "isMessage") {
				frame = stun.MustBuild(allocateRequest, stun.RawAttribute{Type: stun.AttrData, Value: data}).Raw
			}
			frames = append(frames, frame)
		}
		stream, buf := iotest.HalfReader(bytes.NewReader(bytes.Join(frames, nil))), make([]byte, maxFrame)
		for _, want := range frames {
			if n, err := readFrame(stream, buf); err != nil || !bytes.Equal(buf[:n], want) {
				t.Fatalf("got %x, %v, want %x", buf[:n], err, want)
			}
		}
	})
}

func TestBadFrames(t *testing.T) {
	for _, header := range []string{"\x00\x03\xff\xec", "\x40\x00\xff\xfc", "\x80\x00\x00\x00", "GET "} {
		if _, err := readMessage(bytes.NewBufferString(header)); !errors.Is(err, errFrame) {
			t.Errorf("%q: %v", header, err)
		}
	}
}

func FuzzCredentials(f *testing.F) {
	const username = "1:ada"
	f.Add(stun.MustBuild(allocateRequest).Raw)
	f.Add(stun.MustBuild(allocateRequest, stun.NewUsername(username), Secret("other").key(username), stun.Fingerprint).Raw)
	f.Add(stun.MustBuild(allocateRequest, stun.NewUsername(""), stun.RawAttribute{Type: stun.AttrMessageIntegrity}).Raw)
	f.Fuzz(func(t *testing.T, input []byte) {
		request, name, err := awaitCredentials(struct {
			io.Reader
			io.Writer
		}{bytes.NewReader(input), io.Discard})
		if err == nil && testSecret.key(name).Check(request) == nil {
			t.Error("the request was accepted")
		}
	})
}
