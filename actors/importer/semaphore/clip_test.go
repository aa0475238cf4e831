package semaphore

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/rookery-chat/rookery/cmd/rookery/importcli"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

func TestClipKeepsItsName(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "goal"), []byte("\x00\x00\x00\x18ftypmp42\x00\x00\x00\x00mp42isom"), 0o600); err != nil {
		t.Fatal(err)
	}
	m := newestVersion(t, `
		INSERT INTO "File" (id, filename, "mimeType", "fileType", size, checksum, "resourceType", "storagePath", "uploadedById")
		VALUES ('goal', 'goal.mp4', 'video/mp4', 'VIDEO', 24, '', 'REPLAY_CLIP', 'goal', '`+annaID+`');
		INSERT INTO "ReplayClip" (id, "userId", "fileId", "durationSeconds", name) VALUES ('goal', '`+annaID+`', 'goal', 5, 'Goal')`)
	m.wantTexts(m.report(Config{Files: dir}, importcli.Command{}), "!unknown")
	m.wantRows(`SELECT name FROM replay_clip`, "Goal")
}
