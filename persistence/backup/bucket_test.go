package backup_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/time/rate"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
	_ "github.com/rookery-chat/rookery/persistence/blob/buckets"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/persistence/s3test"
	"github.com/rookery-chat/rookery/protocol"
)

// faultyBucket returns the URL of a bucket that answers with the status and code that refuse returns, unless the status is 0.
func faultyBucket(t *testing.T, refuse func(*http.Request) (status int, code string)) string {
	t.Setenv("AWS_EC2_METADATA_DISABLED", "true")
	bucket, _ := s3test.Start(t)
	bucket, endpoint, _ := strings.Cut(bucket, "endpoint=")
	target, _ := url.Parse(endpoint)
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch status, code := refuse(r); status {
		case 0:
			httputil.NewSingleHostReverseProxy(target).ServeHTTP(w, r)
		case http.StatusOK: // without an error in the body, which clients would notice
		default:
			http.Error(w, "<Error><Code>"+code+"</Code></Error>", status)
		}
	}))
	t.Cleanup(proxy.Close)
	return bucket + "endpoint=" + proxy.URL
}

func TestRequestsToBucket(t *testing.T) {
	testenv.Part(t, "packages")
	var requests atomic.Int64
	s := newScheduled(t, faultyBucket(t, func(r *http.Request) (int, string) {
		if requests.Add(1); r.Method == http.MethodDelete {
			return http.StatusForbidden, "AccessDenied"
		}
		return 0, ""
	}))
	for range 50 {
		s.upload([]byte("unchanged"))
	}
	s.night()
	requests.Store(0)
	if s.await(s.Check(t.Context())); requests.Load() > 0 {
		t.Errorf("%d requests while idle", requests.Load())
	}
	if status := s.night(); len(status.Stored) != 2 || requests.Load() > 40+53 /* a small pool is checked whole */ {
		t.Errorf("%d requests for %+v", requests.Load(), status.LastAttempt)
	}
	s.expectWarning("could not be deleted")
	restored, _ := restoreFrom(t, s.to, "", persistence.RestoreOptions{})
	expectSame(t, "content", restored.content(), s.content())
}

// One file is also refused more often than the client of the bucket repeats a request.
func TestThrottledBucket(t *testing.T) {
	testenv.Part(t, "packages")
	limit, unlucky := rate.NewLimiter(rate.Every(time.Second/50), 5), "none"
	var refusals atomic.Int64
	to := faultyBucket(t, func(r *http.Request) (int, string) {
		if !limit.Allow() || strings.HasSuffix(r.URL.Path, unlucky) && refusals.Add(1) <= 10 {
			return http.StatusServiceUnavailable, "SlowDown"
		}
		return 0, ""
	})
	s := newScheduled(t, to)
	for n := range testenv.Size(100, 2000) {
		s.upload(fmt.Append(nil, "upload ", n))
	}
	unlucky = s.texts(`SELECT storage_path FROM file WHERE size = 5`)[0]
	if status := s.night(); status.Health != protocol.BackupOK || refusals.Load() <= 10 {
		t.Fatalf("after %d refusals: %+v", refusals.Load(), status.LastAttempt)
	}
	restored, _ := restoreFrom(t, s.to, "", persistence.RestoreOptions{})
	expectSame(t, "from the bucket", restored.content(), s.content())

	archive, _ := s.backUp(nil)
	inBucket := withBlobs(t, pgtest.New(t), blob.Config{Dir: t.TempDir(), URL: strings.Replace(to, "?", "/uploads?", 1)})
	inBucket.mustRestore(archive)
	limit.SetLimit(rate.Inf)
	expectSame(t, "into the bucket", inBucket.content(), s.content())
}

func TestBucketDropsArchive(t *testing.T) {
	testenv.Part(t, "packages")
	s := newScheduled(t, faultyBucket(t, func(r *http.Request) (int, string) {
		if r.Method == http.MethodPut && strings.HasSuffix(r.URL.Path, ".tar.zst") {
			return http.StatusOK, ""
		}
		return 0, ""
	}))
	if status := s.night(); status.Health != protocol.BackupFailed || !strings.Contains(status.LastAttempt.Error, "doesn't have it") {
		t.Errorf("got %s and %+v", status.Health, status.LastAttempt)
	}
}

func TestUnreadableInBucket(t *testing.T) {
	testenv.Part(t, "packages")
	var fault atomic.Pointer[[2]string]
	fault.Store(&[2]string{"none"})
	s := newScheduled(t, faultyBucket(t, func(r *http.Request) (int, string) {
		if f := fault.Load(); r.Method == http.MethodGet && strings.HasSuffix(r.URL.Path, f[0]) {
			return http.StatusForbidden, f[1]
		}
		return 0, ""
	}))
	s.night()
	upload := s.texts(`SELECT storage_path FROM file WHERE size = 5`)[0]
	for _, row := range []struct{ entry, code, warning string }{
		{upload, "AccessDenied", "1 of the uploads can't be repaired"},
		{upload, "InvalidObjectState", ""}, // the operator has chosen an archive storage class
		{".tar.zst", "AccessDenied", "could not be read"},
		{"none", "", ""},
	} {
		fault.Store(&[2]string{row.entry, row.code})
		if b := s.night().LastAttempt; !b.IsStored || !strings.Contains(b.Error, row.warning) || (b.Error == "") != (row.warning == "") {
			t.Errorf("%+v: got %+v", row, b)
		}
	}
}
