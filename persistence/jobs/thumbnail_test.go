package jobs

import (
	"bytes"
	"context"
	"image/jpeg"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// Videos of three seconds and of less than one get thumbnails. A file that is no video gets none.
func TestThumbnail(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	ffmpeg := testenv.Program(t, "ffmpeg")
	db := newDB(t)
	videos := newVideoStore(t, db)
	blobs := videos.blobs
	ready := make(chan persistence.PlacedMessage, 10)
	thumbnails := &Thumbnails{Blobs: blobs, FFmpeg: ffmpeg, OnReady: func(_ context.Context, m persistence.PlacedMessage) { ready <- m }}
	r := startNode(t, Config{DB: db, Thumbnails: thumbnails})
	upload := func(content []byte) protocol.FileID {
		id := videos.upload(t, content)
		if err := r.EnqueueThumbnail(t.Context(), id); err != nil {
			t.Fatal(err)
		}
		return id
	}
	for _, seconds := range []string{"3", "0.4"} {
		id := upload(makeVideo(t, ffmpeg, seconds))
		if p := receive(t, "the thumbnail of a video of "+seconds+" s", ready); p.ID != videos.message || p.Group != videos.group {
			t.Errorf("OnReady was called for %+v", p)
		}
		g, err := db.Video(t.Context(), id)
		if err != nil || g.Thumbnail != blob.ThumbnailPath(id) {
			t.Fatalf("%q, %v", g.Thumbnail, err)
		}
		size, err := blobs.Size(t.Context(), blobs.NewFileStorageType(), g.Thumbnail)
		if err != nil {
			t.Fatal(err)
		}
		b, err := blobs.Open(t.Context(), blobs.NewFileStorageType(), g.Thumbnail, 0, size)
		if err != nil {
			t.Fatal(err)
		}
		raw, err := io.ReadAll(b)
		b.Close()
		if err != nil {
			t.Fatal(err)
		}
		if c, err := jpeg.DecodeConfig(bytes.NewReader(raw)); err != nil || c.Width != 480 || c.Height != 360 {
			t.Errorf("the thumbnail has %d x %d pixels, %v", c.Width, c.Height, err)
		}
	}
	// ffmpeg must not accept a playlist, because it would open the file that the playlist names.
	playlist := upload([]byte("#EXTM3U\n#EXT-X-TARGETDURATION:1\n#EXTINF:1,\nfile:///etc/passwd\n"))
	upload(makeVideo(t, ffmpeg, "1")) // after the playlist in the queue
	receive(t, "the thumbnail of the last video", ready)
	if g, err := db.Video(t.Context(), playlist); err != nil || g.Thumbnail != "" {
		t.Errorf("a playlist has the thumbnail %q, %v", g.Thumbnail, err)
	}
}

// The jobs of some videos were lost in a crash. A node without ffmpeg adds the videos to the queue, and a node with ffmpeg
// makes the thumbnails.
func TestThumbnailSweep(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	ffmpeg := testenv.Program(t, "ffmpeg")
	db := newDB(t)
	videos := newVideoStore(t, db)
	upload, noVideo := videos.upload(t, makeVideo(t, ffmpeg, "1")), videos.upload(t, []byte("no video"))
	clip := videos.saveClip(t, makeVideo(t, ffmpeg, "1"))
	missing := func() []protocol.FileID {
		t.Helper()
		list, err := db.MissingThumbnails(t.Context(), 10)
		if err != nil {
			t.Fatal(err)
		}
		return list
	}
	if list := missing(); len(list) != 3 {
		t.Fatalf("videos without a thumbnail: %v, want 3", list)
	}
	startNode(t, Config{DB: db, Thumbnails: &Thumbnails{Blobs: videos.blobs}})
	pgtest.Eventually(t, "all videos are in the queue", func() bool {
		var n int
		if err := db.Pool().QueryRow(t.Context(), `SELECT count(*) FROM river.river_job WHERE kind = 'file.thumbnail' AND state = 'available'`).Scan(&n); err != nil {
			t.Fatal(err)
		}
		return n == 3
	})
	ready := make(chan persistence.PlacedMessage, 10)
	startNode(t, Config{DB: db, Thumbnails: &Thumbnails{Blobs: videos.blobs, FFmpeg: ffmpeg, OnReady: func(_ context.Context, m persistence.PlacedMessage) { ready <- m }}})
	receive(t, "a thumbnail", ready)
	receive(t, "another thumbnail", ready)
	for _, id := range []protocol.FileID{upload, clip} {
		if g, err := db.Video(t.Context(), id); err != nil || g.Thumbnail == "" {
			t.Errorf("%q, %v", g.Thumbnail, err)
		}
	}
	pgtest.Eventually(t, "no video is left to try", func() bool { return len(missing()) == 0 })
	if g, err := db.Video(t.Context(), noVideo); err != nil || g.Thumbnail != "" {
		t.Errorf("a file that is no video has the thumbnail %q, %v", g.Thumbnail, err)
	}
}

// There are at most five attempts to make the thumbnail of a video.
func TestThumbnailAttempts(t *testing.T) {
	t.Parallel()
	db := newDB(t)
	id := newVideoStore(t, db).upload(t, []byte("x"))
	attempts := 0
	for attempts < 100 {
		ok, err := db.CountThumbnailTry(t.Context(), id)
		if err != nil {
			t.Fatal(err)
		}
		if !ok {
			break
		}
		attempts++
		list, err := db.MissingThumbnails(t.Context(), 10)
		if isMissing := len(list) == 1; err != nil || isMissing != (attempts < 5) {
			t.Errorf("after %d attempts, videos without a thumbnail are %v, %v", attempts, list, err)
		}
	}
	if attempts != 5 {
		t.Errorf("%d attempts, want 5", attempts)
	}
}

// videoStore stores videos of a user, who has attached all of them to one message.
type videoStore struct {
	db      *persistence.DB
	blobs   *blob.Store
	user    protocol.UserID
	message protocol.MessageID
	group   protocol.GroupID
}

func newVideoStore(t *testing.T, db *persistence.DB) *videoStore {
	t.Helper()
	blobs, err := blob.Open(t.Context(), blob.Config{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = blobs.Close() })
	user := protocol.NewID[protocol.UserID]()
	message := protocol.NewID[protocol.MessageID]()
	group := protocol.NewID[protocol.GroupID]()
	for _, insert := range []struct {
		sql  string
		args []any
	}{
		{`INSERT INTO app_user (id, username, password_hash) VALUES ($1, 'ada', 'x')`, []any{user}},
		{`INSERT INTO direct_message_group (id) VALUES ($1)`, []any{group}},
		{`INSERT INTO message (id, author_id, direct_message_group_id, seq) VALUES ($1, $2, $3, 1)`, []any{message, user, group}},
	} {
		if _, err := db.Pool().Exec(t.Context(), insert.sql, insert.args...); err != nil {
			t.Fatal(err)
		}
	}
	return &videoStore{db, blobs, user, message, group}
}

// upload stores an uploaded video.
func (s *videoStore) upload(t *testing.T, content []byte) protocol.FileID {
	t.Helper()
	f := protocol.File{ID: protocol.NewRandomID[protocol.FileID](), Filename: "a.mp4", MimeType: "video/mp4", FileType: "VIDEO", Size: int64(len(content)),
		Checksum: "x", UploadedByID: &s.user, UploadedAt: protocol.InstantOf(time.Now()), ResourceType: protocol.FileAttachment, MessageID: &s.message,
		StorageType: s.blobs.NewFileStorageType()}
	path := s.storeBytes(t, content)
	if err := s.db.StoreFile(t.Context(), f, path); err != nil {
		t.Fatal(err)
	}
	s.attach(t, f.ID)
	return f.ID
}

// saveClip stores a clip, which has another kind of row than an upload.
func (s *videoStore) saveClip(t *testing.T, content []byte) protocol.FileID {
	t.Helper()
	c := persistence.NewClip{
		ID: protocol.NewID[protocol.AnyID](), User: s.user, Seconds: 1, File: protocol.NewRandomID[protocol.FileID](),
		Filename: "replay.mp4", Size: int64(len(content)), Checksum: "x", Storage: s.blobs.NewFileStorageType(), Path: s.storeBytes(t, content), At: protocol.InstantOf(time.Now()),
	}
	if err := s.db.InsertClip(t.Context(), c); err != nil {
		t.Fatal(err)
	}
	s.attach(t, c.File)
	return c.File
}

func (s *videoStore) storeBytes(t *testing.T, content []byte) (path string) {
	t.Helper()
	path = blob.NewPath()
	w, err := s.blobs.Create(t.Context(), s.blobs.NewFileStorageType(), path)
	if err != nil {
		t.Fatal(err)
	}
	_, _ = w.Write(content)
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	return path
}

// attach attaches a file to the message.
func (s *videoStore) attach(t *testing.T, id protocol.FileID) {
	t.Helper()
	if _, err := s.db.Pool().Exec(t.Context(), `INSERT INTO message_attachment (id, message_id, file_id, position) VALUES (gen_random_uuid(), $1, $2, 0)`, s.message, id); err != nil {
		t.Fatal(err)
	}
}

// makeVideo returns a small video of the given length.
func makeVideo(t *testing.T, ffmpeg, seconds string) []byte {
	t.Helper()
	path := filepath.Join(t.TempDir(), "clip.mp4")
	out, err := exec.Command(ffmpeg, "-nostdin", "-loglevel", "error", "-f", "lavfi", "-i", "testsrc=size=640x480:rate=10:duration="+seconds,
		"-pix_fmt", "yuv420p", path).CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	raw, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return raw
}
