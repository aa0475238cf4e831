package servertest

import (
	"bytes"
	"compress/flate"
	"io"
	"testing"

	"github.com/gobwas/ws/wsutil"
	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// TestCompressedPage reads a page on the channel's node and on another one.
func TestCompressedPage(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	stage := sharedStage(t)
	owner := stage.newOwner(t)
	for i, wantHead := range []string{`{"id":3,"counts":[1],"mine":[0]}`, `{"id":3,"counts":[1,1],"mine":[0,1]}`} {
		c := dialNativeWith(t, stage.nodes[i], owner.Token, map[string]any{"compressedPages": true})
		sent := gjson.GetBytes(c.call(1, "message.send", load.MessageBody(owner.General, "News")).OK, "id").Str
		c.call(2, "reaction.add", map[string]any{"messageId": sent, "emoji": "👍"})
		c.send(map[string]any{"id": 3, "op": "message.list", "d": map[string]any{"channelId": owner.General}})
		reply, err := wsutil.ReadServerBinary(c.conn)
		if err != nil {
			t.Fatal(err)
		}
		head, compressed, _ := bytes.Cut(reply, []byte("\n"))
		page, err := io.ReadAll(flate.NewReader(bytes.NewReader(compressed)))
		if err != nil || string(head) != wantHead || gjson.GetBytes(page, "messages.0.id").Str != sent {
			t.Errorf("node %d sent %s and %s, %v; want %s and the message %s", i, head, page, err, wantHead, sent)
		}
	}
}
