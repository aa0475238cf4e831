package servertest

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// tiffWithPosition returns a TIFF as it's sent and as it must be stored. nextPage is the offset of a second page.
func tiffWithPosition(nextPage string) (sent, stored []byte) {
	start := "MM\x00*\x00\x00\x00\x08" + "\x00\x01\x88\x25\x00\x04\x00\x00\x00\x01\x00\x00\x00\x1a" + nextPage
	const gps = "\x00\x01\x00\x02\x00\x05\x00\x00\x00\x03\x00\x00\x00\x2c\x00\x00\x00\x00" + "(the latitude: 24 bytes)"
	pixels := strings.Repeat("pixel", protocol.MaxPartSize/4) // two parts
	return []byte(start + gps + pixels), []byte(start + strings.Repeat("\x00", len(gps)) + pixels)
}

func TestPhotoLosesPosition(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	stage := sharedStage(t)
	scene := stage.newCommunity(t, personaOf('A'))
	r := resumable{T: t, stage: stage, user: scene.vars["me"], token: scene.token}
	r.setQuota(100 * mib)
	h := newHook(t, scene, "private", protocol.WebhookDiscord)
	for nextPage, isDamaged := range map[string]bool{"\x00\x00\x00\x00": false, "\xff\xff\xff\xff": true} {
		sent, stored := tiffWithPosition(nextPage)
		r = r.withNewKey()
		r.sendAll(sent)
		for way, reply := range map[string]string{"whole": r.uploadWhole(sent).body, "in parts": gjson.Get(r.finish().body, "file").Raw} {
			file := gjson.Parse(reply)
			if file.Get("checksum").Str != fmt.Sprintf("%x", sha256.Sum256(stored)) || file.Get("mayHaveLocation").Bool() != isDamaged {
				t.Errorf("%s, damaged: %v: got %s", way, isDamaged, reply)
			}
		}

		form, contentType := uploadBody("files[0]", "a.nef", "image/x-nikon-nef", bytes.NewReader(sent), map[string]any{"content": "Look"})
		body, _ := io.ReadAll(form)
		posted := h.send("POST", h.path()+"?wait=true", string(body), "Content-Type: "+contentType)
		isTold := posted.Header.Get("Rookery-May-Have-Location") != ""
		if posted.StatusCode != http.StatusOK || isTold != isDamaged {
			t.Fatalf("webhook, damaged: %v: got %d %v %s", isDamaged, posted.StatusCode, posted.Header, posted.body)
		}
		if fetch(t, "GET", gjson.Get(posted.body, "attachments.0.url").Str, "").body != string(stored) {
			t.Errorf("webhook, damaged: %v: the download differs", isDamaged)
		}
	}
}
