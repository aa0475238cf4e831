package worker

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"net"
	"net/http"
	"strings"
	"syscall"
	"testing"
	"time"

	smithyhttp "github.com/aws/smithy-go/transport/http"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/sources"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// smallSource is an export with one user.
type smallSource struct{}

func (smallSource) Origin() string { return "test/1" }
func (smallSource) Parts(context.Context) ([]importer.Part, error) {
	return []importer.Part{{Name: "users", Read: func(_ context.Context, out importer.Output) error {
		out.LeaveOut("line 2", importer.KindUser, "it is damaged")
		return out.Add("line 1", importer.User{Key: "u", Username: "mia"})
	}}}, nil
}
func (smallSource) OpenFile(context.Context, string) (io.ReadCloser, error) {
	return nil, fs.ErrNotExist
}
func (smallSource) Close() error { return nil }

// TestCrashes: a panic fails the import, and a task that may have crashed its node is not begun again and again.
func TestCrashes(t *testing.T) {
	t.Parallel()
	const notBegun, panicked = "stopped unexpectedly", "makes the import fail"
	for _, c := range []struct {
		state    string
		attempts int
		want     string
	}{
		{protocol.ImportChecking, 1, panicked}, {protocol.ImportChecking, 2, notBegun},
		{protocol.ImportRunning, 2, panicked}, {protocol.ImportRunning, 3, notBegun},
	} {
		open := func(context.Context, string, string, sources.Options) (sources.Source, error) { panic("defect") }
		crashing := &task{
			Worker: &Worker{Dir: t.TempDir(), Open: open}, log: slog.New(slog.DiscardHandler),
			ClaimedTask: &importdb.ClaimedTask{State: c.state, Attempts: c.attempts},
		}
		_, err := crashing.try(t.Context())
		if f, isFailure := errors.AsType[*failure](err); !isFailure || !strings.Contains(f.text, c.want) {
			t.Errorf("attempt %d of %s: %v, want %q", c.attempts, c.state, err, c.want)
		}
	}
}

// TestStopAfterImport: an import that is complete stays complete, with its result, if the node stops before it has stored that.
func TestStopAfterImport(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	ctx, db := t.Context(), pgtest.New(t)
	if _, err := db.Pool().Exec(ctx, `INSERT INTO app_user (id, username, password_hash, role) VALUES (gen_random_uuid(), 'owner', '', 'OWNER')`); err != nil {
		t.Fatal(err)
	}
	blobs, err := blob.Open(ctx, blob.Config{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	defer blobs.Close()
	i, err := importdb.CreateTask(ctx, db, protocol.NewID[protocol.AnyID](), protocol.CreateImport{
		Source: "slack", FileName: "export.zip", FileSize: 1, FileModifiedAt: protocol.InstantOf(time.Now()),
	})
	if err != nil {
		t.Fatal(err)
	}
	part, err := blobs.Create(ctx, blobs.NewFileStorageType(), blob.ImportPartPath(i.ID, 0))
	if err == nil {
		_, _ = part.Write([]byte("x"))
		err = part.Close()
	}
	if err == nil {
		_, err = importdb.CountPart(ctx, db, i.ID, 0)
	}
	if err != nil {
		t.Fatal(err)
	}
	reloading, stopping := make(chan struct{}), make(chan struct{})
	w := Start(Config{
		Dir: t.TempDir(), Open: func(context.Context, string, string, sources.Options) (sources.Source, error) {
			return smallSource{}, nil
		},
		Target: importer.Target{DB: db, Blobs: blobs, Reload: func(ctx context.Context) error {
			close(reloading)
			<-stopping
			return ctx.Err()
		}},
	})
	pgtest.Eventually(t, "the export is checked", func() bool {
		if i, err = importdb.FindTask(ctx, db, i.ID); err != nil || i.State == protocol.ImportFailed {
			t.Fatal(i, err)
		}
		return i.State == protocol.ImportReady
	})
	if i.Preview == nil || len(i.Preview.Reasons) != 1 || i.Preview.Reasons[0].Text != "it is damaged" {
		t.Errorf("the check predicts %+v, want the damaged user", i.Preview)
	}
	if _, err := importdb.StartTask(ctx, db, protocol.StartImport{ID: i.ID}, false); err != nil {
		t.Fatal(err)
	}
	<-reloading
	w.cancel()
	close(stopping)
	if err := w.Stop(ctx); err != nil {
		t.Fatal(err)
	}
	if i, err = importdb.FindTask(ctx, db, i.ID); err != nil || i.State != protocol.ImportDone || i.Result == nil {
		t.Errorf("the import is %+v, %v, want a result", i, err)
	}
}

// bucketError returns an error as the library for S3 does.
func bucketError(status int) error {
	return &smithyhttp.ResponseError{Response: &smithyhttp.Response{Response: &http.Response{StatusCode: status}}, Err: errors.New("refused")}
}

// TestExplain: the owner sees errors that stay, and the worker repeats what only the network has interrupted.
func TestExplain(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		err       error
		isFailure bool
	}{
		{&fs.PathError{Op: "mkdir", Path: "/data/importing", Err: syscall.EROFS}, true},
		{&fs.PathError{Op: "write", Path: "/data/importing/1", Err: syscall.ENOSPC}, true},
		{&net.OpError{Op: "dial", Net: "tcp", Err: syscall.ECONNREFUSED}, false},
		{context.Canceled, false},
		{bucketError(http.StatusServiceUnavailable), false},
		{bucketError(http.StatusForbidden), true},
	} {
		err := (&task{}).explain(fmt.Errorf("copy: %w", c.err))
		if _, isFailure := errors.AsType[*failure](err); isFailure != c.isFailure {
			t.Errorf("%v: failure %t, want %t", c.err, isFailure, c.isFailure)
		}
	}
}
