package persistence_test

import (
	"errors"
	"io/fs"
	"slices"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/caddyserver/certmagic"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

var _ certmagic.Storage = (*persistence.Certificates)(nil)

// Keys behave like paths of files, as certmagic expects.
func TestCertificateKeys(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	ctx, c := t.Context(), pgtest.New(t).Certificates()
	binary := []byte{0, 1, 0xff}
	for _, key := range []string{"ca/chat.example.org/key", "ca/chat.example.org/cert", "ca/other_example.org/cert", "ca%/x"} {
		if err := errors.Join(c.Store(ctx, key, []byte("old")), c.Store(ctx, key, binary)); err != nil {
			t.Fatal(err)
		}
	}
	if got, err := c.Load(ctx, "ca/chat.example.org/key"); err != nil || !slices.Equal(got, binary) {
		t.Errorf("load: %v, %v", got, err)
	}
	for _, l := range []struct {
		path      string
		recursive bool
		want      []string
	}{
		{"ca", false, []string{"ca/chat.example.org", "ca/other_example.org"}},
		{"ca", true, []string{"ca/chat.example.org/cert", "ca/chat.example.org/key", "ca/other_example.org/cert"}},
		{"ca/chat.example.org", false, []string{"ca/chat.example.org/cert", "ca/chat.example.org/key"}},
	} {
		if got, err := c.List(ctx, l.path, l.recursive); err != nil || !slices.Equal(got, l.want) {
			t.Errorf("list %s: %v, %v", l.path, got, err)
		}
	}
	if info, err := c.Stat(ctx, "ca/chat.example.org/key"); err != nil || !info.IsTerminal || info.Size != 3 || info.Modified.IsZero() {
		t.Errorf("stat a value: %+v, %v", info, err)
	}
	if info, err := c.Stat(ctx, "ca/chat.example.org"); err != nil || info.IsTerminal || info.Key != "ca/chat.example.org" {
		t.Errorf("stat a directory: %+v, %v", info, err)
	}
	if err := errors.Join(c.Delete(ctx, "ca/chat.example.org"), c.Delete(ctx, "ca/chat.example.org")); err != nil {
		t.Error(err)
	}
	_, loadErr := c.Load(ctx, "ca/chat.example.org/key")
	_, statErr := c.Stat(ctx, "ca/chat.example.org")
	_, listErr := c.List(ctx, "ca/chat.example.org", true)
	for _, err := range []error{loadErr, statErr, listErr} {
		if !errors.Is(err, fs.ErrNotExist) {
			t.Errorf("after the deletion: %v", err)
		}
	}
	if !c.Exists(ctx, "ca/other_example.org/cert") || c.Exists(ctx, "c") {
		t.Error("the deletion or a prefix reached other keys")
	}
}

// One caller at a time has a lock, on all nodes together.
func TestCertificateLock(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := pgtest.New(t)
	node, other := db.Certificates(), db.Certificates()
	var holders atomic.Int32
	var all sync.WaitGroup
	for _, c := range []*persistence.Certificates{node, node, other} {
		all.Go(func() {
			if err := c.Lock(t.Context(), "order"); err != nil {
				t.Error(err)
				return
			}
			if n := holders.Add(1); n != 1 {
				t.Errorf("%d callers hold the lock", n)
			}
			holders.Add(-1)
			if err := c.Unlock(t.Context(), "order"); err != nil {
				t.Error(err)
			}
		})
	}
	all.Wait()
}

// The lock of a node that has crashed expires, and another node takes it. If the first node then calls Unlock, the other
// node keeps the lock.
func TestCertificateLockExpires(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := pgtest.New(t)
	crashed, next := db.Certificates(), db.Certificates()
	if err := crashed.Lock(t.Context(), "order"); err != nil {
		t.Fatal(err)
	}
	run(t, db, `UPDATE instance_secret SET expires_at = now() - interval '1 s' WHERE name LIKE 'tls-lock/%'`)
	if err := errors.Join(next.Lock(t.Context(), "order"), crashed.Unlock(t.Context(), "order")); err != nil {
		t.Fatal(err)
	}
	var locks int
	if err := db.Pool().QueryRow(t.Context(), `SELECT count(*) FROM instance_secret WHERE name LIKE 'tls-lock/%'`).Scan(&locks); err != nil || locks != 1 {
		t.Errorf("%d locks, %v", locks, err)
	}
	if err := next.Unlock(t.Context(), "order"); err != nil {
		t.Error(err)
	}
}
