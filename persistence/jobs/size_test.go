package jobs

import (
	"io"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

// Each file without a known size is measured once, also if it cannot be read.
func TestMeasureFiles(t *testing.T) {
	t.Parallel()
	db := newDB(t)
	videos := newVideoStore(t, db)
	readable, unreadable := videos.upload(t, []byte("readable")), videos.upload(t, []byte("unreadable"))
	task := MeasureFiles(db, videos.blobs, func(_ *protocol.File, content io.ReadSeeker) (width, height int) {
		if text, _ := io.ReadAll(content); string(text) == "readable" {
			return 640, 360
		}
		return 0, 0
	})
	if more, err := task.Do(t.Context(), 0); more || err != nil {
		t.Fatal(more, err)
	}
	if left, err := db.UnmeasuredFiles(t.Context(), 10); len(left) != 0 || err != nil {
		t.Errorf("%d files are not measured, %v", len(left), err)
	}
	files, err := db.StoredFiles(t.Context(), []protocol.FileID{readable, unreadable}, videos.user)
	if err != nil || len(files) != 2 {
		t.Fatalf("%+v, %v", files, err)
	}
	for _, f := range files {
		hasRightSize := f.Width != nil && *f.Width == 640 && *f.Height == 360
		if f.ID == readable && !hasRightSize || f.ID == unreadable && f.Width != nil {
			t.Errorf("%+v", f)
		}
	}
}
