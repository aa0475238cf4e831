package servertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func TestBotsShareTheQuotaOfTheirOwner(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	stage := sharedStage(t)
	scene := stage.newCommunity(t, personaOf('A'))
	owner := stage.nodes[0].api().WithToken(scene.token)
	_, first := createBot(t, owner, unique("first"))
	_, second := createBot(t, owner, unique("second"))
	stage.exec(t, `UPDATE app_user SET storage_quota_bytes = $2 WHERE id = $1`, scene.id("me"), 2*len(pixel))
	upload := call{&protocol.FileUpload.Operation, map[string]any{"resourceType": protocol.FileAttachment}}
	for i, token := range []string{scene.token, first, second, first, scene.token} {
		if got, fits := upload.send(t, stage.nodes[0], token), i < 2; (got.status < 300) != fits || got.status >= 500 {
			t.Errorf("upload %d: %s", i+1, got)
		}
	}
}
