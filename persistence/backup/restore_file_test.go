package backup_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/backup"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/persistence/s3test"
)

// watchedBucket is a proxy in front of an S3 server.
type watchedBucket struct {
	url       string
	intercept atomic.Pointer[func(http.ResponseWriter, *http.Request) (isAnswered bool)]
}

func watchBucket(t *testing.T, bucket string) *watchedBucket {
	options, endpoint, _ := strings.Cut(bucket, "endpoint=")
	target, _ := url.Parse(endpoint)
	b := &watchedBucket{}
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if intercept := b.intercept.Load(); intercept == nil || !(*intercept)(w, r) {
			httputil.NewSingleHostReverseProxy(target).ServeHTTP(w, r)
		}
	}))
	t.Cleanup(proxy.Close)
	b.url = options + "endpoint=" + proxy.URL
	return b
}

// onRequest intercepts the requests whose path contains part, and counts them.
func (b *watchedBucket) onRequest(part string, f func(n int64, w http.ResponseWriter) (isAnswered bool)) *atomic.Int64 {
	var count atomic.Int64
	b.intercept.Store(new(func(w http.ResponseWriter, r *http.Request) bool {
		return strings.Contains(r.URL.Path, part) && f(count.Add(1), w)
	}))
	return &count
}

func findNewest(t *testing.T, source string) *backup.Archive {
	t.Helper()
	archive, err := backup.Find(t.Context(), blob.Address(source), "", nil)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(archive.Close)
	return archive
}

func expectUnread(t *testing.T, what string, err error) {
	t.Helper()
	if _, isUnread := errors.AsType[*backup.ReadError](err); !isUnread || strings.Contains(err.Error(), "damaged") {
		t.Errorf("%s: got %v, want a ReadError", what, err)
	}
}

func TestRestoreFromBucket(t *testing.T) {
	testenv.Part(t, "packages")
	const files, atOnce = 50, 32
	direct, _ := s3test.Start(t)
	bucket := watchBucket(t, direct)
	s := newScheduled(t, direct)
	s.exec(`DELETE FROM file WHERE size = 0`) // an empty file takes a second request
	for n := range files - 2 {
		s.upload(fmt.Append(nil, "file ", n))
	}
	s.night()

	// The first requests get no answer until all of them have arrived.
	gather := func(whenGathered func()) *atomic.Int64 {
		gathered := make(chan struct{})
		return bucket.onRequest("/files/", func(n int64, _ http.ResponseWriter) bool {
			if n == atOnce {
				whenGathered()
				close(gathered)
			}
			select {
			case <-gathered:
			case <-t.Context().Done():
			}
			return false
		})
	}
	requests := gather(func() {})
	if err := findNewest(t, bucket.url).Check(t.Context()); err != nil || requests.Load() != files {
		t.Errorf("check: %d requests for %d files, %v", requests.Load(), files, err)
	}

	to := migrated(t)
	requests = gather(func() {
		if open := to.db.Pool().Stat().TotalConns(); open > 0 {
			t.Errorf("%d connections to the database are open while files are read", open)
		}
	})
	to.must(findNewest(t, bucket.url).Restore(t.Context(), to.db, to.blobs))
	if requests.Load() != files {
		t.Errorf("restore: %d requests for %d files", requests.Load(), files)
	}
	expectSame(t, "content", to.content(), s.content())

	to = migrated(t)
	bucket.onRequest("/files/", func(n int64, w http.ResponseWriter) bool {
		if n == files {
			w.WriteHeader(http.StatusForbidden)
		}
		return n == files
	})
	archive := findNewest(t, bucket.url)
	archive.AllowedLost = files
	expectUnread(t, "a refused file", archive.Restore(t.Context(), to.db, to.blobs))
	stored, _ := filepath.Glob(filepath.Join(to.dir, "*", "*"))
	to.must(os.Truncate(stored[0], 1)) // like after a loss of power
	requests = bucket.onRequest("/files/", func(int64, http.ResponseWriter) bool { return false })
	to.must(findNewest(t, bucket.url).Restore(t.Context(), to.db, to.blobs))
	if want := int64(files - len(stored) + 1); requests.Load() != want {
		t.Errorf("the second try sent %d requests, want %d", requests.Load(), want)
	}
	expectSame(t, "content after the second try", to.content(), s.content())

	for _, part := range []string{".tar.zst", ".files", "/files/"} {
		archive := findNewest(t, bucket.url)
		bucket.onRequest(part, func(_ int64, w http.ResponseWriter) bool {
			w.Header().Set("Content-Length", "1000") // and then the connection breaks
			return true
		})
		expectUnread(t, part, archive.Check(t.Context()))
		bucket.intercept.Store(nil)
	}
}

// TestRestoreLatency logs how long a restore takes if each request to the bucket takes 40 ms longer.
func TestRestoreLatency(t *testing.T) {
	testenv.Part(t, "packages")
	direct, _ := s3test.Start(t)
	bucket := watchBucket(t, direct)
	s := newScheduled(t, direct)
	for range testenv.Size(10, 1000) {
		s.upload(make([]byte, 10_000))
	}
	s.night()
	requests := bucket.onRequest("", func(int64, http.ResponseWriter) bool {
		time.Sleep(40 * time.Millisecond)
		return false
	})
	to, start := migrated(t), time.Now()
	archive := findNewest(t, bucket.url)
	to.must(archive.Restore(t.Context(), to.db, to.blobs))
	t.Logf("%d files, %d requests, %v", archive.Files, requests.Load(), time.Since(start))
	if others := requests.Load() - archive.Files; others > 10 {
		t.Errorf("%d requests besides one for each file", others)
	}
}

// TestSecondTryWithArchive: a server that has started meanwhile stops the first try, and the second repairs half-written files.
func TestSecondTryWithArchive(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	from, to := newInstance(t, pgtest.New(t)), migrated(t)
	from.fill(10)
	from.upload(bytes.Repeat([]byte("large"), 1<<20))
	name, _ := from.backUp(nil)
	archive, errRunning := findNewest(t, name), errors.New("a server is running")
	archive.RequireStopped = func(context.Context) error { return errRunning }
	if err := archive.Restore(t.Context(), to.db, to.blobs); !errors.Is(err, errRunning) {
		t.Fatalf("got %v", err)
	}
	paths := from.texts(`SELECT storage_path FROM file ORDER BY size`)
	intact, _ := os.Stat(filepath.Join(to.dir, paths[2]))
	to.must(os.WriteFile(filepath.Join(to.dir, paths[1]), nil, 0o600))
	to.must(os.WriteFile(filepath.Join(to.dir, paths[3]), make([]byte, 5<<20), 0o600))
	to.mustRestore(name)
	expectSame(t, "content", to.content(), from.content())
	if after, _ := os.Stat(filepath.Join(to.dir, paths[2])); !os.SameFile(intact, after) {
		t.Error("an intact file was written again")
	}
}

func TestDamageNamesOlderBackups(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newScheduled(t, t.TempDir())
	s.night()
	s.night()
	archives := s.expectEntries("*.tar.zst", 2)
	older := strings.TrimSuffix(filepath.Base(archives[0]), ".tar.zst")
	whole, err := os.ReadFile(archives[1])
	s.must(err)
	for _, c := range []struct {
		size         int
		source, want string
	}{
		{len(whole) - 1, s.to, "--backup " + older},
		{10, s.to, "--backup " + older},
		{10, archives[1], archives[0]},
	} {
		s.must(os.WriteFile(archives[1], whole[:c.size], 0o600))
		archive, err := backup.Find(t.Context(), blob.Address(c.source), "", nil)
		if err == nil {
			err = archive.CheckArchive(t.Context())
			archive.Close()
		}
		damage, isDamage := errors.AsType[*backup.DamageError](err)
		if !isDamage {
			t.Fatalf("%+v: %v", c, err)
		}
		expectSame(t, "alternatives", damage.Alternatives, []string{c.want})
	}
	archive, err := backup.Find(t.Context(), blob.Address(archives[1]), older, nil)
	s.must(err)
	defer archive.Close()
	s.must(archive.Check(t.Context()))
}

func TestDamagedFileIsNotStored(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s, to := newScheduled(t, t.TempDir()), migrated(t)
	s.night()
	path := s.texts(`SELECT storage_path FROM file WHERE size = 5`)[0]
	pooled := s.expectEntries("files/"+path, 1)[0]
	s.must(errors.Join(os.Remove(pooled), os.WriteFile(pooled, []byte("XXXXX"), 0o600)))
	if err := findNewest(t, s.to).Restore(t.Context(), to.db, to.blobs); !errors.Is(err, backup.ErrLostFiles) {
		t.Errorf("got %v", err)
	}
	to.must(backup.RequireUnused(t.Context(), to.db))
	if left, _ := filepath.Glob(filepath.Join(to.dir, path+"*")); len(left) > 0 {
		t.Errorf("the storage has %v", left)
	}
}

func TestCopyWithoutNewestList(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newScheduled(t, t.TempDir())
	older := s.goodNight()
	const newer = "2099-01-01-040000-abcdef"
	s.must(os.WriteFile(filepath.Join(s.expectEntries("", 1)[0], newer+".tar.zst"), nil, 0o600))
	if _, err := backup.Find(t.Context(), blob.Address(s.to), "", nil); err == nil || !strings.Contains(err.Error(), newer) {
		t.Errorf("got %v, want an error that names the incomplete backup", err)
	}
	s.expectRestores(s.to, older)
}
