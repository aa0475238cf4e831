package backup_test

import (
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/persistence/s3test"
)

// TestBackupsReadUploadsOnceAndTogether has a bucket that answers only when many reads are waiting.
func TestBackupsReadUploadsOnceAndTogether(t *testing.T) {
	testenv.Part(t, "packages")
	const files, together = 40, 20
	bucket, _ := s3test.Start(t)
	bucket, endpoint, _ := strings.Cut(bucket, "endpoint=")
	target, _ := url.Parse(endpoint)
	var reads atomic.Int64
	var gate atomic.Pointer[chan struct{}]
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if open := gate.Load(); open != nil {
			if reads.Add(1) == together {
				close(*open)
			}
			select {
			case <-*open:
			case <-r.Context().Done():
			}
		}
		httputil.NewSingleHostReverseProxy(target).ServeHTTP(w, r)
	}))
	defer proxy.Close()
	from := withBlobs(t, pgtest.New(t), blob.Config{Dir: t.TempDir(), URL: bucket + "endpoint=" + proxy.URL})
	from.fill(1)
	from.exec(`UPDATE app_user SET role = 'OWNER'; DELETE FROM file WHERE size = 0`)
	for range files - 2 {
		from.upload([]byte("content"))
	}
	for kind, backUp := range map[string]func(){
		"an archive":         func() { from.backUp(nil) },
		"a scheduled backup": func() { from.schedule(t.TempDir()).encryptedTo(newKey().Recipient()).goodNight() },
	} {
		reads.Store(0)
		gate.Store(new(make(chan struct{})))
		if backUp(); reads.Load() != files {
			t.Errorf("%s takes %d requests for %d files", kind, reads.Load(), files)
		}
	}
}
