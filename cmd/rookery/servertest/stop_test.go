package servertest

import (
	"bytes"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestStopDuringDownload stops a node while a client downloads a file and does not read. The node must
// still have time to store the state of its actors.
func TestStopDuringDownload(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	url := pgtest.URL(t)
	n := startNode(t, "--database-url", url)
	ctx := within(t)
	owner, err := n.api().Setup(ctx)
	if err != nil {
		t.Fatal(err)
	}
	s, err := load.Dial(ctx, n.addr, load.Options{Token: owner.Token})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	message, err := s.SendMessage(ctx, owner.General, "look")
	if err != nil {
		t.Fatal(err)
	}
	// Larger than the buffers of the connection, so that the download can't finish.
	video := append(bytes.Clone(mp4), make([]byte, 64*mib)...)
	f := uploader{t, n, owner.Token}.mustUpload("long.mp4", "video/mp4", video, map[string]any{
		"resourceType": "MESSAGE_ATTACHMENT", "resourceId": message,
	})
	req, err := http.NewRequestWithContext(ctx, "GET", n.url()+"/api/file/"+f.ID.String(), nil)
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("Authorization", "Bearer "+owner.Token)
	res, err := http.DefaultTransport.RoundTrip(req)
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	if res.StatusCode != http.StatusOK {
		t.Fatalf("download: got %d, want 200", res.StatusCode)
	}

	if err := n.stop(); err != nil {
		t.Fatal(err)
	}
	if _, err := io.Copy(io.Discard, res.Body); err == nil {
		t.Error("the download finished, so it did not delay the stop")
	}
	if log := n.tail(); strings.Contains(log, "shutdown time was too short") {
		t.Error("the node ended before all actors stopped")
	}
	var marks int
	err = connectDatabase(t, url).QueryRow(ctx, `SELECT count(*) FROM change_mark WHERE kind = 'channel' AND id = $1`, owner.General).Scan(&marks)
	if err != nil || marks != 1 {
		t.Errorf("the channel has %d change marks, %v, want 1", marks, err)
	}
}
