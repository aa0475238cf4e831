package servertest

import (
	"bytes"
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"github.com/rookery-chat/rookery/actors/media/replay/mediatest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// TestKilledBetweenVideoAndThumbnail kills the server after it has stored a video, but not the job that
// creates the thumbnail. After the restart the server must find the video and create the thumbnail.
func TestKilledBetweenVideoAndThumbnail(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	mediatest.RequireFFmpeg(t)
	path := filepath.Join(t.TempDir(), "video.mp4")
	mediatest.Run(t, "ffmpeg", "-v", "error", "-f", "lavfi", "-i", "testsrc2=size=320x180:rate=25:duration=2", "-c:v", "libx264", "-pix_fmt", "yuv420p", path)
	video, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	ctx := within(t)
	database := pgtest.URL(t)
	n := startNode(t, "--database-url", database)
	stage := newStage(t, database, n)
	scene := stage.newScene(t, personaOf('m'))

	lock := lockTable(t, stage.db, "river.river_job", "EXCLUSIVE") // the server can't store the job
	body, contentType := uploadBody("file", "video.mp4", "video/mp4", bytes.NewReader(video), map[string]any{"resourceType": "MESSAGE_ATTACHMENT", "resourceId": scene.vars["own"]})
	req, err := http.NewRequestWithContext(ctx, "POST", n.url()+"/api/file-upload", body)
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("Content-Type", contentType)
	req.Header.Set("Authorization", "Bearer "+scene.token)
	answered := make(chan bool, 1)
	go func() {
		res, err := http.DefaultClient.Do(req)
		if err == nil {
			_ = res.Body.Close()
		}
		answered <- err == nil
	}()
	var id protocol.FileID
	await(t, "the video is stored", func() bool {
		return stage.db.QueryRow(ctx, `SELECT id FROM file WHERE filename = 'video.mp4'`).Scan(&id) == nil
	})
	n.crash()
	if <-answered {
		t.Error("the server answered the upload before the crash")
	}
	// Postgres still executes the statements of the killed server, unless its connections are terminated.
	await(t, "no connection waits for the lock", func() bool {
		var waiting int
		err := stage.db.QueryRow(ctx, `SELECT count(pg_terminate_backend(pid)) FROM pg_locks
			WHERE NOT granted AND relation = 'river.river_job'::regclass AND database = (SELECT oid FROM pg_database WHERE datname = current_database())`).Scan(&waiting)
		return err == nil && waiting == 0
	})
	var jobs int
	if err := lock.QueryRow(ctx, `SELECT count(*) FROM river.river_job WHERE kind = 'file.thumbnail'`).Scan(&jobs); err != nil || jobs != 0 {
		t.Fatalf("there are %d thumbnail jobs, %v, want none", jobs, err)
	}
	// A job looks for videos without a thumbnail every minute, and it needs a leader. Without these rows it
	// runs at once.
	for _, sql := range []string{`DELETE FROM river.river_job WHERE kind = 'file.thumbnails'`, `DELETE FROM river.river_leader`} {
		if _, err := lock.Exec(ctx, sql); err != nil {
			t.Fatal(err)
		}
	}
	if err := lock.Commit(ctx); err != nil {
		t.Fatal(err)
	}
	n.start()
	await(t, "the video has a thumbnail", func() bool {
		res := fetch(t, "GET", n.url()+"/api/file/"+id.String()+"/thumbnail", scene.token)
		return res.StatusCode == http.StatusOK && res.Header.Get("Content-Type") == "image/jpeg"
	})
	expectCleanLogs(t, n)
}
