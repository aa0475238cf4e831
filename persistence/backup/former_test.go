package backup_test

import (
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

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/backup"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/s3test"
	"github.com/rookery-chat/rookery/protocol"
)

func (s scheduled) expectFormer(want int) []protocol.FormerBackups {
	s.t.Helper()
	former := s.await(nil).Former
	if len(former) != want {
		s.t.Fatalf("got %+v, want %d", former, want)
	}
	return former
}

func (s scheduled) expectRefusal(address, text string) {
	s.t.Helper()
	if err := s.DeleteFormer(s.t.Context(), blob.Address(address)); err == nil || !strings.Contains(err.Error(), text) {
		s.t.Fatalf("%s: got %v, want %q", address, err, text)
	}
}

// failOften records more runs than the database remembers.
func (s scheduled) failOften() {
	for n := range persistence.BackupHistory + 5 {
		s.must(s.db.RecordBackup(s.t.Context(), protocol.Backup{Kind: protocol.BackupScheduled, Name: fmt.Sprint(n)}))
	}
}

func TestFormerFolder(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	old := newScheduled(t, t.TempDir())
	old.night()
	newScheduled(t, old.to).night() // another server's
	s := old.schedule(t.TempDir())
	if status := s.await(nil); len(status.Stored) > 0 || len(status.Former) != 1 {
		t.Fatalf("before the first backup: %+v", status)
	}
	s.night()
	s.failOften()
	former := s.expectFormer(1)[0]
	s.schedule(filepath.Join(s.to, "unmounted")).expectRefusal(old.to, "current destination can't be used")
	s.expectRefusal(t.TempDir(), "no backups there")
	ofClone := filepath.Join(former.Destination, former.Folder, "2031-01-01-000000-abcdef.files")
	s.must(os.WriteFile(ofClone, nil, 0o600))
	s.expectRefusal(old.to, "no record")
	old.expectEntries("*.tar.zst", 2)

	s.must(os.Remove(ofClone))
	s.must(s.DeleteFormer(t.Context(), blob.Address(old.to)))
	s.expectFormer(0)
	old.expectEntries("", 1)
	old.expectEntries("files/*/*", 3)
	s.expectEntries("files/*/*", 3)

	off := s.scheduleWith(backup.Plan{IsOff: true})
	off.expectFormer(1)
	off.expectRefusal(s.to, "may be a clone")
	s.must(off.ForgetFormer(t.Context(), blob.Address(s.to)))
	off.expectFormer(0)
	s.expectEntries("*.tar.zst", 1)
}

func TestCurrentDestinationIsNeverFormer(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	old := newScheduled(t, t.TempDir())
	old.night()
	link := filepath.Join(t.TempDir(), "link")
	old.must(os.Symlink(old.to, link))
	s := old.scheduleWith(backup.Plan{Destination: blob.Address(link), DataFolder: blob.Address(old.to)})
	if err := s.DeleteAll(t.Context()); err == nil {
		t.Fatal("the data folder was deleted")
	}
	for _, address := range []string{old.to, link, link + "/."} {
		s.expectRefusal(address, "is the current destination")
	}
	s.expectFormer(0)
	s.expectEntries("*.tar.zst", 1)
	s.expectEntries("files/*/*", 3)
}

func TestDataFolderLeftByRelease(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	old := newScheduled(t, t.TempDir())
	old.night()
	newScheduled(t, old.to).night() // from before a restore
	old.exec(`DELETE FROM backup_run`)
	s := old.scheduleWith(backup.Plan{Destination: blob.Address(t.TempDir()), DataFolder: blob.Address(old.to)})
	s.failOften()
	s.expectFormer(2)
	s.must(s.DeleteAll(t.Context()))
	if left := s.expectFormer(1)[0]; left.IsOwn || !errors.Is(s.DeleteAll(t.Context()), protocol.ErrBackupSetting) {
		t.Errorf("%+v can be deleted", left)
	}
	old.expectEntries("*.tar.zst", 1)
}

func TestOldBackupKeepsItsRecordWhileUnmounted(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newScheduled(t, "").scheduleWith(backup.Plan{Destination: blob.Address(t.TempDir()), KeepMonthly: 1})
	monthly := s.night().LastSuccess.Name
	s.failOften()
	folder, aside := s.expectEntries("", 1)[0], filepath.Join(t.TempDir(), "aside")
	s.must(os.Rename(folder, aside))
	s.night()
	s.night()
	s.must(errors.Join(os.RemoveAll(folder), os.Rename(aside, folder)))
	for range 3 {
		s.night()
	}
	s.expectEntries("", 1)
	s.expectEntries(monthly+".tar.zst", 1)
	s.expectEntries("*.tar.zst", 2+1)
}

func TestProbeAndFormerBucket(t *testing.T) {
	testenv.Part(t, "packages")
	bucket, _ := s3test.Start(t)
	bucket, endpoint, _ := strings.Cut(bucket, "endpoint=")
	target, _ := url.Parse(endpoint)
	var refused atomic.Value
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == refused.Load() {
			w.WriteHeader(http.StatusForbidden)
			return
		}
		httputil.NewSingleHostReverseProxy(target).ServeHTTP(w, r)
	}))
	defer proxy.Close()
	old := newScheduled(t, bucket+"endpoint="+proxy.URL)
	for _, method := range []string{http.MethodGet, http.MethodPut, http.MethodDelete, ""} {
		refused.Store(method)
		old.CheckDestination()
		if status := old.await(nil); (status.Health == protocol.BackupFailed) != (method != "") {
			t.Errorf("without %q: %+v", method, status)
		}
	}
	if backup.Probe(t.Context(), blob.Address(strings.Replace(old.to, "?", "-missing?", 1))) == "" {
		t.Error("a missing bucket passes")
	}
	if backup.Probe(t.Context(), blob.Address(strings.Replace(old.to, "?", "/a//b?", 1))) == "" {
		t.Error("a folder that the store doesn't list passes")
	}
	old.night()
	old.expectRefusal(bucket+"endpoint="+endpoint, "is the current destination")

	s := old.schedule(t.TempDir())
	s.night()
	if stored := s.texts(`SELECT s::text FROM backup_series s`)[0]; s.expectFormer(1)[0].Destination != "s3://rookery" ||
		strings.Contains(stored, "endpoint") {
		t.Errorf("the database has %s", stored)
	}
	former := s.expectFormer(1)[0]
	s.expectRestores(strings.Replace(old.to, "?", "/"+former.Folder+former.Names[0]+".tar.zst?", 1), "")
	s.must(s.DeleteFormer(t.Context(), blob.Address(old.to)))
	s.expectFormer(0)
	s.expectRefusal(old.to, "no backups there")
}
