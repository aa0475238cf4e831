package sfu_test

import (
	"fmt"
	"testing"

	"github.com/gorilla/websocket"
	"github.com/livekit/protocol/livekit"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"github.com/rookery-chat/rookery/actors/media/sfu"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

func TestLargeSignalingMessage(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	s := start(t, config(t))
	url := startForwarder(t, s)
	for name, dialer := range map[string]*websocket.Dialer{
		"one frame": {WriteBufferSize: 2 * sfu.MaxSignalMessage}, "fragments": {WriteBufferSize: 1001}, "compressed": {EnableCompression: true},
	} {
		conn, _, err := dialer.DialContext(within(t), url+"/rtc?protocol=15&access_token="+signFor(t, s, name), nil)
		if err != nil {
			t.Fatal(err)
		}
		for _, size := range []int{sfu.MaxSignalMessage - 100, sfu.MaxSignalMessage - 100, sfu.MaxSignalMessage + 1} {
			if err := pingWithPadding(conn, size); (err == nil) != (size <= sfu.MaxSignalMessage) {
				t.Errorf("%s, %d bytes: error = %v", name, size, err)
			}
		}
		conn.Close()
	}
}

// pingWithPadding waits for the media server's answer to a ping that has an unknown field of this size.
func pingWithPadding(conn *websocket.Conn, size int) error {
	ping, _ := proto.Marshal(&livekit.SignalRequest{Message: &livekit.SignalRequest_PingReq{PingReq: &livekit.Ping{Timestamp: 1}}})
	ping = protowire.AppendBytes(protowire.AppendTag(ping, 9999, protowire.BytesType), make([]byte, size))
	if err := conn.WriteMessage(websocket.BinaryMessage, ping); err != nil {
		return err
	}
	for response := new(livekit.SignalResponse); response.GetPongResp() == nil; {
		_, message, err := conn.ReadMessage()
		if err == nil {
			err = proto.Unmarshal(message, response)
		}
		if err != nil {
			return fmt.Errorf("no pong: %w", err)
		}
	}
	return nil
}
